/**
 * Compares health alerts with the current status of the ensemble, to decide which alerts affect the status that is
 * shown.
 */

import { isEnsembleLeaderless, type EnsembleStatus } from '#app/ensemble/core/ensemble-status.ts';
import type { HealthAlert } from '../contract.ts';
import { AVAILABILITY_RULE_NAMES, isBackupRule } from './rules/rules.ts';

/**
 * Returns whether the ensemble has recovered from the outage that an availability alert reports. The status shows a
 * recovery immediately, whereas the alert resolves only after a delay.
 */
export function hasAlertRecovered(
  { rule, code, servers, facts }: HealthAlert,
  { health, states, quorum }: EnsembleStatus,
): boolean {
  const isServing = quorum === 'present';
  if (rule === 'unreachable') return isServing || isEnsembleLeaderless(health);
  if (code === 'noLeader') return isServing;
  if (code === 'missing') return isServing && health.up === health.all;
  if (rule !== 'down') return false;
  const noted = health.notes.flatMap((note) => note.servers);
  // A balancer's address has no state of its own.
  const isUp = (server: string): boolean => (facts['via'] === 'balancer' ? isServing : states.get(server) === 'up');
  return servers.every((server) => isUp(server) && !noted.includes(server));
}

/** Returns whether an alert turns the status indicator of its ensemble red. */
export function isCriticalAlert({ severity, rule }: HealthAlert): boolean {
  // An alert from the `down` rule is never critical by itself. How serious a stopped server is depends on the quorum,
  // and the indicator already shows the quorum's status. A problem with the backup does not affect the ensemble.
  return severity === 'error' && rule !== 'down' && !isBackupRule(rule);
}

/**
 * Returns whether the ensemble's overall health status already shows the problem that an alert reports. Such an alert
 * does not need to be counted separately. This applies to all availability alerts except `twoLeaders` and `refusing`.
 */
export const isAlertImpliedByEnsembleHealth = ({ rule, code }: HealthAlert): boolean =>
  code !== 'twoLeaders' && code !== 'refusing' && AVAILABILITY_RULE_NAMES.includes(rule);
