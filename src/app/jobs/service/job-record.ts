/**
 * Builds and serializes job records, which are shown in the UI and stored on disk. A record holds a job's request,
 * progress and result.
 */

import * as v from 'valibot';
import { TransferZnodeResult, TransferJob, type AnyTransferJobSpec } from '../contract/jobs.ts';
import { ReviewSelection } from '../contract/review.ts';
import { ListDeclinedError } from '#core/client/read-policy.ts';
import type { HazardFinding } from '#core/model/hazards.ts';
import { limitFileLists } from '#core/model/local-file-changes.ts';
import type { JobResult, JobProgress } from '#core/transfer/api.ts';
import { describeUnknownWrites } from '#core/transfer/unknown-writes.ts';
import { toFailure } from '../../shared/service/failure.ts';
import { addAcceptedHazards, upgradeJobRecord } from './upgrade-job-record.ts';

/** The version of a stored record. Version 1 has no field `version`. */
export const JOB_RECORD_VERSION = 2;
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
  readonly accepts?: TransferJob['accepts'];
}

/** Returns the initial record of a new job. */
export function createJobRecord(info: InitialJobFields): TransferJob {
  return {
    accepts: [],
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
    ...(end.mayMixStates && { mayMixStates: true }),
    ...(end.consistency !== undefined && { consistency: end.consistency }),
    ...(end.cautions !== undefined && { cautions: [...end.cautions] }),
    ...(end.warnings !== undefined && { warnings: [...end.warnings] }),
    ...(end.hazards !== undefined && record.dryRun && { hazards: end.hazards.map(toListedHazard) }),
    ...(end.denials !== undefined && { denials }),
    ...(end.targetNodes !== undefined && { targetNodes: end.targetNodes }),
    ...(end.undoBytes !== undefined && { undoBytes: end.undoBytes }),
    ...(end.largeValueBytes !== undefined && { largeValueBytes: end.largeValueBytes }),
    ...(end.serverHeapBytes !== undefined && { serverHeapBytes: end.serverHeapBytes }),
    ...(end.localFiles !== undefined && { localFiles: limitFileLists(end.localFiles, MAX_LISTED_FILES) }),
    unknownWrites: end.unknownWrites && describeUnknownWrites(end.unknownWrites),
    counters: end.counters,
    filterPreview: end.filterPreview,
  };
}

const toListedHazard = ({ kind, count, paths }: HazardFinding) => ({ kind, count, paths: [...paths] });

const BIGINT_PATTERN = /^bigint:(-?\d+)$/;

const encodeBigInt = (_key: string, value: unknown): unknown => (typeof value === 'bigint' ? `bigint:${value}` : value);

function decodeBigInt(_key: string, value: unknown): unknown {
  const digits = typeof value === 'string' ? BIGINT_PATTERN.exec(value)?.[1] : undefined;
  return digits === undefined ? value : BigInt(digits);
}

/** Serializes a job as one line of JSON, without a line ending. */
export const serializeStoredJob = (record: TransferJob): string =>
  JSON.stringify({ version: JOB_RECORD_VERSION, record }, encodeBigInt);

/** Parses a stored job of any version up to the current one. Returns null if the line is not valid. */
export function parseStoredJob(text: string): TransferJob | null {
  try {
    const line = JSON.parse(text, decodeBigInt) as { version?: unknown; record?: unknown };
    return addAcceptedHazards(v.parse(TransferJob, line.version === undefined ? upgradeJobRecord(line) : line.record));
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

/** Ends a stopped job for good. */
export const withoutResume = (record: TransferJob, nowMs: number): TransferJob => ({
  ...record,
  state: record.state === 'interrupted' ? 'cancelled' : record.state,
  endedAtMs: record.endedAtMs ?? nowMs,
  resumable: false,
});
