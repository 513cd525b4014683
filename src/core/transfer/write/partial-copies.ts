/**
 * Copies only a part of some znodes: selected settings, all but the ignored ones, or the data without the ACL. A stage
 * replaces the source's record by the state that the target should have, so the review, the version checks and the undo
 * are those of any other copy.
 */

import { UsageError } from '../../model/errors.ts';
import type { JobSpec, SelectedTransferZnode } from '../api.ts';
import type { SettingsRefusal } from '../findings.ts';
import { policyAllowsRemoval } from '../options.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ValueStage } from '../values/map-pairs.ts';
import type { InspectedValue } from '../values/ports.ts';
import { wouldExposeValue } from './acl-rules.ts';
import { getZnodeVersionKey } from './before-images.ts';
import type { RuleContext } from './rule-context.ts';
import { SOURCE_CHANGED } from './selection.ts';
import { addWarnings, failAsChanged, isCreate, overwritesData, skipZnode, type WriteRule } from './step.ts';

const REFUSALS: Readonly<Record<SettingsRefusal | 'changed', string>> = {
  changed: 'the znode was deleted after the comparison',
  settingsUnreadable: 'the values can no longer be compared by setting',
  settingsUnwritable: 'the selected settings cannot be changed without changing others',
};

const isPartialSelection = ({ settings, keepsAcl }: SelectedTransferZnode): boolean =>
  settings !== undefined || keepsAcl === true;

const isMissing = (side: ZnodeRecordOrSkippedEntry | null): boolean =>
  side === null || (isSkippedEntry(side) && side.left === 'vanished');

/**
 * Returns undefined if the job copies only whole znodes.
 *
 * @param copiesAcls Whether the job copies ACLs. Otherwise `guardInheritedAcls` protects private values.
 * @throws UsageError InvalidParams if the job has no review.
 */
export function createPartsStage(
  spec: Pick<Extract<JobSpec, { kind: 'write' }>, 'only' | 'parts' | 'review' | 'copySettings'>,
  copiesAcls: boolean,
): ValueStage | undefined {
  const { review, copySettings } = spec;
  const parts = (spec.parts ?? spec.only ?? []).filter(isPartialSelection);
  if (parts.length === 0) return undefined;
  // Without a review, a conflicting write would be repeated with data that was derived from the older value.
  if (review === undefined || copySettings === undefined)
    throw new UsageError('InvalidParams', 'only: a job that copies parts of znodes must be reviewed');

  const partsByPath = new Map(parts.map((part) => [part.path, part]));
  return function* ({ path, absolutePaths }, pair) {
    const part = partsByPath.get(path);
    if (part === undefined) return;

    const source = asNodeRecord(pair.a);
    const target = asNodeRecord(pair.b);
    // A selected setting never creates or deletes its znode.
    if (source === null || target === null) return [pair.a, pair.b].some(isMissing) ? { refusal: 'changed' } : {};

    const { settings: ids, keepsAcl } = part;
    const copied = ids ? yield* copySettings({ source: source.data, target: target.data, ids, absolutePaths }) : source;
    if ('reason' in copied) return { refusal: copied.reason };

    const wanted = { ...source, data: copied.data };
    const inspected = keepsAcl === true && copiesAcls ? keepTargetAcl(wanted, target) : { source: wanted };
    return { ...inspected, wholeSource: { data: source.data } };
  };
}

export function keepTargetAcl(wanted: NodeRecord, { acl, aclMasked }: NodeRecord): InspectedValue {
  const isExposed = wanted.defaultAcl !== true && wouldExposeValue(wanted, acl);
  const source = { ...wanted, acl, aclMasked, defaultAcl: true } as const;
  return { source, sourceAcl: wanted.acl, ...(isExposed && { isExposed }) };
}

export const skipUncopiableParts: WriteRule = (step) => {
  const { refusal } = step.findings;
  if (refusal === undefined) return step;

  return skipZnode(step, refusal, isMissing(step.source) ? SOURCE_CHANGED : REFUSALS[refusal], step.target === null);
};

/** Guards the data of a znode that keeps an ACL with more readers than its source has. */
export function guardKeptAcls({ raise }: RuleContext): WriteRule {
  return (step) => {
    if (step.findings.isExposed !== true || !overwritesData(step)) return step;

    return raise('exposesValue', step.path)
      ? addWarnings(step, 'exposesValue')
      : skipZnode(step, 'exposesValue', null, false);
  };
}

/** A znode that is an ignored setting stays with its ancestors, as an excluded one does. */
export function keepIgnoredZnodes({ raise, policy }: RuleContext): WriteRule {
  return (step) => {
    const { ignored } = step.findings;
    if (!ignored?.keepsZnode || step.action === 'none') return step;

    // The value stays, but the job gives its list item another name.
    if (ignored.keys !== '' && policyAllowsRemoval(policy)) raise('writesIgnoredField', step.path, ignored.keys);
    return step.action === 'remove' ? skipZnode(step, 'excluded', 'the znode is an ignored setting', false) : step;
  };
}

/** Guards the settings of `--ignore-field`. A value that has the target's settings fits only that state of the target. */
export function guardIgnoredFields({ raise }: RuleContext): WriteRule {
  return (step) => {
    const { ignored } = step.findings;
    if (ignored === undefined) return step;

    const current = asNodeRecord(step.target);
    if (overwritesData(step) && !step.isOwnChange && current && getZnodeVersionKey(current) !== ignored.version)
      return failAsChanged(step, 'another client changed the znode, and perhaps an ignored setting', false);

    const writesValue = isCreate(step) || overwritesData(step) || step.action === 'remove';
    if (!writesValue || ignored.keys === '') return step;

    raise('writesIgnoredField', step.path, ignored.keys);
    return addWarnings(step, 'writesIgnoredField');
  };
}
