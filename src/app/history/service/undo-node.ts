/**
 * Undoes one journal entry. Before each write, the znode is read and its state is recorded in the journal. The write is
 * conditional on the version that was read. If the reply is lost, the write is resent only if the znode is unchanged,
 * so it is applied at most once. A version check misses a znode that is recreated with the same version after the read,
 * and an ACL change just before a delete.
 */

import type { CallOptions, ZooKeeper } from '#core/client/api.ts';
import { matchesHiddenAcl } from '#core/model/acl-comparison.ts';
import { hasMaskedDigest, type Id } from '#core/model/acl.ts';
import { isKeeperError, KeeperError, UsageError } from '#core/model/errors.ts';
import { expandAuthEntries, type ParentAcl } from '#core/model/inherited-acl.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { isRetryableError, type TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { hashAcl, hashNodeData } from '#core/transfer/hashes.ts';
import { toCreateMode } from '#core/transfer/record.ts';
import type { CreateBatcher } from '#core/transfer/write/create-batcher.ts';
import type { CreatedZnodeJournalWriter } from '#core/transfer/write/created-journal.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import type { JournalEntry } from './journal-entry.ts';
import { createPlaceholderBeforeImage, findUndoObstacle, UNKNOWN_STAT } from './read-before-image.ts';
import { isFailedWriteOutcomeUnknown } from '#core/model/write-outcome.ts';
import { createNewZnodeJournalEntry } from '#core/transfer/write/before-images.ts';
import { readCurrentZnode, type UndoPredictionInput } from './predict-undo.ts';
import type { InProgressJournalOperation } from './journal.ts';
import type { RemovalBatcher } from './undo-removals.ts';
import {
  decideUndo,
  INVERSE_UNDO_ACTIONS,
  didUndoRestoreZnode,
  createUndoFailedOutcome,
  createUndoSkippedOutcome,
  createUndoSuccessOutcome,
  type CurrentZnodeAtUndoPath,
  type UndoDecision,
  type UndoOutcome,
} from './undo-rules.ts';

export interface UndoContext extends UndoPredictionInput {
  readonly endpoint: TransferEnsembleConnection;
  readonly creates: CreateBatcher;
  readonly removals: RemovalBatcher;
  /** The undo's own operation, and the writer that saves its entries together, with a single fsync. */
  readonly own: Pick<InProgressJournalOperation, 'discard'>;
  readonly recorder: CreatedZnodeJournalWriter;
  /** Whether an earlier undo of the same operation was killed, and may have recreated znodes without a record. */
  followsKilledUndo(): Promise<boolean>;
  /** The zxid of the last transaction before the undo began. */
  readonly startZxid: bigint;
  /** Whether the operation is a move, or derived from one by undos. */
  readonly isMove: boolean;
  /** See `CopyOptions.keepCounters`. */
  readonly keepCounters?: boolean | undefined;
}

export const MAX_ATTEMPTS = 8;
export const BACKOFF_MS = 200;

/**
 * Reverts the change that one journal entry records.
 *
 * @returns The outcome, or `defer` if the entry is an ACL change that can be reverted only after the znode's data and
 *   children are restored, or a private value that must wait for that ACL.
 * @throws ZooError if the ensemble stays unreachable or the journal cannot be written.
 */
export async function undoJournalEntry(context: UndoContext, entry: JournalEntry): Promise<UndoOutcome | 'defer'> {
  const undo = new NodeUndo(context, entry);
  try {
    return await undo.run();
  } catch (error) {
    if (error instanceof KeeperError && !isRetryableError(error)) {
      return createUndoFailedOutcome(error, entry);
    }
    if (error instanceof UsageError && error.code === 'RequestTooLarge') {
      return { action: 'fail', reason: 'tooBig', message: error.message };
    }
    throw error;
  } finally {
    undo.discardUnusedImage();
  }
}

