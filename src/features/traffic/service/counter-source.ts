/** The live traffic source. It samples the counters of every server, and reports their differences. */

import { parseMemberList } from '#app/ensemble/core/parse-config.ts';
import { locateServers } from '#app/ensemble/service/locate-servers.ts';
import { SERVER_QUERY_TIMEOUT_MS } from '#app/ensemble/service/refused-commands.ts';
import {
  findAdminPort,
  withLocatedServers,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { joinMessages, prefixMessage, type MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { MAX_CONCURRENT_SERVER_QUERIES } from '../../sessions/service/query-clients.ts';
import type { TrafficReport } from '../contract/report.ts';
import { DEFAULT_ROW_LIMIT } from '../core/aggregator.ts';
import { buildCounterReport } from '../core/counters/build-report.ts';
import type { EnsembleSample } from '../core/counters/describe-source.ts';
import { getSampleTime, measureInterval, removeAliases } from '../core/counters/differences.ts';
import type { ServerSample } from '../core/counters/sample.ts';
import { CounterTally } from '../core/counters/tally.ts';
import { SeriesRecorder } from '../core/series.ts';
import { ServerSampler } from './server-sampler.ts';

const DEFAULT_WINDOW_MS = 10_000;
/** How often the ensemble's configuration is read. */
const MEMBERS_TTL_MS = 60_000;

export interface CounterSourceDeps {
  /** Returns the query functions for the connection's current servers. */
  readonly queries: () => ServerQueryDeps;
  /** The period that a recent report covers. */
  readonly windowMs?: number | undefined;
}

interface Interval {
  /** The wall-clock time at which the interval began. */
  readonly startMs: number;
  /** The monotonic time at which it ended. */
  readonly endedAtMs: number;
  readonly tally: CounterTally;
}

export class CounterSource {
  readonly #deps: CounterSourceDeps;
  readonly #total = new CounterTally();
  readonly #series = new SeriesRecorder();
  #samplers = new Map<string, ServerSampler>();
  #recent: Interval[] = [];
  #startMs: number | null = null;
  #latest: readonly ServerSample[] = [];
  /** The latest samples of which at least one succeeded. While no server responds, the next interval grows. */
  #baseline: readonly ServerSample[] | null = null;
  #configuredMembers: number | null = null;
  #membersExpireAtMs = -Infinity;
  #adminPorts: EnsembleSample['adminPorts'] = 'default';

  constructor(deps: CounterSourceDeps) {
    this.#deps = deps;
  }

  /** Why no server responded to the latest sample, or null if one did. */
  get failure(): MessageText | null {
    if (this.#latest.length === 0 || getSampleTime(this.#latest) !== null) return null;
    return joinMessages(
      'semicolon',
      this.#latest.map(({ server, failure }) => prefixMessage(server, failure ?? '')),
    );
  }

  /**
   * Samples every server once. The first sample is only a baseline. Calls must not overlap.
   *
   * @throws CancelledError if the signal is aborted.
   */
  async sample(signal?: CancelSignal): Promise<void> {
    const listed = this.#deps.queries();
    // The status poll keeps the model up to date afterwards. Repeating this would add to the measured traffic.
    if (listed.model !== undefined && this.#baseline === null) await locateServers(listed, signal);
    const located = withLocatedServers(listed);
    const queries = located.servers.length > 0 ? located : listed;

    const { clock } = queries;
    const hasEveryPort = queries.servers.every((server) => findAdminPort(queries, server) !== undefined);
    if (queries.adminPorts !== undefined) this.#adminPorts = 'named';
    else this.#adminPorts = hasEveryPort ? 'default' : 'unknown';

    this.#samplers = new Map(
      queries.servers.map((address) => {
        const name = formatServer(address);
        return [name, this.#samplers.get(name) ?? new ServerSampler(address)];
      }),
    );
    const samples = removeAliases(
      await mapWithConcurrency([...this.#samplers.values()], MAX_CONCURRENT_SERVER_QUERIES, signal, (sampler) =>
        sampler.sample(queries, signal),
      ),
    );
    this.#latest = samples;

    const sampledAtMs = getSampleTime(samples);
    const nowMs = sampledAtMs ?? clock.monotonicMs();
    const windowMs = this.#deps.windowMs ?? DEFAULT_WINDOW_MS;
    this.#recent = this.#recent.filter(({ endedAtMs }) => endedAtMs > nowMs - windowMs);

    if (sampledAtMs === null) return;
    if (this.#baseline !== null) {
      const tally = measureInterval(this.#baseline, samples);
      const startMs = Math.round(clock.wallMs() - (clock.monotonicMs() - sampledAtMs) - tally.durationMs);
      this.#record({ startMs, endedAtMs: sampledAtMs, tally });
    }
    this.#baseline = samples;
    await this.#countMembers(queries, signal);
  }

  /**
   * Returns the traffic since the first sample.
   *
   * @param options `recent` restricts it to the last `windowMs`. `limit` is the maximum length of each list.
   */
  report(options: { readonly recent?: boolean | undefined; readonly limit?: number | undefined } = {}): TrafficReport {
    const isRecent = options.recent === true;
    const tally = isRecent ? new CounterTally() : this.#total;
    if (isRecent) for (const interval of this.#recent) tally.add(interval.tally);
    const ensemble = {
      servers: this.#latest,
      configuredMembers: this.#configuredMembers,
      adminPorts: this.#adminPorts,
    };
    const report = buildCounterReport(ensemble, tally, options.limit ?? DEFAULT_ROW_LIMIT);
    return {
      ...report,
      startMs: isRecent ? (this.#recent[0]?.startMs ?? null) : this.#startMs,
      series: this.#series.toSeries(report.clients[0]?.id ?? null),
    };
  }

  /** Returns the session of each client `HOST:PORT` in the latest sample. */
  sessionsByAddress(): Map<string, bigint> {
    return new Map(
      this.#latest.flatMap(({ connections }) => connections ?? []).map(({ address, session }) => [address, session]),
    );
  }

  #record(interval: Interval): void {
    const { startMs, tally } = interval;
    this.#startMs ??= startMs;
    this.#recent.push(interval);
    this.#total.add(tally);
    const endMs = startMs + tally.durationMs;
    if (tally.durationMs === 0) {
      this.#series.skipTo(endMs);
      return;
    }
    let unattributed = tally.requests;
    for (const [session, { requests }] of tally.sessions) {
      if (requests > 0) this.#series.add(endMs, requests, formatHexId(session), tally.durationMs);
      unattributed -= requests;
    }
    this.#series.add(endMs, unattributed, null, tally.durationMs);
  }

  /** Reads the size of the ensemble from its configuration znode, or with `conf` if there is no session. */
  async #countMembers(queries: ServerQueryDeps, signal: CancelSignal | undefined): Promise<void> {
    const { clock } = queries;
    const member = this.#latest.find(({ role }) => role !== null && role !== 'standalone');
    if (member === undefined || clock.monotonicMs() < this.#membersExpireAtMs) return;
    this.#membersExpireAtMs = clock.monotonicMs() + MEMBERS_TTL_MS;
    const config = await withTimeout(clock, SERVER_QUERY_TIMEOUT_MS, signal, () => queries.config(), '');
    this.#configuredMembers =
      parseMemberList(config).length ||
      ((await this.#samplers.get(member.server)?.countMembers(queries, signal)) ?? this.#configuredMembers);
  }
}
