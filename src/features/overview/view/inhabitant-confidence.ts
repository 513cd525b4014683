/** Rates how certain the detection of a usage on the Overview is. */

import { weakestConfidence, type Confidence } from '../../../core/model/confidence.ts';
import type { Inhabitant } from './store.ts';

export function rateInhabitant(one: Inhabitant): Confidence {
  if (one.kind === 'locks') return weakestConfidence(one.locks.map(({ holder }) => holder.confidence));
  if (one.kind === 'election') return one.leader.confidence;
  // A queue is recognised only by the name of its parent.
  return one.kind === 'queue' ? 'inferred' : 'confirmed';
}
