/**
 * Turns rule violations into alerts. An alert fires after its rule has been violated for the configured duration. One
 * notification is sent when the alert fires, and another when it resolves.
 *
 * A short gap in the measurements does not resolve an alert. An alert is suppressed while another alert that reports
 * its cause is firing.
 */

import { MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import type { HealthAlert, AlertTransition } from '../../contract.ts';
import {
  findRuleViolations,
  isRuleViolationHiddenByOutage,
  isAlertRuleMetricMissingFromSample,
  type AlertRuleViolation,
  type AlertRuleInput,
} from './violations.ts';
import { BUILT_IN_ALERT_RULES, type AlertRuleDefinition, type AlertRulesConfig } from './rules.ts';

/**
 * How long a problem must be absent before its alert resolves. Because of this delay, a problem that comes and goes
 * quickly raises only one alert.
 */
const RESOLVE_DELAY_MS = 20 * MS_PER_SECOND;
const UNMEASURED_MS = 10 * MS_PER_MINUTE;
/**
 * How long an alert that has not fired yet is kept while its metric has no measurements. The time is short, because
 * isolated measurements do not prove a lasting problem. For example, two slow writes that are far apart do not prove
 * that the disk was slow in between.
 */
const UNMEASURED_PENDING_MS = MS_PER_MINUTE;
/** A load balancer gets a round of queries about every 20 seconds, and one round can miss the affected server. */
const BALANCER_LULL_MS = 50 * MS_PER_SECOND;

interface TrackedAlert {
  breach: AlertRuleViolation;
  readonly sinceMs: number;
  seenMs: number;
  firing: boolean;
  /**
   * A copy of the alert from the time when the "firing" notification was sent, or null if none was sent. The "resolved"
   * notification reuses the text of this copy.
   */
  notifiedAlert: HealthAlert | null;
}

export interface AlertTransitionsAndNotifications {
  /** The alerts that fired or resolved. */
  readonly changes: AlertTransition[];
  /** The transitions for which notifications must be sent now. */
  readonly notifications: AlertTransition[];
}

const getRuleDefinition = ({ rule }: AlertRuleViolation): Partial<AlertRuleDefinition> =>
  rule === 'path' ? {} : BUILT_IN_ALERT_RULES[rule];

/** Tracks the pending and firing alerts of one ensemble. */
export class AlertTracker {
  readonly #tracked = new Map<string, TrackedAlert>();
  readonly #silences = new Map<string, number>();
  #leader: string | null = null;

  /**
   * The firing alerts, sorted by severity and then by age, oldest first. Alerts about an unreachable ensemble or a
   * missing leader always come first.
   */
  get firing(): HealthAlert[] {
    const rank = ({ rule, severity }: HealthAlert): number =>
      rule === 'unreachable' ? 0 : rule === 'leader' ? 1 : severity === 'error' ? 2 : 3;
    return [...this.#tracked.values()]
      .filter(({ firing }) => firing)
      .map((each) => this.#toAlert(each))
      .sort((a, b) => rank(a) - rank(b));
  }

  get pending(): HealthAlert[] {
    return [...this.#tracked.values()]
      .filter(({ firing, breach: violation }) => !firing && !this.#isSuppressedByCause(violation))
      .map((each) => this.#toAlert(each));
  }

  /**
   * Suppresses the notifications for an alert until the time `untilMs`. The suppression continues if the alert resolves
   * and fires again. Passing null ends the suppression.
   */
  silence(key: string, untilMs: number | null): void {
    if (untilMs === null) this.#silences.delete(key);
    else if (this.#tracked.has(key)) this.#silences.set(key, untilMs);
  }

  /** Evaluates the rules against a new sample and updates the alerts. */
  evaluate(rules: AlertRulesConfig, input: AlertRuleInput): AlertTransitionsAndNotifications {
    const { atMs, joined, leader } = input.sample;
    this.#leader = leader;
    const result: AlertTransitionsAndNotifications = { changes: [], notifications: [] };
    const violations = findRuleViolations(rules, input);
    for (const [key, untilMs] of this.#silences) if (untilMs <= atMs) this.#silences.delete(key);
    for (const [key, tracked] of this.#tracked) {
      const persists = violations.some((violation) => violation.key === key) || shouldKeepAlert(tracked, rules, input);
      if (persists && (joined || tracked.firing)) continue;
      this.#resolve(tracked, atMs, result);
    }
    for (const violation of violations) {
      const tracked = this.#tracked.get(violation.key) ?? {
        breach: violation,
        sinceMs: atMs,
        seenMs: atMs,
        firing: false,
        notifiedAlert: null,
      };
      this.#tracked.set(violation.key, Object.assign(tracked, { breach: violation, seenMs: atMs }));
      if (!tracked.firing && (atMs - tracked.sinceMs < violation.forMs || this.#isSuppressedByCause(violation)))
        continue;
      const firingTransition: AlertTransition = { state: 'firing', atMs, alert: this.#toAlert(tracked) };
      if (!tracked.firing) result.changes.push(firingTransition);
      tracked.firing = true;
      if (tracked.notifiedAlert || this.#silences.has(violation.key)) continue;
      tracked.notifiedAlert = firingTransition.alert;
      result.notifications.push(firingTransition);
    }
    return result;
  }

  #resolve(tracked: TrackedAlert, atMs: number, result: AlertTransitionsAndNotifications): void {
    this.#tracked.delete(tracked.breach.key);
    const end: AlertTransition = { state: 'resolved', atMs, alert: tracked.notifiedAlert ?? this.#toAlert(tracked) };
    if (tracked.firing) result.changes.push(end);
    if (tracked.notifiedAlert) result.notifications.push(end);
  }

  /**
   * Returns whether another alert that is firing already explains this violation. The other alert's rule must be listed
   * in `causes` of the violated rule. The other alert must also affect the leader or one of the servers in this
   * violation.
   */
  #isSuppressedByCause(violation: AlertRuleViolation): boolean {
    return (getRuleDefinition(violation).causes ?? []).some((rule) => {
      const cause = this.#tracked.get(rule);
      return (
        cause?.firing === true &&
        cause.breach.finding.servers.some(
          (server) => server === this.#leader || violation.finding.servers.includes(server),
        )
      );
    });
  }

  #toAlert({ breach: { key, rule, finding }, sinceMs }: TrackedAlert): HealthAlert {
    return { ...finding, key, rule, sinceMs, silentUntilMs: this.#silences.get(key) ?? null };
  }
}

/** Returns whether to keep an alert although the latest poll shows no violation of its rule. */
function shouldKeepAlert(
  { breach: violation, seenMs, firing }: TrackedAlert,
  rules: AlertRulesConfig,
  input: AlertRuleInput,
): boolean {
  const {
    rule,
    key,
    finding: { facts },
  } = violation;
  const isRuleUnchanged =
    rule === 'path'
      ? rules.paths.some(({ text }) => text === key)
      : rules.settings[rule].on && (facts['limit'] ?? rules.settings[rule].limit) === rules.settings[rule].limit;
  if (!isRuleUnchanged) return false;
  if (firing && isRuleViolationHiddenByOutage(violation, input)) return true;
  const unmeasuredMs = !isAlertRuleMetricMissingFromSample(violation, input)
    ? 0
    : firing
      ? UNMEASURED_MS
      : UNMEASURED_PENDING_MS;
  const { lullMs = 0, metric } = getRuleDefinition(violation);
  const balancerLullMs = metric !== undefined && facts['via'] === 'balancer' ? BALANCER_LULL_MS : 0;
  return (
    Math.abs(input.sample.atMs - seenMs) < Math.max(lullMs, balancerLullMs, firing ? RESOLVE_DELAY_MS : 0, unmeasuredMs)
  );
}
