/**
 * The model of an ensemble: which member is reached at which address, and how that is known. The status poll, the
 * session list and maintenance all locate the members through it, and each one benefits from what the others found.
 *
 * An address that the model has only guessed gets no credentials. Neither does one that it probes early, before the
 * known server has replied (`candidate-probes.ts`).
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { isSameServer } from '#core/model/server-address.ts';
import { mapServers, MAX_CONCURRENT_SERVERS } from '#core/tasks/pool.ts';
import type { ServerStatus } from '../contract/cluster.ts';
import {
  areDistinctMemberAddresses,
  getServerId,
  hasMemberMoved,
  haveNoCommonMember,
  isCandidateAccepted,
  isConfiguredAddress,
  isServingInEnsemble,
  listMemberCandidates,
  matchMembers,
  type MatchedMember,
  type MemberCandidate,
  type QueriedServer,
} from '../core/match-members.ts';
import { createEmptyStatus } from '../core/empty-status.ts';
import { deriveMemberState } from '../core/member-state.ts';
import { parseMemberList } from '../core/parse-config.ts';
import { BalancerSampler } from './balancer-sampler.ts';
import { CandidateProbes, type RespondingServer } from './candidate-probes.ts';
import { mayHaveRestarted } from './compare-polls.ts';
import { identifyServer, shareTransactions, type IdentifyServerDeps, type ServerIdentity } from './identify-server.ts';

/** The member list comes from a server, so the number of addresses that it can add is limited. */
const MAX_DISCOVERED_SERVERS = 255;
/** The second round uses the hosts that the servers of the first round list for each other. */
const DISCOVERY_ROUNDS = 2;
/** An address that the configuration does not name must lead to the same server this often, or it is a balancer. */
const IDENTITY_SAMPLES = 4;
/** The wait before a slow or costly attempt that has failed is repeated. */
const RETRY_INTERVAL_MS = 30_000;

/** The result of the caller's query of one address. It has an identity if the query reveals one. */
export interface ServerReply extends Partial<ServerIdentity> {
  readonly status: ServerStatus;
}

/** How the servers of a connection are reached. */
export interface EnsembleRoute extends Pick<IdentifyServerDeps, 'openAnonymousSession'> {
  readonly usesTls: boolean;
}

export interface LocateRequest<Reply extends ServerReply> extends Pick<
  IdentifyServerDeps,
  'clock' | 'ask' | 'refused'
> {
  /** The servers of the connection string. */
  readonly servers: readonly ServerAddress[];
  /** One of `servers` that is being added to the ensemble. Its address says nothing about those of the members. */
  readonly joiner?: ServerAddress | undefined;
  /** Queries the status of one address, without credentials. */
  query(address: ServerAddress): Promise<Reply>;
  /** Adds the server's identity to a reply. If the address is only a guess, no credentials may be sent to it. */
  inspect?(reply: Reply, isGuess: boolean): Promise<void>;
  /** The member list that the caller's session has read. It lets the search start before any server has replied. */
  readonly sessionConfig: Promise<string>;
  /** Returns the member list, given the replies of the addresses that were already known. The default is `sessionConfig`. */
  readonly selectConfig?: (replies: readonly Reply[]) => Promise<string | null> | string | null;
  /** Whether to repeat failed attempts immediately. */
  readonly retry: boolean;
  readonly signal: CancelSignal | undefined;
}

export interface LocatedServer<Reply> extends QueriedServer {
  readonly reply: Reply;
  readonly config: string | null;
  readonly isGuess: boolean;
}

export interface LocatedEnsemble<Reply> {
  /** The servers that were queried, without balancers and failed guesses. One server can appear under two names. */
  readonly servers: readonly LocatedServer<Reply>[];
  readonly members: readonly MatchedMember<LocatedServer<Reply>>[] | null;
  /** The addresses that lead to more than one server. */
  readonly balancers: readonly string[];
  /** Recent replies through the balancers. Empty if every member has been found. */
  readonly balancerReplies: readonly ServerStatus[];
  /** For each member that is not reachable from here, the result of looking for it, if there was an address to try. */
  readonly attempts: ReadonlyMap<bigint, ServerStatus>;
}

