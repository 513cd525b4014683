/** Converts a job request from the UI into the input of the job engine: sessions, files and options. */

import {
  getTransferJobKind,
  type AnyTransferJobSpec,
  type TransferJob,
  type TransferSourceOrTarget,
  type TransferJobSpec,
} from '../contract/jobs.ts';
import type { ReviewSelection } from '../contract/review.ts';
import { isJournaledJob } from './job-journal.ts';
import { exportFileMessages } from '#core/messages/export-file.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { HAZARD_KINDS, listShownHazards, needsExplicitSelection, type HazardKind } from '#core/model/hazards.ts';
import { addRelativePatterns, isValidExcludePattern } from '#core/transfer/exclusions.ts';
import { pickWriteOptions } from '#core/transfer/options.ts';
import { copyStoredSettings } from '#core/transfer/values/copy-settings.ts';
import { createRowComparer } from '#core/transfer/values/value-comparers.ts';
import { isOverwriteToken } from '#core/transfer/write/tokens.ts';
import { mayLackSecrets } from '#core/values/redaction/redact-value.ts';
import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import type { ExportFileSystem } from '../../shared/service/ports.ts';
import type { JobOptions, LiveSubtreeRef, SubtreeRef, JobSpec, TransferJobDeps } from '#core/transfer/api.ts';
import { wrapOutputToIgnorePartialExport } from '#core/transfer/restart-export.ts';
import type { OpenFileRegistry } from '../../sources/service/opened-files.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../../connections/service/job-sessions.ts';
import type { OpenPlans } from './open-plans.ts';
import type { DeferredSettings } from './deferred-settings.ts';
import { createReviewComparer } from './review-comparer.ts';
import { createPlanFields } from './review-plans.ts';

export interface JobSpecConversionDeps extends JobSessionDeps {
  readonly files: ExportFileSystem;
  readonly hooks: AppLifecycleHooks;
  readonly plans: OpenPlans;
  readonly pastTree: OpenFileRegistry['pastTree'];
  /** @throws UsageError UnknownConnection if the connection is not open. */
  readonly connection: (connectionId: string) => ActiveEnsembleConnection;
}

/** Returns the ids of a job's source and target connections. An id is null if that side is not a connection. */
export function getJobConnectionIds(work: AnyTransferJobSpec): {
  readonly from: string | null;
  readonly to: string | null;
} {
  const idOf = (side: TransferSourceOrTarget): string | null => (side.kind === 'live' ? side.connectionId : null);
  switch (work.kind) {
    case 'export':
      return { from: work.from === undefined ? work.connectionId : null, to: null };
    case 'compare':
      return { from: idOf(work.a), to: idOf(work.b) };
    case 'write':
    case 'move':
      return { from: idOf(work.from), to: work.connectionId };
    case 'delete':
    case 'deleteMatches':
    case 'setAcl':
    case 'undo':
      return { from: null, to: work.connectionId };
  }
}

async function toFileSide(
  files: ExportFileSystem,
  side: Extract<TransferSourceOrTarget, { kind: 'file' }>,
): Promise<SubtreeRef> {
  const { edited, config, below, isPast, modifiedMs } = side;
  const file = resolveEnteredPath(files, side.file);
  if (modifiedMs !== undefined && (await files.describe(file))?.modifiedMs !== modifiedMs)
    throw new UsageError('FileFailed', exportFileMessages.replacedSinceChosen({ file }));

  const input = { ...files.input(file), edited: edited === true, config };
  return { kind: 'file', input, below, mayLackSecrets: isPast && mayLackSecrets };
}

/** Returns the source and target files of a job. A name is null if that side is not a file. */
export function getJobSourceAndTargetFiles(work: AnyTransferJobSpec): {
  readonly from: string | null;
  readonly to: string | null;
} {
  const fileOf = (side: TransferSourceOrTarget): string | null => (side.kind === 'file' ? side.file : null);
  if (work.kind === 'export') return { from: work.from?.file ?? null, to: work.file };
  if (work.kind === 'compare') return { from: fileOf(work.a), to: fileOf(work.b) };
  return { from: work.kind === 'write' ? fileOf(work.from) : null, to: null };
}

/** Returns the ids of the connections whose ensembles a job modifies. */
export function listConnectionIdsModifiedByJob(work: AnyTransferJobSpec): readonly string[] {
  if (work.kind === 'export' || work.kind === 'compare') return [];
  if (work.kind === 'move') return [work.connectionId, work.from.connectionId];
  return [work.connectionId];
}

/**
 * Returns a copy of the job specification with new connection IDs. A resumed job needs this, because connection IDs are
 * not valid after the app restarts.
 */
