/** Adapts a data directory's tree to the interface that jobs and scans read. */

import { nodeOf } from '../../../app/service/jobs/difference.ts';
import type { Ports } from '../../../app/service/ports.ts';
import type { HistoricalTree } from '../../../app/service/sources/source-provider.ts';
import { kindOfOwner } from '../core/life.ts';
import { refusePartial } from '../core/moments.ts';
import type { PastTree } from '../core/past-tree.ts';
import { treeSide } from '../core/tree-session.ts';
import { treeGround } from './tree-ground.ts';

export function toHistoricalTree(
  file: string,
  past: PastTree,
  { clock, random, transfer: { tools } }: Pick<Ports, 'clock' | 'random' | 'transfer'>,
): HistoricalTree {
  return {
    readNode(path) {
      const node = past.tree.node(path);
      return node === undefined
        ? null
        : nodeOf({
            ...node,
            ...kindOfOwner(node.ephemeralOwner),
            path,
            aclMasked: false,
            changed: false,
            stat: past.tree.stat(path) ?? null,
          });
    },
    requireComplete: () => refusePartial(past),
    toJobSide: (path) => treeSide(file, past, path, { clock, random, breathe: tools.breathe }),
    toScanSource: () => treeGround(past, tools),
  };
}
