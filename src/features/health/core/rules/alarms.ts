/**
 * Turns rule violations into alerts. An alert fires only after its rule's duration, and is notified once when it fires
 * and once when it resolves. It does not resolve merely because it cannot be measured, and it is suppressed while an
 * alert for its cause is firing.
 */

import type { Alarm, AlarmNews } from '../../contract.ts';
import { MINUTE, SECOND } from '../units.ts';
import { breachesOf, isHidden, isUnmeasured, type Breach, type Evidence } from './breaches.ts';
import { RULES, type RuleRow, type Rules } from './rules.ts';

/**
 * An alert resolves only after its rule has been satisfied for this long, so that a flapping problem raises one alert.
 */
const SETTLE_MS = 20 * SECOND;
const UNMEASURED_MS = 10 * MINUTE;
/**
 * A pending alert is dropped sooner if it has no measurements. Two slow writes that are far apart do not show that the
 * disk was slow in between.
 */
const UNMEASURED_PENDING_MS = MINUTE;

interface Tracked {
  breach: Breach;
  readonly sinceMs: number;
  seenMs: number;
  firing: boolean;
  /** The alert as it was notified. The notification of its resolution uses the same text. */
  told: Alarm | null;
}

export interface AlarmChanges {
  /** The alerts that fired or resolved. */
  readonly changes: AlarmNews[];
  /** The transitions for which notifications must be sent now. */
  readonly news: AlarmNews[];
}

const rowOf = ({ rule }: Breach): Partial<RuleRow> => (rule === 'path' ? {} : RULES[rule]);

/** Tracks the pending and firing alerts of one ensemble. */
export class Alarms {
  readonly #tracked = new Map<string, Tracked>();
  readonly #silences = new Map<string, number>();
  #leader: string | null = null;

  /**
   * The firing alerts, most severe first and then oldest first. An unreachable or leaderless ensemble ranks above
   * everything else.
   */
  get firing(): Alarm[] {
    const rank = ({ rule, tone }: Alarm): number =>
      rule === 'unreachable' ? 0 : rule === 'leader' ? 1 : tone === 'wrong' ? 2 : 3;
    return [...this.#tracked.values()]
      .filter(({ firing }) => firing)
      .map((each) => this.#alarmOf(each))
      .sort((a, b) => rank(a) - rank(b));
  }

  get pending(): Alarm[] {
    return [...this.#tracked.values()]
      .filter(({ firing, breach }) => !firing && !this.#isExplained(breach))
      .map((each) => this.#alarmOf(each));
  }

  /**
   * Suppresses notifications for an alert until `untilMs`, even if it resolves and fires again. Null ends the silence.
   */
  silence(key: string, untilMs: number | null): void {
    if (untilMs === null) this.#silences.delete(key);
    else if (this.#tracked.has(key)) this.#silences.set(key, untilMs);
  }

  /** Evaluates the rules against a new sample and updates the alerts. */
  judge(rules: Rules, evidence: Evidence): AlarmChanges {
    const { atMs, joined, leader } = evidence.sample;
    this.#leader = leader;
    const out: AlarmChanges = { changes: [], news: [] };
    const breaches = breachesOf(rules, evidence);
    for (const [key, untilMs] of this.#silences) if (untilMs <= atMs) this.#silences.delete(key);
    for (const [key, tracked] of this.#tracked) {
      const lasts = breaches.some((breach) => breach.key === key) || mayLast(tracked, rules, evidence);
      if (lasts && (joined || tracked.firing)) continue;
      this.#end(tracked, atMs, out);
    }
    for (const breach of breaches) {
      const tracked = this.#tracked.get(breach.key) ?? {
        breach,
        sinceMs: atMs,
        seenMs: atMs,
        firing: false,
        told: null,
      };
      this.#tracked.set(breach.key, Object.assign(tracked, { breach, seenMs: atMs }));
      if (!tracked.firing && (atMs - tracked.sinceMs < breach.forMs || this.#isExplained(breach))) continue;
      const begin: AlarmNews = { state: 'firing', atMs, alarm: this.#alarmOf(tracked) };
      if (!tracked.firing) out.changes.push(begin);
      tracked.firing = true;
      if (tracked.told || this.#silences.has(breach.key)) continue;
      tracked.told = begin.alarm;
      out.news.push(begin);
    }
    return out;
  }

  /** Resolves all alerts. Call it instead of `evaluate` for an ensemble that was stopped on purpose. */
  endAll(atMs: number): AlarmChanges {
    const out: AlarmChanges = { changes: [], news: [] };
    for (const tracked of this.#tracked.values()) this.#end(tracked, atMs, out);
    return out;
  }

  #end(tracked: Tracked, atMs: number, out: AlarmChanges): void {
    this.#tracked.delete(tracked.breach.key);
    const end: AlarmNews = { state: 'resolved', atMs, alarm: tracked.told ?? this.#alarmOf(tracked) };
    if (tracked.firing) out.changes.push(end);
    if (tracked.told) out.news.push(end);
  }

  /**
   * Returns whether an alert for one of the rule's causes is firing, either on one of the same servers or on the
   * leader.
   */
  #isExplained(breach: Breach): boolean {
    return (rowOf(breach).causes ?? []).some((rule) => {
      const cause = this.#tracked.get(rule);
      return (
        cause?.firing === true &&
        cause.breach.finding.servers.some(
          (server) => server === this.#leader || breach.finding.servers.includes(server),
        )
      );
    });
  }

  #alarmOf({ breach: { key, rule, finding }, sinceMs }: Tracked): Alarm {
    return { ...finding, key, rule, sinceMs, silentUntilMs: this.#silences.get(key) ?? null };
  }
}

/** Returns whether an alert should be kept although its rule is not violated in this sample. */
function mayLast({ breach, seenMs, firing }: Tracked, rules: Rules, evidence: Evidence): boolean {
  const {
    rule,
    key,
    finding: { facts },
  } = breach;
  const ruleStands =
    rule === 'path'
      ? rules.paths.some(({ text }) => text === key)
      : rules.settings[rule].on && (facts['limit'] ?? rules.settings[rule].limit) === rules.settings[rule].limit;
  if (!ruleStands) return false;
  if (firing && isHidden(breach, evidence)) return true;
  const unmeasuredMs = !isUnmeasured(breach, evidence) ? 0 : firing ? UNMEASURED_MS : UNMEASURED_PENDING_MS;
  return (
    Math.abs(evidence.sample.atMs - seenMs) < Math.max(rowOf(breach).lullMs ?? 0, firing ? SETTLE_MS : 0, unmeasuredMs)
  );
}
