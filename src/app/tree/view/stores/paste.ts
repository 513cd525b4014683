/**
 * Copies, cuts, pastes, duplicates and renames znodes. The backend makes a small transfer itself, or says that it needs
 * a question or a review.
 */

import { defineStore } from 'pinia';
import { shallowRef, shallowReactive } from 'vue';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import type { ZnodeCommandTarget } from '#app/shared/view/base/commands.ts';
import {
  findFreeCopyPath,
  findPastePathProblem,
  findSubtreeRoots,
  isNewName,
  planPaste,
  toReviewedJob,
  type TreeTransfer,
} from '../paste-plan.ts';
import {
  checkZnodeClipboard,
  copyZnodes,
  type PasteSource,
  znodeClipboard,
} from '#app/shared/view/base/znode-clipboard.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { getSourceCapabilities, useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useDialogsStore, type DialogRequest } from '#app/shared/view/stores/dialogs.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { MAX_MAPPED_SUBTREES } from '#app/jobs/contract/mappings.ts';
import { useReviewsStore, withAllDifferences } from '#app/jobs/view/stores/reviews.ts';
import { useUndoToastAction } from '#app/jobs/view/use-undo-toast-action.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { MAX_ROWS_PER_CALL, type ResetCounters } from '#app/znodes/contract/nodes.ts';
import { chooseTransferConfirmation } from '#app/znodes/core/transfer-confirmation.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { useTreeStore } from './tree.ts';
import { checkWhichZnodesMayExist } from './existence.ts';
import { prepareToSelectResults } from './select-results.ts';
import { beginNavigation, trackFocusChange } from '#app/workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';

/** A znode whose new name, or whose copy's name, the user is typing in the tree. */
export interface NameRequest extends ZnodeCommandTarget {
  readonly kind: 'copy' | 'rename';
}

/** Returns the message that says why the znodes cannot go into `parent`, or null if they can. */
export function describePasteProblem(source: PasteSource, parent: ZnodeCommandTarget): string | null {
  const { t } = useText();
  const { byId } = useConnectionsStore();
  const from = byId.get(source.connectionId);
  const to = byId.get(parent.connectionId);
  if (from === undefined || to === undefined) return t('tree.paste.closed');
  const blocked = (source.kind === 'move' ? [to, from] : [to]).find((side) => !getSourceCapabilities(side).write);
  if (blocked !== undefined) return t('tree.paste.readOnly', { name: blocked.name });
  const problem = findPastePathProblem(source, parent);
  if (problem !== null) return t(`tree.paste.${problem}`);
  return useTreeStore().of(parent.connectionId).getNodeInfo(parent.path).ephemeral ? t('tree.paste.ephemeral') : null;
}

/** A transfer must not wait for a lost connection, because it would write after the user has given up. */
export function describeLostConnection(connectionId: string): string | null {
  return useConnectionsStore().liveSessions.has(connectionId) ? null : useText().t('tree.paste.disconnected');
}

export const describeTransferFailure = (kind: TreeTransfer['kind'], { retrySafe }: Failure): string =>
  useText().t(
    kind === 'rename'
      ? `rename.${retrySafe ? 'failed' : 'unconfirmed'}`
      : `tree.${retrySafe ? 'failed' : 'unconfirmed'}Transfer.${kind}`,
  );

const describeSources = ({ mappings }: TreeTransfer): string =>
  mappings.length === 1
    ? formatZnodePath(mappings[0]?.from ?? '')
    : useText().count('tree.question.selected', mappings.length);

function removeFromClipboard({ kind, sourceConnectionId, mappings }: TreeTransfer): void {
  const held = znodeClipboard.value;
  if (kind === 'copy' || held?.connectionId !== sourceConnectionId) return;
  const paths = new Set(held.paths);
  for (const { from } of mappings) paths.delete(from);
  znodeClipboard.value = paths.size === 0 ? null : { ...held, paths };
}

