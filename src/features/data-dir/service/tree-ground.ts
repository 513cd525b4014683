/** Lets a search scan the in-memory tree of a data directory directly, without a session. */

import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { kindOfOwner } from '../core/life.ts';
import type { PastTree } from '../core/past-tree.ts';
import { relativePath } from '../../../core/transfer/order.ts';
import type { TransferTools } from '../../../core/transfer/ports.ts';
import type { NodeRecord } from '../../../core/transfer/record.ts';
import type { Ground } from '../../../app/service/scan/ground.ts';

const BATCH_NODES = 512;

/** The tree must not be modified while the scan is running. */
export function treeGround({ tree }: PastTree, { breathe }: TransferTools): Ground {
  return {
    endpoint: null,
    kinds: true,
    acls: true,
    async *entries(root, { within }) {
      const waiting = [root];
      const batch: NodeRecord[] = [];
      for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
        const relative = relativePath(root, path);
        if (relative !== '' && (path === '/zookeeper' || within?.(relative) === false)) continue;
        const node = tree.node(path);
        if (node === undefined) throw new KeeperError(ErrorCode.NoNode, path);
        const { kind, ttlMs } = kindOfOwner(node.ephemeralOwner);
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
          for (const name of (tree.children(path) ?? []).toSorted().reverse()) waiting.push(joinPath(path, name));
        if (batch.length < BATCH_NODES) continue;
        yield batch.splice(0);
        await breathe();
      }
      yield batch;
    },
  };
}
