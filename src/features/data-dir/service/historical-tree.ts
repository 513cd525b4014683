/** Wraps a tree that was rebuilt from a data directory, so that transfer jobs and tree scans can read it. */

import { toZnodeDetails } from '#app/shared/service/znodes/full-node.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import type { HistoricalTree } from '#app/sources/service/source-provider.ts';
import { getZnodeKindFromEphemeralOwner } from '../core/node-history.ts';
import { throwIfIncompleteTree } from '../core/point-in-time.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import { openReplayedTreeForJobs } from '../core/tree-session.ts';
import { createScanSourceForReplayedTree } from './tree-scan-source.ts';

export function toHistoricalTree(
  file: string,
  replayed: ReplayedTree,
  { clock, random, transfer: { tools } }: Pick<PlatformAdapters, 'clock' | 'random' | 'transfer'>,
): HistoricalTree {
  return {
    readNode(path) {
      const node = replayed.tree.node(path);
      return node === undefined
        ? null
        : toZnodeDetails({
            ...node,
            ...getZnodeKindFromEphemeralOwner(node.ephemeralOwner),
            aclMasked: false,
            stat: replayed.tree.stat(path) ?? null,
          });
    },
    requireComplete: () => throwIfIncompleteTree(replayed),
    toJobSide: (path) =>
      openReplayedTreeForJobs(file, replayed, path, {
        clock,
        random,
        yieldToEventLoop: tools.yieldToEventLoop,
      }),
    toScanSource: () => createScanSourceForReplayedTree(replayed, tools),
  };
}