/** Call this before a write that is not a job. Its result reports the write, offers Undo and selects the new znodes. */
export function prepareToReportTransfer(
  transfer: TreeTransfer,
): (nodes: number, historyPath: string, reset?: ResetCounters) => void {
  const { t, count } = useText();
  const { kind, connectionId, mappings } = transfer;
  const selectResults = prepareToSelectResults(transfer);
  const tabBefore = useWorkbenchStore().activeTab(connectionId);
  const [from = '', to = ''] = [mappings[0]?.from, mappings[0]?.to].map((path = '') =>
    formatZnodeLabel(getZnodeName(path)),
  );
  return (nodes, historyPath, reset) => {
    const text = kind === 'rename' ? t('rename.done', { from, to }) : count(`jobs.job.ended.${kind}`, nodes);
    const notes = reset ? [t('jobs.counters.lower', { paths: formatWarningPaths(reset) })] : [];
    useToastsStore().show(
      [text, ...notes].join(t('common.sentences')),
      'success',
      useUndoToastAction()(connectionId, historyPath, true),
      connectionId,
    );
    removeFromClipboard(transfer);
    // A user who has opened something else in the meantime must not wait for the result.
    const endNavigation = useWorkbenchStore().activeTab(connectionId) === tabBefore ? beginNavigation() : null;
    void selectResults(mappings.map((mapping) => mapping.to)).finally(endNavigation);
  };
}

/** Opens the review of a transfer as one job. */
export function reviewTransfer(transfer: TreeTransfer): void {
  const { connectionId, mappings } = transfer;
  const { work, form } = toReviewedJob(transfer);
  if ((work.mappings?.length ?? 0) > MAX_MAPPED_SUBTREES)
    return useToastsStore().show(useText().t('tree.paste.tooMany', { max: MAX_MAPPED_SUBTREES }), 'info');
  async function finish(jobId: string): Promise<void> {
    // A slow job has opened its own tab by now, which does not mean that the user has moved on.
    const selectResults = prepareToSelectResults(transfer);
    const job = await useJobsStore().waitForEnd(jobId);
    if (job?.state !== 'done') return;
    removeFromClipboard(transfer);
    // The user may have cleared some rows of the review.
    const targets = mappings.slice(0, MAX_ROWS_PER_CALL).map(({ to }) => to);
    const exists = await checkWhichZnodesMayExist(connectionId, targets);
    const hasProblems = job.counts.leave + job.counts.fail > 0 || job.mayMixStates === true;
    await selectResults(
      targets.filter((_path, at) => exists[at]),
      hasProblems,
    );
  }
  // The transfer dialog would accept a new name that is taken.
  let back: DialogRequest | undefined;
  if (form && !mappings.some(isNewName)) back = { kind: 'transfer', ...form };
  else if (form && transfer.kind === 'rename') back = { kind: 'renameNode', connectionId, path: form.path };
  useReviewsStore().open({
    work: withAllDifferences(work),
    ...(back && { goBack: () => useDialogsStore().open(back) }),
    onApplied: (jobId) => void finish(jobId),
  });
}

/**
 * Returns a new name that is in use after all. Its review would offer to overwrite an unrelated znode. A job cannot
 * reserve the name, so a znode that another client creates after this check becomes the job's existing target.
 */
export async function findTakenName(
  { connectionId, sourceConnectionId, mappings }: TreeTransfer,
  signal?: AbortSignal,
): Promise<string | undefined> {
  const paths = mappings.filter(isNewName).map(({ to }) => to);
  if (sourceConnectionId !== connectionId || paths.length === 0 || paths.length > MAX_ROWS_PER_CALL) return undefined;
  const stats = await getBackend().call('tree.stats', { connectionId, paths }, { signal });
  return paths.find((_path, at) => stats[at]?.error !== 'NoNode');
}

interface TransferOptions {
  readonly confirmedNodes?: number;
  /** Called before the outcome is shown, unless a name is taken. */
  readonly onAccepted?: () => void;
  readonly signal?: AbortSignal;
}

/**
 * Makes a transfer, or opens the dialog or review that it needs.
 *
 * @returns The path of a new name that is taken, in which case nothing has happened.
 * @throws ApiError if the transfer fails.
 */
export function startTransfer(transfer: TreeTransfer, options: TransferOptions = {}): Promise<string | undefined> {
  return runTransfer(transfer, options).finally(beginNavigation());
}

