/**
 * Some commands accept either a connect string or the path of a server's data directory. This module opens both kinds
 * of argument.
 */

import { UsageError } from '../../../core/model/errors.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import type { EnsembleTargetArguments } from '../../../app/cli/one-ensemble-options.ts';
import {
  connectEnsemble,
  openEnsemble,
  type CliEnsembleConnection,
  type OpenEnsembleDeps,
} from '../../../app/cli/ensemble-connection.ts';
import { isDataDirSource } from '../../../app/cli/server-files/data-dir-arguments.ts';
import type { ServerQueryContext } from '../../../app/service/server-queries/server-queries.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import type { OpenDataDirDeps } from './open-data-dir.ts';

export interface EnsembleOrDataDir extends CliEnsembleConnection {
  /**
   * The tree that was rebuilt from a server's snapshot and transaction logs. It is set only if the command reads those
   * files instead of a live ensemble. There are then no servers, and writes fail with NotReadOnly.
   */
  readonly past?: ReplayedTree;
}

/**
 * Calls `openEnsemble`. If the argument is the path of a data directory instead of a connect string, it opens that
 * directory.
 */
export const openEnsembleOrDataDir = (
  at: EnsembleTargetArguments,
  deps: OpenEnsembleDeps,
): Promise<EnsembleOrDataDir> =>
  isDataDirSource(at.connect) ? openDataDirAsEnsemble(at, deps) : openEnsemble(at, deps);

/**
 * Calls `connectEnsemble`. If the argument is the path of a data directory instead of a connect string, it opens that
 * directory.
 */
export const connectEnsembleOrDataDir = (
  at: EnsembleTargetArguments,
  deps: OpenEnsembleDeps,
): Promise<EnsembleOrDataDir> =>
  isDataDirSource(at.connect) ? openDataDirAsEnsemble(at, deps) : connectEnsemble(at, deps);

async function openDataDirAsEnsemble(
  { connect, moment }: EnsembleTargetArguments,
  deps: OpenDataDirDeps,
): Promise<EnsembleOrDataDir> {
  const { readTreeFromDataDir, toReplayedSubtreeRef } = await import('./open-data-dir.ts');
  const past = await readTreeFromDataDir(connect, moment, deps);
  const { source } = toReplayedSubtreeRef(connect, past, '/');
  const client = await source.open();
  await client.ready();
  const ask = (): Promise<string> => Promise.reject(new UsageError('NoServers', 'files have no servers to ask'));
  const serverQueries: ServerQueryContext = {
    clock: nodeClock,
    servers: [],
    ask,
    askAdmin: ask,
    refused: new Map(),
    config: () => Promise.resolve(''),
  };
  return {
    connect,
    client,
    past,
    serverQueries,
    isSessionEstablished: true,
    requestBytesMax: source.requestBytesMax,
    openSession: () => source.open(),
    describeFailure: () => null,
    close: () => client.close(),
  };
}