/** What is known about one address. */
interface AddressRecord extends ServerIdentity {
  readonly isBalancer: boolean;
  /** The monotonic time of the last attempt to identify the server. */
  readonly atMs: number;
  /** The last reply to `srvr`. */
  readonly status: ServerStatus;
  /** Whether the server may have been replaced since the last attempt to identify it. */
  readonly isOutdated: boolean;
  /** Whether that attempt has failed. The identity, if there is one, is then that of an earlier attempt. */
  readonly hasFailed: boolean;
  /** The ensemble's member list at the time of that attempt. */
  readonly ensembleConfig: string;
  /** Whether the server has been shown to belong to the ensemble, although its member list has other addresses. */
  readonly isConfirmed?: boolean;
}

export class EnsembleModel {
  readonly #route: EnsembleRoute;
  readonly #records = new Map<string, AddressRecord>();
  /** The addresses outside the connection string at which a member has been confirmed. */
  #discovered: readonly MemberCandidate[] = [];
  /** The addresses of the connection string that are balancers, or second names of a member. */
  readonly #redundant = new Set<string>();
  readonly #sampler = new BalancerSampler();
  readonly #guesses = new Set<string>();
  /** The latest reply from each address, which shows when a server restarts. */
  readonly #latest = new Map<string, ServerStatus>();
  readonly #failures = new Map<string, { readonly status: ServerStatus; readonly atMs: number }>();

  constructor(route: EnsembleRoute = { usesTls: false }) {
    this.#route = route;
  }

