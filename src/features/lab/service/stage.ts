/**
 * A lab session: a local ensemble whose servers run behind a fault-injecting proxy. It holds the servers, the links
 * between them, and the clients and programs that scripts start.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import type { EngineName } from '../../local-ensemble/contract.ts';
import type { StageServer, StageState } from '../contract.ts';
import { guestOf, ROLE_WORDS } from '../core/script/forms.ts';
import { leaderOf } from '../core/standing.ts';
import { WALKTHROUGH_GUEST } from '../core/walkthroughs/walkthrough.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { pause, throwIfCancelled, withTimeout, createCancel } from '../../../core/tasks/cancel.ts';
import type { AskServer } from '../../../app/service/ports.ts';
import { localClient, type ClientParts } from '../../local-ensemble/service/first-write.ts';
import type { EnsembleRun } from '../../local-ensemble/service/ensemble-run.ts';
import { Lines } from './lines.ts';
import { Observation } from './observation.ts';
import type { StageClient } from './stage-client.ts';
import type { ForwardedPort, Program, StageMachine, StageNetwork, StagePort, StartProgram } from './stage-ports.ts';
import type { Transcript } from './transcript.ts';

/** How long a step waits if the script gives no timeout. */
export const WITHIN_MS = 30_000;
const LOOK_MS = 40;
const ASK_MS = 400;
const GOODBYE_MS = 2_000;
const STANDING = {
  leader: 'leads',
  follower: 'follows',
  observer: 'observes',
  looking: 'looks for a leader',
  stopped: 'is stopped',
  starting: 'is starting',
  paused: 'is paused',
  killed: 'is killed',
  failed: 'has crashed',
};

export interface StageParts extends ClientParts {
  readonly run: EnsembleRun;
  readonly dir: string;
  readonly engine: () => EngineName;
  readonly machine: StageMachine;
  readonly askServer: AskServer;
  /** If undefined, scripts cannot start programs. */
  readonly startProgram?: StartProgram;
}

/** A client or program started by a script. It has its own network link to each server. */
export interface Actor {
  readonly transcript: Transcript;
  readonly ports: ReadonlyMap<number, ForwardedPort>;
  client?: StageClient;
  program?: Program;
}

/** Creates the error for a step that did not have the result that the script expects. */
export const stepFailed = (why: string): UsageError => new UsageError('LabStepFailed', why);

export class Stage {
  readonly parts: StageParts;
  readonly lines: Lines;
  readonly seen: Observation;
  readonly actors = new Map<string, Actor>();
  /** Maps the names that scripts have given to servers to the server ids. */
  readonly names = new Map<string, number>();
  /** Maps session ids to client names. */
  readonly sessions = new Map<string, string>();
  doing: string | null = null;
  /** The ids of the servers that existed when the current walkthrough started, or null if none is running. */
  beforeWalkthrough: readonly number[] | null = null;
  readonly #network: StageNetwork;
  readonly #proxies = new Map<number, StagePort>();
  readonly #over = createCancel();
  readonly #openedAt: number;
  #eventPort: Promise<StagePort> | null = null;
  #peerPorts: ReadonlyMap<number, number> = new Map();

