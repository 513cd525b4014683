/** What the comparisons of nested settings and of properties have in common. */

import type { FieldChange } from '../change/field-change.ts';
import { isSecretName } from '../../secrets.ts';
import { identifyItem, listNameFields } from '../item-names.ts';
import type { Field } from '../model.ts';

/** A setting that differs between a source and a target. */
export interface SettingPair {
  readonly id: string;
  readonly key: string;
  /** A side has no field if it lacks the setting, and several for a list with keys such as `hosts[0]`. */
  readonly source: readonly Field[];
  readonly target: readonly Field[];
  /** Whether the fields are the lines of such a list, on either side. */
  readonly isIndexedList?: boolean;
  /** Returns the changes that give the target the source's setting. */
  readonly listChanges: () => FieldChange[];
}

/** Ends a comparison from any depth. */
export class IncomparableError extends Error {
  readonly reason: 'duplicateKey' | 'tooLarge';

  constructor(reason: IncomparableError['reason']) {
    super(`The settings cannot be compared: ${reason}`);
    this.reason = reason;
  }
}

/** Each setting repeats the keys of its parents, so longer ones could need quadratic memory. */
export const MAX_SETTING_KEY_LENGTH = 2_000;

/** Matches a name that cannot hold a login or parameters, as a URL can. */
const HARMLESS_NAME = /^[\p{L}\p{N}_./ -]{1,100}(?::\d{1,5})?$/u;

/**
 * Returns a name such as `id=shop`, or an empty string. It becomes part of a key, which is shown without masks.
 *
 * @param listKey The full key of the list.
 * @param scalars The scalars directly in the item, by key.
 */
export function nameListItem(listKey: string, scalars: ReadonlyMap<string, string>): string {
  const keys = listNameFields((key) => scalars.has(key));
  const isHarmless = keys.every((key) => !isSecretName(key) && HARMLESS_NAME.test(scalars.get(key) ?? ''));
  return isHarmless && !isSecretName(listKey) ? identifyItem(scalars) : '';
}

/** For each of the source's names, returns the target's field for the closest earlier name that both have. */
export function findPredecessors(
  sourceNames: Iterable<string>,
  target: ReadonlyMap<string, Field>,
): Map<string, Field | null> {
  const predecessors = new Map<string, Field | null>();
  let last: Field | null = null;
  for (const name of sourceNames) {
    predecessors.set(name, last);
    last = target.get(name) ?? last;
  }
  return predecessors;
}
