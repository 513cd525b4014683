/** Describes the steps of a dry run as a plan shows them. Saving and applying use this same code. */

import { maskDigestHashes } from '../../model/acl-comparison.ts';
import { formatAcl, type Acl } from '../../model/acl.ts';
import { escapeForDisplay, escapeValueForDisplay } from '../../model/display-escape.ts';
import { formatPatch, PATCH_LABELS } from '../../model/format-patch.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { ListedLine, ListedSetting, ValueDetails } from '../../model/value-details.ts';
import { formatHexId } from '../../model/zxid.ts';
import { SECRET_MASK } from '../../values/secrets.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { CopySides } from '../write/rule-context.ts';
import { changesValue, getShownAction, type ZnodeStep } from '../write/step.ts';
import { escapeFinalSpaces, trimLines } from './plan-text.ts';
import type { PlannedData, PlannedSetting, PlannedZnode } from './plan.ts';

const ACTIONS: Partial<Record<ZnodeStep['action'], PlannedZnode['action']>> = {
  create: 'create',
  change: 'update',
  remove: 'delete',
};
const NULL_DATA_NOTE = 'one of the values is empty, and the other is null';

/** A data directory or a backup is read like an ensemble, but is a file. */
export const isLiveSource = (side: SubtreeRef): side is LiveSubtreeRef =>
  side.kind === 'live' && side.source.asOfMs === undefined;

export const toPlannedPath = ({ to }: CopySides, relative: string): string =>
  escapeForDisplay(toAbsolutePath(to.path, relative));

export const formatVersion = (record: NodeRecord | null): string | undefined =>
  record?.stat == null
    ? undefined
    : `czxid ${formatHexId(record.stat.czxid)}, version ${record.stat.version}, ACL version ${record.stat.aversion}`;

export const formatPlannedAcl = (acl: readonly Acl[]): string[] =>
  maskDigestHashes(acl).map((entry) => escapeValueForDisplay(formatAcl(entry)));

export const escapeText = (text: string): string =>
  escapeFinalSpaces(text.split('\n').map(escapeValueForDisplay).join('\n'));

export const toPlannedSetting = ({ key, document, a, b, secretDiffers }: ListedSetting): PlannedSetting => ({
  key: escapeValueForDisplay(key),
  ...(document && { document: document.number }),
  ...(a !== null && { old: escapeText(a) }),
  ...(b !== null && { new: escapeText(b) }),
  ...(secretDiffers && { secretDiffers }),
});

export const formatLines = (lines: ListedLine[]): string[] =>
  formatPatch({ lines }, PATCH_LABELS).map((line) => trimLines(line.trimStart()));

/** The number of masked lines would tell the length of a key or a certificate. */
function collapseMaskedLines(lines: readonly ListedLine[]): ListedLine[] {
  const isMasked = (line: ListedLine | undefined): boolean => line?.text.trim() === SECRET_MASK;
  return lines.filter((line, at) => !(isMasked(line) && isMasked(lines[at - 1]) && lines[at - 1]?.side === line.side));
}

export function toPlannedData({ settings = [], lines = [], ...flags }: ValueDetails): PlannedData {
  const notes = [
    ...(flags.secretDiffers ? [PATCH_LABELS.secret] : []),
    ...(flags.formattingDiffers ? [PATCH_LABELS.formatting] : []),
    ...(flags.isBinary ? [PATCH_LABELS.binary] : []),
  ];
  return {
    ...(settings.length > 0 && { settings: settings.map(toPlannedSetting) }),
    ...(lines.length > 0 && { lines: `${formatLines(collapseMaskedLines(lines)).join('\n')}\n` }),
    ...(notes.length > 0 && { notes }),
  };
}

export type PlannedVersions = Pick<PlannedZnode, 'targetVersion' | 'sourceVersion'>;

export const describeVersions = ({ from }: CopySides, { source, target }: ZnodeStep): PlannedVersions => ({
  targetVersion: formatVersion(asNodeRecord(target)),
  sourceVersion: isLiveSource(from) ? formatVersion(asNodeRecord(source)) : undefined,
});

/** Returns null if the step is no write. */
export function describeStep(sides: CopySides, step: ZnodeStep): PlannedZnode | null {
  const shownAction = getShownAction(step);
  const action = ACTIONS[shownAction];
  if (action === undefined) return null;

  const data = toPlannedData(step.findings.patch ?? {});
  const isUnexplained = action === 'update' && Object.keys(data).length === 0;
  return {
    path: toPlannedPath(sides, step.path),
    action,
    ...(changesValue(shownAction, step) && (isUnexplained ? { notes: [NULL_DATA_NOTE] } : data)),
    ...describeModeAndAcl(step),
    ...describeVersions(sides, step),
  };
}

function describeModeAndAcl({ want, target, newAcl, differences }: ZnodeStep): Pick<PlannedZnode, 'mode' | 'acl'> {
  if (want === null) return {};

  if (newAcl !== null) {
    const mode = want.ttlMs === null ? want.kind : `${want.kind} of ${want.ttlMs} ms`;
    return { ...(want.kind !== 'persistent' && { mode }), acl: { new: formatPlannedAcl(newAcl.acl) } };
  }

  if (!differences.includes('acl')) return {};
  return { acl: { old: formatPlannedAcl(asNodeRecord(target)?.acl ?? []), new: formatPlannedAcl(want.acl ?? []) } };
}
