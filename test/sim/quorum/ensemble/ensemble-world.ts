/**
 * Simulates a whole ensemble and its clients, with simulated time, network and disks, from one seed. Faults are
 * injected for a fixed period. After that, every server must serve again, and every guarantee must have held. The
 * result is a list of violations and a trace. The same seed must always give the same run.
 */

import { below, seededRandom, type Random } from '../../../../src/core/base/random.ts';
import { formatId } from '../../../../src/core/model/zxid.ts';
import { parseZooCfg, type ZooCfg } from '../../../../src/server/config/zoo-cfg.ts';
import type { Membership } from '../../../../src/server/replication/quorum/membership.ts';
import { Scheduler } from '../scheduler.ts';
import { SimNetwork } from '../sim-network.ts';
import { EnsembleClient } from './ensemble-client.ts';
import { planFaults, type Fault, type ProcessFault } from './faults.ts';
import { History } from './history.ts';
import { judge } from './judge.ts';
import { membershipOf } from './member-network.ts';
import { watchWith } from './probes.ts';
import { askWhetherOld } from './old-member.ts';
import { ReadOnlyClient } from './read-only-client.ts';
import { SimMember, type Life } from './sim-member.ts';
import { treeDifference } from './tree-difference.ts';

export interface EnsembleOptions {
  readonly seed: number;
  /**
   * Injects only the faults with these indexes in the plan, which helps to minimize a failing run. By default, all
   * faults are injected.
   */
  readonly onlyFaults?: ReadonlySet<number>;
  /** Whether the trace also includes the servers' own logs. */
  readonly withLogs?: boolean;
  /**
   * Whether one of three voters acts as an older release that cannot parse the configurations that reconfig produces.
   * Reconfigurations then change only observers.
   */
  readonly withOld?: boolean;
}

export interface EnsembleReport {
  readonly seed: number;
  readonly violations: readonly string[];
  readonly trace: readonly string[];
  readonly steps: number;
  readonly epochs: number;
  readonly transactions: number;
  readonly answers: number;
  readonly readOnlyAnswers: number;
  readonly reconfigurations: number;
  readonly syncs: Readonly<Record<'diff' | 'trunc' | 'snap', number>>;
}

/** The transaction type of ZooDefs.OpCode.reconfig. */
const RECONFIG = 16;
/** The old member has the highest server id among the voters, so it wins an election when the logs are equal. */
const OLD = 3n;
const TICK_MS = 200;
const INIT_LIMIT = 10;
const SYNC_LIMIT = 5;
const FAULTS_MS = 9_000;
const QUIET_LIMIT_MS = 240_000;
const SESSION_MS = 4_000;
/** A margin for the network delay and clock drift before the leader learns of a session's activity. */
const SLACK_MS = 1_000;
/** The number of writes that each client must complete after the faults stop. */
const PROGRESS = 5;
const VIOLATIONS_MAX = 20;

/** Waits until all promise callbacks that a step triggered have run. No simulated time passes. */
const settled = (): Promise<void> =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });

class EnsembleWorld {
  readonly violations: string[] = [];
  readonly trace: string[] = [];
  readonly #scheduler = new Scheduler();
  readonly #random: Random;
  /** A separate random source that is used only for the sizes of values and network chunks. */
  readonly #sizes: Random;
  readonly #network: SimNetwork;
  readonly #membership: Membership;
  readonly #members: SimMember[];
  readonly #clients: EnsembleClient[];
  /** A read-only client, in the runs that enable read-only mode for servers without a leader. */
  readonly #reader: ReadOnlyClient | null;
  readonly #history: History;
  readonly #plan: readonly Fault[];
  readonly #epochs = new Map<number, number>();
  readonly #syncs = { diff: 0, trunc: 0, snap: 0 };
  readonly #seed: number;
  /** Whether clients send reconfigurations that change the servers' roles. */
  readonly #reconfigures: boolean;
  /**
   * Whether the ensemble starts with one server, as operators often set one up. The other servers join and leave
   * through reconfig.
   */
  readonly #grows: boolean;
  /**
   * Whether local sessions are enabled. A local session starts without a transaction, and becomes global when it
   * creates its first ephemeral znode.
   */
  readonly #localSessions: boolean;
  readonly #withLogs: boolean;
  readonly #withOld: boolean;
  #current: Life | null = null;
  #count = 0;
  #steps = 0;

