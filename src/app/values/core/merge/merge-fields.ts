/** Computes what a merged text must mean: the three-way merge of the parsed sides. */

import { offsetToLineColumn } from '#core/values/json-text.ts';
import { getFingerprint, groupValuesByKey } from '#core/values/fields/meaning.ts';
import {
  XML_CONTENT_KEY,
  type Field,
  type FieldPath,
  type ListField,
  type MapField,
} from '#core/values/fields/model.ts';
import {
  catchConflict,
  isEverySide,
  mapSides,
  MergeConflictError,
  type ConflictReason,
  type Sides,
} from './conflict.ts';
import {
  applyEdits,
  combineEdits,
  findDoubledUnit,
  findEditAtMove,
  findEdits,
  findReturnedUnit,
  isOverlap,
  type Edit,
} from './edits.ts';
import { hasDoubledName, identifyItems, isXmlElement } from './match-items.ts';
import { mergePlainText } from './plain-text.ts';

/** The field that is being merged, for the message of a conflict. */
interface FieldLocation {
  readonly baseText: string;
  readonly path: FieldPath;
  /** The offset in the base of the field, or else of its closest parent. */
  readonly offset: number;
}

const isMap = (field: Field) => field.kind === 'map';
const isList = (field: Field) => field.kind === 'list';
const isScalar = (field: Field) => field.kind === 'scalar';
const isCollection = (field: Field): boolean => isMap(field) || isList(field);
const isPresent = (field: Field | undefined) => field !== undefined;

function conflictAt(reason: ConflictReason, { baseText, path, offset }: FieldLocation): MergeConflictError {
  return new MergeConflictError({ reason, path, line: offsetToLineColumn(baseText, offset).line });
}

function enter(parent: FieldLocation, step: string | number, baseField: Field | undefined): FieldLocation {
  // An element's content is no step of its own, and neither is the index of a document.
  const isHidden = step === XML_CONTENT_KEY || baseField?.path.length === 0;
  const path = isHidden ? parent.path : [...parent.path, step];
  return { ...parent, path, offset: baseField?.range.start ?? parent.offset };
}

function enterItem(list: FieldLocation, items: readonly Field[], index: number): FieldLocation {
  const item = items[index];
  if (item === undefined) return list;
  return enter(list, (isXmlElement(item) ? item.tag : undefined) ?? index, item);
}

/**
 * Returns the merged documents. Their paths and ranges are meaningless.
 *
 * @throws MergeConflictError
 */
export function mergeDocuments(documents: Sides<readonly Field[]>, baseText: string): readonly (Field | undefined)[] {
  const root = { baseText, path: [], offset: 0 };
  const hasOneEach = documents.every(({ length }) => length === 1);
  if (!hasOneEach) return mergeItems(documents, root);

  const roots = mapSides(documents, ([only]) => only);
  return [mergeField(roots, root)];
}

/** A side is undefined if it lacks the field, and so is the result. */
function mergeField(sides: Sides<Field | undefined>, location: FieldLocation): Field | undefined {
  const [base, mine, theirs] = mapSides(sides, getFingerprint);
  if (mine === base) return sides[2];
  if (theirs === base || theirs === mine) return sides[1];

  if (!isEverySide(sides, isPresent)) throw conflictAt(sides[0] ? 'changedAndRemoved' : 'bothAdded', location);

  const hasSameLabels = sides.every(({ tag, anchor }) => tag === sides[0].tag && anchor === sides[0].anchor);
  if (!hasSameLabels) throw conflictAt('bothChanged', location);

  if (isEverySide(sides, isMap)) return mergeMap(sides, location);
  if (isEverySide(sides, isList)) return mergeList(sides, location);
  return mergeScalar(sides, location);
}

/** A string of several lines, such as a script, is merged as plain text. */
function mergeScalar(sides: Sides<Field>, location: FieldLocation): Field {
  if (isEverySide(sides, isScalar) && sides[0].value.trim().includes('\n')) {
    const value = catchConflict(() => mergePlainText(mapSides(sides, (side) => side.value)));
    if (typeof value === 'string') return { ...sides[0], value };
  }
  throw conflictAt('bothChanged', location);
}

function mergeMap(maps: Sides<MapField>, location: FieldLocation): MapField {
  const settings = mapSides(maps, groupValuesByKey);
  const keys = new Set(settings.flatMap((side) => [...side.keys()]));

  const entries = [...keys].flatMap((key) => {
    const values = mapSides(settings, (side) => side.get(key));
    const value = mergeField(values, enter(location, key.replace(/\[\]$/, ''), values[0]));
    return value === undefined ? [] : [{ key, keyRange: value.range, value }];
  });
  return { ...maps[0], entries };
}

function mergeList(lists: Sides<ListField>, location: FieldLocation): ListField {
  const items = mapSides(lists, (list) => list.items);
  if (items.flat().some(isCollection)) return { ...lists[0], items: mergeItems(items, location) };

  // The hosts or replicas in a list only make sense together.
  const isXmlText = lists[0].path.step === XML_CONTENT_KEY;
  if (!isXmlText) throw conflictAt('scalarList', location);

  const texts = mapSides(items, ([text]) => text);
  const hasOneTextEach = isEverySide(texts, isPresent) && items.every(({ length }) => length === 1);
  if (!hasOneTextEach) throw conflictAt('bothChanged', location);
  return { ...lists[0], items: [mergeScalar(texts, location)] };
}

function mergeItems(items: Sides<readonly Field[]>, location: FieldLocation): Field[] {
  const [base] = items;
  const ids = mapSides(items, (side) => identifyItems(base, side));
  const [inBase, inMine, inTheirs] = ids.map((side, at) => new Map(side.map((id, index) => [id, items[at]?.[index]])));

  // This also visits the removed items, in order to find those that the other side changed.
  const itemsById = new Map([...(inMine ?? []), ...(inTheirs ?? [])]);
  for (const [index, id] of ids[0].entries()) {
    const versions = [inBase?.get(id), inMine?.get(id), inTheirs?.get(id)] as const;
    itemsById.set(id, mergeField(versions, enterItem(location, base, index)));
  }

  const order = mergeOrder(ids, (reason, index) => conflictAt(reason, enterItem(location, base, index)));
  const merged = order.map((id) => itemsById.get(id)).filter(isPresent);

  if (hasDoubledName(items, merged)) throw conflictAt('bothAdded', location);
  return merged;
}

const addsItems = ({ start, end, units }: Edit): boolean => units.length > end - start;

function mergeOrder(
  ids: Sides<readonly string[]>,
  toError: (reason: ConflictReason, index: number) => Error,
): string[] {
  const [base, mine, theirs] = ids;
  const edits = [findEdits(base, mine), findEdits(base, theirs)] as const;
  const { all, adjoining } = combineEdits(...edits);

  const atMove = findEditAtMove(base, edits, () => true);
  if (atMove) throw toError('moved', atMove.start);

  const clash = adjoining.find((pair) => isOverlap(pair) || pair.every(addsItems));
  if (clash) throw toError('sameListPosition', clash[1].start);

  const order = applyEdits(base, all);
  const returned = findReturnedUnit(ids, order);
  if (returned !== undefined) throw toError('changedAndRemoved', base.indexOf(returned));

  const doubled = findDoubledUnit(ids, order);
  if (doubled !== undefined) throw toError('bothAdded', base.indexOf(doubled));
  return order;
}
