/**
 * A model of Apache servers that can each have their own configuration. It parses configurations with the embedded
 * server's code, which is independent of the planner's.
 */

import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { MemberChange } from '#features/maintenance/contract/members.ts';
import { listObservedMembers } from '#features/maintenance/core/observed-members.ts';
import { parseJoiner } from '#features/maintenance/core/members/change.ts';
import { planFromObservation, type PlannedStep } from '#features/maintenance/core/members/plan.ts';
import type { ObservedServer } from '#features/maintenance/core/observation.ts';
import { parseMembershipText, type EnsembleMembership } from '#server/replication/quorum/membership.ts';

export const lineOf = (id: number | bigint, role = 'participant'): string =>
  `server.${id}=zk-${id}:2888:3888:${role};2181`;

export const listLines = (count: number): string[] => Array.from({ length: count }, (_, index) => lineOf(index + 1));

interface ModelServer {
  readonly text: string;
  readonly membership: EnsembleMembership;
  isServing: boolean;
}

export class ModelEnsemble {
  /** The running servers. */
  readonly servers = new Map<bigint, ModelServer>();
  readonly #addresses = new Set<bigint>();
  leader: bigint | null = null;
  /** Is 0 if dynamic reconfiguration is disabled. */
  version: bigint;
  zxid = 0x1_0000_0005n;
  /** Changes what the observation reports about a server. */
  distort: (server: ObservedServer) => ObservedServer = (server) => server;
  readonly #choose: (candidates: bigint[]) => bigint | undefined;

  /** @param choose Picks the winner of an election. */
  constructor(lines: readonly string[], isDynamic: boolean, choose = (candidates: bigint[]) => candidates.at(-1)) {
    this.version = isDynamic ? 0x1_0000_0000n : 0n;
    this.#choose = choose;
    const text = lines.join('\n');
    for (const id of parseMembershipText(text, { standaloneEnabled: false }).members.keys()) this.#launch(id, text);
    this.elect();
  }

  stop(id: bigint): void {
    this.servers.delete(id);
    if (this.leader === null || !this.#hasSupport(this.leader, true)) this.elect();
  }

  start(id: bigint, text: string): void {
    this.#launch(id, text);
    if (this.leader === null) return this.elect();
    // With dynamic reconfiguration, a server adopts the newer configuration in the election messages.
    if (this.version !== 0n) this.#launch(id, this.servers.get(this.leader)?.text ?? '');
    const server = this.servers.get(id) as ModelServer;
    const others = [...this.servers].filter(([each, { isServing }]) => isServing && this.#participates(each));
    const { verifier } = server.membership;
    server.isServing = verifier.isVoter(this.leader) && verifier.hasQuorum(new Set(others.map(([each]) => each)));
  }

  /** Applies a `reconfig`, or throws the error with which Apache would reject it. */
  reconfigure(text: string, fromVersion: bigint): void {
    if (fromVersion !== this.version) throw new Error('BadVersion');
    const { verifier } = parseMembershipText(text, { standaloneEnabled: false });
    const synced = [...this.servers].filter(([id, { isServing }]) => isServing && this.#participates(id));
    if (!verifier.hasQuorum(new Set(synced.map(([id]) => id)))) throw new Error('NewConfigNoQuorum');
    this.version = ++this.zxid;
    for (const id of this.servers.keys()) this.#launch(id, text, true);
    if (this.leader === null || !verifier.isVoter(this.leader)) this.elect();
  }

  elect(): void {
    this.leader = this.#choose([...this.servers.keys()].filter((id) => this.#hasSupport(id, false)).sort()) ?? null;
    for (const server of this.servers.values())
      server.isServing = this.leader !== null && server.membership.verifier.isVoter(this.leader);
  }

  plan(change: MemberChange): PlannedStep {
    const joiner = parseJoiner(change);
    if (joiner !== null) this.#addresses.add(joiner.id);
    const servers = [...this.#addresses].map((id) => this.distort(this.#observe(id)));
    const leaders = servers.filter(({ status }) => status.role === 'leader');
    const config = leaders[0]?.config ?? null;
    const members = config === null ? null : listObservedMembers(config, servers);
    const observation = { atMs: 0, servers, config, members, leaders, leaderZxid: this.zxid, isStable: true };
    return planFromObservation(observation, { change, useRestarts: false }, joiner?.clientAddresses[0]);
  }

  #launch(id: bigint, text: string, isServing = false): void {
    this.#addresses.add(id);
    this.servers.set(id, { text, membership: parseMembershipText(text, { standaloneEnabled: false }), isServing });
  }

  #participates = (id: bigint): boolean => this.servers.get(id)?.membership.members.get(id)?.role !== 'observer';

  /** Whether the servers that accept `id` as a voter form a quorum of its own configuration. */
  #hasSupport(id: bigint, mustServe: boolean): boolean {
    const verifier = this.servers.get(id)?.membership.verifier;
    const supporters = [...this.servers].filter(
      ([each, { membership, isServing }]) =>
        membership.verifier.isVoter(id) && this.#participates(each) && (isServing || !mustServe),
    );
    const ids = new Set(supporters.map(([each]) => each));
    return verifier !== undefined && verifier.isVoter(id) && verifier.weightOf(id) > 0n && verifier.hasQuorum(ids);
  }

  #observe(id: bigint): ObservedServer {
    const server = this.servers.get(id);
    const isServing = server?.isServing === true;
    const role = id === this.leader ? 'leader' : this.#participates(id) ? 'follower' : 'observer';
    return {
      address: { host: `zk-${id}`, port: 2181 },
      status: {
        server: `zk-${id}:2181`,
        reach: isServing ? 'up' : server === undefined ? 'down' : 'silent',
        role: isServing ? role : null,
        version: '3.9.4',
        refused: [] as string[],
        failure: server?.isServing === false ? { code: 'NotServing', message: '' } : null,
      } as ServerStatus,
      state: isServing ? 'synced' : 'offline',
      id: isServing ? id : null,
      config: isServing ? `${server.text}\nversion=${this.version.toString(16)}` : null,
      sessionId: null,
    };
  }
}
