/** Defines the sources of a subtree's earlier state. Each returns only what is from the connection's ensemble. */

import type { Stat } from '#core/model/stat.ts';
import type { Evidence, EvidenceChoice, LoggedZnode, SkippedEvidence } from '../contract/evidence.ts';
import type { TimelineQuery } from './timeline-source.ts';

export interface EvidenceQuery extends TimelineQuery {
  readonly sinceMs: number;
  /** The live stat of the subtree's root. */
  readonly root: Stat;
}

export interface EvidenceOffer {
  readonly found: readonly Evidence[];
  readonly skipped: readonly SkippedEvidence[];
  /** The times of the usable points after `sinceMs`. */
  readonly laterTimesMs?: readonly number[];
}

export interface EvidenceSource {
  find(query: EvidenceQuery): Promise<EvidenceOffer>;
  /** Lists the changes of the subtree in the logs that `find` has offered. */
  listLoggedZnodes?(query: TimelineQuery, file: string, afterZxid: bigint): Promise<LoggedZnode[]>;
}

/** Prefers logs, and then the point that is nearest to the requested time. */
export function chooseEvidence(offers: readonly EvidenceOffer[]): EvidenceChoice {
  const found = offers.flatMap((offer) => offer.found).sort((a, b) => b.confirmedMs - a.confirmedMs);
  const evidence = found.find(({ kind }) => kind === 'logs') ?? found[0] ?? null;

  const notes = offers.flatMap(({ skipped }) => skipped);
  const distinct = new Map(notes.map((note) => [`${note.kind} ${note.origin.kind} ${note.origin.name}`, note]));
  const [laterMs = null] = offers.flatMap(({ laterTimesMs = [] }) => laterTimesMs).sort((a, b) => a - b);
  return { evidence, skipped: evidence?.kind === 'logs' ? [] : [...distinct.values()], laterMs };
}
