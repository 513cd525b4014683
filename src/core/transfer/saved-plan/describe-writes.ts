/** Describes the writes of a pass as a plan shows them. Saving and applying use this same code. */

import { maskDigestHashes } from '../../model/acl-comparison.ts';
import { formatAcl, type Acl } from '../../model/acl.ts';
import { escapeForDisplay, escapeValueForDisplay } from '../../model/display-escape.ts';
import { formatPatch, PATCH_LABELS } from '../../model/format-patch.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { ListedLine, ListedSetting, ValueDetails } from '../../model/value-details.ts';
import { formatHexId } from '../../model/zxid.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { SECRET_MASK } from '../../values/secrets.ts';
import type { JobNodeResult, LiveSubtreeRef, SubtreeRef } from '../api.ts';
import type { NodeRecord } from '../record.ts';
import { changesData, type ValueChange } from '../values/map-pairs.ts';
import { writesData } from '../values/patch-writes.ts';
import type { ValueComparer } from '../values/ports.ts';
import type { ExtendedJob } from '../write/extensions.ts';
import { isCreate, type WriteRule } from '../write/step.ts';
import type { PlannedData, PlannedSetting, PlannedZnode } from './plan.ts';

const ACTIONS: Partial<Record<JobNodeResult['action'], PlannedZnode['action']>> = {
  create: 'create',
  change: 'update',
  remove: 'delete',
};
const NULL_DATA_NOTE = 'one of the values is empty, and the other is null';

/** A data directory or a backup is read like an ensemble, but is a file. */
export const isLiveSource = (side: SubtreeRef): side is LiveSubtreeRef =>
  side.kind === 'live' && side.source.asOfMs === undefined;

export const toPlannedPath = ({ to }: ExtendedJob, relative: string): string =>
  escapeForDisplay(toAbsolutePath(to.path, relative));

export const formatVersion = (record: NodeRecord | null): string | undefined =>
  record?.stat == null
    ? undefined
    : `czxid ${formatHexId(record.stat.czxid)}, version ${record.stat.version}, ACL version ${record.stat.aversion}`;

export const formatPlannedAcl = (acl: readonly Acl[]): string[] =>
  maskDigestHashes(acl).map((entry) => escapeValueForDisplay(formatAcl(entry)));

export const escapeText = (text: string): string => text.split('\n').map(escapeValueForDisplay).join('\n');

export const toPlannedSetting = ({ key, document, a, b, secretDiffers }: ListedSetting): PlannedSetting => ({
  key: escapeValueForDisplay(key),
  ...(document && { document: document.number }),
  ...(a !== null && { old: escapeText(a) }),
  ...(b !== null && { new: escapeText(b) }),
  ...(secretDiffers && { secretDiffers }),
});

export const formatLines = (lines: ListedLine[]): string[] =>
  formatPatch({ lines }, PATCH_LABELS).map((line) => line.trimStart());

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

interface SeenZnode {
  readonly versions: Pick<PlannedZnode, 'targetVersion' | 'sourceVersion'>;
  readonly data: PlannedData;
  readonly oldAcl: readonly Acl[];
  readonly ttlMs: bigint | null;
  newAcl: readonly Acl[];
}

export class WriteDescriber {
  readonly #job: ExtendedJob;
  readonly #compareValues: ValueComparer;
  /** The znodes that have no result yet, without their data. */
  readonly #seen = new Map<string, SeenZnode>();

  constructor(job: ExtendedJob, compareValues: ValueComparer) {
    this.#job = job;
    this.#compareValues = compareValues;
  }

  *observe(change: ValueChange): TimeSlicedTask {
    const { path, a: target, b: source } = change;
    const sourceVersion = isLiveSource(this.#job.from) ? formatVersion(source) : undefined;
    this.#seen.set(path, {
      versions: { targetVersion: formatVersion(target), sourceVersion },
      data: changesData(change) ? toPlannedData(yield* this.#compareValues(change)) : {},
      oldAcl: target?.acl ?? [],
      newAcl: source?.acl ?? [],
      ttlMs: source?.ttlMs ?? null,
    });
  }

  /** The ACL of a new znode is chosen after its pair was observed. */
  readonly noteNewAcl: WriteRule = (step) => {
    const seen = this.#seen.get(step.path);
    if (seen !== undefined && isCreate(step)) seen.newAcl = step.newAcl.acl;
    return step;
  };

  /** Returns null if the result is no write. */
  describe(item: JobNodeResult): PlannedZnode | null {
    const seen = this.#seen.get(item.path);
    const action = ACTIONS[item.plannedAction ?? item.action];
    this.#seen.delete(item.path);
    if (action === undefined || seen === undefined) return null;

    const isUnexplained = action === 'update' && Object.keys(seen.data).length === 0;
    const data = isUnexplained ? { notes: [NULL_DATA_NOTE] } : seen.data;
    const mode = seen.ttlMs === null ? item.kind : `${item.kind} of ${seen.ttlMs} ms`;
    return {
      path: toPlannedPath(this.#job, item.path),
      action,
      ...(writesData(item) && data),
      ...(action === 'create' && item.kind !== 'persistent' && { mode }),
      ...(action === 'create' && { acl: { new: formatPlannedAcl(seen.newAcl) } }),
      ...(item.differences.includes('acl') && {
        acl: { old: formatPlannedAcl(seen.oldAcl), new: formatPlannedAcl(seen.newAcl) },
      }),
      ...seen.versions,
    };
  }
}
