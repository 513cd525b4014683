/**
 * Sends `srvr` several times to an address that leads, or may lead, to several servers. One reply shows only one of
 * them, and a server outside the quorum grants no session that would reveal its myid.
 */

import type { ServerAddress } from '#core/client/transport.ts';
import type { ServerStatus } from '../contract/cluster.ts';
import { isConfiguredAddress, isServingInEnsemble, type QueriedServer } from '../core/match-members.ts';
import { deriveMemberState, isListeningButFaulty, isOutsideQuorum } from '../core/member-state.ts';
import { parseMemberList } from '../core/parse-config.ts';
import { queryServerStatus, type StatusQueryDeps } from './server-status.ts';

/** Other clients share the balancer, so even a round robin can skip a server. */
const SAMPLES_PER_MEMBER = 2;
const MIN_SAMPLES = 6;
const MAX_SAMPLES = 10;
/** The time between two rounds while every reply is healthy. */
const HEALTHY_ROUND_INTERVAL_MS = 20_000;

type SamplerDeps = Omit<StatusQueryDeps, 'current' | 'figures'>;

function sample(deps: SamplerDeps, address: ServerAddress, config: string, figures = false): Promise<ServerStatus[]> {
  const length = Math.min(MAX_SAMPLES, Math.max(MIN_SAMPLES, SAMPLES_PER_MEMBER * parseMemberList(config).length));
  return Promise.all(Array.from({ length }, () => queryServerStatus(address, { ...deps, current: false, figures })));
}

const isFaulty = (reply: ServerStatus): boolean => isListeningButFaulty(deriveMemberState(reply));

/** Whether the replies show more than one role. Being outside the quorum counts as a role, but a lost reply does not. */
function haveSeveralRoles(replies: readonly ServerStatus[]): boolean {
  const answered = replies.filter((each) => isServingInEnsemble(each) || isOutsideQuorum(deriveMemberState(each)));
  return new Set(answered.map(({ role }) => role)).size > 1;
}

export class BalancerSampler {
  readonly #proven = new Set<string>();
  /** The addresses that have been tested while a server there was serving. */
  readonly #tested = new Set<string>();
  readonly #lastRounds = new Map<string, readonly ServerStatus[]>();
  /** The monotonic time of each address's last round, if all its replies were healthy. */
  readonly #healthyAtMs = new Map<string, number>();

  isProven(server: string): boolean {
    return this.#proven.has(server);
  }

  /** Tests whether an address is a balancer, once, and again after a new fault or a change of its role. */
  async test(deps: SamplerDeps, { address, status }: QueriedServer, config: string): Promise<void> {
    const [before] = this.#lastRounds.get(status.server) ?? [];
    this.#lastRounds.set(status.server, [status]);
    if (isConfiguredAddress(config, address)) return;
    const state = deriveMemberState(status);
    // Without a member list, a server that hangs may be standalone, and more queries would only delay that news.
    const isSuspect =
      config === '' && !isServingInEnsemble(before ?? status) ? isOutsideQuorum(state) : isFaulty(status);
    const isNewFault = isSuspect && (before === undefined || deriveMemberState(before) !== state);
    // The member list, which usually makes the test unnecessary, may arrive only after the first poll.
    const isFirstTest =
      isServingInEnsemble(status) && !this.#tested.has(status.server) && (config !== '' || before !== undefined);
    if (!isFirstTest && !isNewFault && !haveSeveralRoles([before ?? status, status])) return;
    if (isFirstTest) this.#tested.add(status.server);
    // One server can change its role between simultaneous replies, but not in two rounds in a row.
    for (let round = 0; round < 2; round++) if (!haveSeveralRoles(await sample(deps, address, config))) return;
    this.#proven.add(status.server);
  }

  /** Returns replies of the servers behind a balancer. A fault stays for one more round, which may have missed it. */
  async listReplies(
    deps: SamplerDeps & { readonly retry: boolean },
    { address, status }: QueriedServer,
    config: string,
  ): Promise<ServerStatus[]> {
    const nowMs = deps.clock.monotonicMs();
    const isRecent = nowMs - (this.#healthyAtMs.get(status.server) ?? -Infinity) < HEALTHY_ROUND_INTERVAL_MS;
    if (isRecent && !deps.retry && isServingInEnsemble(status)) return [status];
    const before = this.#lastRounds.get(status.server) ?? [];
    // A round has `mntr` if the poll had it, except during a fault, when every poll has a round.
    const figures = status.watchCount !== null && before.every(isServingInEnsemble);
    const round = [status, ...(status.reach === 'down' ? [] : await sample(deps, address, config, figures))];
    this.#lastRounds.set(status.server, round);
    const isStillServing = round.some(isServingInEnsemble) && before.some(isServingInEnsemble);
    const replies = [...round, ...(isStillServing ? before.filter(isFaulty) : [])];
    this.#healthyAtMs.set(status.server, replies.every(isServingInEnsemble) ? nowMs : -Infinity);
    return replies;
  }
}
