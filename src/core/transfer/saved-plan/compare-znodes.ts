/** Compares what a plan shows about a znode with what a job would write, or with what the target has already. */

import type { KeyedMessage } from '../../base/keyed-message.ts';
import { planMessages } from '../../messages/plans.ts';
import { maskDigestHashes, matchesRequestedAcl } from '../../model/acl-comparison.ts';
import { parseAcl } from '../../model/acl.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';
import { findSecretsOfValue, sliceMasked, type MaskableText, type MaskedZnode } from '../../values/maskable-text.ts';
import { SECRET_MASK } from '../../values/secrets.ts';
import type { NodeRecord } from '../record.ts';
import { FieldFinder } from '../values/find-fields.ts';
import { listLines } from '../values/list-lines.ts';
import { escapeText, formatLines, toPlannedData } from './describe-writes.ts';
import type { PlannedSetting, PlannedZnode } from './plan.ts';

const MAX_NAMED_KEYS = 5;
/** Matches the value of a list with indexed keys, and any other that has several lines. */
const COMPOUND_VALUE = /\n|\[\d+\]/;
/** A patch shows the line break of a last line only if the other side lacks it. */
const FINAL_LINE_BREAK = /\\u000a$/;

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const toSettingText = (setting: PlannedSetting): string =>
  JSON.stringify([setting.key, setting.document, setting.old, setting.new, setting.secretDiffers]);

function listDifferentKeys(planned: readonly PlannedSetting[], now: readonly PlannedSetting[]): string[] {
  const lacking = (settings: readonly PlannedSetting[], others: readonly PlannedSetting[]) => {
    const texts = new Set(others.map(toSettingText));
    return settings.filter((setting) => !texts.has(toSettingText(setting))).map(({ key }) => key);
  };
  return [...new Set([...lacking(planned, now), ...lacking(now, planned)])];
}

export function compareVersions(
  planned: PlannedZnode,
  now: Pick<PlannedZnode, 'targetVersion' | 'sourceVersion'>,
): KeyedMessage | null {
  const pick = (name: keyof typeof now) => ({
    planned: planned[name] ?? planMessages.missing(),
    now: now[name] ?? planMessages.missing(),
  });
  if (planned.targetVersion !== now.targetVersion) return planMessages.targetChanged(pick('targetVersion'));
  return planned.sourceVersion === now.sourceVersion ? null : planMessages.sourceChanged(pick('sourceVersion'));
}

/** Returns the first difference. It names no value, because this machine may mask less than the one that saved. */
export function compareWrites(planned: PlannedZnode, now: PlannedZnode): KeyedMessage | null {
  const moved = compareVersions(planned, now);
  if (moved !== null) return moved;
  if (planned.action !== now.action) return planMessages.otherAction({ planned: planned.action, now: now.action });

  const keys = listDifferentKeys(planned.settings ?? [], now.settings ?? []);
  if (keys.length > 0) {
    const named = [...keys.slice(0, MAX_NAMED_KEYS), ...(keys.length > MAX_NAMED_KEYS ? ['…'] : [])];
    return planMessages.otherSettings({ keys: named.join(', ') });
  }
  if (planned.lines !== now.lines || !isSame(planned.notes, now.notes)) return planMessages.otherValue();

  if (!isSame([planned.acl?.old, planned.acl?.new], [now.acl?.old, now.acl?.new]))
    return planMessages.otherAcl({ planned: formatAclChange(planned), now: formatAclChange(now) });
  if (planned.mode !== now.mode)
    return planMessages.otherMode({ planned: planned.mode ?? 'persistent', now: now.mode ?? 'persistent' });
  return null;
}

function formatAclChange({ acl }: PlannedZnode): KeyedMessage | string {
  if (acl === undefined) return planMessages.unchangedAcl();
  return acl.old === undefined ? acl.new.join(',') : `${acl.old.join(',')} → ${acl.new.join(',')}`;
}

/**
 * Whether a znode has everything that the plan shows as new. That says nothing about its secrets and its other settings,
 * so the caller must also know that it equals its source.
 */
export function* hasPlannedResult(
  planned: PlannedZnode,
  target: NodeRecord,
  znode: MaskedZnode,
): TimeSlicedTask<boolean> {
  if (planned.action === 'delete' || !hasPlannedAcl(planned, target)) return false;
  if (planned.action === 'create') return planned.lines === toPlannedData(listLines(null, target.data, znode)).lines;
  if (planned.lines !== undefined) return hasPlannedLines(planned.lines, target, znode);
  if (planned.settings === undefined) return true;

  const text = target.data && decodeValueForTextEditing(target.data)?.text;
  const finder = text == null ? null : yield* FieldFinder.read(text, znode.name);
  if (text == null || finder === null) return false;

  const value = findSecretsOfValue(text, znode);
  return planned.settings.every((setting) => hasPlannedSetting(setting, finder, value));
}

function hasPlannedAcl({ acl }: PlannedZnode, target: NodeRecord): boolean {
  const entries = acl?.new.flatMap((entry) => parseAcl(entry) ?? []);
  return entries === undefined || matchesRequestedAcl(entries, maskDigestHashes(target.acl ?? []));
}

/** Without its line break, a line may end with a space. Only one that follows some text belongs to the value. */
const toLastLine = (line: string): string =>
  line
    .replace(FINAL_LINE_BREAK, '')
    .replace(/^(\+ \d+:) $/, '$1')
    .replace(/ $/, String.raw`\u0020`);

function hasPlannedLines(planned: string, target: NodeRecord, znode: MaskedZnode): boolean {
  const present = new Set(formatLines(listLines(null, target.data, znode).lines ?? []));
  const added = planned.split('\n').filter((line) => line.startsWith('+'));
  return added.every((line) => present.has(toLastLine(line)));
}

function hasPlannedSetting(setting: PlannedSetting, finder: FieldFinder, value: MaskableText): boolean {
  if (setting.key.includes(SECRET_MASK)) return true;

  const fields = finder.list(setting.key);
  // Another list item or document may still have a removed key.
  if (setting.new === undefined)
    return fields.length === 0 || setting.key.includes('[') || setting.document !== undefined;

  const texts = fields.map(({ range }) => escapeText(sliceMasked(value, range.start, range.end)));
  if (texts.includes(setting.new)) return true;
  if (!COMPOUND_VALUE.test(setting.new) && fields.every(({ kind }) => kind === 'scalar')) return false;

  const whole = escapeText(sliceMasked(value));
  return setting.new.split('\n').every((line) => whole.includes(line.trim()));
}