  /** Returns the addresses at which single servers are known to be reached, without sending a request. */
  listServers(listed: readonly ServerAddress[]): ServerAddress[] {
    const own = listed.filter((address) => !this.#redundant.has(formatServer(address)));
    const discovered = this.#discovered.map(({ address }) => address);
    return [...own, ...discovered.filter((address) => !own.some((each) => isSameServer(each, address)))];
  }

  /** Whether the address is only a guess, so that no credentials may be sent to it, even if a caller lists it. */
  isGuess(address: ServerAddress): boolean {
    return this.#guesses.has(formatServer(address));
  }

  /**
   * Queries the known addresses, and then looks for the remaining members.
   *
   * @throws CancelledError if the signal is aborted.
   */
  async locate<Reply extends ServerReply>(request: LocateRequest<Reply>): Promise<LocatedEnsemble<Reply>> {
    const probes = new CandidateProbes({ ...request, ...this.#route });
    try {
      return await this.#locate(request, probes);
    } finally {
      await probes.waitForAll();
    }
  }

  async #locate<Reply extends ServerReply>(
    request: LocateRequest<Reply>,
    probes: CandidateProbes<Reply>,
  ): Promise<LocatedEnsemble<Reply>> {
    const addresses = request.servers.filter(
      (server, index, all) => all.findIndex((each) => isSameServer(each, server)) === index,
    );
    const remembered = this.#discovered.filter(({ address }) => !addresses.some((each) => isSameServer(each, address)));
    const targets = [...addresses.map((address) => ({ address, isGuess: this.isGuess(address) })), ...remembered];

    const { promise: firstStatus, resolve: onStatus } = Promise.withResolvers<RespondingServer[]>();
    const [replies] = await Promise.all([
      mapServers(targets, request.signal, async (target) => {
        const reply = await request.query(target.address);
        onStatus([{ ...target, status: reply.status }]);
        await request.inspect?.(reply, target.isGuess);
        return { ...target, reply };
      }).finally(() => onStatus([])),
      request.sessionConfig,
      targets.length === 1 && this.#probeEarly(request, probes, firstStatus),
    ]);

    const { selectConfig = () => request.sessionConfig } = request;
    const text = (await selectConfig(replies.map(({ reply }) => reply))) ?? '';
    const config = parseMemberList(text).length > 0 ? text : '';
    const moved = this.#forgetMovedMembers(config);

    const isSelfEvident = areDistinctMemberAddresses(config, addresses);
    const known = await mapServers(replies, request.signal, (each, index) =>
      this.#identify(request, config, each, isSelfEvident && index < addresses.length),
    );

    const listed = known.slice(0, addresses.length);
    const isBalancer = ({ status }: QueriedServer): boolean =>
      this.#records.get(status.server)?.isBalancer === true || this.#sampler.isProven(status.server);
    const only = listed.length === 1 ? listed[0] : undefined;
    if (only !== undefined && !isBalancer(only)) await this.#sampler.test(request, only, config);

    const direct = listed.filter((server) => !isBalancer(server));
    // A balancer that always picks the same server looks like another name for it. It is usually the only address, so
    // such an address stands in for a member only while that member's own address does not work.
    const standIns = listed.length === 1 ? direct.filter(({ address }) => !isConfiguredAddress(config, address)) : [];
    const own = direct.filter((server) => !standIns.includes(server));
    const found = known.slice(addresses.length).filter((server, index) => {
      const isForeign = moved.has(server.status.server) || this.#needsConfirmation(server, config);
      const isMember = config === '' || (getServerId(server) === remembered[index]?.id && !isForeign);
      return isMember && !isBalancer(server) && own.every((other) => !haveSameId(other, server));
    });

    const attempts = await this.#discover(request, probes, config, listed, own, found);
    const matched = matchMembers(config, [...found, ...standIns]) ?? [];
    const needed = standIns.filter(
      (standIn) =>
        found.length === 0 || (getServerId(standIn) !== null && matched.some(({ server }) => server === standIn)),
    );
    const servers = [...own, ...needed, ...found];
    const members = matchMembers(config, servers);

    if (members !== null) this.#remember(members, found);

    const balancers = listed.filter(isBalancer).map(({ status }) => status.server);
    const hiding = members?.every(({ server }) => server !== null) ? [] : listed.filter(isBalancer);
    const rounds = await mapServers(hiding, request.signal, (each) => this.#sampler.listReplies(request, each, config));
    const located = { servers, members, balancers, balancerReplies: rounds.flat(), attempts };

    const distinct = listDistinctServers(located);
    for (const server of listed) {
      if (distinct.includes(server)) this.#redundant.delete(server.status.server);
      else this.#redundant.add(server.status.server);
    }
    this.#detectRestarts(request, distinct);
    return located;
  }

  /** Probes the addresses that the session's member list suggests, while the only known address is being queried. */
  async #probeEarly<Reply extends ServerReply>(
    { sessionConfig, servers }: LocateRequest<Reply>,
    probes: CandidateProbes<Reply>,
    known: Promise<readonly RespondingServer[]>,
  ): Promise<void> {
    const config = await sessionConfig;
    const status = (address: ServerAddress): ServerStatus => createEmptyStatus(formatServer(address), false, 0);
    const listed = servers.slice(0, 1).map((address) => ({ address, status: status(address), id: null }));
    const own = listed.filter(({ address }) => isConfiguredAddress(config, address));
    const { usesTls } = this.#route;
    const candidates = listMemberCandidates({ config, otherConfigs: [], listed, servers: own, usesTls });
    for (const { address } of candidates.slice(0, MAX_CONCURRENT_SERVERS - 1))
      if (!this.#failures.has(formatServer(address)) && !servers.some((each) => isSameServer(each, address)))
        probes.start(address, config, known);
  }

  /** Forgets the refusals of restarted servers, because they may have a new configuration. */
  #detectRestarts({ refused }: Pick<IdentifyServerDeps, 'refused'>, servers: readonly QueriedServer[]): void {
    for (const { status } of servers) {
      const before = this.#latest.get(status.server);
      // The replies to concurrent callers can overtake each other, and a counter would then seem to have been reset.
      if (before !== undefined && Math.abs(status.atMs - before.atMs) < (before.roundTripMs ?? 0)) continue;
      if (before !== undefined && status.atMs >= before.atMs && mayHaveRestarted(status, [before]))
        refused.delete(status.server);
      this.#latest.set(status.server, status);
    }
  }

  /** Whether a guessed address leads to a server whose member list suggests another ensemble. */
  #needsConfirmation(server: LocatedServer<unknown>, config: string): boolean {
    const isConfirmed = this.#records.get(server.status.server)?.isConfirmed === true;
    return server.isGuess && !isConfirmed && haveNoCommonMember(server.config, config);
  }

  /** Forgets what is known about the former addresses of members, and returns these addresses. */
  #forgetMovedMembers(config: string): Set<string> {
    const moved = new Set<string>();
    for (const [name, { id, isBalancer, ensembleConfig }] of this.#records) {
      if (id === null || isBalancer || ensembleConfig === config || !hasMemberMoved(id, ensembleConfig, config))
        continue;
      this.#records.delete(name);
      moved.add(name);
    }
    return moved;
  }

