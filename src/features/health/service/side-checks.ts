/**
 * Runs the health checks that have their own intervals: memory and disk usage, the watch probe, path rules, and the
 * search for the busiest client. They are started only by a status poll, never delay one, and never overlap with their
 * own previous run.
 */

import type { Logger } from '../../../core/base/logger.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ClusterStatus } from '../../../app/contract/cluster.ts';
import { CancelledError } from '../../../core/model/errors.ts';
import { valueOf, type Sample } from '../core/metrics.ts';
import type { BusiestClient, ProbeResult } from '../core/rules/breaches.ts';
import type { Rules } from '../core/rules/rules.ts';
import type { Values } from '../core/sampler.ts';
import { MINUTE, SECOND } from '../core/units.ts';
import { createCancel, pause } from '../../../core/tasks/cancel.ts';
import { DeliveryProbe } from './delivery-probe.ts';
import { checkPathRule, type PathCheck } from './path-rules.ts';
import { askServing, type ServerQuestions } from './server-details.ts';
import { isConnected, type MonitorTarget } from './target.ts';

const EVERY_MS = { resources: MINUTE, probe: 10 * SECOND, paths: 0, busiest: 30 * SECOND };
/** A path rule is checked every 20 seconds, or less often if that would read more than 1,000 znodes per minute. */
const PATH_PACE = { leastMs: 20 * SECOND, perNodeMs: MINUTE / 1_000 };
const CLIENTS_COMPARED_MS = 2 * SECOND;

/** Runs the background checks, and holds their latest results for the next sample. */
export class SideChecks {
  probes: ReadonlyMap<string, ProbeResult> = new Map();
  readonly paths = new Map<string, PathCheck & { readonly dueMs: number }>();
  busiest: BusiestClient | null = null;
  #resources: ReadonlyMap<string, Values> = new Map();
  readonly #target: () => MonitorTarget;
  readonly #logger: Logger;
  readonly #probe: DeliveryProbe;
  readonly #dueMs = new Map<keyof typeof EVERY_MS, number>();
  #cancel = createCancel();

  constructor(target: () => MonitorTarget, logger: Logger) {
    this.#target = target;
    this.#logger = logger;
    this.#probe = new DeliveryProbe(target);
  }

  /** Returns the metrics that the background checks have measured for a server. */
  valuesOf(server: string): Values {
    const probe = this.probes.get(server);
    return { ...this.#resources.get(server), ...(probe?.kind === 'delivered' && { probe: probe.ms }) };
  }

  /** Starts the checks that are due, without waiting for them. */
  begin(rules: Rules, status: ClusterStatus, sample: Sample): void {
    const { asking, client } = this.#target();
    if (!isConnected(client)) for (const [rule, result] of this.paths) this.paths.set(rule, { ...result, stale: true });
    this.#whenDue('resources', async (signal) => {
      this.#resources = await askServing(asking, status, signal, (questions, own) => questions.resources(own));
    });
    this.#whenDue('probe', (signal) => this.#runProbe(rules, status, signal));
    this.#whenDue('paths', (signal) => this.#checkPaths(rules, signal));
    const { on, limit } = rules.settings.flood;
    const busy = status.servers.filter(({ server }) => on && valueOf(sample, server, 'requests') > limit);
    if (busy.length === 0) this.busiest = null;
    else this.#whenDue('busiest', (signal) => this.#findBusiest({ ...status, servers: busy }, signal));
  }

  /** Cancels the running checks and closes the probe's sessions. The next `startDueChecks` starts from scratch. */
  async stop(): Promise<void> {
    this.#cancel.cancel();
    this.#cancel = createCancel();
    this.#dueMs.clear();
    this.probes = new Map();
    await this.#probe.keepOnly([]);
  }

  #whenDue(name: keyof typeof EVERY_MS, work: (signal: CancelSignal) => Promise<void>): void {
    const nowMs = this.#target().asking.clock.monotonicMs();
    const { signal } = this.#cancel;
    if (nowMs < (this.#dueMs.get(name) ?? -Infinity)) return;
    this.#dueMs.set(name, Infinity);
    void work(signal)
      .catch((error: unknown) => {
        if (!(error instanceof CancelledError)) this.#logger.log('error', `monitoring failed at: ${name}`, { error });
      })
      .then(() => signal.aborted || this.#dueMs.set(name, nowMs + EVERY_MS[name]));
  }

  async #runProbe({ probe }: Rules, status: ClusterStatus, signal: CancelSignal): Promise<void> {
    const { asking, readOnly } = this.#target();
    const members = probe === null || readOnly ? [] : status.servers;
    await this.#probe.keepOnly(members.map(({ server }) => server));
    const servers = members.filter(({ role }) => role !== 'read-only');
    this.probes = await askServing(asking, { ...status, servers }, signal, ({ address }) =>
      this.#probe.run(address, probe ?? '/', signal),
    );
  }

  async #checkPaths({ paths, probe }: Rules, signal: CancelSignal): Promise<void> {
    const { clock } = this.#target().asking;
    for (const known of this.paths.keys()) if (!paths.some(({ text }) => text === known)) this.paths.delete(known);
    for (const rule of paths) {
      if (clock.monotonicMs() < (this.paths.get(rule.text)?.dueMs ?? -Infinity)) continue;
      const result = await checkPathRule(this.#target(), rule, probe, signal);
      if (result !== null)
        this.paths.set(rule.text, {
          ...result,
          dueMs: clock.monotonicMs() + Math.max(PATH_PACE.leastMs, result.nodes * PATH_PACE.perNodeMs),
        });
    }
  }

  async #findBusiest(status: ClusterStatus, signal: CancelSignal): Promise<void> {
    const { asking } = this.#target();
    const ratesAt = async (questions: ServerQuestions, server: string): Promise<BusiestClient[]> => {
      const before = new Map((await questions.clients())?.map(({ address, received }) => [address, received]));
      if (before.size === 0) return [];
      const startedMs = asking.clock.monotonicMs();
      await pause(asking.clock, CLIENTS_COMPARED_MS, signal);
      const clients = (await questions.clients()) ?? [];
      const seconds = (asking.clock.monotonicMs() - startedMs) / SECOND;
      return clients.map(({ address, received }) => ({
        server,
        client: address,
        perSecond: ((received ?? 0) - (before.get(address) ?? 0)) / seconds,
      }));
    };
    const rates = await askServing(asking, status, signal, (questions, { server }) => ratesAt(questions, server));
    this.busiest = [...rates.values()].flat().sort((a, b) => b.perSecond - a.perSecond)[0] ?? null;
  }
}
