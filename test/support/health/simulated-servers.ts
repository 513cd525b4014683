/**
 * Simulated servers that only reply to four-letter commands. Their counters advance with a clock, at rates that a test
 * sets.
 */

import type { Clock } from '#core/base/clock.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ConnectionLostError, ResponseTimeoutError } from '#core/model/errors.ts';
import { DEFAULT_ALERT_RULES } from '#features/health/core/rules/rules.ts';
import { pollAllServers, createClusterPollState } from '#app/ensemble/service/cluster-poll.ts';
import { HealthMonitor, type HealthPollResult } from '#features/health/service/health-monitor.ts';
import type { HealthMonitorTarget } from '#features/health/service/monitor-target.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';

export class SimulatedHealthServer {
  state: 'up' | 'down' | 'timesOut' | 'hangs' | 'looking' = 'up';
  perSecond = 200;
  latencyMs = 2;
  /** The duration of each fsync. 0 means that the server does not write at all. */
  fsyncMs = 3;
  outstanding = 0;
  nodes = 20_000;
  /** `figures` adds or overrides mntr metrics. `answers` replaces the whole reply to a four-letter command. */
  figures: Record<string, number> = {};
  answers: Record<string, string> = {};
  /** The counter part of the server's last zxid. */
  counter = 1;
  counted = { requests: 0, latency: 0, fsyncs: 0, fsync: 0, uptime: 0 };

  restart(): void {
    this.state = 'up';
    this.counted = { requests: 0, latency: 0, fsyncs: 0, fsync: 0, uptime: 0 };
  }

  advance(ms: number): void {
    const requests = Math.round((this.perSecond * ms) / 1000);
    const fsyncs = this.fsyncMs === 0 ? 0 : Math.ceil(ms / 1000);
    this.counted.requests += requests;
    this.counted.latency += requests * this.latencyMs;
    this.counted.fsyncs += fsyncs;
    this.counted.fsync += fsyncs * this.fsyncMs;
    this.counted.uptime += ms;
  }
}

/**
 * An ensemble of simulated servers with the addresses `zk-1:2181`, `zk-2:2181` and so on. Initially, the last server is
 * the leader.
 */
export class SimulatedHealthEnsemble {
  readonly all: readonly SimulatedHealthServer[];
  leader: number;
  epoch = 1;
  /** The whitelisted four-letter commands, or null to allow all. */
  allowed: readonly string[] | null = null;
  #atMs = 0;

  constructor(count = 3) {
    this.all = Array.from({ length: count }, () => new SimulatedHealthServer());
    this.leader = count;
  }

  at(id: number): SimulatedHealthServer {
    return this.all[id - 1] as SimulatedHealthServer;
  }

  elect(id: number): void {
    this.leader = id;
    this.epoch = this.epoch + 1;
    this.at(id).figures['sum_leader_unavailable_time'] =
      (this.at(id).figures['sum_leader_unavailable_time'] ?? 0) + 2_400;
  }

  answer(id: number, command: string, nowMs: number): string {
    for (const each of this.all) each.advance(nowMs - this.#atMs);
    this.#atMs = nowMs;
    const { state, counted, outstanding, nodes, figures, answers, counter } = this.at(id);
    if (state === 'down') throw new ConnectionLostError(`zk-${id}: connection refused`, false);
    if (state === 'timesOut') throw new ConnectionLostError(`zk-${id}: connection timed out`, false);
    if (state === 'hangs') throw new ResponseTimeoutError(`zk-${id}`, 3_000);
    if (this.allowed?.includes(command) === false)
      return `${command} is not executed because it is not in the whitelist.\n`;
    if (state === 'looking') return 'This ZooKeeper instance is not currently serving requests\n';
    if (answers[command] !== undefined) return answers[command];
    switch (command) {
      case 'srvr':
        return [
          'Zookeeper version: 3.9.7-x',
          `Latency min/avg/max: 0/${(counted.latency / (counted.requests || 1)).toFixed(4)}/900`,
          `Received: ${counted.requests}`,
          `Sent: ${counted.requests}`,
          'Connections: 12',
          `Outstanding: ${outstanding}`,
          `Zxid: 0x${this.epoch.toString(16)}${counter.toString(16).padStart(8, '0')}`,
          `Mode: ${id === this.leader ? 'leader' : 'follower'}`,
          `Node count: ${nodes}`,
        ].join('\n');
      case 'mntr':
        return Object.entries({
          sum_readlatency: counted.latency,
          cnt_readlatency: counted.requests,
          sum_updatelatency: 0,
          cnt_updatelatency: 0,
          sum_fsynctime: counted.fsync,
          cnt_fsynctime: counted.fsyncs,
          uptime: counted.uptime,
          watch_count: 900 + id * 50,
          approximate_data_size: nodes * 400,
          open_file_descriptor_count: 90,
          max_file_descriptor_count: 4096,
          sum_leader_unavailable_time: 0,
          stale_sessions_expired: 0,
          digest_mismatches_count: 0,
          cnt_snapshottime: 1,
          max_client_response_size: 900,
          last_client_response_size: 16,
          ...figures,
        })
          .map(([name, value]) => `zk_${name}\t${value}\n`)
          .join('');
      case 'cons':
        return ` /10.0.5.17:40112[1](queued=0,recved=${counted.requests},sent=0,sid=0x1)\n`;
      case 'envi':
        return 'os.memory.free=600MB\nos.memory.max=1000MB\nos.memory.total=900MB\n';
      case 'dirs':
        return 'datadir_size: 30000000\nlogdir_size: 200000000\n';
      default:
        return 'dataDir=/data\ndataLogDir=/log\ntickTime=2000\nmaxClientCnxns=60\n';
    }
  }
}

/**
 * Runs the real polling code and health monitor on simulated servers, without a session. Time advances only when `read`
 * is called.
 */
export function createSimulatedHealthMonitor(
  servers: SimulatedHealthEnsemble,
  rules = DEFAULT_ALERT_RULES,
  startMs = Date.UTC(2026, 0, 1),
) {
  let nowMs = 0;
  let sleptMs = 0;
  const timers = new Set<{ readonly atMs: number; readonly fn: () => void }>();
  const clock: Clock = {
    monotonicMs: () => nowMs,
    wallMs: () => startMs + nowMs + sleptMs,
    after(delayMs, fn) {
      const timer = { atMs: nowMs + delayMs, fn };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
  };
  const refuse = (): Promise<never> => Promise.reject(new ConnectionLostError('connection refused', false));
  const target: HealthMonitorTarget = {
    name: 'orders',
    client: { state: 'connecting', server: null, chroot: '' } as ZooKeeper,
    readOnly: true,
    juteMaxBuffer: 1_000_000,
    openSession: refuse,
    serverQueries: {
      clock,
      refused: new Map(),
      config: async () => '',
      askAdmin: refuse,
      servers: servers.all.map((_each, index) => ({ host: `zk-${index + 1}`, port: 2181 })),
      ask: async ({ host }, command) => servers.answer(Number(host.slice(3)), command, nowMs),
    },
  };
  const monitor = new HealthMonitor(() => target, rules, silentLogger);
  const pollState = createClusterPollState(createCancelSource());

  async function read(afterMs: number): Promise<HealthPollResult> {
    await new Promise(setImmediate);
    nowMs += afterMs;
    for (const timer of timers) if (timer.atMs <= nowMs && timers.delete(timer)) timer.fn();
    return monitor.processPoll(
      await pollAllServers(target.serverQueries, { id: '', client: target.client }, pollState, true),
    );
  }
  return { monitor, target, clock, read, sleep: (ms: number) => void (sleptMs += ms) };
}
