/** Defines a near miss: valid filter syntax that selects znodes which the user probably meant to keep. */

import type { KeyedMessage } from '../../base/keyed-message.ts';
import { filterMessages } from '../../messages/filter.ts';

export interface NearMiss {
  readonly problem: KeyedMessage;
  /** The replacement with the probable meaning, if that is known. */
  readonly likely?: string | undefined;
  /** An accepted replacement with the literal meaning. A condition without any effect has none. */
  readonly literal?: string | undefined;
}

export interface LocatedNearMiss extends NearMiss {
  /** The part of the filter to replace. */
  readonly typed: string;
}

function describeAdvice({ likely, literal }: NearMiss): KeyedMessage {
  if (likely === undefined)
    return literal === undefined ? filterMessages.correct() : filterMessages.useLiteral({ literal });
  return literal === undefined ? filterMessages.useLikely({ likely }) : filterMessages.useEither({ likely, literal });
}

export const describeNearMiss = (miss: LocatedNearMiss): KeyedMessage =>
  filterMessages.nearMiss({ typed: miss.typed, problem: miss.problem, advice: describeAdvice(miss) });

/** Includes the `not` before a condition in a near miss, so that no suggestion looks like its own opposite. */
export function locateNearMiss(
  miss: NearMiss,
  { text, precededBy }: { readonly text: string; readonly precededBy: string },
): LocatedNearMiss {
  if (precededBy !== 'not') return { ...miss, typed: text };
  const { problem, likely, literal } = miss;
  return { problem, typed: `not ${text}`, likely: likely && `not ${likely}`, literal: literal && `not ${literal}` };
}
