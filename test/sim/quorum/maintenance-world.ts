/** Runs the real stop gate and rolling restart against simulated servers, with the real client. */

import type { Clock } from '#core/base/clock.ts';
import { createSeededRandom, type Random } from '#core/base/random.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { Transport } from '#core/client/transport.ts';
import { cancellableSleep, withTimeout } from '#core/tasks/cancel.ts';
import type { EnsembleProbe } from '#features/maintenance/service/ensemble-probe.ts';
import { parseZooCfg } from '#server/config/zoo-cfg.ts';
import { parseMembershipText } from '#server/replication/quorum/membership.ts';
import { SimEnsembleMember } from './ensemble/sim-member.ts';
import { SimScheduler } from './scheduler.ts';
import { SimNetwork, type SimSocket } from './sim-network.ts';

export interface SimulatedEnsembleShape {
  readonly voters: number;
  readonly observers?: number;
  /** The `group.N` and `weight.N` lines. */
  readonly groupLines?: readonly string[];
  /** Whether the `server.N` lines have client ports. */
  readonly hasClientPorts?: boolean;
  /** Further lines of zoo.cfg. */
  readonly settings?: readonly string[];
}

/** The host on which Zooscope runs. */
export const ADMIN_HOST = 'admin';

export class MaintenanceWorld {
  readonly random: Random;
  readonly network: SimNetwork;
  readonly members: readonly SimEnsembleMember[];
  readonly clock: Clock;
  /** If set, Zooscope receives replies only at multiples of this time, so that the elapsed time counts round trips. */
  roundTripMs: number | null = null;
  readonly #scheduler = new SimScheduler();

  constructor(seed: number, shape: SimulatedEnsembleShape) {
    const { voters, observers = 0, groupLines = [], hasClientPorts = false, settings = [] } = shape;
    const scheduler = this.#scheduler;
    this.random = createSeededRandom(seed);
    this.network = new SimNetwork(scheduler, this.random);
    this.clock = {
      monotonicMs: () => scheduler.nowMs,
      wallMs: () => 1_700_000_000_000 + scheduler.nowMs,
      after: (delayMs, fn) => scheduler.after(delayMs, fn),
    };
    const ids = Array.from({ length: voters + observers }, (_, index) => index + 1);
    const lines = ids.map(
      (id) =>
        `server.${id}=n${id}:2888:3888:${id > voters ? 'observer' : 'participant'}${hasClientPorts ? ';2181' : ''}`,
    );
    const config = parseZooCfg(
      ['tickTime=500', 'dataDir=/data', 'clientPort=2181', 'preAllocSize=0', ...settings].join('\n'),
      new Map(),
    );
    const ignore = (): void => undefined;
    const deps = {
      scheduler,
      network: this.network,
      random: this.random,
      membership: parseMembershipText([...lines, ...groupLines].join('\n')),
      standaloneEnabled: false,
      initLimit: 10,
      syncLimit: 10,
      onEnter: ignore,
      onAppend: ignore,
      onAccept: ignore,
      onBroken(message: string): void {
        throw new Error(message);
      },
      note: ignore,
      withLogs: false,
    };
    this.members = ids.map((id) => new SimEnsembleMember(BigInt(id), id > voters, config, deps));
  }

  get leader(): SimEnsembleMember | undefined {
    return this.members.find(({ mode }) => mode === 'leader');
  }

  /** Starts all servers, and then runs `scenario` in simulated time. */
  async run<T>(scenario: () => Promise<T>): Promise<T> {
    for (const member of this.members) member.start();
    const progress = { isSettled: false };
    const result = this.waitUntilAllServe()
      .then(scenario)
      .finally(() => (progress.isSettled = true));
    result.catch(() => undefined);
    while (!progress.isSettled) {
      if (!this.#scheduler.runOne(3_600_000)) throw new Error('the scenario did not end within a simulated hour');
      await new Promise(setImmediate);
    }
    return result;
  }

  sleep(ms: number): Promise<void> {
    return cancellableSleep(this.clock, ms);
  }

  async waitUntilAllServe(): Promise<void> {
    while (this.members.some(({ mode }) => mode === 'down' || mode === 'looking')) await this.sleep(100);
  }

  createProbe(hosts: readonly string[] = this.members.map(({ host }) => host)): EnsembleProbe {
    const { clock } = this;
    const transport = this.#createTransport(ADMIN_HOST);
    return {
      clock,
      servers: hosts.map((host) => ({ host, port: 2181 })),
      usesTls: false,
      ask: (server, command, options) => sendFourLetterCommand(transport, clock, server, command, options),
      openSession: (server) => Promise.resolve(this.#connect(formatServer(server), ADMIN_HOST)),
    };
  }

  /** Whether a client that reaches every server can commit a write within a simulated minute. */
  async acceptsWrite(): Promise<boolean> {
    const deadlineMs = this.clock.monotonicMs() + 60_000;
    while (this.clock.monotonicMs() < deadlineMs) {
      const client = this.#connect(this.leader?.host ?? 'nowhere', 'client');
      const write = (): Promise<boolean> => client.setData('/', null, -1).then(() => true);
      const isWritten = await withTimeout(this.clock, 3_000, undefined, write, false).catch(() => false);
      client.abandon();
      if (isWritten) return true;
      await this.sleep(500);
    }
    return false;
  }

  #connect(connectString: string, from: string) {
    const { clock, random } = this;
    return connectZooKeeper({ connectString, clock, random, transport: this.#createTransport(from) });
  }

  #createTransport(from: string): Transport {
    return {
      connect: (address, events) => {
        let socket: SimSocket | null = null;
        let isClosed = false;
        const report = (notify: () => void): void => {
          const deliver = (): void => (isClosed ? undefined : notify());
          if (this.roundTripMs === null) deliver();
          else this.clock.after(this.roundTripMs - (this.clock.monotonicMs() % this.roundTripMs), deliver);
        };
        this.network.connect(
          from,
          address,
          10_000,
          (opened) => {
            socket = opened;
            queueMicrotask(() => (isClosed ? opened.close() : report(() => events.onOpen())));
            return {
              onData: (bytes) => report(() => events.onData(bytes)),
              onClose: () => report(() => events.onClose(null)),
            };
          },
          () => report(() => events.onClose('connection refused')),
        );
        return {
          write: (bytes) => socket?.write(bytes.slice()),
          close() {
            isClosed = true;
            socket?.close();
          },
        };
      },
    };
  }
}
