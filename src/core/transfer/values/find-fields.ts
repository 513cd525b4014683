/** Finds a setting in one value. A comparison names the items of a list by both its sides, so any item matches here. */

import { KEY_STEP, relateKeys } from '../../model/ignored-fields.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { listAllFields, listPathSteps, type Field } from '../../values/fields/model.ts';
import { readSettings } from '../../values/fields/read-settings.ts';

/** Matches a step such as `[0]`, `[*]` or `[id=shop]`. */
const LIST_STEP = /^\[(?:\d+|\*|[^"]*=.*)\]$/;

/** Turns `routes[id=shop]["a.b"]` into `routes.a.b`. */
function toPlainKey(key: string): string {
  const steps = (key.replace(/^\$(?=$|[.[])/, '').match(KEY_STEP) ?? []).filter((step) => !LIST_STEP.test(step));
  return steps.map((step) => step.replace(/^\["?|"?\]$/g, '')).join('.');
}

export class FieldFinder {
  readonly #byKey = new Map<string, Field[]>();

  private constructor(fields: readonly Field[]) {
    for (const field of fields) {
      const names = listPathSteps(field.path).filter((step) => typeof step === 'string');
      const key = toPlainKey(names.join('.'));
      const others = this.#byKey.get(key) ?? [];
      others.push(field);
      this.#byKey.set(key, others);
    }
  }

  /** Returns null if the text has no settings, or if an alias may repeat one under another key. */
  static *read(text: string, name: string): TimeSlicedTask<FieldFinder | null> {
    const settings = yield* readSettings(text, name);
    if (typeof settings === 'string') return null;

    const fields = listAllFields(settings.documents);
    return fields.some(({ kind }) => kind === 'alias') ? null : new FieldFinder(fields);
  }

  list(key: string): readonly Field[] {
    return this.#byKey.get(toPlainKey(key)) ?? [];
  }

  /** Whether a field has this key or is below it. The key may have wildcards. */
  has(key: string): boolean {
    const pattern = toPlainKey(key);
    return [...this.#byKey.keys()].some((each) => relateKeys(pattern, each) === 'covers');
  }
}
