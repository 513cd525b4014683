/**
 * Leaves the settings of `--ignore-field` as the target has them. The source's value is replaced by one with the
 * target's settings, so the guards, the transaction and the undo are those of any other write.
 */

import { ANY_KEY, IgnoredFieldMatcher, type IgnoredField } from '../../model/ignored-fields.ts';
import type { ListedSetting, MarkedChange } from '../../model/value-details.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { PairStage } from '../walk/pairs.ts';
import { getZnodeVersionKey } from '../write/before-images.ts';
import type { ExtendedJob, WriteExtension, WritePassHooks } from '../write/extensions.ts';
import { addWarnings, failAsChanged, isCreate, overwritesData, type ZnodeStep } from '../write/step.ts';
import { chooseSyntaxName, copyStoredSettings } from './copy-settings.ts';
import { FieldFinder } from './find-fields.ts';
import { listSettings } from '../../values/fields/list-settings.ts';
import { changesData, mapPairs, type ValueChange } from './map-pairs.ts';
import { findMarkedSettings, findMarksInValues } from './marked-changes.ts';
import { toMaskedZnode } from './masked-znode.ts';

interface KeptSettings {
  /** The data to write. It is absent if that is the source's. */
  readonly data?: Uint8Array | null;
  /** The ignored settings that the write still changes, or may change. */
  readonly changed: readonly MarkedChange[];
}

export function createIgnoredFieldsExtension(fields: readonly IgnoredField[]): WriteExtension {
  const matcher = new IgnoredFieldMatcher(fields);
  return { beginPass: (job) => new IgnoredFieldsPass(job, matcher) };
}

class IgnoredFieldsPass implements WritePassHooks {
  readonly #job: ExtendedJob;
  readonly #matcher: IgnoredFieldMatcher;
  /** For each examined znode, the target's version and the ignored keys that could not be kept. */
  readonly #examined = new Map<string, { readonly version: string; readonly keys: string }>();

  constructor(job: ExtendedJob, matcher: IgnoredFieldMatcher) {
    this.#job = job;
    this.#matcher = matcher;
  }

  readonly stage: PairStage = (pairs) => mapPairs(this.#job, pairs, (change) => this.#examine(change));
  readonly guards = [(step: ZnodeStep) => this.#guard(step)];

  #guard(step: ZnodeStep): ZnodeStep {
    const examined = this.#examined.get(step.path);
    if (examined === undefined) return step;

    if (overwritesData(step) && !step.isOwnChange && toVersion(asNodeRecord(step.target)) !== examined.version)
      return failAsChanged(step, 'another client changed the znode, and perhaps an ignored setting', false);

    const writesValue = isCreate(step) || overwritesData(step) || step.action === 'remove';
    if (!writesValue || examined.keys === '') return step;

    const { run, to } = this.#job;
    run.hazards.below(to.path)('writesIgnoredField', step.path, examined.keys);
    return addWarnings(step, 'writesIgnoredField');
  }

  *#examine(change: ValueChange): TimeSlicedTask<NodeRecord | void> {
    const { path, a: target, b: source } = change;
    if (!changesData(change) || !this.#matcher.appliesTo(path)) return;

    const { data, changed }: KeptSettings =
      target === null || source === null
        ? { changed: yield* this.#findInZnode(change) }
        : yield* keepIgnoredSettings(this.#matcher, change, target.data, source.data);
    const keys = [...new Set(changed.map(({ key }) => key))].join(', ');
    this.#examined.set(path, { version: toVersion(target), keys });
    if (source !== null && data !== undefined) return { ...source, data };
  }

  /** Finds the ignored settings of a znode that is created or deleted. */
  *#findInZnode({ path, absolutePaths, a, b }: ValueChange): TimeSlicedTask<MarkedChange[]> {
    const data = (a ?? b)?.data;
    if (!data?.length) return [];

    const fields = this.#matcher.listAll(path);
    const text = decodeValueForTextEditing(data)?.text;
    const finder = text === undefined ? null : yield* FieldFinder.read(text, chooseSyntaxName(absolutePaths));
    if (finder === null) return findMarksInValues(fields, absolutePaths, [data], false);
    return fields.filter(({ key }) => finder.has(key));
  }
}

export function* keepIgnoredSettings(
  matcher: IgnoredFieldMatcher,
  change: ValueChange,
  target: Uint8Array | null,
  source: Uint8Array | null,
): TimeSlicedTask<KeptSettings> {
  const { path, absolutePaths } = change;
  const fields = matcher.listAll(path);
  const { settings } = yield* listSettings(target, source, toMaskedZnode(change));
  if (settings === undefined) {
    if (fields.some(({ key }) => key === ANY_KEY)) return { data: target, changed: [] };
    return { changed: findMarksInValues(fields, absolutePaths, [target, source], false) };
  }

  // A key that only the source has would get its placeholder, so it stays a hazard.
  const isKept = (setting: ListedSetting): boolean =>
    setting.a !== null && matcher.list(path, (setting.unmasked ?? setting).key).length > 0;
  const ids = settings.filter(isKept).flatMap(({ id }) => id ?? []);
  const merged = yield* copyStoredSettings({ source: target, target: source, ids, absolutePaths });
  if ('reason' in merged) return { changed: findMarkedSettings(fields, settings) };

  const written = settings.filter((setting) => !isKept(setting));
  return { data: merged.data, changed: findMarkedSettings(fields, written) };
}

const toVersion = (record: NodeRecord | null): string => (record === null ? '' : getZnodeVersionKey(record));
