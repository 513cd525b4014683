/** Finds the files of a connection's own server, if it belongs to a local ensemble. It sends nothing over the connection. */

import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { isLoopback } from '#core/model/server-address.ts';
import type { ConnectionRecordings } from '../../sessions/service/connection-recordings.ts';
import { DataDir } from '../core/data-dir.ts';
import { findFirstTransaction } from '../core/log-search.ts';
import type { DataDirFileSystem } from '../core/ports.ts';

export interface OwnLogsDeps {
  readonly dataDisk: Pick<DataDirFileSystem, 'open'> | undefined;
  readonly recordings: Pick<ConnectionRecordings, 'find' | 'listServersAtPort'>;
}

export type OwnLogsFinder = (connection: ActiveEnsembleConnection, signal: CancelSignal) => Promise<string | null>;

async function hasLoggedSession(
  dataDisk: NonNullable<OwnLogsDeps['dataDisk']>,
  dataDir: string,
  session: bigint,
  signal: CancelSignal,
): Promise<boolean> {
  let dir: DataDir | undefined;
  try {
    dir = await DataDir.open(await dataDisk.open(dataDir, signal), signal);
    const query = { session, introductions: true, kinds: ['createSession' as const], back: true };
    return (await findFirstTransaction(dir, query, { signal })) !== null;
  } catch (error) {
    // The ensemble may have been deleted since it was started.
    if (error instanceof UsageError) return false;
    throw error;
  } finally {
    await dir?.files.close();
  }
}

/**
 * The finder returns the data directory of the server that the connection uses, because a stopped server lacks the latest
 * transactions. A port may also be a tunnel's, so that server must know the connection's session: an embedded server says
 * so itself, and one of Apache's has logged its creation.
 */
export function createOwnLogsFinder({ dataDisk, recordings }: OwnLogsDeps): OwnLogsFinder {
  return async (connection, signal) => {
    const { server, servers, sessionId } = connection.client;
    const address = server ?? servers[0];
    if (dataDisk === undefined || address === undefined || sessionId === 0n) return null;
    const { host, port } = address;

    const recorded = (await recordings.find(connection))?.servers.find(({ clientPort }) => clientPort === port);
    if (recorded !== undefined) return recorded.dataDir;

    // Most remote servers have the port 2181 too. Their history must not wait until unrelated logs are indexed.
    if (!isLoopback(host)) return null;
    for (const { dataDir } of await recordings.listServersAtPort(port))
      if (await hasLoggedSession(dataDisk, dataDir, sessionId, signal)) return dataDir;
    return null;
  };
}
