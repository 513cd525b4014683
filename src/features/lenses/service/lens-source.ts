/** Creates the `LensZnodeSource` objects that supply znodes to a lens, from a live ensemble, a data directory or a file. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { LensZnodeSource } from '../core/kit/reader.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { ReplayedTree } from '../../data-dir/core/replayed-tree.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { TimeSlicer } from '#core/tasks/time-slicer.ts';
import { createNodeSourceReadOperations, type NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import { toLensReadOperations } from './lens-reads.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { lookUpSessionsUnlessRefused } from '../../sessions/service/find-sessions.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';

/**
 * Creates the object that supplies a lens with the znodes of a live ensemble. It queries the servers to identify the
 * client behind a session.
 */
export const createLensSourceForLiveEnsemble = (
  nodes: NodeReadOperations,
  queryContext: ServerQueryDeps,
  signal: CancelSignal,
): LensZnodeSource => ({
  ...toLensReadOperations(nodes),
  signal,
  hasEphemerals: true,
  atMs: queryContext.clock.wallMs(),
  slicer: new TimeSlicer(queryContext.clock, signal),
  sleep: (ms) => cancellableSleep(queryContext.clock, ms, signal),
  owners: (sessions) => lookUpSessionsUnlessRefused(queryContext, sessions, signal),
});

/** Creates the object that supplies a lens with the znodes of a data directory, as they were at one point in time. */
export const createLensSourceForDataDir = (
  { tree, atMs, precision }: ReplayedTree,
  signal: CancelSignal,
): LensZnodeSource => ({
  signal,
  atMs,
  hasEphemerals: true,
  isPartial: precision === 'partial',
  owners: () => Promise.resolve(new Map()),
  stat: (path) => Promise.resolve(tree.stat(path) ?? null),
  listChildren: (path) => Promise.resolve(tree.children(path) ?? []),
  read(path) {
    const stat = tree.stat(path);
    return stat === undefined
      ? Promise.reject(new KeeperError(ErrorCode.NoNode, path))
      : Promise.resolve({ stat, data: tree.node(path)?.data ?? null });
  },
});

/**
 * Creates the object that supplies a lens with the znodes of an opened file. The ages of znodes are measured from the
 * time of the tree in the file, not from now.
 */
export const createLensSourceForOpenedFile = async (
  source: ZnodeTreeSource,
  signal: CancelSignal,
): Promise<LensZnodeSource> => ({
  ...toLensReadOperations(createNodeSourceReadOperations(source, signal)),
  signal,
  hasEphemerals: source.lacksEphemerals !== true,
  atMs: (await source.stat('/', signal))?.read.atMs ?? 0,
  owners: () => Promise.resolve(new Map()),
});
