/**
 * Builds and serializes job records, which are shown in the UI and stored on disk. A record holds a job's request,
 * progress and result.
 */

import * as v from 'valibot';
import { TransferZnodeResult, TransferJob, type AnyTransferJobSpec } from '../contract/jobs.ts';
import { ReviewSelection } from '../contract/review.ts';
import { ListDeclinedError } from '#core/client/read-policy.ts';
import { ADDED_WARNING_KINDS } from '#core/model/job-warnings.ts';
import { limitFileLists } from '#core/model/local-file-changes.ts';
import type { JobResult, JobProgress } from '#core/transfer/api.ts';
import { toFailure } from '../../shared/service/failure.ts';

/** A record is sent with every event and stored, so its lists of files are limited. */
const MAX_LISTED_FILES = 1_000;

/** The fields of a job that are known when it starts. */
export interface InitialJobFields {
  readonly jobId: string;
  readonly work: AnyTransferJobSpec;
  readonly dryRun: boolean;
  readonly fromName: string | null;
  readonly toName: string | null;
  readonly startedAtMs: number;
  readonly nodesPerSecondMax: number | null;
}

/** Returns the initial record of a new job. */
export function createJobRecord(info: InitialJobFields): TransferJob {
  return {
    ...info,
    state: 'running',
    phase: 'running',
    endedAtMs: null,
    nodes: 0,
    nodesTotal: null,
    bytes: 0,
    counts: { create: 0, change: 0, remove: 0, same: 0, leave: 0, fail: 0 },
    leftOut: {},
    nodesPerSecond: 0,
    remainingMs: null,
    elapsedMs: 0,
    requests: 0,
    latencyMs: null,
    sessionsLost: 0,
    at: null,
    changed: 0,
    zxidBefore: null,
    zxidAfter: null,
    failure: null,
    resumable: false,
    operationId: null,
  };
}

/** Returns a copy of the record with the latest progress of the running job. */
export function withJobProgress(record: TransferJob, progress: JobProgress): TransferJob {
  const { state, phase, nodes, nodesTotal, bytes, counts, leftOut, nodesPerSecond } = progress;
  const { remainingMs, elapsedMs, requests, latencyMs, sessionsLost, at } = progress;
  return {
    ...record,
    state,
    phase,
    nodes,
    nodesTotal,
    bytes,
    nodesPerSecond,
    remainingMs,
    elapsedMs,
    requests,
    latencyMs,
    sessionsLost,
    at,
    counts: { ...counts },
    leftOut: { ...leftOut },
  };
}

/** Returns a copy of the record with the result of the finished job. */
export function withJobResult(record: TransferJob, end: JobResult, atMs: number): TransferJob {
  const isDeclined = end.failure instanceof ListDeclinedError;
  const failure = end.failure === null || isDeclined ? null : toFailure(end.failure);
  const denials = [...(end.denials ?? [])];
  // These two failures are the result of a denied write, so their usual advice would mislead.
  const cause = failure?.code === 'NothingWritten' || failure?.code === 'MoveIncomplete' ? denials.shift() : undefined;
  return {
    ...withJobProgress(record, end.progress),
    state: isDeclined ? 'cancelled' : end.state,
    endedAtMs: atMs,
    nodesPerSecond: 0,
    remainingMs: null,
    failure: failure && cause ? { ...failure, denial: { text: cause, schemes: [] } } : failure,
    resumable: end.resumable,
    changed: end.changed,
    zxidBefore: end.zxidBefore,
    zxidAfter: end.zxidAfter,
    ...(end.consistency !== undefined && { consistency: end.consistency }),
    ...(end.cautions !== undefined && { cautions: [...end.cautions] }),
    ...(end.warnings !== undefined && { warnings: [...end.warnings] }),
    ...(end.denials !== undefined && { denials }),
    ...(end.targetNodes !== undefined && { targetNodes: end.targetNodes }),
    ...(end.undoBytes !== undefined && { undoBytes: end.undoBytes }),
    ...(end.serverHeapBytes !== undefined && { serverHeapBytes: end.serverHeapBytes }),
    ...(end.localFiles !== undefined && { localFiles: limitFileLists(end.localFiles, MAX_LISTED_FILES) }),
    counters: end.counters,
    filterPreview: end.filterPreview,
  };
}

