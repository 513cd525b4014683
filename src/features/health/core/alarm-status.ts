/** Combines the status of an ensemble with its alarms. */

import { isLeaderless, type EnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import type { EnsembleHealth } from '../../../core/model/ensemble-health.ts';
import type { Alarm } from '../contract.ts';

/** Whether the status already contradicts an availability alarm, which ends only after a delay. */
export function hasRecovered({ rule, code, servers }: Alarm, { health, states }: EnsembleStatus): boolean {
  const anyUp = [...states.values()].includes('up');
  if (rule === 'unreachable') return anyUp;
  if (code === 'noLeader') return anyUp && !isLeaderless(health);
  if (code === 'missing') return anyUp && health.up === health.all;
  if (rule !== 'down') return false;
  const noted = health.notes.flatMap((note) => note.servers);
  return servers.every((server) => states.get(server) === 'up' && !noted.includes(server));
}

/** The colour of an ensemble. It is never green while an alarm is active. */
export function rateTone({ tone }: EnsembleHealth, active: readonly Alarm[]): EnsembleHealth['tone'] {
  if (tone === 'bad' || active.length === 0) return tone;
  // A missing server is already reflected in the quorum's tone.
  return active.some((alarm) => alarm.tone === 'wrong' && alarm.rule !== 'down') ? 'bad' : 'warning';
}
