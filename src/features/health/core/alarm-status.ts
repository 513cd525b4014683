/** Combines the status of an ensemble with its alarms. */

import { isEnsembleLeaderless, type EnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import type { HealthAlert } from '../contract.ts';
import { AVAILABILITY_RULE_NAMES } from './rules/rules.ts';

/**
 * Returns whether the current status shows that an availability alert's problem is over. The alert itself resolves only
 * after a delay.
 */
export function hasAlertRecovered({ rule, code, servers }: HealthAlert, { health, states }: EnsembleStatus): boolean {
  const anyUp = [...states.values()].includes('up');
  if (rule === 'unreachable') return anyUp;
  if (code === 'noLeader') return anyUp && !isEnsembleLeaderless(health);
  if (code === 'missing') return anyUp && health.up === health.all;
  if (rule !== 'down') return false;
  const noted = health.notes.flatMap((note) => note.servers);
  return servers.every((server) => states.get(server) === 'up' && !noted.includes(server));
}

/** Whether an alarm turns the status of its ensemble red. */
export function isCritical({ tone, rule }: HealthAlert): boolean {
  // A missing server is already reflected in the quorum's tone.
  return tone === 'wrong' && rule !== 'down';
}

/**
 * Availability alerts are not counted, because the verdict already covers them. The exception is the alert about two
 * leaders.
 */
export const isInVerdict = ({ rule, code }: HealthAlert): boolean =>
  code !== 'twoLeaders' && AVAILABILITY_RULE_NAMES.includes(rule);
