/** Lists the settings in which two texts of JSON, YAML or properties differ, and copies them from one to the other. */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { applyTextSplices } from '../text-splices.ts';
import { changeFields, type ChangeRefusal } from './change-fields.ts';
import { planChanges } from './change/field-change.ts';
import { getLayout } from './change/layout.ts';
import { proposeSplices } from './change/propose-splices.ts';
import { pairDocuments, type DocumentLabel } from './compare/pair-documents.ts';
import { pairNestedSettings } from './compare/pair-nested.ts';
import { pairProperties } from './compare/pair-properties.ts';
import { IncomparableError, type SettingPair } from './compare/setting-pair.ts';
import { buildKeyTree, findNamedKey, type KeyNode } from './key-tree.ts';
import { listAllFields, type Field, type MapField, type ScalarType, type SourceRange } from './model.ts';
import { readSettings, type Settings, type SettingsProblem, type SettingsSyntax } from './read-settings.ts';

export interface SettingValue {
  readonly type: ScalarType | 'list' | 'map';
  /** Where the value is in the whole text. A list of indexed keys has a range for each line, with its key. */
  readonly ranges: readonly SourceRange[];
  /** A scalar without its quotes and escapes, or else the source text. It is not masked. */
  readonly text: string;
}

export interface SettingDifference {
  /** Unique in the comparison, and the same if the sides are swapped. */
  readonly id: string;
  /** The full key, such as `db.pool` or `routes[id=shop].uri`. It is `$` for a root that is one setting. */
  readonly key: string;
  /** Set if the key has an index, as `routes[0].uri` in properties does, and both sides agree on the item's name. */
  readonly namedKey?: string | undefined;
  /** Null if the texts have one document. */
  readonly document: DocumentLabel | null;
  /** Null if that side lacks the setting. */
  readonly left: SettingValue | null;
  readonly right: SettingValue | null;
}

/** With `oneUnreadable`, one text has settings, and the other is empty, broken or something else. */
export type IncomparableReason =
  SettingsProblem | 'oneUnreadable' | 'otherSyntax' | 'duplicateKey' | 'alias' | 'documents';

export interface IncomparableTexts {
  readonly isComparable: false;
  readonly reason: IncomparableReason;
}

export type SettingsDiff =
  | {
      readonly isComparable: true;
      readonly syntax: SettingsSyntax;
      readonly differences: readonly SettingDifference[];
      /** Whether the formatting, the comments or the order of the keys differ too. */
      readonly formattingDiffers: boolean;
    }
  | IncomparableTexts;

export interface DocumentSettingPair extends SettingPair {
  readonly document: DocumentLabel | null;
  readonly roots: readonly Field[];
}

export interface Comparison {
  readonly source: Settings;
  readonly target: Settings;
  readonly pairs: readonly DocumentSettingPair[];
}

/** @param name The name or the path of the znode. */
export function* diffSettings(left: string, right: string, name = ''): TimeSlicedTask<SettingsDiff> {
  const comparison = yield* compareTexts(left, right, name);
  if (typeof comparison === 'string') return { isComparable: false, reason: comparison };

  const { source, target, pairs } = comparison;
  const trees = new Map<Field, KeyNode>();
  const differences = pairs.map((pair) => ({
    id: pair.id,
    key: pair.key,
    ...nameIndexedKey(pair, trees),
    document: pair.document,
    left: describeValue(source, pair, 'source'),
    right: describeValue(target, pair, 'target'),
  }));

  yield;
  return {
    isComparable: true,
    syntax: source.syntax,
    differences,
    formattingDiffers: differsBesidesSettings(comparison),
  };
}

function nameIndexedKey({ key, roots }: DocumentSettingPair, trees: Map<Field, KeyNode>): { namedKey?: string } {
  if (!/\[\d+\]/.test(key)) return {};

  const keys = roots.flatMap((root) => findNamedKey(trees.getOrInsertComputed(root, buildKeyTree), key) ?? []);
  const [namedKey = key, other = namedKey] = keys;
  return namedKey === other && namedKey !== key ? { namedKey } : {};
}

