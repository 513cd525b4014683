/** Executes a whole write plan as one multi, so that either all of its writes are applied or none. */

import { getErrorText } from '../../base/keyed-message.ts';
import type { MultiOp } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { isKeeperError, KeeperError, UsageError, ZooError } from '../../model/errors.ts';
import type { ReviewSelection } from '../api.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import { getStatVersionKey } from './before-images.ts';
import {
  buildNewZnodeStat,
  classifyWriteError,
  createOutcomeForNewZnode,
  type JobWriteOutcome,
} from './perform-write.ts';
import type { WritePipelineHooks } from './pipeline.ts';
import type { WritePlanStep, WriteStep } from './plan.ts';
import { DENIED_ACTIONS } from './report-result.ts';

const MAX_ATTEMPTS = 4;
const CONFLICT_CODES = ['BadVersion', 'NoNode', 'NodeExists', 'NotEmpty'];
export const NOT_WRITTEN = {
  kind: 'refused',
  action: 'leave',
  reason: 'changed',
  message: null,
  blocks: false,
} as const;

export interface AtomicWriteDeps {
  readonly run: TransferJobRun;
  readonly endpoint: TransferEnsembleConnection;
  readonly hooks: WritePipelineHooks;
  /** The absolute path of the target. */
  readonly root: string;
  /** See `ReviewSelection.isStrict`. */
  readonly isStrict: boolean;
}

export const createChangedError = (path: string): UsageError =>
  new UsageError('NothingWritten', jobMessages.changedAfterPreview({ path }));

/**
 * What became of a multi.
 * - conflict: another client has changed the znode at `path` since it was read.
 * - rejected: the server has refused one of the writes.
 * - lost: the multi was not applied in any attempt, because the connection failed each time.
 */
export type MultiResult =
  | { readonly kind: 'applied'; readonly outcomes: readonly JobWriteOutcome[] }
  | { readonly kind: 'conflict'; readonly path: string }
  | { readonly kind: 'rejected' | 'lost'; readonly error: unknown };

/** Becomes true while it is unknown whether the server has applied the multi. */
export interface MultiState {
  mayBeApplied: boolean;
}

export function toMultiOp({ path, act, leads, second }: WriteStep): MultiOp | null {
  if (leads || second) return null;
  if (act.kind === 'remove') return Op.delete(path, act.version);
  if (act.kind === 'change')
    return act.data === null || act.acl !== null ? null : Op.setData(path, act.data.value, act.data.version);
  return act.want.kind === 'persistent' ? Op.create(path, act.want.data, { acl: act.acl }) : null;
}

/**
 * Collects the plan's writes and sends them together.
 *
 * @throws UsageError NothingWritten if a selected znode has changed or the server rejects the multi.
 */
export async function writeAtomically(
  deps: AtomicWriteDeps,
  plan: AsyncIterable<readonly WritePlanStep[]>,
  { rows }: ReviewSelection,
): Promise<void> {
  const { run, hooks, root } = deps;
  const writes: WriteStep[] = [];
  const state = { mayBeApplied: false };
  // A znode that is already deleted has no step, and needs none.
  const unplanned = new Set(rows.filter(({ token }) => !token.startsWith('remove')).map(({ path }) => path));
  let obstacle: string | undefined;
  let outcomes: readonly JobWriteOutcome[];
  try {
    for await (const steps of plan) {
      for (const step of steps) {
        if (step.kind === 'mark') continue;
        unplanned.delete(step.relative);
        if (step.kind === 'write') writes.push(step);
        else hooks.onSettled(step, step.note);
        if (step.kind === 'write' ? toMultiOp(step) === null : step.note.action !== 'same') obstacle ??= step.relative;
      }
      await run.step();
    }
    obstacle ??= [...unplanned][0];
    if (obstacle !== undefined) throw createChangedError(toAbsolutePath(root, obstacle));

    const result = await sendMulti(deps, writes, state);
    if (result.kind === 'conflict') throw createChangedError(result.path);
    if (result.kind !== 'applied') throw explainRejection(deps, writes, result.error);
    outcomes = result.outcomes;
  } catch (error) {
    abandonWrites(deps, writes, state);
    throw error;
  }
  settleApplied(deps, writes, outcomes);
}

/** Tells the undo history that the writes were not made. If a lost reply leaves that open, the report names them. */
export function abandonWrites({ hooks }: AtomicWriteDeps, writes: readonly WriteStep[], state: MultiState): void {
  for (const step of writes) {
    hooks.onFinalOutcome(step, NOT_WRITTEN, state.mayBeApplied);
    if (state.mayBeApplied) hooks.onUnknownOutcome(step);
  }
}

