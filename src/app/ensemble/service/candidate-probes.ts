/** Queries the addresses at which members may be found, during one search for the members. It sends no credentials. */

import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { isLoopback } from '#core/model/server-address.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ServerStatus } from '../contract/cluster.ts';
import { isConfiguredAddress, isServingInEnsemble, type QueriedServer } from '../core/match-members.ts';
import { haveDifferentData, type IdentifyServerDeps } from './identify-server.ts';

export type RespondingServer = Pick<QueriedServer, 'address' | 'status'>;

export interface CandidateProbeDeps<Reply> extends IdentifyServerDeps {
  /** The addresses of the connection string. */
  readonly servers: readonly ServerAddress[];
  query(address: ServerAddress): Promise<Reply>;
  readonly signal: CancelSignal | undefined;
}

export interface CandidateProbe<Reply> {
  readonly reply: Promise<Reply>;
  readonly isInOtherEnsemble: Promise<boolean>;
}

export class CandidateProbes<Reply extends { readonly status: ServerStatus }> {
  readonly #deps: CandidateProbeDeps<Reply>;
  readonly #started = new Map<string, CandidateProbe<Reply>>();

  constructor(deps: CandidateProbeDeps<Reply>) {
    this.#deps = deps;
  }

  /**
   * Starts probing an address, unless that has already been done with the same member list.
   *
   * @param known The servers that belong to the ensemble.
   */
  start(address: ServerAddress, config: string, known: Promise<readonly RespondingServer[]>): CandidateProbe<Reply> {
    const key = `${formatServer(address)} ${config}`;
    let probe = this.#started.get(key);
    if (probe === undefined) {
      const reply = this.#deps.query(address);
      const isInOtherEnsemble = Promise.all([reply, known]).then(([{ status }, servers]) =>
        this.#compare({ address, status }, config, servers),
      );
      // The caller may await the probe later, or not need it at all.
      isInOtherEnsemble.catch(() => undefined);
      this.#started.set(key, (probe = { reply, isInOtherEnsemble }));
    }
    return probe;
  }

  /** Resolves when every probe has ended, including those that were not needed. */
  async waitForAll(): Promise<void> {
    await Promise.allSettled(Array.from(this.#started.values(), (probe) => probe.isInOtherEnsemble));
  }

  /** The names in the member list can lead to another ensemble from here, and a loopback address always can. */
  async #compare({ address, status }: RespondingServer, config: string, known: readonly RespondingServer[]) {
    const entry = known.find((server) => isServingInEnsemble(server.status));
    const usesMemberNames = this.#deps.servers.some((listed) => isConfiguredAddress(config, listed));
    if (entry === undefined || !isServingInEnsemble(status) || (usesMemberNames && !isLoopback(address.host)))
      return false;
    return haveDifferentData(this.#deps, [entry.address, address], this.#deps.signal);
  }
}
