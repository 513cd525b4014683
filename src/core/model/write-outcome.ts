/** Determines whether a write took effect although it failed, or although its reply was lost. */

import { areBytesEqual } from '../base/bytes.ts';
import { ZooError } from './errors.ts';
import type { Stat } from './stat.ts';

/** Whether a failed write may still have been applied, as after a lost connection. A server error changes nothing. */
export const isFailedWriteOutcomeUnknown = (error: unknown): boolean => !(error instanceof ZooError && error.retrySafe);

export interface WriteAttempt {
  readonly czxid: bigint;
  /** The expected version that was sent with the write. */
  readonly version: number;
  readonly data: Uint8Array | null;
}

/**
 * The outcome of a versioned write whose reply was lost.
 * - `unchanged`: the znode still has the version that the write expected.
 * - `applied`: the znode has a newer version and contains the data that was sent.
 * - `superseded`: another client wrote first, so this write can never be applied.
 * - `unknown`: the znode was deleted or written several times, so the outcome cannot be determined.
 */
export type UnconfirmedWriteOutcome = 'unchanged' | 'applied' | 'superseded' | 'unknown';

/**
 * Determines the outcome of a write whose reply was lost.
 *
 * @param current The znode's current state, or null if the znode does not exist or cannot be read.
 */
export function determineWriteOutcome(
  attempt: WriteAttempt,
  current: { readonly stat: Pick<Stat, 'czxid' | 'version'>; readonly data: Uint8Array | null } | null,
): UnconfirmedWriteOutcome {
  if (current === null || current.stat.czxid !== attempt.czxid) return 'unknown';
  if (current.stat.version === attempt.version) return 'unchanged';
  if (equalData(current.data, attempt.data)) return 'applied';
  return current.stat.version === attempt.version + 1 ? 'superseded' : 'unknown';
}

const equalData = (a: Uint8Array | null, b: Uint8Array | null): boolean => (a && b ? areBytesEqual(a, b) : a === b);
