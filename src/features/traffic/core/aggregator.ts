/** Turns individual requests into a traffic report, in bounded memory. */

import { formatAddress } from '#core/model/server-address.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { TrafficReport, TrafficSource } from '../contract/report.ts';
import type { ClientIdentity } from './aggregate/client-identity.ts';
import { AggregatedConnection, type AggregatorState } from './aggregate/connection.ts';
import { Tally } from './aggregate/tally.ts';
import { MIN_RATE_PERIOD_MS } from './findings/finding.ts';
import { HerdDetector } from './findings/herd.ts';
import { RepeatedReadDetector } from './findings/repeated-reads.ts';
import { ShortSessionDetector } from './findings/short-sessions.ts';
import { reportMessages } from './report-messages.ts';
import { SeriesRecorder } from './series.ts';
import type { AttemptKind, ConnectionEndpoints, ConnectionSink, TrafficSink } from './sink.ts';

export const DEFAULT_ROW_LIMIT = 100;

export interface AggregatorOptions {
  /** Enables recent reports, which cover between half of this time and all of it. Counting is then slower. */
  readonly windowMs?: number | undefined;
  /** Whether the source sees only writes, as a transaction log does. */
  readonly writesOnly?: boolean;
}

export interface ReportOptions {
  /** Whether to report the recent window instead of the totals. */
  readonly recent?: boolean | undefined;
  /** The current time by the source's clock. Without it, the period ends with the last packet. */
  readonly nowMs?: number | undefined;
  /** The maximum length of each list. */
  readonly limit?: number | undefined;
}

export class TrafficAggregator implements TrafficSink {
  readonly #windowMs: number;
  readonly #state: AggregatorState;
  /** The totals, followed by up to two overlapping windows. The last tally but one provides the recent report. */
  #tallies: Tally[] = [];
  #nextWindowMs = -Infinity;
  /** A decoder may report events out of order, so the first one need not be the earliest. */
  #firstMs = Infinity;
  #lastMs = -Infinity;
  #sessionsByAddress: ReadonlyMap<string, bigint> = new Map();

  constructor({ windowMs = Infinity, writesOnly = false }: AggregatorOptions = {}) {
    this.#windowMs = windowMs;
    this.#state = {
      advance: (timeMs) => this.#advance(timeMs),
      series: new SeriesRecorder(),
      reads: new RepeatedReadDetector(),
      herds: new HerdDetector(),
      shortSessions: new ShortSessionDetector(),
      seesReads: !writesOnly,
      handshakes: 0,
    };
  }

  openConnection({ host, port, server }: ConnectionEndpoints): ConnectionSink {
    const address = formatAddress({ host, port });
    // Joining yields a flat string, which maps compare faster than a concatenation.
    return this.#open([address, server].join('>'), null, host, address, server);
  }

  countAttempt(timeMs: number, host: string, kind: AttemptKind): void {
    for (const tally of this.#advance(timeMs)) tally.addAttempt(host, kind);
  }

  /** Opens a client whose address is unknown. */
  openSession(sessionId: bigint): ConnectionSink {
    return this.#open(formatHexId(sessionId), sessionId, null, null, null);
  }

  /** Provides the sessions of the clients whose handshake was not seen, by `HOST:PORT`. */
  nameSessions(sessionsByAddress: ReadonlyMap<string, bigint>): void {
    this.#sessionsByAddress = sessionsByAddress;
  }

  report(source: TrafficSource, { recent, nowMs, limit = DEFAULT_ROW_LIMIT }: ReportOptions = {}): TrafficReport {
    const { series, reads, herds, shortSessions, seesReads } = this.#state;
    const isEmpty = this.#tallies.length === 0;
    const endMs = Math.max(this.#lastMs, nowMs ?? -Infinity);
    if (!isEmpty) {
      this.#startWindowIfDue(endMs);
      series.extendTo(endMs);
    }

    const tally = (recent === true ? this.#tallies.at(-2) : undefined) ?? this.#tallies[0] ?? new Tally(0);
    const sinceMs = tally === this.#tallies[0] ? this.#firstMs : tally.startMs;
    const durationMs = isEmpty ? 0 : Math.max(MIN_RATE_PERIOD_MS, Math.round(endMs - sinceMs));
    const isTooShort = !isEmpty && endMs - sinceMs < MIN_RATE_PERIOD_MS;
    const periodNotes = isTooShort ? [reportMessages.shortPeriod({ ms: MIN_RATE_PERIOD_MS })] : [];

    const lists = tally.summarise(durationMs, limit, seesReads);
    const findSession = (address: string | null): bigint | null => this.#sessionsByAddress.get(address ?? '') ?? null;
    return {
      source: { ...source, notVisible: [...source.notVisible, ...periodNotes] },
      startMs: isEmpty ? null : Math.round(sinceMs),
      durationMs,
      ...lists,
      clients: lists.clients.map((row) => ({ ...row, sessionId: row.sessionId ?? findSession(row.address) })),
      findings: [reads, herds, shortSessions]
        .flatMap((detector) => detector.listFindings(sinceMs))
        .map((finding) => ({ ...finding, sessionId: finding.sessionId ?? findSession(finding.client) })),
      series: series.toSeries(lists.clients[0]?.id ?? null),
    };
  }

  #open(
    id: string,
    sessionId: bigint | null,
    host: string | null,
    address: string | null,
    server: string | null,
  ): ConnectionSink {
    const client: ClientIdentity = { id, sessionId, host, address, server, countedSinceMs: -Infinity, cachedRow: null };
    return new AggregatedConnection(this.#state, client);
  }

  #advance(timeMs: number): readonly Tally[] {
    if (timeMs < this.#firstMs) this.#firstMs = timeMs;
    if (timeMs > this.#lastMs) {
      this.#lastMs = timeMs;
      this.#startWindowIfDue(timeMs);
    }
    return this.#tallies;
  }

  #startWindowIfDue(timeMs: number): void {
    if (timeMs < this.#nextWindowMs) return;
    const halfMs = this.#windowMs / 2;
    const [totals] = this.#tallies;
    if (totals === undefined) {
      this.#tallies = [new Tally(timeMs, true)];
      this.#state.series.add(timeMs, 0, null);
      this.#nextWindowMs = timeMs + halfMs;
      return;
    }
    const skipped = Math.floor((timeMs - this.#nextWindowMs) / halfMs);
    const startMs = this.#nextWindowMs + skipped * halfMs;
    this.#nextWindowMs = startMs + halfMs;
    const previous = skipped > 0 ? new Tally(startMs - halfMs) : (this.#tallies.at(-1) as Tally);
    this.#tallies = previous === totals ? [totals, new Tally(startMs)] : [totals, previous, new Tally(startMs)];
  }
}