/** The backend refuses the call on a read-only connection, so that leads directly to the review, which can allow writes. */
async function requestTransfer(params: CommandParams<'node.transfer'>, signal?: AbortSignal) {
  const { kind, isDragged, connectionId, sourceConnectionId, mappings } = params;
  const { readOnly, environment } = useConnectionsStore().byId.get(connectionId) ?? {};
  if (readOnly) return { kind: 'review' } as const;
  const isProduction = environment === 'production';
  const circumstances = { kind, isDragged, isProduction, isOtherConnection: sourceConnectionId !== connectionId };
  const mayWrite = chooseTransferConfirmation(circumstances) !== 'review';
  const subtrees = mappings.flatMap(({ from, to }) => (kind === 'copy' ? [to] : [from, to]));
  return callWrite('node.transfer', params, mayWrite ? { subtrees } : {}, { signal });
}

async function runTransfer(
  transfer: TreeTransfer,
  { confirmedNodes, onAccepted, signal }: TransferOptions,
): Promise<string | undefined> {
  const dialogs = useDialogsStore();
  const ownDialog = confirmedNodes === undefined ? null : dialogs.current;
  const hasEnteredField = trackFocusChange('*');
  const report = prepareToReportTransfer(transfer);

  const outcome = await requestTransfer(
    { ...transfer, ...(confirmedNodes !== undefined && { confirmedNodes }) },
    signal,
  );

  const taken = outcome.kind === 'review' ? await findTakenName(transfer) : undefined;
  if (taken !== undefined) return taken;

  const isTypingElsewhere = hasEnteredField();
  onAccepted?.();
  if (outcome.kind === 'done') return void report(outcome.nodes, outcome.historyPath, outcome.resetCounters);

  // Nothing has been written, and the user has cancelled in the meantime.
  if ((ownDialog !== null && dialogs.current !== ownDialog) || signal?.aborted) return undefined;
  const ask = (): void => askAboutTransfer(transfer, outcome.kind === 'question' ? outcome.nodes : null);
  if (ownDialog !== null || !(dialogs.isAnyOpen || isTypingElsewhere)) return void ask();

  // A review can overwrite, so it needs a new check for taken names.
  const isReview = outcome.kind === 'review' && transfer.kind !== 'rename';
  postponeTransfer(transfer, isReview ? () => void usePasteStore().start({ ...transfer, isDragged: true }) : ask);
  return undefined;
}

/** Offers `resume` in a notification, because the keys that the user is typing elsewhere would answer a question. */
function postponeTransfer(transfer: TreeTransfer, resume: () => void): void {
  const { t } = useText();
  const toasts = useToastsStore();
  function run(): void {
    if (!hasOpenConnections(transfer)) return toasts.show(t('tree.paste.closed'), 'info');
    const problem = describeLostConnection(transfer.connectionId);
    if (problem !== null) {
      postponeTransfer(transfer, resume);
      return toasts.show(problem, 'info');
    }
    // A dialog returns the focus to where it was, and the result may hide the view in which the user has typed.
    if (!useDialogsStore().isAnyOpen && !useWorkbenchStore().isTreeHidden) useCommandsStore().run('focusTree');
    resume();
  }
  const text = t(`tree.paste.waiting.${transfer.kind}`, { what: describeSources(transfer) });
  const isDisabled = (): boolean => usePasteStore().blocks('pasteNodes', transfer.connectionId);
  toasts.showSticky(text, { label: t('tree.paste.review'), run, isDisabled, holdsWork: true }, transfer.connectionId);
}

const hasOpenConnections = ({ connectionId, sourceConnectionId }: TreeTransfer): boolean =>
  [connectionId, sourceConnectionId].every((id) => useConnectionsStore().byId.has(id));

/** @param nodes The number of znodes to confirm, or null if the transfer needs a review. */
function askAboutTransfer(transfer: TreeTransfer, nodes: number | null): void {
  const { kind, connectionId, mappings } = transfer;
  const dialogs = useDialogsStore();
  const [first] = mappings;
  if (!hasOpenConnections(transfer)) useToastsStore().show(useText().t('tree.paste.closed'), 'info');
  else if (nodes !== null) dialogs.open({ kind: 'confirmTransfer', connectionId, transfer, nodes });
  else if (kind === 'rename' && first)
    dialogs.open({ kind: 'renameNode', connectionId, path: first.from, to: first.to });
  else reviewTransfer(transfer);
}

const isListed = (connectionId: string) => (path: string) =>
  useTreeStore().of(connectionId).model.locate(path) !== null;

function setClipboard(kind: PasteSource['kind'], connectionId: string, paths: readonly string[]): void {
  copyZnodes({ kind, connectionId, paths: findSubtreeRoots(paths) });
}

