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
import type { NodeWriteReport, WritePlanStep, WriteStep, ZnodeRereadResult } from './plan.ts';
import { DENIED_ACTIONS } from './report-result.ts';
import { isWrittenAnyway, SOURCE_CHANGED } from './selection.ts';

const MAX_ATTEMPTS = 4;
/** Each attempt to write rows anyway must fit between two writes of the other client. */
const MAX_OVERWRITE_ATTEMPTS = 20;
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

function createChangedError(path: string, message: string | null = null): UsageError {
  const describe = message === SOURCE_CHANGED ? jobMessages.sourceChangedAfterPreview : jobMessages.changedAfterPreview;
  return new UsageError('NothingWritten', describe({ path }));
}

/**
 * What became of a multi.
 * - conflict: another client has changed the znode at `path` since it was read. `changed` has all such writes, if
 *   they were found before the multi was sent.
 * - rejected: the server has refused one of the writes.
 * - lost: the multi was not applied in any attempt, because the connection failed each time.
 */
export type MultiResult =
  | { readonly kind: 'applied'; readonly outcomes: readonly JobWriteOutcome[] }
  | { readonly kind: 'conflict'; readonly path: string; readonly changed?: readonly WriteStep[] }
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
  selection: ReviewSelection,
): Promise<void> {
  const { run, hooks, root } = deps;
  const writes: WriteStep[] = [];
  const state = { mayBeApplied: false };
  // A znode that is already deleted has no step, and needs none.
  const unplanned = new Set(selection.rows.filter(({ token }) => !token.startsWith('remove')).map(({ path }) => path));
  let obstacle: UsageError | undefined;
  let outcomes: readonly JobWriteOutcome[];
  try {
    for await (const steps of plan) {
      for (const step of steps) {
        if (step.kind === 'mark') continue;
        unplanned.delete(step.relative);
        if (step.kind === 'write') writes.push(step);
        else hooks.onSettled(step, step.note);
        if (step.kind === 'write' ? toMultiOp(step) === null : step.note.action !== 'same')
          obstacle ??= createChangedError(toAbsolutePath(root, step.relative), step.note.message);
      }
      await run.step();
    }
    if (obstacle !== undefined) throw obstacle;
    // The source no longer has these znodes.
    const [missing] = unplanned;
    if (missing !== undefined) throw createChangedError(toAbsolutePath(root, missing), SOURCE_CHANGED);

    outcomes = await sendSelection(deps, writes, state, selection);
  } catch (error) {
    abandonWrites(deps, writes, state);
    throw error;
  }
  settleApplied(deps, writes, outcomes);
}

/** Sends the multi, and repeats it while only rows that are written anyway are in conflict. */
async function sendSelection(
  deps: AtomicWriteDeps,
  writes: WriteStep[],
  state: MultiState,
  selection: ReviewSelection,
): Promise<readonly JobWriteOutcome[]> {
  for (let attempt = 1; ; attempt++) {
    const result = await sendMulti(deps, writes, state);
    if (result.kind === 'applied') return result.outcomes;
    if (result.kind !== 'conflict') throw explainRejection(deps, writes, result.error);

    const { path } = result;
    const changed = result.changed ?? writes.filter((step) => step.path === path);
    const strict = changed.find(({ relative }) => !isWrittenAnyway(selection, relative));
    if (strict !== undefined || changed.length === 0) throw createChangedError(strict?.path ?? path);
    if (attempt === MAX_OVERWRITE_ATTEMPTS)
      throw new UsageError('NothingWritten', jobMessages.keptChanging({ path, n: attempt }));

    await planAgain(deps, writes, changed);
  }
}

/** Reads the changed znodes again and saves them for the undo. Those that need no write any more leave `writes`. */
async function planAgain(
  { endpoint, hooks }: AtomicWriteDeps,
  writes: WriteStep[],
  changed: readonly WriteStep[],
): Promise<void> {
  const checks = await endpoint.scheduler.map(changed, undefined, async (step) => ({
    step,
    look: await step.recheck(false),
  }));
  const refused = checks.find(({ look }) => look.outcome?.kind === 'refused');
  if (refused !== undefined) throw createChangedError(refused.step.path);

  await hooks.onBeforeRetry(checks);
  for (const { step, look } of checks) {
    applyRecheck(hooks, step, look);
    if (look.outcome !== null) writes.splice(writes.indexOf(step), 1);
  }
}

/** Updates a write after a conflict. If it is no longer needed or allowed, returns its result. */
export function applyRecheck(
  hooks: WritePipelineHooks,
  step: WriteStep,
  { outcome, act, note, now }: ZnodeRereadResult,
) {
  step.note = note;
  if (outcome === null) {
    step.act = act ?? step.act;
    step.czxid = now?.stat?.czxid ?? (step.act.kind === 'create' ? null : step.czxid);
    return [];
  }

  const report: NodeWriteReport =
    outcome.kind === 'refused'
      ? { ...note, action: outcome.action, reason: outcome.reason, message: outcome.message }
      : { ...note, action: 'same', differences: [] };
  hooks.onFinalOutcome(step, NOT_WRITTEN, false);
  hooks.onSettled(step, report);
  return [{ path: step.path, report }];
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
    if (changed[0] !== undefined) return { kind: 'conflict', path: changed[0].path, changed };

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
async function findChanged(endpoint: TransferEnsembleConnection, writes: readonly WriteStep[]): Promise<WriteStep[]> {
  const isChanged = await endpoint.scheduler.map(writes, undefined, async ({ path, czxid, imaged }) => {
    if (czxid === null) return false;
    const stat = await endpoint.read((client) => getStatIfReadable(client, path));
    return stat === null || (stat !== undefined && getStatVersionKey(stat) !== imaged);
  });
  return writes.filter((_step, at) => isChanged[at]);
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
