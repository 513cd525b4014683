/** The entry point of the job engine, which turns a job specification into a job that runs once. */

import { ZooError } from '../model/errors.ts';
import { HazardRefusal } from '../model/hazard-refusal.ts';
import type { JobFactory, JobOptions, JobResult, SubtreeRef, JobSpec } from './api.ts';
import { ChangeArchive } from './archive/change-archive.ts';
import { hasKeptLeftovers } from './config-files/job-rules.ts';
import { checkExclusions } from './exclusion-check.ts';
import { pickExclusionOptions, pickWriteOptions } from './options.ts';
import { ControllableJob, TransferJobRun } from './run.ts';
import { runCompareJob } from './jobs/compare.ts';
import { runDeleteJob, runSetAclJob } from './jobs/delete.ts';
import { runDeleteMatchesJob } from './jobs/delete-matches.ts';
import { countEarlierDeletions } from './jobs/earlier-deletions.ts';
import { runExportJob } from './jobs/export.ts';
import { runTextExportJob } from './jobs/export-text.ts';
import { runMoveJob } from './jobs/move.ts';
import { runWriteJob } from './jobs/write.ts';
import { runRedactedExportJob } from './redaction/export-job.ts';
import type { JobCheckpoint } from './job-log.ts';

/** Creates a job. It does not connect to anything until `run` is called. */
export const createTransferJob: JobFactory = (spec, requested, deps) => {
  const isSaved = deps.before !== null || ('archive' in spec && spec.archive != null);
  const options = {
    ...requested,
    ...(isSaved && { isUndoable: true }),
    ...(spec.kind === 'export' && spec.format === 'dir' && { acl: false }),
    ...(isRedacting(spec) && { acl: false }),
  };
  const usesLog = !options.dryRun && spec.kind !== 'compare' && !isRedacting(spec);
  const fingerprint = computeFingerprint(spec, options);
  const archive = ChangeArchive.create(spec);
  const run = new TransferJobRun(fingerprint, options, archive === null ? deps : { ...deps, before: archive }, usesLog);
  // Only an import or a copy is refused for the writes that its plan expects to fail.
  if (spec.kind !== 'write') run.hazards.accept(['writeFails']);
  return new EngineJob(spec, run, usesLog);
};

const isRedacting = (spec: JobSpec): boolean => spec.kind === 'export' && spec.redaction !== undefined;

class EngineJob extends ControllableJob {
  readonly #spec: JobSpec;
  readonly #usesLog: boolean;

  constructor(spec: JobSpec, run: TransferJobRun, usesLog: boolean) {
    super(run);
    // A dry run replaces an output that can predict its effect with one that only does that.
    const isPreviewed = run.options.dryRun && spec.kind === 'export';
    this.#spec = isPreviewed && spec.to.preview ? { ...spec, to: spec.to.preview(), consistency: 'off' } : spec;
    this.#usesLog = usesLog;
  }

