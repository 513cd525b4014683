/** Undoes an atomic operation in one multi, so that no client sees half of it, and a conflict changes nothing. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { MultiOp } from '#core/client/api.ts';
import { Op } from '#core/client/op.ts';
import type { Atomicity, AtomicityObstacle } from '#core/model/atomicity.ts';
import { isKeeperError, KeeperError, UsageError } from '#core/model/errors.ts';
import type { ParentAcl } from '#core/model/inherited-acl.ts';
import { isFailedWriteOutcomeUnknown } from '#core/model/write-outcome.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { justifiesSteps } from '#core/transfer/counters/counter-usage.ts';
import {
  buildCounterSteps,
  LowerCounterFinder,
  planTransactionCounters,
} from '#core/transfer/counters/transaction-counters.ts';
import { isRetryableError } from '#core/transfer/endpoint.ts';
import { buildNewZnodeStat } from '#core/transfer/write/perform-write.ts';
import { isUndoObstacle, isUndoWrite, UndoPredictor, type UndoStep } from './predict-undo.ts';
import { ALL_OR_NOTHING, refuseWrites } from './refused-transaction.ts';
import {
  BACKOFF_MS,
  getStateKey,
  MAX_ATTEMPTS,
  recordRecreation,
  recordReplacedState,
  type UndoContext,
} from './undo-node.ts';
import type { PlannedUndoEntry } from './undo-plan.ts';
import { createUndoFailedOutcome, createUndoSkippedOutcome, type UndoOutcome } from './undo-rules.ts';

/** The fixed fields of an operation in a multi, with room for a chroot. */
const OPERATION_OVERHEAD_BYTES = 128;

export interface UndoTransactionRequest {
  readonly entries: readonly PlannedUndoEntry[];
  readonly allowsPartial: boolean;
  readonly isStrict: boolean;
  createParents(parents: readonly ParentAcl[]): Promise<void>;
  /** Returns the writes that the server would deny, so that a refusal can list them too. */
  findDenied(steps: readonly UndoStep[]): Promise<ReadonlySet<UndoStep>>;
}

export interface UndoTransactionResult {
  /** Null if the caller must undo each entry separately. */
  readonly steps: readonly UndoStep[] | null;
  /** Undefined if the undo is refused. */
  readonly atomicity: Atomicity | undefined;
}

/**
 * How one attempt has ended.
 * - applied: the server has applied the multi.
 * - refused: nothing was written, and the outcomes of the steps say why. The remaining writes get `outcome`.
 * - stepwise: one multi cannot hold the writes.
 * - retry: a znode changed meanwhile, or the connection was lost.
 */
type AttemptResult =
  | { readonly kind: 'applied'; readonly steps: readonly UndoStep[] }
  | { readonly kind: 'refused'; readonly steps: readonly UndoStep[]; readonly outcome: UndoOutcome }
  | { readonly kind: 'stepwise'; readonly obstacle: AtomicityObstacle }
  | { readonly kind: 'retry' };

/**
 * The caller must undo each entry separately if the user accepts a partial result, or if there is no conflict but a
 * multi cannot hold the writes and the undo is not strict.
 *
 * @throws ZooError if the ensemble stays unreachable or the journal cannot be written.
 */
export async function undoInTransaction(
  context: UndoContext,
  request: UndoTransactionRequest,
): Promise<UndoTransactionResult> {
  const { endpoint } = context;
  const sender = new TransactionSender(context);

  for (let attempt = 1; ; attempt++) {
    const result = await attemptTransaction(context, request, sender, attempt === MAX_ATTEMPTS);
    if (result.kind === 'applied') return { steps: result.steps, atomicity: 'atomic' };
    if (result.kind === 'stepwise') return { steps: null, atomicity: result.obstacle };

    if (result.kind === 'refused') {
      if (request.allowsPartial) return { steps: null, atomicity: 'incomplete' };
      sender.discardImages();
      const denied = await request.findDenied(result.steps);
      return { steps: refuseWrites(result.steps, result.outcome, denied), atomicity: undefined };
    }

    if (attempt > 1) await cancellableSleep(endpoint.clock, BACKOFF_MS * attempt, endpoint.signal);
  }
}