export function replaceConnectionIds<W extends AnyTransferJobSpec>(
  work: W,
  renamed: Readonly<Record<string, string>>,
): W {
  const rename = (id: string): string => renamed[id] ?? id;
  const side = <S extends TransferSourceOrTarget>(each: S): S =>
    each.kind === 'live' ? { ...each, connectionId: rename(each.connectionId) } : each;
  if (work.kind === 'compare') return { ...work, a: side(work.a), b: side(work.b) };
  const moved = { ...work, connectionId: rename(work.connectionId) };
  return moved.kind === 'write' || moved.kind === 'move' ? { ...moved, from: side(moved.from) } : moved;
}

/**
 * A preview continues as if these were accepted, because the window decides about them for the selected rows. A review
 * cannot foresee that the source changes while it is copied. Any other hazard is listed in the preview's record.
 */
const DECIDED_BY_SELECTION: readonly HazardKind[] = [
  ...listShownHazards(HAZARD_KINDS.filter((kind) => needsExplicitSelection([kind]))),
  'writeFails',
  'deletesMost',
  'sourceChanged',
];

/** Returns the engine options that apply to every kind of job. */
export function toJobOptions(
  work: TransferJobSpec,
  { dryRun, nodesPerSecondMax, accepts }: Pick<TransferJob, 'dryRun' | 'nodesPerSecondMax' | 'accepts'>,
): JobOptions {
  const options = {
    dryRun,
    ephemerals: work.ephemerals,
    acl: work.kind === 'setAcl' || work.acl,
    nodesPerSecondMax,
    isUndoable: isJournaledJob(work),
    accepts: dryRun ? DECIDED_BY_SELECTION : accepts,
  };
  if (!('exclude' in work) || work.exclude === undefined) return options;
  const sides = work.kind === 'compare' ? [work.a, work.b] : [work, work.from ?? work];
  const roots = sides.flatMap((side) => ('path' in side ? [side.path] : []));
  return { ...options, exclude: addRelativePatterns(work.exclude, roots) };
}

/** Stops an export that would delete most of its folder. The job's tab then lists the files, and asks the user. */
export function createLocalDeletionCheck(work: TransferJobSpec): TransferJobDeps['askAboutHazards'] {
  if (work.kind !== 'export') return undefined;

  return (findings) => {
    const { count: n = 0, total = 0 } = findings.find(({ kind }) => kind === 'deletesMostFiles') ?? {};
    if (n <= (work.confirmedDeletions ?? 0)) return Promise.resolve('accept');

    const message = exportFileMessages.folderDeletesMost({ n, total, folder: work.file });
    return Promise.reject(new UsageError('FolderHasExtraFiles', message));
  };
}

export interface ReviewInput {
  /** What the job of a review writes. */
  readonly selection?: ReviewSelection | undefined;
  /** Where the dry run of a review keeps its values. */
  readonly deferredSettings?: DeferredSettings | undefined;
}

async function toEngineReview(
  deps: JobSpecConversionDeps,
  work: TransferJobSpec,
  dryRun: boolean,
  { selection, deferredSettings }: ReviewInput,
) {
  if (!('reviewed' in work) || work.reviewed !== true) return {};
  if (dryRun)
    return { review: 'list' as const, compareValues: await createReviewComparer(deps, work, deferredSettings) };
  if (selection === undefined) throw new UsageError('NotResumable', jobMessages.selectionLost());

  // The job itself looks for marks only in the values that its review has not seen.
  const writesAnyway = selection.rows.some(({ token }) => isOverwriteToken(token));
  if (selection.createsAfter === null && !writesAnyway) return { review: selection };
  return { review: selection, compareValues: await createReviewComparer(deps, work) };
}

/** A restore keeps the recorded ACLs, and only a review shows which ACL a new znode gets. */
const choosesNewAcls = (work: Extract<TransferJobSpec, { kind: 'write' }>): boolean =>
  work.reviewed === true && getTransferJobKind(work) !== 'putBack';

/** A stored job without `newAcls` was reviewed with the ACLs of its source, and resumes with those. */
export const toStoredWork = (work: TransferJobSpec): TransferJobSpec =>
  work.kind === 'write' && choosesNewAcls(work) ? { ...work, newAcls: work.newAcls ?? {} } : work;

async function toWriteOptions(
  { hooks, plans }: JobSpecConversionDeps,
  work: Extract<TransferJobSpec, { kind: 'write' }>,
  isResume: boolean,
) {
  if (work.plan !== undefined && work.reviewed !== true)
    throw new UsageError('InvalidParams', 'plan: a job that follows a plan must be reviewed');

  const planFields = work.plan && (await createPlanFields(hooks, plans.get(work.plan), work));
  const newAcls = choosesNewAcls(work) ? (work.newAcls ?? (isResume ? undefined : {})) : undefined;
  return { ...pickWriteOptions(work), ...pickSelectedZnodes(work), ...planFields, newAcls };
}