/** Pastes into `parent`. Pasting a copy onto its original duplicates it. */
async function paste(parent: ZnodeCommandTarget): Promise<void> {
  const store = usePasteStore();
  const source = znodeClipboard.value;
  if (source === null) return;

  const { kind, connectionId, paths } = source;
  const isDuplicate = kind === 'copy' && connectionId === parent.connectionId && paths.has(parent.path);
  // The name field writes nothing by itself, and must be there for the next key.
  const tree = useTreeStore().of(connectionId);
  const asksName = isDuplicate && paths.size === 1 && tree.shownViews.value > 0 && tree.rowOf(parent.path) >= 0;
  if (asksName) void store.duplicate(connectionId, paths);

  const endNavigation = beginNavigation();
  const state = await checkZnodeClipboard();
  if (state === 'replaced') {
    useToastsStore().show(useText().t('tree.paste.replaced'), 'info');
    // This closes the name field.
    if (asksName) useCommandsStore().run('focusTree');
  } else if (!isDuplicate) await store.drop(source, parent, state === 'unknown');
  else if (!asksName) await store.duplicate(connectionId, paths, state === 'unknown');
  endNavigation();
}

export const usePasteStore = defineStore('paste', () => {
  const { t } = useText();
  const toasts = useToastsStore();
  const trees = useTreeStore();
  const nameRequest = shallowRef<NameRequest | null>(null);
  /** The connections with a paste in flight. A second one would only conflict with it. */
  const busy = shallowReactive(new Set<string>());
  const blocks = (command: string, connectionId: string): boolean => command === 'pasteNodes' && busy.has(connectionId);

  onConnectionClosed((connectionId) => {
    if (znodeClipboard.value?.connectionId === connectionId) znodeClipboard.value = null;
    if (nameRequest.value?.connectionId === connectionId) nameRequest.value = null;
  });

  async function start(transfer: TreeTransfer): Promise<void> {
    const { connectionId, mappings } = transfer;
    if (mappings.length === 0) return;
    const problem = busy.has(connectionId) ? t('tree.paste.busy') : describeLostConnection(connectionId);
    if (problem !== null) return toasts.show(problem, 'info', undefined, connectionId);
    busy.add(connectionId);
    try {
      const path = await startTransfer(transfer);
      if (path !== undefined) toasts.show(t('tree.paste.nameTaken', { path }), 'info');
    } catch (error) {
      toasts.showError(describeTransferFailure(transfer.kind, toUiFailure(error)), error, connectionId);
    } finally {
      busy.delete(connectionId);
    }
  }

  /** Asks for the name of one copy in the tree. Several copies get unused names. */
  async function duplicate(connectionId: string, selected: Iterable<string>, asks = false): Promise<void> {
    const paths = [...findSubtreeRoots(selected)];
    const [path] = paths;
    const tree = trees.of(connectionId);
    if (path !== undefined && paths.length === 1 && tree.shownViews.value > 0) {
      if (tree.rowOf(path) < 0) await tree.reveal(path);
      if (tree.rowOf(path) >= 0) return void (nameRequest.value = { kind: 'copy', connectionId, path });
    }
    const mappings = paths.map((from) => ({ from, to: findFreeCopyPath(from, isListed(connectionId)) }));
    await start({ kind: 'copy', connectionId, sourceConnectionId: connectionId, mappings, isDragged: asks });
  }

  /** A production or read-only connection needs the dialog anyway, and so does a znode without a row. */
  function rename({ connectionId, path }: ZnodeCommandTarget): void {
    const tree = trees.of(connectionId);
    const { environment, readOnly } = useConnectionsStore().byId.get(connectionId) ?? {};
    if (environment === 'production' || readOnly || tree.shownViews.value === 0 || tree.rowOf(path) < 0)
      useDialogsStore().open({ kind: 'renameNode', connectionId, path });
    else nameRequest.value = { kind: 'rename', connectionId, path };
  }

  async function drop(source: PasteSource, parent: ZnodeCommandTarget, asks = true): Promise<void> {
    const problem = describePasteProblem(source, parent);
    if (problem === null) await start({ ...planPaste(source, parent, isListed(parent.connectionId)), isDragged: asks });
    else toasts.show(problem, 'info');
  }

  return { nameRequest, blocks, setClipboard, start, duplicate, rename, drop, paste };
});
