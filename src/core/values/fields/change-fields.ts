/**
 * The one way to set, add and remove fields. It replaces ranges of the text, because printing the parsed value again
 * would change comments, quotes and layout. It then parses the result, and refuses unless exactly those fields changed.
 */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { applyTextSplices, type TextSplice } from '../text-splices.ts';
import { followsPlan } from './change/check-change.ts';
import { planChanges, type FieldChange } from './change/field-change.ts';
import { getLayout } from './change/layout.ts';
import { proposeSplices } from './change/propose-splices.ts';
import { isMisreadOver, violatesTypeTag } from './change/spell-scalar.ts';
import type { Field } from './model.ts';
import { parseSettings, type Settings } from './read-settings.ts';
import { resolveAliases } from './select-fields.ts';

export type { FieldChange, NewValue } from './change/field-change.ts';

/**
 * - shared: an alias would change too.
 * - misread: YAML would read the new number as another one, or as a boolean.
 * - unwritable: no edit has exactly the intended result.
 */
export type ChangeRefusalReason = 'tooLarge' | 'shared' | 'misread' | 'unwritable';

export interface ChangeRefusal {
  readonly reason: ChangeRefusalReason;
  /** The anchor through which the field is shared. */
  readonly name?: string;
}

export interface ChangedSettings extends Settings {
  /** The edits that lead from the old text to this one. There are none if it has the values already. */
  readonly splices: readonly TextSplice[];
}

/**
 * Applies all changes or none. Their fields must be those of `settings`.
 *
 * @param parse Reads the result. The default refuses a text above the size limit of its syntax.
 */
export function* changeFields(
  settings: Settings,
  requested: readonly FieldChange[],
  parse = parseSettings,
): TimeSlicedTask<ChangedSettings | ChangeRefusal> {
  const changes = requested.filter((change) => !isAlreadySet(change));
  if (changes.length === 0) return { ...settings, splices: [] };

  const refusal = findRefusal(settings, changes);
  if (refusal !== undefined) return refusal;

  const plan = planChanges(settings, changes);
  const rejected = new Set<string>();

  for (const splices of plan === null ? [] : proposeSplices(settings, plan)) {
    const text = applyTextSplices(settings.text, splices);
    if (rejected.has(text)) continue;
    rejected.add(text);

    const after = yield* parse(settings.syntax, text);
    if (after === 'tooLarge') return { reason: after };
    if (after !== 'unparsable' && plan && followsPlan(settings.documents, after.documents, plan)) {
      return { ...after, splices };
    }
  }

  return { reason: 'unwritable' };
}

function isAlreadySet(change: FieldChange): boolean {
  if (change.kind !== 'set' || change.value.kind !== 'typed' || change.field.kind !== 'scalar') return false;
  return change.field.value === change.value.text && (!change.value.isString || change.field.type === 'string');
}

function findRefusal(settings: Settings, changes: readonly FieldChange[]): ChangeRefusal | undefined {
  if (settings.syntax !== 'yaml') return undefined;
  const layout = getLayout(settings);
  const aliased = new Set(settings.documents.flatMap((root) => [...resolveAliases(root).values()]));

  for (const change of changes) {
    const changed = change.kind === 'add' ? change.parent : change.field;
    for (let field: Field | undefined = changed; field !== undefined; field = layout.getParent(field)) {
      const isShared = aliased.has(field) || (field === changed && change.kind !== 'add');
      if (isShared && field.anchor !== undefined) return { reason: 'shared', name: field.anchor };
    }

    if (change.kind !== 'set' || change.value.kind !== 'typed' || changed.kind !== 'scalar') continue;
    if (violatesTypeTag(changed, change.value.text)) return { reason: 'unwritable' };
    if (isMisreadOver(changed, change.value)) return { reason: 'misread' };
  }

  return undefined;
}
