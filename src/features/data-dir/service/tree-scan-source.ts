/** Lets a search scan the in-memory tree of a data directory directly, without a session. */

import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { getZnodeKindFromEphemeralOwner } from '../core/node-history.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { ScanSource } from '#app/shared/service/znodes/scan-source.ts';

const BATCH_SIZE = 512;

/**
 * Lets a search scan a tree that was rebuilt from a snapshot and transaction logs. The tree must not be modified while
 * the scan is running.
 */
export function createScanSourceForReplayedTree(
  replayed: ReplayedTree,
  { yieldToEventLoop }: TransferPlatformUtils,
): ScanSource {
  const { tree } = replayed;
  return {
    endpoint: null,
    kinds: true,
    acls: true,
    lacksTransactions: replayed.lacksTransactions,
    async *entries(root, { within }) {
      const stack = [root];
      const batch: NodeRecord[] = [];
      for (let path = stack.pop(); path !== undefined; path = stack.pop()) {
        const relative = toRelativePath(root, path);
        if (relative !== '' && (path === '/zookeeper' || within?.(relative) === false)) continue;
        const node = tree.node(path);
        if (node === undefined) throw new KeeperError(ErrorCode.NoNode, path);
        const { kind, ttlMs } = getZnodeKindFromEphemeralOwner(node.ephemeralOwner);
        batch.push({
          path: relative,
          kind,
          ttlMs,
          data: node.data,
          acl: node.acl,
          aclMasked: false,
          stat: tree.stat(path) ?? null,
          changed: false,
        });
        if (node.childCount > 0)
          for (const name of (tree.children(path) ?? []).toSorted().reverse()) stack.push(joinPath(path, name));
        if (batch.length < BATCH_SIZE) continue;
        yield batch.splice(0);
        await yieldToEventLoop();
      }
      yield batch;
    },
  };
}
