/** Finds a setting in one value. A comparison names the items of a list by both its sides, so any item matches here. */

import { formatKey, splitKey } from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { listAllFields, listPathSteps, type Field } from '../../values/fields/model.ts';
import { readSettings } from '../../values/fields/read-settings.ts';

/** Turns `routes[id=shop]["a.b"]` into `routes.a.b`. */
const toPlainKey = (key: string): string => formatKey(splitKey(key).filter(({ kind }) => kind === 'name'));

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
}
