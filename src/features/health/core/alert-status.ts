/** Combines the status of an ensemble with its alerts. */

import { isEnsembleLeaderless, type EnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import type { HealthAlert } from '../contract.ts';
import { AVAILABILITY_RULE_NAMES } from './rules/rules.ts';

/**
 * Returns whether the ensemble has recovered from the outage that an availability alert reports. The status shows a
 * recovery immediately, whereas the alert resolves only after a delay.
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

/** Returns whether an alert turns the status indicator of its ensemble red. */
export function isCriticalAlert({ tone, rule }: HealthAlert): boolean {
  // The `down` rule is excluded, because the quorum status already shows how serious a stopped server is.
  return tone === 'wrong' && rule !== 'down';
}

/**
 * Returns whether the ensemble's health verdict already reports an alert's problem, so that the alert need not be
 * counted again. This is true of every availability alert except the one about two leaders.
 */
export const isAlertCoveredByVerdict = ({ rule, code }: HealthAlert): boolean =>
  code !== 'twoLeaders' && AVAILABILITY_RULE_NAMES.includes(rule);