  constructor({ seed, onlyFaults, withLogs = false, withOld = false }: EnsembleOptions) {
    this.#seed = seed;
    this.#withLogs = withLogs;
    this.#withOld = withOld;
    this.#localSessions = seed % 5 === 2;
    this.#random = seededRandom(seed);
    this.#sizes = seededRandom(seed + 1);
    this.#network = new SimNetwork(this.#scheduler, this.#random, this.#sizes);
    const voters = withOld ? 3 : 3 + 2 * below(this.#random, 2);
    const observers = withOld ? 2 : below(this.#random, 3);
    this.#grows = seed % 8 === 5 && !withOld;
    this.#membership = this.#grows
      ? membershipOf([1], 1)
      : membershipOf(
          Array.from({ length: voters + observers }, (_, i) => i + 1),
          voters,
        );
    this.#reconfigures = below(this.#random, 4) === 0 || this.#grows || withOld;
    this.#history = new History(this.#membership, (what) => this.#fail(what));
    this.#members = Array.from({ length: voters + observers }, (_, i) => this.#makeMember(i, voters));
    this.#clients = Array.from({ length: 2 + below(this.#random, 2) }, (_, i) => this.#makeClient(i));
    this.#reader =
      seed % 3 === 0
        ? new ReadOnlyClient({
            seed,
            scheduler: this.#scheduler,
            network: this.#network,
            hosts: this.#members.map(({ host }) => host),
            timeoutMs: SESSION_MS,
            fail: (what) => this.#fail(what),
          })
        : null;
    this.#plan = planFaults(this.#random, this.#members.length, FAULTS_MS);
    this.#plan.forEach((fault, i) => {
      if (onlyFaults?.has(i) !== false) this.#scheduler.after(fault.atMs, () => this.#strike(i, fault));
    });
  }

