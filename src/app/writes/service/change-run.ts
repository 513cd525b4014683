/** Sends the transactions of one change, and keeps its operation in the undo journal equal to what may have been written. */

import { DeniedWrites, explainDenials } from '#core/client/explain-denial.ts';
import { expandAuthSchemeAclEntries } from '#core/model/acl-change.ts';
import { isContainerMode, isEphemeralMode, isTtlMode, type CreateMode } from '#core/model/create-mode.ts';
import { isKeeperError, ZooError, type KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { isFailedWriteOutcomeUnknown } from '#core/model/write-outcome.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { hashAcl, hashNodeData } from '#core/transfer/hashes.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { createNewZnodeJournalEntry } from '#core/transfer/write/before-images.ts';
import { buildNewZnodeStat } from '#core/transfer/write/perform-write.ts';
import type { UndoJournal } from '../../history/service/journal.ts';
import type { JournalOperationWriter } from '../../history/service/operation-writer.ts';
import {
  createPlaceholderBeforeImage,
  isPlaceholderBeforeImage,
  UNKNOWN_SEQUENCE_SUFFIX,
  UNKNOWN_STAT,
} from '../../history/service/read-before-image.ts';
import { listLastOverwrites, type BeforeImages } from './before-images.ts';
import {
  isSequentialCreate,
  type AppliedTransaction,
  type ChangeFeedEntry,
  type ChangeOperation,
  type CreateOperation,
} from './change.ts';
import type { SendContext } from './inspect-operation.ts';
import { sendAtMostOnce } from './send-once.ts';
import { reportAppliedTransaction, type WriteSession } from './session.ts';

/** What a change has written, or may have written. */
export interface ChangeRecord {
  /** The operation in History, or null if the change was not recorded. */
  readonly operationId: string | null;
  /** The created znodes, parents first. The czxid is 0 if the create is unconfirmed. */
  readonly created: readonly ZnodeBeforeImage[];
}

export interface ChangeRunDeps extends SendContext {
  readonly journal: UndoJournal;
  readonly tools: TransferPlatformUtils;
  readonly session: WriteSession;
}

export class ChangeRun {
  readonly #deps: ChangeRunDeps;
  readonly #record: JournalOperationWriter | null;
  /** The saved images of the znodes that have certainly not been written, by path. */
  readonly #unwritten = new Map<string, ZnodeBeforeImage>();
  readonly #created: ZnodeBeforeImage[] = [];
  readonly #denied = new DeniedWrites();
  #mayHaveWritten = false;

  /** @param record The operation in the journal, or null for a change that is not recorded. */
  constructor(deps: ChangeRunDeps, record: JournalOperationWriter | null) {
    this.#deps = deps;
    this.#record = record;
  }

  /** Makes the state that the operations replace durable. @throws UsageError FileFailed. */
  async saveImages(operations: readonly ChangeOperation[], images: BeforeImages): Promise<void> {
    const writes = new Map(listLastOverwrites(operations).map((operation) => [operation.path, operation]));
    for (const image of images.values()) {
      const operation = writes.get(image.path);
      if (operation === undefined) continue;
      const after = isPlaceholderBeforeImage(image) ? (image.after ?? null) : this.#hashWrittenState(operation);
      this.#unwritten.set(image.path, { ...image, after });
    }
    await this.#record?.save([...this.#unwritten.values()]);
  }

  /** Sends operations as one transaction. It throws the errors of `sendAtMostOnce`. */
  async send(
    operations: readonly ChangeOperation[],
    feedEntry?: ChangeFeedEntry,
    parent: Stat | null = null,
  ): Promise<AppliedTransaction> {
    const applied = await sendAtMostOnce(this.#deps, operations, parent).catch(async (error: unknown) => {
      if (isFailedWriteOutcomeUnknown(error)) this.#markWritten(operations, null);
      if (isKeeperError(error, 'NoAuth')) await this.#explainDenial(error, operations);
      throw error;
    });
    this.#markWritten(operations, applied);
    reportAppliedTransaction(this.#deps.session, operations, applied, feedEntry);
    return applied;
  }

  /**
   * Ends the operation in the journal.
   *
   * @param isNamedAfterCreate Whether History lists the change under its first created znode.
   * @returns Null if the change has certainly written nothing.
   */
  async end(isNamedAfterCreate: boolean): Promise<ChangeRecord | null> {
    const { journal } = this.#deps;
    const record = this.#record;
    const created = this.#created;
    if (record === null) return this.#mayHaveWritten ? { operationId: null, created } : null;
    if (isNamedAfterCreate && created[0] !== undefined) record.setPath(created[0].path);
    await record.save(created).catch((error: unknown) => {
      // The znodes exist by now. Throwing would make the caller repeat the write.
      if (!(error instanceof ZooError)) throw error;
      journal.logger.log('warn', 'cannot record the created znodes in the undo history', { reason: error.message });
    });
    if (this.#mayHaveWritten) for (const { path, action } of this.#unwritten.values()) record.discard(path, action);
    await record.end();
    if (this.#mayHaveWritten) return { operationId: record.nodes > 0 ? record.operationId : null, created };
    await journal.forget([record.operationId]);
    return null;
  }

  async #explainDenial(error: KeeperError, operations: readonly ChangeOperation[]): Promise<void> {
    const [write, ...others] = operations.filter(({ path }) => path === error.path);
    // The path does not show which of several operations on one znode was denied.
    if (write === undefined || write.action === 'check' || others.some(({ action }) => action !== write.action)) return;
    const denied = { action: write.action, path: write.path };
    if (this.#denied.add(denied)) [error.denial] = await explainDenials(this.#deps, [denied]);
  }

  /** Returns the hash by which undo recognizes the written data or ACL. */
  #hashWrittenState(operation: ChangeOperation): string | null {
    const { tools, identities } = this.#deps;
    if (operation.action === 'setData') return hashNodeData(tools, operation.data);
    if (operation.action !== 'setAcl') return null;
    // Unless the server has reported the session's identities, it may replace `auth` with more than the known ones.
    return hashAcl(
      tools,
      identities.reported === null ? operation.acl : expandAuthSchemeAclEntries(operation.acl, identities),
    );
  }

  /** @param applied Null if it is unknown whether the operations were applied. */
  #markWritten(operations: readonly ChangeOperation[], applied: AppliedTransaction | null): void {
    this.#mayHaveWritten = true;
    // A multi returns no stats, but its zxid is the czxid of every znode that it creates.
    const stat = applied && (applied.stat ?? buildNewZnodeStat(applied.reply?.zxid ?? 0n));
    const created = new Map<string, CreateOperation>();
    for (const [index, operation] of operations.entries()) {
      const path = applied?.paths[index] ?? operation.path;
      const earlier = created.get(path);
      if (applied === null && isSequentialCreate(operation)) {
        this.#created.push(createPlaceholderBeforeImage(path + UNKNOWN_SEQUENCE_SUFFIX, 'create', UNKNOWN_STAT));
        continue;
      }
      if (operation.action === 'create') created.set(path, operation);
      else if (operation.action === 'delete') created.delete(path);
      else if (operation.action === 'setData' && earlier) created.set(path, { ...earlier, data: operation.data });
      this.#unwritten.delete(path);
    }
    for (const [path, { data, acl, mode, ttlMs = null }] of created)
      this.#created.push(
        createNewZnodeJournalEntry(this.#deps.tools, path, { data, acl, kind: toKind(mode), ttlMs }, stat),
      );
  }
}

function toKind(mode: CreateMode): ZnodeBeforeImage['kind'] {
  if (isEphemeralMode(mode)) return 'ephemeral';
  if (isContainerMode(mode)) return 'container';
  return isTtlMode(mode) ? 'ttl' : 'persistent';
}
