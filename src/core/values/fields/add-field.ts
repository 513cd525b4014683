/** Decides where a field that a path names is added, so that it is spelled like its neighbours. */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import type { FieldChange, NewValue } from './change/field-change.ts';
import { isEmptyDocument } from './model.ts';
import type { Settings } from './read-settings.ts';
import { selectFields } from './select-fields.ts';
import type { AddressStep } from '../../model/setting-address.ts';

function formatDottedKey(path: readonly AddressStep[]): string {
  const steps = path.map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${key}`));
  return steps.join('').replace(/^\./, '');
}

/** Adds the field to the first document, below its deepest parent that exists. Returns null if that is not a map. */
export function* planFieldAddition(
  { syntax, documents }: Settings,
  path: readonly AddressStep[],
  value: NewValue,
): TimeSlicedTask<FieldChange | null> {
  const root = documents.find((each) => !isEmptyDocument(each)) ?? documents[0];
  let isDotted = syntax === 'properties';

  for (let depth = isDotted ? 0 : path.length - 1; depth >= 0 && root !== undefined; depth--) {
    const selected = (yield* selectFields(root, path.slice(0, depth), { omitsOverridden: true })) ?? [];
    const parent = selected.findLast(({ isKeyPrefix }) => !isKeyPrefix)?.field;
    if (parent === undefined) {
      // Beside `db.port`, the new key is `db.host`.
      isDotted = selected.length > 0;
      continue;
    }

    const rest = path.slice(depth);
    const hasIndex = syntax !== 'properties' && rest.some(({ key }) => typeof key === 'number');
    if (parent.kind !== 'map' || hasIndex || rest.some(({ isItem }) => isItem)) return null;

    const names = isDotted ? [formatDottedKey(rest)] : rest.map(({ key }) => String(key));
    return { kind: 'add', parent, keys: names.map((name) => ({ name })), value };
  }

  return null;
}