  /** Tries the addresses that the configuration suggests, and adds the members that it finds to `found`. */
  async #discover<Reply extends ServerReply>(
    request: LocateRequest<Reply>,
    probes: CandidateProbes<Reply>,
    config: string,
    listed: readonly LocatedServer<Reply>[],
    own: readonly LocatedServer<Reply>[],
    found: LocatedServer<Reply>[],
  ): Promise<Map<bigint, ServerStatus>> {
    const { clock, signal, joiner } = request;
    const { usesTls } = this.#route;
    const attempts = new Map<bigint, ServerStatus>();
    const entry = [...listed, ...found].find(({ status }) => isServingInEnsemble(status));
    const examples = listed.filter(({ address }) => !joiner || listed.length === 1 || !isSameServer(address, joiner));
    // After a static configuration is edited, Apache's leader can still report the old addresses from its snapshot.
    const confirm = async ({ address, status }: QueriedServer): Promise<boolean> => {
      const record = this.#records.get(status.server);
      if (entry === undefined || record === undefined) return false;
      const isConfirmed = await shareTransactions({ ...request, ...this.#route }, [entry.address, address], signal);
      this.#records.set(status.server, { ...record, isConfirmed });
      return isConfirmed;
    };
    for (let round = 0; round < DISCOVERY_ROUNDS; round++) {
      const otherConfigs = [...listed, ...found].flatMap((server) => server.config ?? []);
      const servers = [...own, ...found];
      const candidates = listMemberCandidates({ config, otherConfigs, listed: examples, servers, usesTls })
        .filter(({ id, address }) => !attempts.has(id) && listed.every((each) => !isSameServer(each.address, address)))
        .slice(0, MAX_DISCOVERED_SERVERS);
      const matched = matchMembers(config, servers) ?? [];
      const tryCandidate = async (candidate: MemberCandidate): Promise<LocatedServer<Reply>[]> => {
        const name = formatServer(candidate.address);
        let failure = this.#failures.get(name);
        if (failure === undefined || isQuickFailure(failure.status) || isRetryDue(request, failure.atMs)) {
          const probe = probes.start(candidate.address, config, Promise.resolve(entry ? [entry] : []));
          const reply = await probe.reply;
          await request.inspect?.(reply, candidate.isGuess);
          const server = await this.#identify(request, config, { ...candidate, reply }, false);
          const isBalancer = this.#records.get(name)?.isBalancer === true;
          this.#failures.delete(name);
          const id = getServerId(server);
          // If the member is offline, its address in the connection string is the better one.
          const isRedundant = id === null && matched.some((each) => each.id === candidate.id && each.server !== null);
          const fits = !isBalancer && !isRedundant && isCandidateAccepted(candidate, { ...server, id });
          const mayBelong = fits && !(await probe.isInOtherEnsemble);
          if (mayBelong && (!this.#needsConfirmation(server, config) || (await confirm(server)))) return [server];
          this.#failures.set(name, (failure = { status: reply.status, atMs: clock.monotonicMs() }));
        }
        attempts.set(candidate.id, failure.status);
        return [];
      };
      found.push(...(await mapServers(candidates, signal, tryCandidate)).flat());
    }
    return attempts;
  }

  #remember<Reply>(
    members: readonly MatchedMember<LocatedServer<Reply>>[],
    found: readonly LocatedServer<Reply>[],
  ): void {
    this.#discovered = members.flatMap(({ id, server }) =>
      server !== null && found.includes(server) && getServerId(server) === id
        ? [{ id, address: server.address, isGuess: server.isGuess }]
        : [],
    );
  }

  /**
   * Adds the server's identity to a reply. The server is asked only if no valid identity is known.
   *
   * @param isSelfEvident Whether the address alone identifies the server.
   */
  async #identify<Reply extends ServerReply>(
    request: LocateRequest<Reply>,
    config: string,
    { address, isGuess, reply }: Pick<LocatedServer<Reply>, 'address' | 'isGuess' | 'reply'>,
    isSelfEvident: boolean,
  ): Promise<LocatedServer<Reply>> {
    const { status, id = null } = reply;
    if (isGuess) this.#guesses.add(status.server);

    const before = this.#records.get(status.server);
    let record = before && { ...before, status, isOutdated: before.isOutdated || mayBeAnother(status, before.status) };

    const isDue = isIdentificationDue(request, record, id, isSelfEvident);
    const canIdentify = config !== '' && isServingInEnsemble(status) && record?.isBalancer !== true;
    if (isDue && canIdentify) record = await this.#queryIdentity(request, config, address, reply, before);
    if (record !== undefined) this.#records.set(status.server, record);

    // An ID that has left the configuration may have been replaced by another one at the same address.
    const isCurrent = status.role !== 'standalone' && parseMemberList(config).some((each) => each.id === record?.id);
    const knownId = isCurrent ? (record?.id ?? null) : null;
    return { address, isGuess, reply, status, id, knownId, config: reply.config ?? record?.config ?? null };
  }

  /** Asks a server for its identity. An unexpected one is sampled several times, which reveals a balancer. */
  async #queryIdentity<Reply extends ServerReply>(
    request: LocateRequest<Reply>,
    config: string,
    address: ServerAddress,
    reply: Reply,
    before: AddressRecord | undefined,
  ): Promise<AddressRecord> {
    const { status } = reply;
    const sample = (): Promise<ServerIdentity> =>
      identifyServer({ ...request, ...this.#route }, address, config, request.signal);

    // A query that asks for the identity itself has already failed to get it.
    const first = reply.id === undefined ? await sample() : { id: reply.id, config: reply.config ?? null };
    const hasFailed = first.id === null;

    const isExpected = before?.id == null ? isConfiguredAddress(config, address) : before.id === first.id;
    const furtherSamples = hasFailed || isExpected ? 0 : IDENTITY_SAMPLES - 1;
    const samples = await Promise.all(Array.from({ length: furtherSamples }, sample));
    const isBalancer = samples.some((next) => next.id !== null && next.id !== first.id);

    const identity = hasFailed && before !== undefined ? before : first;
    const attempt = { atMs: request.clock.monotonicMs(), isOutdated: false, hasFailed, ensembleConfig: config };
    return { id: identity.id, config: identity.config, isBalancer, status, ...attempt };
  }
}

/**
 * Whether the record of an address must be created or renewed.
 *
 * @param repliedId The ID that the latest reply has revealed, if any.
 */
function isIdentificationDue(
  request: Pick<LocateRequest<never>, 'clock' | 'retry'>,
  record: AddressRecord | undefined,
  repliedId: bigint | null,
  isSelfEvident: boolean,
): boolean {
  if (record === undefined) return repliedId !== null || !isSelfEvident;
  if (record.isOutdated) return true;
  if (repliedId !== null) return repliedId !== record.id;
  return record.hasFailed && isRetryDue(request, record.atMs);
}

/** Returns the located servers without the second names of members. */
export function listDistinctServers<Reply>({ servers, members }: LocatedEnsemble<Reply>): LocatedServer<Reply>[] {
  return servers.filter((each) =>
    (members ?? []).every(({ server }) => server === null || server === each || !haveSameId(server, each)),
  );
}

const haveSameId = (a: QueriedServer, b: QueriedServer): boolean =>
  getServerId(a) !== null && getServerId(a) === getServerId(b);

/** Whether an attempt has failed without a wait or a session, and may soon succeed, as while a member is starting. */
const isQuickFailure = (status: ServerStatus): boolean =>
  ['down', 'noQuorum', 'readOnly'].includes(deriveMemberState(status));

const isRetryDue = ({ clock, retry }: Pick<LocateRequest<never>, 'clock' | 'retry'>, failedAtMs: number): boolean =>
  retry || clock.monotonicMs() - failedAtMs >= RETRY_INTERVAL_MS;

/** Whether two consecutive replies from one address may come from different servers. */
const mayBeAnother = (now: ServerStatus, before: ServerStatus): boolean =>
  mayHaveRestarted(now, [before]) || (now.reach === 'up' && now.role !== before.role);
