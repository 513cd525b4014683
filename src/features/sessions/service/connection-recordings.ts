/** Remembers which open connections are to a local ensemble that records its sessions. */

import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import { ServiceKey } from '#app/shared/service/service-registry.ts';
import type { RunningServer } from '#core/model/session-socket.ts';
import { findRecordedEnsemble, type RecordedEnsemble, type RecordedEnsembleDeps } from './recorded-ensemble.ts';

export const CONNECTION_RECORDINGS_KEY = new ServiceKey<ConnectionRecordings>('recordings of local ensembles');

interface FoundEnsemble {
  readonly ensemble: RecordedEnsemble;
  /** The session and the ports for which the ensemble was found. */
  readonly proof: string;
}

export class ConnectionRecordings {
  readonly #deps: RecordedEnsembleDeps;
  readonly #found = new WeakMap<ActiveEnsembleConnection, FoundEnsemble>();

  constructor(deps: RecordedEnsembleDeps) {
    this.#deps = deps;
  }

  /**
   * Returns null for any other connection. A new session may be on another ensemble with the same ports, so it is checked
   * again. While the connection is down, the last result stays valid, because that is when its timeline is needed.
   */
  async find(connection: ActiveEnsembleConnection): Promise<RecordedEnsemble | null> {
    const { sessionId, servers, state } = connection.client;
    const proof = [sessionId, ...servers.map(({ port }) => port)].join();
    const known = this.#found.get(connection);
    if (known !== undefined && (known.proof === proof || !state.startsWith('connected'))) return known.ensemble;
    if (sessionId === 0n) return null;

    const ensemble = await findRecordedEnsemble(this.#deps, { session: sessionId, servers });
    if (ensemble === null) this.#found.delete(connection);
    else this.#found.set(connection, { ensemble, proof });
    return ensemble;
  }

  /** Returns the local servers of either engine that were started on a port. Another server may have that port now. */
  async listServersAtPort(port: number): Promise<RunningServer[]> {
    const ensembles = await this.#deps.sockets.listEnsembles();
    return ensembles.flatMap(({ servers }) => servers).filter(({ clientPort }) => clientPort === port);
  }
}