/**
 * Gives the target these settings of the source, by setting, adding or removing them. Its other bytes stay. A setting
 * that does not differ is ignored, because it may have become equal since the comparison.
 */
export function* copySettings(
  source: string,
  target: string,
  ids: readonly string[],
  name = '',
): TimeSlicedTask<{ readonly text: string } | ChangeRefusal | IncomparableTexts> {
  const comparison = yield* compareTexts(source, target, name);
  if (typeof comparison === 'string') return { isComparable: false, reason: comparison };

  const wanted = new Set(ids);
  const pairs = comparison.pairs.filter(({ id }) => wanted.has(id));
  const result = yield* changeFields(comparison.target, listChanges(pairs));
  return 'reason' in result ? result : { text: result.text };
}

export const listChanges = (pairs: readonly SettingPair[]) => pairs.flatMap((pair) => pair.listChanges());

export function* compareTexts(
  sourceText: string,
  targetText: string,
  name: string,
): TimeSlicedTask<Comparison | IncomparableReason> {
  const source = yield* readSettings(sourceText, name);
  const target = yield* readSettings(targetText, name);
  if (source === 'tooLarge' || target === 'tooLarge') return 'tooLarge';
  if (typeof source === 'string') return typeof target === 'string' ? source : 'oneUnreadable';
  if (typeof target === 'string') return 'oneUnreadable';

  yield;
  const pairs = pairSettings(source, target);
  return typeof pairs === 'string' ? pairs : { source, target, pairs };
}

/** Returns the settings that differ. */
export function pairSettings(source: Settings, target: Settings): DocumentSettingPair[] | IncomparableReason {
  if (source.syntax !== target.syntax) return 'otherSyntax';
  const ambiguity = findAmbiguity(source) ?? findAmbiguity(target);
  if (ambiguity !== undefined) return ambiguity;

  try {
    const pairs = pairDocuments(source.documents, target.documents)?.flatMap(({ label, ...roots }) => {
      const inDocument =
        source.syntax === 'properties'
          ? pairProperties(source, roots.source as MapField, roots.target as MapField)
          : pairNestedSettings(source, roots.source, roots.target);
      return inDocument.map((pair) => ({
        ...pair,
        id: `${label?.number ?? 1} ${pair.id}`,
        document: label,
        roots: [roots.source, roots.target],
      }));
    });
    if (pairs === undefined) return 'documents';

    // A key may be spelled like a list item, as `a[id=1]` is.
    return new Set(pairs.map(({ id }) => id)).size < pairs.length ? 'duplicateKey' : pairs;
  } catch (error) {
    if (error instanceof IncomparableError) return error.reason;
    throw error;
  }
}

function findAmbiguity({ documents }: Settings): 'alias' | 'duplicateKey' | undefined {
  for (const field of listAllFields(documents)) {
    if (field.anchor !== undefined) return 'alias';
    const keys = field.kind === 'map' ? field.entries.map(({ key }) => key) : [];
    if (new Set(keys).size < keys.length) return 'duplicateKey';
  }
  return undefined;
}

function describeValue(settings: Settings, pair: SettingPair, side: 'source' | 'target'): SettingValue | null {
  const [first] = pair[side];
  if (first === undefined) return null;
  if (first.kind === 'scalar' && !pair.isIndexedList)
    return { type: first.type, ranges: [first.range], text: first.value };

  const layout = getLayout(settings);
  const ranges = pair[side].map((field) => ({
    start: pair.isIndexedList ? layout.findStart(field) : field.range.start,
    end: layout.findEnd(field),
  }));
  const text = ranges.map(({ start, end }) => settings.text.slice(start, end)).join('\n');
  return { type: first.kind === 'map' ? 'map' : 'list', ranges, text };
}

/** Whether the texts would still differ after all settings were copied. */
export function differsBesidesSettings({ source, target, pairs }: Comparison): boolean {
  if (pairs.length === 0) return source.text !== target.text;

  const plan = planChanges(target, listChanges(pairs));
  const [splices] = plan === null ? [] : proposeSplices(target, plan);
  return splices === undefined || applyTextSplices(target.text, splices) !== source.text;
}