async function attemptTransaction(
  context: UndoContext,
  request: UndoTransactionRequest,
  sender: TransactionSender,
  isLastAttempt: boolean,
): Promise<AttemptResult> {
  const { endpoint } = context;
  const { steps, parents } = await endpoint.read((client) =>
    new UndoPredictor(context, true).predict(client, request.entries, endpoint.signal),
  );

  const applied = sender.resolveLostReply(steps);
  if (applied !== null) return { kind: 'applied', steps: applied };
  if (steps.some(isUndoObstacle)) return refuse(steps, ALL_OR_NOTHING);

  const operations = toMultiOps(steps, endpoint.juteMaxBuffer);
  if (typeof operations === 'string')
    return request.isStrict ? refuse(steps, ALL_OR_NOTHING) : { kind: 'stepwise', obstacle: operations };
  if (request.isStrict && parents.length > 0) return refuse(steps, createUndoSkippedOutcome('parentMissing'));

  await request.createParents(parents);
  const multi = await addCounterSteps(context, steps, operations);
  try {
    if (operations.length > 0) await sender.send(steps, multi);
    return { kind: 'applied', steps };
  } catch (error) {
    return classifyFailure(error, steps, isLastAttempt);
  }
}

/** @throws The error, unless it allows another attempt or is the server's rejection. */
function classifyFailure(error: unknown, steps: readonly UndoStep[], isLastAttempt: boolean): AttemptResult {
  if (error instanceof UsageError && error.code === 'RequestTooLarge') return { kind: 'stepwise', obstacle: 'size' };

  const isTransient = isRetryableError(error);
  const isConflict = isKeeperError(error, 'BadVersion', 'NoNode', 'NodeExists', 'NotEmpty');
  if (!isLastAttempt && (isTransient || isConflict)) return { kind: 'retry' };

  if (error instanceof KeeperError && !isTransient) return describeRejection(error, steps);
  throw error;
}

/** Blames the write that the server has rejected, or all of them if that one is unknown. */
function describeRejection(error: KeeperError, steps: readonly UndoStep[]): AttemptResult {
  const rejected = steps.find((step) => isUndoWrite(step) && step.entry.path === error.path);
  const outcome = createUndoFailedOutcome(error, rejected?.entry);
  if (rejected === undefined) return refuse(steps, outcome);

  const marked = steps.map((step) => (step === rejected ? { ...step, outcome } : step));
  return refuse(marked, ALL_OR_NOTHING);
}

const refuse = (steps: readonly UndoStep[], outcome: UndoOutcome): AttemptResult => ({
  kind: 'refused',
  steps,
  outcome,
});

/** Returns the writes of an undo, or why one multi cannot hold them. */
export function toMultiOps(steps: readonly UndoStep[], juteMaxBuffer: number): MultiOp[] | AtomicityObstacle {
  const writes = steps.filter(isUndoWrite);
  const unfit = writes.find((step) => toMultiOp(step) === null);
  if (unfit !== undefined) return unfit.current === null && !unfit.needsTemporaryAcl ? 'mode' : 'acl';

  const bytes = writes.reduce((sum, step) => sum + estimateRequestBytes(step), 0);
  return bytes <= juteMaxBuffer ? writes.flatMap((step) => toMultiOp(step) ?? []) : 'size';
}

/**
 * Gives the recreated znodes their sequence counters in the same multi, as far as those fit. A full hard quota does
 * not reject the steps, because the server checks each create against the usage before the multi.
 *
 * @param operations The result of `toMultiOps`, which has one operation for each write.
 */