export function settleApplied(
  { hooks }: AtomicWriteDeps,
  writes: readonly WriteStep[],
  outcomes: readonly JobWriteOutcome[],
): void {
  writes.forEach((step, at) => {
    const outcome = outcomes[at] ?? NOT_WRITTEN;
    hooks.onFinalOutcome(step, outcome, true);
    hooks.onSettled(step, outcome.kind === 'done' ? step.note : { ...step.note, action: 'leave', reason: 'changed' });
  });
}

/** Returns the error that ends the job, and lets the job explain a denial. */
export function explainRejection(
  { run, endpoint }: AtomicWriteDeps,
  writes: readonly WriteStep[],
  error: unknown,
): UsageError {
  const denied = isKeeperError(error, 'NoAuth') ? writes.find(({ path }) => path === error.path) : undefined;
  if (denied !== undefined) run.noteDenial(endpoint, { action: DENIED_ACTIONS[denied.act.kind], path: denied.path });
  return new UsageError('NothingWritten', jobMessages.multiRefused({ cause: getErrorText(error) }));
}

/** Sends the writes as one multi. After a lost reply, it is sent again only if it was not applied. */
export async function sendMulti(
  { run, endpoint }: AtomicWriteDeps,
  writes: readonly WriteStep[],
  state: MultiState,
): Promise<MultiResult> {
  if (writes.length === 0) return { kind: 'applied', outcomes: [] };

  // After a kill, the next run must know which writes to count.
  await run.log.flush();

  const ops = writes.flatMap((step) => toMultiOp(step) ?? []);
  for (let attempt = 1; ; attempt++) {
    await run.step();
    const changed = await findChanged(endpoint, writes);
    if (changed !== undefined) return { kind: 'conflict', path: changed };

    // Only creates need no read, so nothing else may have waited for the connection.
    await endpoint.client();
    try {
      const { reply } = await endpoint.sendImmediately((client) => client.multi(ops));
      return { kind: 'applied', outcomes: writes.map(() => createOutcomeForNewZnode(buildNewZnodeStat(reply.zxid))) };
    } catch (error) {
      if (error instanceof KeeperError && CONFLICT_CODES.includes(error.code))
        return { kind: 'conflict', path: error.path ?? '/' };
      if (classifyWriteError(error).kind === 'refused') return { kind: 'rejected', error };
      if (!(error instanceof ZooError) || !isRetryableError(error)) throw error;

      state.mayBeApplied = !error.retrySafe;
      const outcomes = state.mayBeApplied ? await readOutcomesAfterLostReply(endpoint, writes) : null;
      if (outcomes !== null) return { kind: 'applied', outcomes };
      state.mayBeApplied = false;
      if (attempt === MAX_ATTEMPTS) return { kind: 'lost', error };
    }
  }
}

/**
 * The versions in a multi reveal neither a recreated znode nor a new ACL, so the stats are read just before it. Such a
 * change between that read and the multi is still missed.
 */
async function findChanged(
  endpoint: TransferEnsembleConnection,
  writes: readonly WriteStep[],
): Promise<string | undefined> {
  const isChanged = await endpoint.scheduler.map(writes, undefined, async ({ path, czxid, imaged }) => {
    if (czxid === null) return false;
    const stat = await endpoint.read((client) => getStatIfReadable(client, path));
    return stat === null || (stat !== undefined && getStatVersionKey(stat) !== imaged);
  });
  return writes[isChanged.indexOf(true)]?.path;
}

/** Returns null if the multi was not applied. Other clients may have changed some znodes since it was sent. */
async function readOutcomesAfterLostReply(
  endpoint: TransferEnsembleConnection,
  writes: readonly WriteStep[],
): Promise<JobWriteOutcome[] | null> {
  // The new server may lag behind the one that received the multi.
  await endpoint.read((client) => client.sync('/'));
  const checks = await endpoint.scheduler.map(writes, undefined, (step) => step.recheck(true));
  // An existing znode that still needs its write is proof. A missing one may have been created and deleted again.
  const isUnapplied =
    checks.every(({ outcome }) => outcome === null) ||
    checks.some(({ outcome, act }) => outcome === null && act?.kind !== 'create');
  return isUnapplied ? null : checks.map(({ outcome }) => outcome ?? NOT_WRITTEN);
}