  async run(): Promise<JobResult> {
    const run = this.jobRun;
    run.start();
    try {
      const { begun, checkpoint, items } = await run.log.open();
      run.resumed = begun;
      if (checkpoint !== null) run.restore(checkpoint, items);
      await countEarlierDeletions(run, this.#spec);
      const runJob = (): Promise<void> => runJobSpec(run, this.#spec, checkpoint);
      await (run.deps.before instanceof ChangeArchive ? run.deps.before.record(run, runJob) : runJob());
      await run.log.flush();
      run.report.addEarlierWrites(run.log.carriedWrites);
      return await this.#end('done', null);
    } catch (error) {
      await run.log.flush().catch(() => undefined);
      if (!(error instanceof ZooError)) {
        await this.#end('stopped', null);
        throw error;
      }
      return await this.#end(error.category === 'cancelled' && run.control.cancelled ? 'cancelled' : 'stopped', error);
    }
  }

  async #end(state: JobResult['state'], failure: ZooError | null): Promise<JobResult> {
    const run = this.jobRun;
    await run.close(state);
    const hazards = failure instanceof HazardRefusal ? failure.findings : run.hazards.findings;
    const resumable =
      state !== 'done' &&
      this.#usesLog &&
      run.log.isEnabled &&
      !(failure !== null && NON_RESUMABLE_CODES.has(failure.code));
    return {
      state,
      resumable,
      progress: run.progress,
      failure: state === 'cancelled' ? null : failure,
      zxidBefore: run.zxidBefore,
      zxidAfter: run.zxidAfter,
      changed: run.report.changed,
      ...describeSource(run),
      localFiles: this.#spec.kind === 'export' ? this.#spec.to.getLocalChanges?.() : undefined,
      cautions: isRedacting(this.#spec) ? [] : run.cautions.finish(),
      warnings: state === 'done' ? run.warnings : run.report.warnings,
      ...(run.options.dryRun && { undoBytes: run.report.undoBytes, serverHeapBytes: run.report.serverHeap.peakBytes }),
      ...(run.options.dryRun && run.largeValueBytes > 0 && { largeValueBytes: run.largeValueBytes }),
      ...(run.targetNodes !== undefined && { targetNodes: run.targetNodes }),
      ...(hazards.length > 0 && { hazards }),
      ...describeWrites(run),
      counters: run.counters.summary,
      ...(run.denials.length > 0 && { denials: run.denials }),
      filterPreview: state === 'done' ? run.filterPreview?.preview : undefined,
    };
  }
}

const describeSource = (run: TransferJobRun): Partial<JobResult> => ({
  ...(run.report.ignored > 0 && { ignored: run.report.ignored }),
  ...(run.consistency !== null && { consistency: run.consistency }),
  ...(run.mayMixStates && { mayMixStates: true }),
  ...(run.lacksTransactions && { lacksTransactions: true }),
});

const describeWrites = (run: TransferJobRun): Partial<JobResult> => ({
  ...(run.atomicity !== undefined && { atomicity: run.atomicity }),
  ...(run.unknownWrites !== undefined && { unknownWrites: run.unknownWrites }),
  ...(run.createdParents.length > 0 && { createdParents: run.createdParents }),
  ...(run.deletedParents.length > 0 && { deletedParents: run.deletedParents }),
});

/** The error codes after which a job cannot be resumed, because the same error would occur again. */
const NON_RESUMABLE_CODES = new Set([
  'SystemPath',
  'RootRefused',
  'IntoItself',
  'BadExport',
  'NotInFile',
  'LogMismatch',
  'BadPath',
  'BadOptions',
  'InvalidParams',
  'NoNode',
  'NothingWritten',
  'PartlyUndone',
  'PlanMismatch',
  'BadPlan',
  'NotConsistent',
  'FolderHasExtraFiles',
  'NotConfirmed',
  'PlanIncomplete',
  'OnlyCopy',
  'TooManyCounterSteps',
]);

async function runJobSpec(run: TransferJobRun, spec: JobSpec, from: JobCheckpoint | null): Promise<void> {
  switch (spec.kind) {
    case 'export':
      if (from === null && spec.only == null) await checkExclusions(run, [{ side: spec.from }]);
      if (spec.redaction !== undefined) return runRedactedExportJob(run, spec, spec.redaction);
      return (spec.format ?? 'dir') === 'dir' ? runExportJob(run, spec, from) : runTextExportJob(run, spec);
    case 'write':
      return runWriteJob(run, hasKeptLeftovers(run) ? { ...spec, trimLists: false } : spec, from);
    case 'move':
      return runMoveJob(run, spec, from);
    case 'delete':
      return runDeleteJob(run, spec, from);
    case 'deleteMatches':
      return runDeleteMatchesJob(run, spec, from);
    case 'setAcl':
      return runSetAclJob(run, spec, from);
    case 'compare':
      return runCompareJob(run, spec);
  }
}

/**
 * Returns a string that identifies a job by its settings. An interrupted job is resumed from its log only if this
 * string matches, so a job never resumes from the log of a different job.
 */
function computeFingerprint(spec: JobSpec, { acl, ephemerals, ...others }: JobOptions): string {
  const options = { acl, ephemerals, ...pickExclusionOptions(others) };
  switch (spec.kind) {
    case 'export':
      return JSON.stringify({
        kind: spec.kind,
        from: describeSubtree(spec.from),
        to: spec.to.name,
        options,
        format: spec.format,
        only: spec.only ?? undefined,
      });
    case 'write': {
      const { keepCounters, ...writeOptions } = pickWriteOptions(spec);
      return JSON.stringify({
        kind: spec.kind,
        from: describeSubtree(spec.from),
        to: describeSubtree(spec.to),
        ...writeOptions,
        // Stored fingerprints lack this option.
        parents: undefined,
        keys: spec.from.kind === 'file' ? spec.from.input.config?.keys : undefined,
        only: spec.only,
        mappings: spec.mappings,
        archive: spec.archive?.name,
        options,
        keepCounters: keepCounters === true || undefined,
      });
    }
    case 'move':
      return JSON.stringify({
        kind: spec.kind,
        from: describeSubtree(spec.from),
        to: describeSubtree(spec.to),
        policy: spec.policy,
        children: spec.children,
        mappings: spec.mappings,
        archive: spec.archive?.name,
        options,
        keepCounters: spec.keepCounters === true || undefined,
      });
    case 'delete':
      return JSON.stringify({ kind: spec.kind, at: describeSubtree(spec.at), archive: spec.archive?.name, options });
    case 'deleteMatches': {
      const { kind, filter, keepNewest, includeInUse, subtrees } = spec;
      const at = describeSubtree(spec.at);
      return JSON.stringify({
        kind,
        at,
        filter,
        keepNewest,
        includeInUse,
        archive: spec.archive?.name,
        options,
        subtrees,
      });
    }
    case 'setAcl': {
      const { acl: entries, mode, onlyIfAcl, excludePaths } = spec;
      const at = describeSubtree(spec.at);
      return JSON.stringify({ kind: spec.kind, at, acl: entries, mode, options, onlyIfAcl, excludePaths });
    }
    case 'compare':
      return JSON.stringify({ kind: spec.kind, a: describeSubtree(spec.a), b: describeSubtree(spec.b), options });
  }
}

function describeSubtree(side: SubtreeRef): string {
  if (side.kind === 'live') return `${side.source.name} ${side.path}`;
  const { name, config } = side.input;
  return `${name} ${side.below}${config === undefined ? '' : ` as ${config.format} ${config.document ?? 1}`}`;
}
