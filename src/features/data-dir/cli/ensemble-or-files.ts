/** Opens an ensemble for a command that also accepts a server's data directory in place of the connect string. */

import { UsageError } from '../../../core/model/errors.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import type { LookText } from '../../../app/cli/one-ensemble-options.ts';
import { connectEnsemble, openEnsemble, type OneEnsemble, type OpenParts } from '../../../app/cli/one-ensemble.ts';
import { isFiles } from '../../../app/cli/server-files/words.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';
import type { PastTree } from '../core/past-tree.ts';
import type { FilesParts } from './open-files.ts';

export interface EnsembleOrFiles extends OneEnsemble {
  /**
   * The replayed tree, if the command reads a server's data files instead of a live ensemble. In that case there are no
   * servers, and writes fail with NotReadOnly.
   */
  readonly past?: PastTree;
}

/** Like `openEnsemble`, but also opens a data directory. */
export const openEnsembleOrFiles = (at: LookText, deps: OpenParts): Promise<EnsembleOrFiles> =>
  isFiles(at.connect) ? openFiles(at, deps) : openEnsemble(at, deps);

/** Like `connectEnsemble`, but also opens a data directory. */
export const connectEnsembleOrFiles = (at: LookText, deps: OpenParts): Promise<EnsembleOrFiles> =>
  isFiles(at.connect) ? openFiles(at, deps) : connectEnsemble(at, deps);

async function openFiles({ connect, moment }: LookText, parts: FilesParts): Promise<EnsembleOrFiles> {
  const { readTree, sideOfTree } = await import('./open-files.ts');
  const past = await readTree(connect, moment, parts);
  const { source } = sideOfTree(connect, past, '/');
  const client = await source.open();
  await client.ready();
  const ask = (): Promise<string> => Promise.reject(new UsageError('NoServers', 'files have no servers to ask'));
  const asking: Asking = {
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
    asking,
    stands: true,
    requestBytesMax: source.requestBytesMax,
    openSession: () => source.open(),
    trouble: () => null,
    close: () => client.close(),
  };
}
