/** Rates how certain the detection of a usage on the Overview is. */

import { weakestConfidence, type Confidence } from '../../../core/model/confidence.ts';
import type { DetectedUsage } from './store.ts';

export function getDetectedUsageConfidence(usage: DetectedUsage): Confidence {
  if (usage.kind === 'locks') return weakestConfidence(usage.locks.map(({ holder }) => holder.confidence));
  if (usage.kind === 'election') return usage.leader.confidence;
  // A queue is recognised only by the name of its parent.
  return usage.kind === 'queue' ? 'inferred' : 'confirmed';
}
