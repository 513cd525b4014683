/** Wraps a tree that was rebuilt from a data directory, so that transfer jobs and tree scans can read it. */

import { toTransferNode } from '../../../app/service/jobs/node-difference.ts';
import type { PlatformPorts } from '../../../app/service/ports.ts';
import type { HistoricalTree } from '../../../app/service/sources/source-provider.ts';
import { getNodeKindFromOwner } from '../core/node-history.ts';
import { throwIfPartialTree } from '../core/point-in-time.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import { exposeReplayedTreeAsLiveSubtree } from '../core/tree-session.ts';
import { createReplayedTreeScanSource } from './tree-scan-source.ts';

export function toHistoricalTree(
  file: string,
  replayed: ReplayedTree,
  { clock, random, transfer: { tools } }: Pick<PlatformPorts, 'clock' | 'random' | 'transfer'>,
): HistoricalTree {
  return {
    readNode(path) {
      const node = replayed.tree.node(path);
      return node === undefined
        ? null
        : toTransferNode({
            ...node,
            ...getNodeKindFromOwner(node.ephemeralOwner),
            path,
            aclMasked: false,
            changed: false,
            stat: replayed.tree.stat(path) ?? null,
          });
    },
    requireComplete: () => throwIfPartialTree(replayed),
    toJobSide: (path) =>
      exposeReplayedTreeAsLiveSubtree(file, replayed, path, {
        clock,
        random,
        yieldToEventLoop: tools.yieldToEventLoop,
      }),
    toScanSource: () => createReplayedTreeScanSource(replayed, tools),
  };
}