  async run(): Promise<EnsembleReport> {
    askWhetherOld(() => this.#withOld && this.#current?.of.sid === OLD);
    watchWith({
      current: () => this.#current,
      applied: (life, database, txn, before) => {
        this.#history.applied(life.of.sid, txn, before);
        if (database.digestMismatches > 0)
          this.#fail(`${life.of.sid} has another digest than ${formatId(txn.header.zxid)} carries`);
      },
      began: ({ of: { sid } }, epoch, start) => {
        this.#note(`${sid} serves epoch ${epoch} from ${formatId(start)}`);
        this.#history.began({ epoch, sid, start });
      },
      introduced: ({ of: { sid } }, membership) => this.#history.introduced(sid, membership),
      synchronised: (how) => {
        this.#syncs[how]++;
      },
      broken: (what) => this.#fail(what),
    });
    try {
      await this.#live();
    } catch (error) {
      this.#fail(`it threw ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    } finally {
      watchWith(null);
    }
    const { violations, trace } = this;
    const answers = this.#clients.reduce(
      (sum, { calls }) => sum + calls.filter(({ answered }) => answered !== null).length,
      0,
    );
    return {
      seed: this.#seed,
      violations,
      trace,
      answers,
      readOnlyAnswers: this.#reader?.answers ?? 0,
      reconfigurations: [...this.#history.proposed.values()].filter(({ txn: { body } }) => body.type === RECONFIG)
        .length,
      steps: this.#steps,
      epochs: this.#history.established.length,
      transactions: this.#history.proposed.size,
      syncs: this.#syncs,
    };
  }

  async #live(): Promise<void> {
    for (const member of this.#members) this.#scheduler.after(below(this.#random, 1_000), () => member.start());
    await this.#runUntil(FAULTS_MS, () => false);
    this.#note('the faults stop');
    this.#network.heal();
    for (const member of this.#members) {
      Object.assign(member.disk, { badSyncs: 0, full: false });
      member.start();
    }
    const before = this.#clients.map(({ answeredWrites }) => answeredWrites);
    const limitMs = FAULTS_MS + QUIET_LIMIT_MS;
    const progress = await this.#runUntil(
      limitMs,
      () =>
        this.#agreed() &&
        this.#clients.every(
          ({ answeredWrites, serving }, i) => serving && answeredWrites >= (before[i] as number) + PROGRESS,
        ),
    );
    if (!progress)
      this.#fail(
        `no progress ${QUIET_LIMIT_MS} ms after the faults stopped: ${this.#members.map(({ sid, mode }) => `${sid} ${mode}`).join(', ')}`,
      );
    else if (this.violations.length === 0) await this.#rest();
  }

  /**
   * Stops the clients' writes, waits until abandoned sessions have expired and all servers have the same state, and
   * verifies that state.
   */
  async #rest(): Promise<void> {
    this.#note('the clients rest');
    this.#clients[0]?.writeLast();
    for (const client of [...this.#clients, this.#reader]) if (client !== null) client.resting = true;
    await this.#becomeAlike(SESSION_MS);
    // Reconfigurations can leave a single voter, and replacing its disk would lose all data.
    if (!this.#reconfigures && this.violations.length === 0) await this.#replaceDisk();
    if (this.violations.length === 0) this.#judge();
  }

  /**
   * Restarts one server with an empty disk while the ensemble is idle. The server must catch up without the help of new
   * writes.
   */
  async #replaceDisk(): Promise<void> {
    const one = this.#members[below(this.#random, this.#members.length)] as SimMember;
    this.#note(`${one.sid} gets an empty disk`);
    one.replaceDisk();
    await this.#becomeAlike(0);
  }

  async #becomeAlike(notBeforeMs: number): Promise<void> {
    const fromMs = this.#scheduler.nowMs;
    const done = await this.#runUntil(
      fromMs + QUIET_LIMIT_MS,
      () => this.#scheduler.nowMs > fromMs + notBeforeMs && this.#alike(),
    );
    if (!done)
      this.#fail(
        `not alike: ${this.#members.map(({ sid, mode, life }) => `${sid} ${mode} ${formatId(life?.stored?.database.tree.lastZxid ?? -1n)} ${life?.stored?.database.sessions.size}`).join(', ')}`,
      );
  }

  #judge(): void {
    const last = this.#lastZxid();
    const heldSessions = new Set(this.#clients.flatMap(({ session }) => (session === null ? [] : [session.id])));
    const { tree, openSessions } = judge(
      {
        history: this.#history,
        committed: this.#history.committed(last),
        clients: this.#clients,
        epochOf: (wire) => this.#epochs.get(wire) ?? 0,
        mayExpire: (sessionId, atMs) => this.#mayExpire(sessionId, atMs),
        localSessions: this.#localSessions,
      },
      (what) => this.#fail(what),
    );
    this.#reader?.judge(this.#history);
    const due = tree.walk();
    for (const { sid, life } of this.#members) {
      const database = life?.stored?.database;
      if (database === undefined) continue;
      if (database.digestMismatches > 0) this.#fail(`${sid} counts ${database.digestMismatches} wrong digests`);
      if (database.tree.digest !== tree.digest()) this.#fail(`${sid} has another digest than the history`);
      const difference = treeDifference(database.tree, due);
      if (difference !== null) this.#fail(`${sid} has another tree than the history: ${difference}`);
      const sessions = Array.from(database.sessions.entries(), ([id]) => id)
        .sort()
        .join();
      if (sessions !== [...openSessions].sort().join())
        this.#fail(`${sid} has the sessions ${sessions}, and the history ${[...openSessions].join()}`);
    }
    for (const id of openSessions)
      if (!heldSessions.has(id)) this.#fail(`session ${formatId(id)} is nobody's, and does not expire`);
    for (const owner of tree.ephemerals.keys())
      if (!openSessions.has(owner)) this.#fail(`an ephemeral of ${formatId(owner)} is left over`);
  }

  async #runUntil(untilMs: number, done: () => boolean): Promise<boolean> {
    while (this.violations.length === 0) {
      if (!this.#scheduler.runOne(untilMs)) return done();
      this.#steps++;
      await settled();
      this.#current = null;
      if (this.#steps % 16 === 0 && done()) return true;
    }
    return true;
  }

  #strike(number: number, { kind, a, b, forMs }: Fault): void {
    const leader = this.#members.find(({ mode }) => mode === 'leader');
    const one = kind.startsWith('leader') && leader !== undefined ? leader : (this.#members[a] as SimMember);
    const other = this.#members[b] as SimMember;
    this.#note(`fault ${number}: ${kind} ${one.sid} ${other.sid} ${forMs} ms`);
    switch (kind) {
      case 'part':
        this.#network.part(one.host, other.host);
        return;
      case 'alone':
      case 'leaderAlone':
        this.#isolate(one, forMs);
        return;
      case 'clientsAway':
        for (const { name } of this.#clients) for (const { host } of this.#members) this.#network.part(host, name);
        this.#scheduler.after(forMs, () => this.#network.heal());
        return;
      case 'cut':
        this.#network.cutSome();
        return;
      case 'heal':
        this.#network.heal();
        return;
      case 'slowDisk':
        one.slowUntilMs = this.#scheduler.nowMs + forMs;
        return;
      case 'badSync':
        one.disk.badSyncs = 1;
        return;
      case 'diskFull':
        one.disk.full = true;
        this.#scheduler.after(forMs, () => {
          one.disk.full = false;
        });
        return;
      case 'clockJump':
        one.skewMs += (forMs % 2 === 0 ? 10 : -10) * forMs;
        return;
      default:
        this.#strikeProcess(kind, one, forMs);
    }
  }

  #strikeProcess(kind: ProcessFault, one: SimMember, forMs: number): void {
    switch (kind) {
      case 'kill':
      case 'leaderKill':
        this.#crash(one, false, false, forMs);
        return;
      case 'powerCut':
      case 'leaderPowerCut':
      case 'silentPowerCut':
        this.#crash(one, true, kind === 'silentPowerCut', forMs);
        return;
      case 'restart':
        this.#crash(one, false, false, 1);
        return;
      case 'blackout':
        for (const member of this.#members) this.#crash(member, true, false, 100 + below(this.#random, forMs));
        return;
      case 'stall':
      case 'leaderStall':
        one.stall(forMs);
    }
  }

  /**
   * Cuts a server off from all other servers, and sometimes also from all clients. Sometimes the server also loses
   * power before the network heals.
   */
  #isolate(one: SimMember, forMs: number): void {
    for (const member of this.#members) this.#network.part(one.host, member.host);
    if (forMs % 4 === 0) for (const { name } of this.#clients) this.#network.part(one.host, name);
    if (forMs % 5 === 0) this.#scheduler.after(forMs / 2, () => this.#crash(one, true, false, forMs));
    this.#scheduler.after(forMs, () => this.#network.heal());
  }

  #crash(member: SimMember, power: boolean, silently: boolean, forMs: number): void {
    member.crash(power, silently);
    this.#scheduler.after(forMs, () => member.start());
  }

  /** Whether exactly one server leads and all others are running in its epoch. */
  #agreed(): boolean {
    const modes = this.#members.map(({ mode }) => mode);
    if (modes.filter((mode) => mode === 'leader').length !== 1) return false;
    if (modes.some((mode) => mode === 'down' || mode === 'looking')) return false;
    return new Set(this.#members.map(({ life }) => life?.member?.state.epoch)).size === 1;
  }

  #lastZxid(): bigint {
    return this.#members.find(({ mode }) => mode === 'leader')?.life?.member?.state.lastZxid ?? 0n;
  }

  /** Whether every server has applied all transactions, and only sessions that a client still holds remain. */
  #alike(): boolean {
    if (!this.#agreed()) return false;
    const last = this.#lastZxid();
    const held = new Set(this.#clients.flatMap(({ session }) => (session === null ? [] : [session.id])));
    if (!this.#clients.every(({ serving }) => serving)) return false;
    return this.#members.every(({ life }) => {
      const database = life?.stored?.database;
      // If the current epoch has no transaction yet, the followers keep their previous last zxid.
      const stands = database?.tree.lastZxid === last || (last & 0xffff_ffffn) === 0n;
      const known = Array.from(database?.sessions.entries() ?? [], ([id]) => id);
      return stands && known.every((id) => held.has(id)) && (this.#localSessions || known.length === held.size);
    });
  }

  /**
   * Whether the session was allowed to expire at `atMs`, because the server may have received nothing from it for a
   * whole timeout.
   */
  #mayExpire(sessionId: bigint, atMs: number): boolean {
    for (const { sessions } of this.#clients) {
      const session = sessions.find(({ id }) => id === sessionId);
      if (session === undefined) continue;
      const heardMs = session.heard.findLast((ms) => ms <= atMs) ?? 0;
      const spareMs = SESSION_MS * 0.9 - SYNC_LIMIT * TICK_MS * 1.1 - SLACK_MS;
      if (atMs - heardMs >= spareMs) return true;
      // A stalled server does not process the messages that arrive during the stall.
      return this.#members.some(({ stalls }) =>
        stalls.some(([from, to]) => to >= heardMs - SESSION_MS && from <= atMs),
      );
    }
    return true;
  }

  #makeMember(i: number, voters: number): SimMember {
    // A joining server's initial configuration lists the first server and itself, as a voter or as an observer.
    const membership = this.#grows && i > 0 ? membershipOf([1, i + 1], 1 + (i % 2)) : this.#membership;
    return new SimMember(BigInt(i + 1), i >= voters, this.#config(), {
      scheduler: this.#scheduler,
      network: this.#network,
      random: this.#random,
      membership,
      standaloneEnabled: !this.#grows,
      initLimit: INIT_LIMIT,
      syncLimit: SYNC_LIMIT,
      onEnter: (life) => {
        this.#current = life;
      },
      onAppend: (member, bytes) => this.#history.appended(member.sid, bytes, this.#scheduler.nowMs),
      onAccept: (wire, epoch) => void this.#epochs.set(wire, epoch),
      onBroken: (what) => this.#fail(what),
      note: (text) => this.#note(text),
      withLogs: this.#withLogs,
    });
  }

  #makeClient(i: number): EnsembleClient {
    return new EnsembleClient({
      name: `c${i + 1}`,
      random: this.#random,
      sizes: this.#sizes,
      scheduler: this.#scheduler,
      network: this.#network,
      timeoutMs: SESSION_MS,
      server: () => this.#pickServer(),
      reconfigurable: this.#withOld
        ? { from: 4, members: 2, leave: true }
        : { members: this.#reconfigures ? this.#members.length : 0, leave: this.#grows },
      count: () => this.#count++,
      fail: (what) => this.#fail(what),
      note: (text) => {
        if (this.#withLogs) this.#note(text);
      },
    });
  }

  /**
   * Picks the leader more often than the other servers. That produces writes that only the leader has logged, which the
   * next leader must truncate.
   */
  #pickServer(): string {
    const leader = this.#members.find(({ mode }) => mode === 'leader');
    const one = this.#members[below(this.#random, this.#members.length)] as SimMember;
    return below(this.#random, 3) === 0 && leader !== undefined ? leader.host : one.host;
  }

  #config(): ZooCfg {
    const keys = {
      tickTime: String(TICK_MS),
      dataDir: '/data',
      clientPort: '2181',
      preAllocSize: String([0, 0, 4][below(this.#random, 3)]),
      snapCount: String([5, 20, 60, 1000][below(this.#random, 4)]),
      'snapshot.compression.method': below(this.#random, 4) === 0 ? 'snappy' : '',
      localSessionsEnabled: String(this.#localSessions),
      localSessionsUpgradingEnabled: String(this.#localSessions),
      ...(this.#reconfigures ? { reconfigEnabled: 'true', skipACL: 'yes' } : {}),
    };
    return parseZooCfg(
      Object.entries(keys)
        .map(([key, value]) => `${key}=${value}`)
        .join('\n'),
      new Map([['readonlymode.enabled', String(this.#seed % 3 === 0)]]),
    );
  }

  #fail(what: string): void {
    if (this.violations.length >= VIOLATIONS_MAX) return;
    this.violations.push(what);
    this.#note(`VIOLATED: ${what}`);
  }

  #note(text: string): void {
    this.trace.push(`${this.#scheduler.nowMs.toFixed(0).padStart(7)} ${text}`);
  }
}

/** Runs one simulation and returns its report. */
export function runEnsemble(options: EnsembleOptions): Promise<EnsembleReport> {
  return new EnsembleWorld(options).run();
}