class NodeUndo {
  readonly #context: UndoContext;
  readonly #entry: JournalEntry;
  /**
   * An undo also records the znode's state in the journal before it writes. This is the most recent entry that it
   * recorded.
   */
  #recorded: Pick<JournalEntry, 'path' | 'action' | 'stat'> | null = null;
  /** The state of the znode just before a write whose reply was lost. */
  #stateBeforeLostWrite: string | null = null;
  #written = false;
  #conflicts = 0;
  #transientErrors = 0;

  constructor(context: UndoContext, entry: JournalEntry) {
    this.#context = context;
    this.#entry = entry;
  }

  async run(): Promise<UndoOutcome | 'defer'> {
    const entry = this.#entry;
    if (entry.action === 'delete' && !entry.isAncestor && findUndoObstacle(entry) === null) {
      const outcome = await this.#recreateWithoutReading();
      if (outcome !== null) return outcome;
    }
    for (;;) {
      const step = await this.#prepareWrite();
      if (step === 'replace') return this.#replace();
      if (step === 'replaceData') return undoJournalEntry(this.#context, { ...entry, action: 'setData' });
      if (step === 'recreate') return undoJournalEntry(this.#context, { ...entry, action: 'delete' });
      if (step === 'defer' || 'action' in step) return step;
      try {
        return await this.#write(step.stat);
      } catch (error) {
        if (isKeeperError(error, 'NoNode') && entry.action === 'delete')
          return createUndoSkippedOutcome('parentMissing');
        if (isRetryableError(error)) {
          await this.#backOff(error, getStateKey(entry, step.stat));
          continue;
        }
        const isConflict = isKeeperError(error, 'BadVersion', 'NoNode', 'NodeExists', 'NotEmpty');
        if (!isConflict || ++this.#conflicts === MAX_ATTEMPTS) throw error;
      }
    }
  }

  /**
   * Reads the znode, decides, and records its state if it is to be written. Only the stat is returned, so that the
   * writes that wait for the scheduler do not hold the old values in memory.
   */
  async #prepareWrite(): Promise<Exclude<UndoDecision, 'write'> | { readonly stat: Stat | undefined }> {
    const current = await this.#readCurrent();
    const stat = current?.image.stat;
    const decision = decideUndo(this.#context, this.#entry, current);
    if (decision === 'defer') return decision;
    if (typeof decision !== 'string') return decision.action === 'same' ? this.#confirm(current) : decision;
    if (![null, getStateKey(this.#entry, stat)].includes(this.#stateBeforeLostWrite))
      return createUndoSkippedOutcome('changed');
    if (decision !== 'write') return decision;
    await this.#record(current?.image);
    return { stat };
  }

  /**
   * Creates a deleted znode without checking whether it exists, because it is nearly always still absent. The create
   * may share a multi with others that start in the same microtask.
   *
   * @returns Null if the znode must be read to decide what to do.
   */
  async #recreateWithoutReading(): Promise<UndoOutcome | null> {
    const { path, data, acl, aclMasked, kind, ttlMs } = this.#entry;
    const want = { path, data, acl, aclMasked, kind, ttlMs, stat: null, changed: false };
    const act = { kind: 'create', want, acl: this.#context.temporaryAcls.begin(this.#entry) } as const;
    const outcome = await this.#context.creates.perform({ path, act, czxid: null, free: true });
    if (outcome.kind === 'ends') throw outcome.error;
    if (outcome.kind === 'done' && outcome.created !== undefined) {
      recordRecreation(this.#context, this.#entry, outcome.created);
      return createUndoSuccessOutcome('create');
    }
    if (outcome.kind === 'refused' && outcome.reason === 'NoNode') return createUndoSkippedOutcome('parentMissing');
    if (outcome.kind === 'again' && isRetryableError(outcome.error))
      await this.#backOff(outcome.error, getStateKey(this.#entry, undefined));
    return null;
  }

  discardUnusedImage(): void {
    if (this.#recorded === null || this.#written || this.#stateBeforeLostWrite !== null) return;
    this.#context.own.discard(this.#recorded.path, this.#recorded.action);
  }

  /**
   * Waits before retrying after a transient error.
   *
   * @param state The state of the znode before the write.
   */
  async #backOff(error: unknown, state: string): Promise<void> {
    const { clock, signal } = this.#context.endpoint;
    if (isFailedWriteOutcomeUnknown(error)) this.#stateBeforeLostWrite = state;
    if (++this.#transientErrors === MAX_ATTEMPTS) throw error;
    if (this.#transientErrors > 1) await cancellableSleep(clock, BACKOFF_MS * this.#transientErrors, signal);
  }

  #readCurrent(): Promise<CurrentZnodeAtUndoPath | null> {
    const { endpoint, removals } = this.#context;
    const readInBatch = this.#entry.action === 'create' ? removals.readValue.bind(removals) : undefined;
    return endpoint.read((client) =>
      readCurrentZnode(client, this.#entry, this.#context, endpoint.signal, readInBatch),
    );
  }

  /**
   * Returns the outcome for a znode that is already in the state that the undo would restore. If the reply to an
   * earlier undo write was lost, that write counts as successful.
   */
  async #confirm(current: CurrentZnodeAtUndoPath | null): Promise<UndoOutcome> {
    if (this.#stateBeforeLostWrite === null) {
      const isLookalike = this.#entry.action === 'delete' && !this.#entry.isAncestor && current?.identity === 'other';
      if (isLookalike && (await this.#context.followsKilledUndo()))
        recordRecreation(this.#context, this.#entry, current.image.stat);
      return createUndoSuccessOutcome('same');
    }
    if (this.#entry.action === 'delete' && current !== null) {
      // Undo sends its first create without checking whether the znode exists. If the znode's czxid is from before this
      // undo started, that create did not succeed.
      if (current.image.stat.czxid <= this.#context.startZxid) return createUndoSuccessOutcome('same');
      recordRecreation(this.#context, this.#entry, current.image.stat);
    }
    return createUndoSuccessOutcome(INVERSE_UNDO_ACTIONS[this.#entry.action]);
  }

  async #record(current: ZnodeBeforeImage | undefined): Promise<void> {
    if (current === undefined) return;
    const entry = this.#entry;
    const { recorder } = this.#context;
    if (this.#recorded !== null && getStateKey(entry, this.#recorded.stat) === getStateKey(entry, current.stat)) return;
    recordReplacedState(this.#context, entry, current, this.#recorded !== null);
    this.#recorded = { path: current.path, action: current.action, stat: current.stat };
    await recorder.flush();
  }

  async #write(current: Stat | undefined): Promise<UndoOutcome> {
    const { endpoint } = this.#context;
    const entry = this.#entry;
    const isWithdrawn = (): boolean => endpoint.signal.aborted;
    if (current === undefined) {
      const { path, data, kind, ttlMs } = entry;
      const acl = this.#context.temporaryAcls.begin(entry);
      const options = { mode: toCreateMode(kind), acl, isWithdrawn, ...(ttlMs !== null && { ttlMs }) };
      const { stat } = await endpoint.sendOnce((client) => client.create(path, data, options));
      recordRecreation(this.#context, this.#entry, stat);
    } else if (entry.action === 'create') {
      await this.#context.removals.delete(entry.path, current.version);
    } else {
      await endpoint.sendOnce((client) => sendInverse(client, entry, current, { isWithdrawn }));
    }
    this.#written = true;
    const outcome = createUndoSuccessOutcome(INVERSE_UNDO_ACTIONS[entry.action]);
    return entry.action === 'create' ? { ...outcome, dataLength: current?.dataLength ?? 0 } : outcome;
  }

  /**
   * Undoes a deletion after another client has created a new znode at the same path. It overwrites the new znode's ACL
   * and data. The two writes are ordered so that no data is exposed under the wrong ACL.
   */
  async #replace(): Promise<UndoOutcome> {
    const pendingAcls = new Set([this.#entry.path]);
    const context = { ...this.#context, pendingAcls, isAclGuarded: () => false };
    const restore = (action: 'setAcl' | 'setData', contentPending: boolean): Promise<UndoOutcome | 'defer'> =>
      undoJournalEntry({ ...context, contentPending }, { ...this.#entry, action });
    const early = await restore('setAcl', true);
    if (early !== 'defer' && !didUndoRestoreZnode(early)) return early;
    let data = await restore('setData', early === 'defer');
    const acl = early === 'defer' ? await restore('setAcl', false) : early;
    pendingAcls.clear();
    if (early === 'defer' && (data === 'defer' || data.reason === 'NoAuth')) data = await restore('setData', false);
    for (const outcome of [acl, data]) if (outcome !== 'defer' && !didUndoRestoreZnode(outcome)) return outcome;
    return createUndoSuccessOutcome('change');
  }
}

/** Queues the state that undoing `entry` replaces. The caller must flush the recorder before it writes. */
export function recordReplacedState(
  { tools, recorder, identities }: UndoContext,
  entry: JournalEntry,
  current: ZnodeBeforeImage,
  again: boolean,
): void {
  let after = current.after ?? null;
  if (entry.action === 'setData') after = hashNodeData(tools, entry.data);
  if (entry.action === 'setAcl') after = hashAcl(tools, entry.acl ?? []);
  // The server does not report whether a znode is a container or has a TTL. If the czxid shows that the znode has not
  // been recreated, take the kind and TTL from the journal entry.
  const isCreated = entry.createdIn !== undefined && current.kind !== 'ephemeral';
  const { kind, ttlMs } = isCreated || current.stat.czxid === entry.stat.czxid ? entry : current;
  const data = entry.action === 'setAcl' ? null : current.data;
  const acl = revealCreatedAcl(entry, current, identities);
  recorder.add({ ...current, ...acl, data, kind, ttlMs, after, ...(again && { again }) });
}

/** A redo needs the digest hashes of a created znode. If the server hides them, the entry of the create has them. */
function revealCreatedAcl(
  entry: JournalEntry,
  { acl, aclMasked }: ZnodeBeforeImage,
  identities: readonly Id[],
): Pick<ZnodeBeforeImage, 'acl' | 'aclMasked'> {
  if (entry.action !== 'create' || entry.acl === null || acl === null || !aclMasked) return { acl, aclMasked };

  const created = expandAuthEntries(entry.acl, identities);
  const isKnown = !hasMaskedDigest(created) && matchesHiddenAcl(created, acl);
  return isKnown ? { acl: created, aclMasked: false } : { acl, aclMasked };
}

export function recordRecreation({ tools, recorder }: UndoContext, entry: JournalEntry, stat: Stat | null): void {
  const image = { ...createNewZnodeJournalEntry(tools, entry.path, entry, stat), restores: String(entry.stat.czxid) };
  recorder.add(image);
}

/** Creates a missing parent as a persistent znode without data. Returns false unless this undo has created it. */
export async function createMissingParent(context: UndoContext, { path, acl }: ParentAcl): Promise<boolean> {
  const entry = { ...createPlaceholderBeforeImage(path, 'delete', UNKNOWN_STAT), acl, aclMasked: false, after: null };
  const outcome = await undoJournalEntry({ ...context, conflicts: 'leave' }, entry);
  return outcome !== 'defer' && outcome.action === 'create';
}

function sendInverse(
  client: ZooKeeper,
  { action, path, data, acl }: JournalEntry,
  current: Stat,
  options: CallOptions,
): Promise<unknown> {
  if (action === 'setData') return client.setData(path, data, current.version, options);
  return client.setACL(path, acl ?? [], current.aversion, options);
}

/**
 * Returns a string that changes if the znode is recreated or modified. It contains the czxid, and either the ACL
 * version (for a setAcl entry) or the data version.
 */
export function getStateKey(entry: JournalEntry, current: Stat | undefined): string {
  if (current === undefined) return 'absent';
  const { czxid, version, aversion } = current;
  return `${czxid} ${entry.action === 'setAcl' ? aversion : version}`;
}
