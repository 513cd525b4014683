/** Monitors one ensemble. It turns the status polls that the caller already makes into samples, events and alerts. */

import type { Logger } from '../../../core/base/logger.ts';
import type { ClusterStatus } from '../../../app/contract/cluster.ts';
import type { AlarmNews, HealthEvent } from '../contract.ts';
import { deriveEnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import { factsOfRound } from '../../../app/core/cluster/health-facts.ts';
import { Alarms } from '../core/rules/alarms.ts';
import type { Evidence } from '../core/rules/breaches.ts';
import { WINDOW_MS, type RuleName, type Rules } from '../core/rules/rules.ts';
import { listUnmeasuredRules } from '../core/rules/unmeasured.ts';
import { figureOf, Sampler } from '../core/sampler.ts';
import { createCancel, throwIfCancelled } from '../../../core/tasks/cancel.ts';
import { hasRestarted } from '../../../app/service/cluster/two-readings.ts';
import { withAdminFigures } from './server-details.ts';
import { SideChecks } from './side-checks.ts';
import type { MonitorTarget } from './target.ts';

export interface Outcome {
  readonly evidence: Evidence;
  /** The events of this poll, including alerts that fired or were resolved. */
  readonly events: readonly HealthEvent[];
  /** The alert transitions that users should be notified of. */
  readonly news: readonly AlarmNews[];
}

/** Evaluates the status polls of one ensemble. Calls to `processPoll` must not overlap. */
export class Monitor {
  readonly alarms = new Alarms();
  readonly #target: () => MonitorTarget;
  readonly #sampler = new Sampler();
  readonly #side: SideChecks;
  readonly #cancel = createCancel();
  #rules: Rules;
  #last: Evidence | null = null;
  /** Whether the last sample includes memory and disk usage. */
  #hasResources = false;

  constructor(target: () => MonitorTarget, rules: Rules, logger: Logger) {
    this.#target = target;
    this.#rules = rules;
    this.#side = new SideChecks(target, logger);
  }

  get rules(): Rules {
    return this.#rules;
  }

  /** The data from the most recent poll, or null before the first one. */
  get last(): Evidence | null {
    return this.#last;
  }

  /** The servers that refuse `mntr` and have no reachable AdminServer. */
  get withoutFigures(): string[] {
    const servers = this.#last?.status.servers ?? [];
    return servers
      .filter((status) => status.refused.length > 0 && Number.isNaN(figureOf(status, 'watch_count')))
      .map(({ server }) => server);
  }

  /** The enabled rules that cannot fire, because no server reports their metric. */
  get unmeasured(): RuleName[] {
    return this.#last === null ? [] : listUnmeasuredRules(this.#rules, this.#last, this.#hasResources);
  }

  /** Replaces the rules from the next poll on. The probe's znodes are deleted before the promise resolves. */
  async setRules(rules: Rules): Promise<void> {
    this.#rules = rules;
    await this.#side.stop();
  }

  /**
   * Takes a sample from a status poll and evaluates the rules.
   *
   * @throws CancelledError after `close`.
   */
  async take(round: ClusterStatus): Promise<Outcome> {
    const { asking, packetBytesMax, inLab = false, stopped = false } = this.#target();
    const side = this.#side;
    for (const each of round.servers)
      if (hasRestarted(each, this.#last?.status.servers ?? [])) asking.refused.delete(each.server);
    const status = await withAdminFigures(asking, round, this.#cancel.signal);
    throwIfCancelled(this.#cancel.signal);
    const { health, states } = deriveEnsembleStatus(factsOfRound(status, undefined));
    const serving = status.servers.filter(({ reach }) => reach === 'up').map(({ server }) => server);
    const { sample, events } = this.#sampler.take({
      status,
      health,
      states,
      packetBytesMax,
      beside: new Map(serving.map((server) => [server, side.valuesOf(server)])),
    });
    const recent = [
      ...(this.#last?.recent ?? []).filter(({ atMs }) => !inLab && Math.abs(sample.atMs - atMs) < WINDOW_MS),
      sample,
    ];
    const probes = new Map([...side.probes].filter(([server]) => serving.includes(server)));
    const previous = sample.joined ? (this.#last?.status.servers ?? []) : [];
    const evidence = {
      status,
      health,
      states,
      previous,
      sample,
      recent,
      probes,
      paths: side.paths,
      busiest: side.busiest,
    };
    this.#last = evidence;
    this.#hasResources = serving.some((server) => 'memory' in side.valuesOf(server));
    const { changes, news } = stopped ? this.alarms.endAll(sample.atMs) : this.alarms.judge(this.#rules, evidence);
    for (const {
      state,
      atMs,
      alarm: { code, tone, confidence, servers, facts, paths },
    } of changes)
      events.push({ kind: state, atMs, finding: { code, tone, confidence, servers, facts, paths } });
    side.begin(this.#rules, status, sample);
    return { evidence, events, news };
  }

  async close(): Promise<void> {
    this.#cancel.cancel();
    await this.#side.stop();
  }
}