  constructor(parts: StageParts) {
    const { machine, run, askServer, engine } = parts;
    const now = machine.fineClock();
    this.parts = parts;
    this.#openedAt = now();
    this.#network = machine.openNetwork();
    this.lines = new Lines(() => this.#network.changed());
    this.seen = new Observation({
      servers: () => run.shown().servers,
      streams: () => engine() === 'embedded',
      askServer,
      lines: this.lines,
      now,
    });
    void this.#keepAsking();
  }

  get state(): StageState {
    const clients = [...this.actors].flatMap(([name, { client, ports }]) => {
      if (client === undefined || !client.session.state.startsWith('connect')) return [];
      const { state, server } = client.session;
      return [
        {
          name,
          waits: client.waits,
          server: [...ports].find(([, { port }]) => state === 'connected' && port === server?.port)?.[0] ?? null,
        },
      ];
    });
    return {
      openedAt: this.#openedAt,
      servers: this.seen.servers,
      lines: this.lines.faulty,
      clients,
      doing: this.doing,
      sessions: Object.fromEntries(this.sessions),
      names: Object.fromEntries(this.names),
    };
  }

  get leader(): StageServer | undefined {
    return leaderOf(this.seen.servers);
  }

  /** Describes all servers for error messages, as in `server 1 is killed, server 2 follows, server 3 leads`. */
  get standing(): string {
    return this.seen.servers
      .map(({ id, state, role }) => `server ${id} ${STANDING[state === 'running' ? role : state]}`)
      .join(', ');
  }

  /** Returns the proxy port and event port for a server that is about to start, and opens them if necessary. */
  async portsFor(id: number): Promise<{ readonly proxy: number; readonly events: number }> {
    this.seen.forget(id);
    this.#peerPorts = await this.parts.machine.peerPorts(this.parts.dir);
    const proxy =
      this.#proxies.get(id) ??
      (await this.#network.socks((port) => {
        const to = this.#peerPorts.get(port);
        return to === undefined ? null : { port, fault: () => this.lines.between(String(id), String(to)) };
      }));
    this.#proxies.set(id, proxy);
    this.#eventPort ??= this.#network.events((line) => this.seen.hear(line));
    return { proxy: proxy.port, events: (await this.#eventPort).port };
  }

  /** Opens a port through which the named client or program reaches a server. */
  lineTo(name: string, { id, clientPort }: StageServer): Promise<ForwardedPort> {
    const fault = () => this.lines.between(name, String(id));
    return this.#network.forward(() => ({
      port: this.seen.servers.find((each) => each.id === id)?.clientPort ?? clientPort,
      fault,
    }));
  }

  /**
   * Polls `check` until it returns something other than undefined or false.
   *
   * @param describeFailure Describes the actual state for the timeout error.
   * @throws UsageError (LabStepFailed) on timeout, or CancelledError.
   */
  async until<T>(
    look: () => T | undefined | false | Promise<T | false>,
    why: () => string,
    signal: CancelSignal,
    withinMs: number | null = null,
  ): Promise<T> {
    const { clock } = this.parts.ports;
    const ms = withinMs ?? WITHIN_MS;
    for (const endMs = clock.monotonicMs() + ms; ; await pause(clock, LOOK_MS, signal)) {
      throwIfCancelled(this.#over.signal);
      const found = await look();
      if (found !== undefined && found !== false) return found;
      if (clock.monotonicMs() >= endMs) throw stepFailed(`after ${ms / 1_000} s, ${why()}`);
    }
  }

  /**
   * Resolves a script's reference to a server: an id, a name, a role, or the server of a client. It waits for the role
   * or connection to exist. If several servers have the role, the first unnamed one is chosen.
   */
  async server(who: string, signal: CancelSignal, except: readonly string[] = []): Promise<StageServer> {
    const guest = guestOf(who);
    if (guest !== undefined) return this.#serverOf(guest, signal);
    if (ROLE_WORDS.includes(who)) {
      const pick = (): StageServer | undefined => {
        const all = this.seen.servers.filter(({ id, role }) => role === who && !except.includes(String(id)));
        return who === 'leader'
          ? this.leader
          : (all.find(({ id }) => ![...this.names.values()].includes(id)) ?? all[0]);
      };
      return this.until(pick, () => `no server is ${who}: ${this.standing}`, signal);
    }
    const found = this.seen.servers.find(({ id }) => id === (this.names.get(who) ?? Number(who)));
    if (found === undefined) throw stepFailed(`there is no server ${who}: ${this.standing}`);
    return found;
  }

  /** Waits until there is exactly one leader and no running server is still in an election. */
  async settled(signal: CancelSignal): Promise<void> {
    const roles = (): string[] => this.seen.servers.filter(({ state }) => state === 'running').map(({ role }) => role);
    await this.until(
      () => !roles().includes('looking') && roles().filter((role) => role === 'leader').length === 1,
      () => `not all serve: ${this.standing}`,
      signal,
      2 * WITHIN_MS,
    );
  }

  /** Runs `work` with a temporary session that bypasses the proxy. */
  async withSession<T>(work: (session: ZooKeeper) => Promise<T>): Promise<T> {
    const {
      leader,
      seen: { servers },
    } = this;
    const cutOff = ({ id }: StageServer): boolean =>
      this.lines.faulty.some(({ a, b }) => a === String(id) || b === String(id));
    const session = localClient(
      this.parts,
      (leader === undefined || cutOff(leader) ? servers : [leader]).map(({ clientPort }) => clientPort),
    );
    try {
      return await work(session);
    } finally {
      await this.goodbye(session);
    }
  }

  /** Closes a session, or abandons it to expire if no server replies in time. */
  async goodbye(session: ZooKeeper): Promise<void> {
    await withTimeout(this.parts.ports.clock, GOODBYE_MS, undefined, () => session.close(), undefined);
    session.abandon();
  }

  /** Terminates the named clients and programs, or all of them by default. */
  async dismiss(names: readonly string[] = [...this.actors.keys()]): Promise<void> {
    await Promise.all(
      names.map(async (name) => {
        const actor = this.actors.get(name);
        this.actors.delete(name);
        this.lines.heal(name);
        actor?.program?.signal('kill');
        if (actor?.client !== undefined) await this.goodbye(actor.client.session);
        for (const port of actor?.ports.values() ?? []) port.close();
      }),
    );
  }

  /** Stops a server and deletes its files. */
  async takeAway(id: number): Promise<void> {
    const { run, machine, dir } = this.parts;
    await run.stopServer(id);
    await machine.removeServer(dir, id);
    await run.reload();
    this.lines.heal(String(id));
    for (const [name, named] of this.names) if (named === id) this.names.delete(name);
  }

  /** Removes the observer that a walkthrough added. A server that the user added is never removed. */
  async dismissGuest(): Promise<void> {
    const guest = this.seen.servers.find(({ id, observer }) => observer && id === this.names.get(WALKTHROUGH_GUEST));
    if (guest === undefined || this.beforeWalkthrough === null || this.beforeWalkthrough.includes(guest.id)) return;
    this.seen.note({ kind: 'action', verb: 'remove', parties: [String(guest.id)] }, guest.id);
    await this.takeAway(guest.id);
  }

  /** Stops the clients, programs, servers and the proxy. */
  async close(): Promise<void> {
    this.#over.cancel();
    await this.dismiss();
    await this.parts.run.stop();
    this.#network.close();
    await this.dismissGuest();
  }

  /**
   * Finds the server that a client or program is connected to. The proxy provides this, so it works for any program and
   * for both server engines.
   */
  async #serverOf(name: string, signal: CancelSignal): Promise<StageServer> {
    const actor = this.actors.get(name);
    if (actor === undefined) throw stepFailed(`${name} is no client and no program`);
    const used = (): StageServer[] =>
      this.seen.servers.filter(
        ({ id, state }) => (state === 'running' || state === 'paused') && actor.ports.get(id)?.inUse() === true,
      );
    const why = (): string =>
      used().length > 1
        ? `${name} is connected to several servers: ${used()
            .map(({ id }) => id)
            .join(', ')}`
        : `${name} is connected to no server: ${this.standing}`;
    return this.until(() => used().length === 1 && used()[0], why, signal);
  }

  async #keepAsking(): Promise<void> {
    const { signal } = this.#over;
    while (
      await pause(this.parts.ports.clock, ASK_MS, signal).then(
        () => true,
        () => false,
      )
    )
      await this.seen.ask();
  }
}