async function addCounterSteps(
  { endpoint, isMove, keepCounters }: UndoContext,
  steps: readonly UndoStep[],
  operations: MultiOp[],
): Promise<MultiOp[]> {
  const writes = steps.filter(isUndoWrite);
  const recreated = writes.map(({ entry, current }) => (current === null ? entry : null));
  const finder = new LowerCounterFinder(recreated.filter((entry) => entry !== null));
  const counters = finder.counters.filter((counter) => justifiesSteps(counter, isMove ? 'move' : 'undo'));
  if (counters.length === 0 || keepCounters === false || !endpoint.capabilities.cversionCountsChildren)
    return operations;
  const free = writes.reduce((room, step) => room - estimateRequestBytes(step), endpoint.juteMaxBuffer);
  const planned = planTransactionCounters(counters, await endpoint.readIdentities(), free / 2);
  return operations.flatMap((operation, at) => {
    const path = recreated[at]?.path;
    return path === undefined ? operation : [operation, ...buildCounterSteps(path, planned.get(path))];
  });
}

function estimateRequestBytes({ entry: { action, path, data, acl }, current }: UndoStep): number {
  const aclText = current === null ? JSON.stringify(acl) : '';
  return OPERATION_OVERHEAD_BYTES + encodeUtf8(path + aclText).length + (action === 'create' ? 0 : (data?.length ?? 0));
}

/** Returns null for a write that needs setACL, a container or a TTL. */
function toMultiOp({ entry: { action, path, data, acl, kind }, current, needsTemporaryAcl }: UndoStep): MultiOp | null {
  if (needsTemporaryAcl) return null;
  if (current === null) return kind === 'persistent' ? Op.create(path, data, { acl: acl ?? [] }) : null;
  if (action === 'create') return Op.delete(path, current.stat.version);
  return action === 'setData' ? Op.setData(path, data, current.stat.version) : null;
}

/** Sends the multi, and keeps the undo's own record equal to what it may have written. */
class TransactionSender {
  readonly #context: UndoContext;
  readonly #recorded = new Map<number, UndoStep>();
  /** The steps of the multi whose reply was lost. */
  #lost: readonly UndoStep[] | null = null;

  constructor(context: UndoContext) {
    this.#context = context;
  }

  async send(steps: readonly UndoStep[], operations: MultiOp[]): Promise<void> {
    const { endpoint, recorder } = this.#context;
    for (const [at, step] of steps.entries()) {
      const earlier = this.#recorded.get(at);
      if (!isUndoWrite(step) || step.current === null || isSameState(step, earlier)) continue;
      recordReplacedState(this.#context, step.entry, step.current, earlier !== undefined);
      this.#recorded.set(at, step);
    }
    await recorder.flush();
    const { reply } = await endpoint
      .sendOnce((client) => client.multi(operations, { isWithdrawn: () => endpoint.signal.aborted }))
      .catch((error: unknown) => {
        if (isFailedWriteOutcomeUnknown(error)) this.#lost = steps;
        throw error;
      });
    // The zxid of a multi is the czxid of every znode that it creates.
    for (const { entry, outcome } of steps)
      if (outcome.action === 'create') recordRecreation(this.#context, entry, buildNewZnodeStat(reply.zxid));
  }

  /** Returns the steps of an unanswered multi if it was applied. One existing znode that is unchanged disproves that. */
  resolveLostReply(now: readonly UndoStep[]): readonly UndoStep[] | null {
    const writes = [...(this.#lost ?? []).entries()].filter(([, step]) => isUndoWrite(step));
    if (writes.some(([at, step]) => step.current !== null && isSameState(step, now[at]))) this.#lost = null;
    if (this.#lost === null || !writes.some(([at]) => now[at]?.outcome.action === 'same')) return null;
    for (const [at, { entry, outcome }] of writes)
      if (outcome.action === 'create') recordRecreation(this.#context, entry, now[at]?.current?.stat ?? null);
    return this.#lost;
  }

  discardImages(): void {
    if (this.#lost !== null) return;
    for (const { current } of this.#recorded.values())
      if (current) this.#context.own.discard(current.path, current.action);
  }
}

const isSameState = ({ entry, current }: UndoStep, other: UndoStep | undefined): boolean =>
  other !== undefined && getStateKey(entry, current?.stat) === getStateKey(entry, other.current?.stat);