/** A job as it is stored on disk: the job record, and the ids of the saved connections that the job uses. */
export interface StoredJob {
  readonly record: TransferJob;
  /** Maps the job's connection ids to profile ids, because connection ids are not valid after the app restarts. */
  readonly profiles: Readonly<Record<string, string>>;
}

const BIGINT_PATTERN = /^bigint:(-?\d+)$/;

/** The stored kind of a move with `children`. An older release would ignore that field, and move the whole parent. */
const MOVE_CHILDREN_KIND = 'moveChildren';
/** Precedes the stored kind of a reviewed job. An older release would ignore its selection, and write every znode. */
const REVIEWED_PREFIX = 'reviewed:';
/** Precedes the stored kind of a job with `mappings`. An older release would transfer their whole common parent. */
const MAPPED_PREFIX = 'mapped:';

/** The stored names of the failure kinds that differ from the error categories. */
const STORED_FAILURE_KINDS = { server: 'answer', transient: 'weather' };
const FAILURE_KINDS_BY_STORED_KIND = { answer: 'server', weather: 'transient' };
/** The error codes that a stored job may have under another name. */
const FAILURE_CODES_BY_STORED_CODE = { NobodyToAsk: 'PromptUnavailable', NoSuchMoment: 'BadPointInTime' };

/** Renames the kind and the code of a failure. */
function renameFailure(
  failure: unknown,
  kinds: Readonly<Record<string, string>>,
  codes: Readonly<Record<string, string>> = {},
): unknown {
  if (!v.is(v.object({ kind: v.string(), code: v.string() }), failure)) return failure;
  return { ...failure, kind: kinds[failure.kind] ?? failure.kind, code: codes[failure.code] ?? failure.code };
}

/** Serializes a job as one line of JSON, without a line ending. */
export function serializeStoredJob(job: StoredJob): string {
  const { work } = job.record;
  const kind = work.kind === 'move' && work.children !== undefined ? MOVE_CHILDREN_KIND : work.kind;
  const prefix = 'reviewed' in work && work.reviewed === true ? REVIEWED_PREFIX : '';
  const mapped = 'mappings' in work && work.mappings !== undefined ? MAPPED_PREFIX : '';
  // An older release rejects a record that has an unknown kind of warning, but ignores an unknown field.
  const warnings = job.record.warnings?.filter((each) => !ADDED_WARNING_KINDS.some((added) => added === each.kind));
  const failure = renameFailure(job.record.failure, STORED_FAILURE_KINDS);
  const record = { ...job.record, warnings, failure, work: { ...work, kind: prefix + mapped + kind } };
  const stored = {
    ...job,
    record,
    ...(warnings?.length !== job.record.warnings?.length && { warnings: job.record.warnings }),
  };
  return JSON.stringify(stored, (_key, value: unknown) => (typeof value === 'bigint' ? `bigint:${value}` : value));
}

const StoredJobSchema = v.object({
  record: TransferJob,
  profiles: v.record(v.string(), v.string()),
  warnings: TransferJob.entries.warnings,
});

/** Parses a stored job. Returns null if the line is not valid. */
export function parseStoredJob(text: string): StoredJob | null {
  try {
    const value: unknown = JSON.parse(text, (key, field: unknown) => {
      if (key === 'failure') return renameFailure(field, FAILURE_KINDS_BY_STORED_KIND, FAILURE_CODES_BY_STORED_CODE);
      if (key === 'kind' && typeof field === 'string')
        return field.replace(REVIEWED_PREFIX, '').replace(MAPPED_PREFIX, '').replace(MOVE_CHILDREN_KIND, 'move');
      const match = typeof field === 'string' ? BIGINT_PATTERN.exec(field) : null;
      return match === null ? field : BigInt(match[1] as string);
    });
    const { record, profiles, warnings } = v.parse(StoredJobSchema, value);
    return { record: { ...record, ...(warnings && { warnings }) }, profiles };
  } catch {
    return null;
  }
}

function parseJsonLine<T>(schema: v.GenericSchema<unknown, T>, text: string): T | null {
  try {
    const parsed = v.safeParse(schema, JSON.parse(text));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}

/** Parses one stored item of a job's report. Returns null if the line is not valid. */
export const parseStoredJobItem = (text: string): TransferZnodeResult | null =>
  parseJsonLine(TransferZnodeResult, text);

export const parseStoredSelection = (text: string): ReviewSelection | undefined =>
  parseJsonLine(ReviewSelection, text) ?? undefined;
