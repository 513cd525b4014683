/** The tree of a data directory as what a search goes over: read in place, without a session. */

import { ErrorCode } from '../../model/error-code.ts';
import { KeeperError } from '../../model/errors.ts';
import { joinPath } from '../../model/zpath.ts';
import { kindOfOwner } from '../../offline/life.ts';
import type { PastTree } from '../../offline/past-tree.ts';
import { relativePath } from '../../transfer/order.ts';
import type { TransferTools } from '../../transfer/ports.ts';
import type { NodeRecord } from '../../transfer/record.ts';
import type { Ground } from './ground.ts';

const BATCH_NODES = 512;

/** The tree must not move meanwhile. */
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
