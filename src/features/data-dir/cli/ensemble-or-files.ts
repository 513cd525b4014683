/**
 * Some commands accept either a connect string or the path of a server's data directory. This module opens both kinds
 * of argument.
 */

import { UsageError } from '#core/model/errors.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import type { EnsembleConnectionArguments } from '#app/connections/cli/one-ensemble-options.ts';
import {
  connectEnsembleWithoutLoginCheck,
  connectEnsembleAndCheckLogin,
  type CliEnsembleConnection,
  type OpenEnsembleDeps,
} from '#app/ensemble/cli/ensemble-connection.ts';
import { isDataDirConnectArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import type { OpenDataDirDeps } from './open-data-dir.ts';

export interface EnsembleOrDataDir extends CliEnsembleConnection {
  /**
   * The tree that was rebuilt from a server's snapshot and transaction logs. It is set only if the command reads those
   * files instead of a live ensemble. There are then no servers, and writes fail with NotReadOnly.
   */
  readonly past?: ReplayedTree;
  /** Throws unless that tree may be exported or restored. */
  readonly requireComplete?: () => void;
}

/**
 * Calls `openEnsemble`. If the argument is the path of a data directory instead of a connect string, it opens that
 * directory.
 */
export const openEnsembleOrDataDir = (
  at: EnsembleConnectionArguments,
  deps: OpenEnsembleDeps,
): Promise<EnsembleOrDataDir> =>
  isDataDirConnectArgument(at.connect) ? openDataDirAsEnsemble(at, deps) : connectEnsembleAndCheckLogin(at, deps);

/**
 * Calls `connectEnsembleWithoutLoginCheck`. If the argument is the path of a data directory instead of a connect string, it opens that
 * directory.
 */
export const connectEnsembleOrDataDir = (
  at: EnsembleConnectionArguments,
  deps: OpenEnsembleDeps,
): Promise<EnsembleOrDataDir> =>
  isDataDirConnectArgument(at.connect) ? openDataDirAsEnsemble(at, deps) : connectEnsembleWithoutLoginCheck(at, deps);

async function openDataDirAsEnsemble(
  { connect, moment, identityFile }: EnsembleConnectionArguments,
  deps: OpenDataDirDeps,
): Promise<EnsembleOrDataDir> {
  const { readTreeFromDataDir, wrapReplayedTreeAsLiveSubtree } = await import('./open-data-dir.ts');
  const { throwIfIncompleteTree } = await import('../core/point-in-time.ts');
  const past = await readTreeFromDataDir(connect, moment, { ...deps, identityFile });
  const { source } = wrapReplayedTreeAsLiveSubtree(connect, past, '/');
  const client = await source.open();
  await client.ready();
  const ask = (): Promise<string> =>
    Promise.reject(
      new UsageError('NoServers', 'this command needs a running server, but the source is a data directory'),
    );
  const serverQueries: ServerQueryDeps = {
    clock: nodeJsClock,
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
    requireComplete: () => throwIfIncompleteTree(past),
    serverQueries,
    isSessionEstablished: true,
    juteMaxBuffer: source.juteMaxBuffer,
    openSession: () => source.open(),
    describeFailure: () => null,
    close: () => client.close(),
  };
}
