/**
 * The store for History: the journal of znodes that this app overwrote or deleted, and the undo of those operations.
 */

import { defineStore } from 'pinia';
import { shallowReactive, shallowRef } from 'vue';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import type { HistoryOperation, UndoPreview, UndoRequest } from '../../contract/history.ts';
import type { TransferJob, TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';

export type { HistoryEntry, HistoryOperation, UndoPreview } from '../../contract/history.ts';
export type HistoryPage = CommandResult<'history.list'>;
export type HistoryStatus = CommandResult<'history.poll'>;
export type HistoryForecast = CommandResult<'history.forecast'>;
export type HistoryEntriesPage = CommandResult<'history.entries'>;

/**
 * Lists the operations in the history, newest first.
 *
 * @param path Limits the list to operations at or below this path. Null means all paths.
 * @param only If given, only operations of this saved connection are listed, and operations below `path` are excluded.
 * @throws ApiError if the call fails.
 */
const list = (
  path: string | null,
  from: number,
  count: number,
  only: { readonly profileId: string } | null = null,
): Promise<HistoryPage> =>
  getBackend().call('history.list', { profileId: only?.profileId ?? null, path, below: only === null, from, count });

/**
 * Checks what other processes have done to the history.
 *
 * @throws ApiError if the call fails.
 */
const poll = (): Promise<HistoryStatus> => getBackend().call('history.poll', {});

/**
 * Returns a page of the znodes that an operation changed.
 *
 * @throws ApiError if the call fails.
 */
const listEntries = (operationId: string, from: number, count: number): Promise<HistoryEntriesPage> =>
  getBackend().call('history.entries', { operationId, from, count });

/**
 * Returns the recorded state of one znode in an operation.
 *
 * @throws ApiError if the call fails.
 */
const readRecordedNode = (operationId: string, index: number): Promise<TransferZnodeDetails> =>
  getBackend().call('history.value', { operationId, index });

/**
 * Starts a job that undoes the given entries of an operation, or all of them if `indexes` is null.
 *
 * @throws ApiError if the job cannot be started.
 */
const undo = (request: UndoRequest): Promise<TransferJob> => callWrite('history.undo', request, { subtrees: ['/'] });

/**
 * Predicts the result of an undo.
 *
 * @throws ApiError if the call fails.
 */
const previewUndo = (request: UndoRequest, signal?: AbortSignal): Promise<UndoPreview> =>
  getBackend().call('history.previewUndo', request, signal && { signal });

/**
 * Returns warnings if an operation that records `bytes` will not fit in the history or will push out other operations.
 *
 * @throws ApiError if the call fails.
 */
const forecast = (bytes: number, undoes: string | undefined): Promise<HistoryForecast> =>
  getBackend().call('history.forecast', { bytes, ...(undoes !== undefined && { undoes }) });

/**
 * Removes operations from the history, or all of them if `operationIds` is null.
 *
 * @throws ApiError if the call fails.
 */
const forget = async (operationIds: readonly string[] | null): Promise<void> =>
  void (await getBackend().call('history.forget', {
    operationIds: operationIds === null ? null : [...operationIds],
  }));

export const useHistoryStore = defineStore('history', () => {
  /** A counter that increases with every change to the history, so that views know when to reload. */
  const version = shallowRef<number>(0);
  /** The most recent operation that was reported since the UI started. */
  const newest = shallowRef<HistoryOperation | null>(null);
  /** For each operation, how many times it has been partly undone since the UI started. */
  const undoCounts = shallowReactive(new Map<string, number>());

  getBackend().on('history.operation', (operation) => {
    const { operationId, state } = operation;
    if (state === 'partly') undoCounts.set(operationId, (undoCounts.get(operationId) ?? 0) + 1);
    newest.value = operation;
    version.value++;
  });
  getBackend().on('history.forgotten', ({ operationIds }) => {
    if (operationIds?.includes(newest.value?.operationId ?? '') ?? true) newest.value = null;
    version.value++;
  });

  return {
    version,
    newest,
    undoCounts,
    list,
    poll,
    listEntries,
    readRecordedNode,
    previewUndo,
    forecast,
    undo,
    forget,
  };
});