/** The plan of selected rows reports their versions, which must be those that the rows have shown. */
function pickSelectedZnodes({ only, parts, mappings }: Extract<TransferJobSpec, { kind: 'write' }>) {
  const listsVersions = only !== null || parts !== undefined ? true : undefined;
  return { only, parts, mappings, listsVersions, copySettings: copyStoredSettings } as const;
}

/**
 * Converts a job request from the UI into the specification that the transfer engine runs. No session is opened until
 * the job starts.
 *
 * @param isResume Whether an interrupted job is being resumed. If so, its partial output file is continued instead of
 *   replaced.
 * @throws UsageError UnknownConnection or BadFileName.
 */
export async function toTransferEngineJobSpec(
  deps: JobSpecConversionDeps,
  work: TransferJobSpec,
  isResume: boolean,
  { fromName, toName, dryRun }: Pick<TransferJob, 'fromName' | 'toName' | 'dryRun'>,
  review: ReviewInput,
): Promise<JobSpec> {
  const pattern = 'exclude' in work ? work.exclude?.find((each) => !isValidExcludePattern(each)) : undefined;
  if (pattern !== undefined) throw new UsageError('BadOptions', jobMessages.exclusionInvalid({ pattern }));
  // The resume log identifies a job by these names, so they must not change when a connection is renamed.
  const nameOf = (id: string): string => (id === getJobConnectionIds(work).to ? toName : fromName) ?? '';
  const live = async (connectionId: string, path: string): Promise<LiveSubtreeRef> => ({
    kind: 'live',
    path,
    source: { ...(await createJobSessionProvider(deps, deps.connection(connectionId))), name: nameOf(connectionId) },
  });
  const replayedSide = async (each: TransferSourceOrTarget | undefined): Promise<LiveSubtreeRef | null> => {
    if (each?.kind !== 'file' || each.at === undefined) return null;
    const tree = await deps.pastTree(resolveEnteredPath(deps.files, each.file), each.at);
    if (work.kind !== 'compare') tree.requireComplete();
    return tree.toJobSide(`/${each.below}`);
  };
  const side = async (each: TransferSourceOrTarget): Promise<SubtreeRef> =>
    each.kind === 'live'
      ? live(each.connectionId, each.path)
      : ((await replayedSide(each)) ?? toFileSide(deps.files, each));
  const reviewed = await toEngineReview(deps, work, dryRun, review);
  switch (work.kind) {
    case 'export': {
      const from = (await replayedSide(work.from)) ?? (await live(work.connectionId, work.path));
      const redaction = work.redact === true ? await deps.hooks.loadRedactionRules() : undefined;
      return { ...toExportJobSpec(deps.files, work, from, isResume), redaction };
    }
    case 'compare': {
      const sides = { a: await side(work.a), b: await side(work.b), listsVersions: true } as const;
      const { counters, past } = work;
      return { kind: 'compare', ...sides, counters, past, compareValues: createRowComparer() };
    }
    case 'write': {
      const sides = { from: await side(work.from), to: await live(work.connectionId, work.path) };
      return { kind: 'write', ...sides, ...(await toWriteOptions(deps, work, isResume)), ...reviewed };
    }
    case 'move': {
      const { policy, keepCounters, children, mappings } = work;
      const from = await live(work.from.connectionId, work.from.path);
      const to = await live(work.connectionId, work.path);
      return { kind: 'move', from, to, policy, keepCounters, children, mappings, ...reviewed };
    }
    case 'delete':
      return { kind: 'delete', at: await live(work.connectionId, work.path) };
    case 'deleteMatches': {
      const at = await live(work.connectionId, work.path);
      return { ...work, at, archive: null, createUsageInspector: deps.hooks.createUsageInspector };
    }
    case 'setAcl': {
      const { acl, mode, onlyIfAcl, excludePaths } = work;
      return { kind: 'setAcl', at: await live(work.connectionId, work.path), acl, mode, onlyIfAcl, excludePaths };
    }
  }
}

function toExportJobSpec(
  files: ExportFileSystem,
  work: Extract<TransferJobSpec, { kind: 'export' }>,
  from: LiveSubtreeRef,
  isResume: boolean,
): Extract<JobSpec, { kind: 'export' }> {
  const { compression, format, removeExtra = false, only, consistency = 'try' } = work;
  const file = resolveEnteredPath(files, work.file);
  const output = files.output({ file, compression, format, removeExtra, overwrite: work.overwriteFile });
  const to = isResume ? output : wrapOutputToIgnorePartialExport(output);
  return { kind: 'export', from, to, format, only, consistency };
}
