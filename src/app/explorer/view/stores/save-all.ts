/** Saves the edited values of several editors as one change. */

import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { splitIntoTransactions } from '#app/writes/core/transactions.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import type { BulkWriteOutcome } from '#app/znodes/contract/value-writes.ts';
import { toEditKey, toEditRef, type EditRef, type SaveResult } from '#app/znodes/core/save-state.ts';
import { toDecodedState } from '#app/znodes/view/stores/decoded-doc.ts';
import { toStoredData } from '#app/znodes/view/stores/node-writing.ts';
import { dropUnchangedDraft, isSameNodeData } from '#app/znodes/view/stores/node-doc.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { createNotSentError, useSavesStore, type SaveContext } from '#app/znodes/view/stores/saves.ts';
import { descendantEditorProviders, type ValueEdit, type ValueEditor, type WrittenValues } from './value-edits.ts';

function createDataEditor({ connectionId, path }: TabRef): ValueEditor {
  const nodes = useNodeStore();
  const edit = toEditRef('data', connectionId, path);
  return {
    list() {
      const stored = nodes.doc(connectionId, path);
      const doc = stored && toDecodedState(stored);
      if (!doc?.base || !doc.draft) return [];
      return [{ ...edit, ...doc.draft, before: doc.base, theirs: doc.gone ? null : (doc.theirs ?? undefined) }];
    },
    isEdited: () => nodes.isNodeDirty(connectionId, path),
    async check() {
      // The review shows the conflict instead, with the latest value.
      nodes.change(connectionId, path, (doc) => ({ ...doc, conflict: null }));
      await nodes.refresh(connectionId, path);
    },
    discard: () => nodes.takeTheirs(connectionId, path),
    rebase: (_path, { data, within }) => nodes.rebase(connectionId, path, { data, within }),
    async follow(writing) {
      const subscription = nodes.subscriptionOf(connectionId, path);
      await subscription?.write([path], async () => {
        const written = (await writing).get(path);
        if (written === undefined || nodes.subscriptionOf(connectionId, path) !== subscription) return;
        flushPendingEdits();
        nodes.change(connectionId, path, (doc) => {
          const base = doc.base && { ...doc.base, ...written };
          return { ...doc, base, theirs: null, isMoved: true, isProvisional: true };
        });
      });
    },
    settle() {
      if (useSavesStore().isSettled(edit)) nodes.change(connectionId, path, dropUnchangedDraft);
    },
  };
}

/** Returns the editors that have edits. With `root`, these are only the editors of that tab's descendants. */
export function listValueEditors(connectionId: string, root?: string): ValueEditor[] {
  const providers = [...(root === undefined ? [createDataEditor] : []), ...descendantEditorProviders.items];
  const tabs = root === undefined ? useWorkbenchStore().tabsOf(connectionId) : [{ connectionId, path: root }];
  return tabs.flatMap((tab) => providers.map((create) => create(tab))).filter(({ list }) => list().length > 0);
}

/** An edit also counts as written if the server already had its value, as it does after a lost reply. */
function listWritten(edits: readonly ValueEdit[], { written, changed }: BulkWriteOutcome): WrittenValues {
  const currentByPath = new Map(changed.map(({ path, current }) => [path, current]));
  return new Map(
    edits.flatMap(({ path, data, before: { stat } }, index): [string, ValueEdit['before']][] => {
      if (index < written)
        return [[path, { data, stat: { ...stat, version: stat.version + 1, dataLength: data?.length ?? 0 } }]];
      const current = currentByPath.get(path);
      return current && isSameNodeData(current.data, data) ? [[path, current]] : [];
    }),
  );
}

function toSaveResult(unwritten: readonly ValueEdit[], outcome: BulkWriteOutcome): SaveResult {
  if (unwritten.length === 0) return { status: 'saved' };
  const failure = outcome.refused ?? outcome.stopped;
  const paths = new Set(outcome.unconfirmed ?? outcome.changed.map(({ path }) => path));
  const affected = unwritten.filter(({ path }) => paths.has(path));
  const keys = (affected.length > 0 ? affected : unwritten).map(toEditKey);
  const scope = { keys, isPartial: outcome.written > 0 };
  return failure
    ? { ...scope, status: outcome.unconfirmed ? 'unknown' : 'failed', failure }
    : { ...scope, status: 'conflict' };
}

export const countTransactions = (edits: readonly ValueEdit[], juteMaxBuffer: number): number =>
  splitIntoTransactions(
    edits.map(({ path, data }) => ({ action: 'setData', path, data })),
    juteMaxBuffer,
  ).length;

/** Returns the edits with the bytes to write, or null if the user has cancelled the save. @throws ApiError */
async function encodeEdits(connectionId: string, edits: readonly ValueEdit[], signal: AbortSignal) {
  const encoded: ValueEdit[] = [];
  for (const edit of edits) {
    const stored = await toStoredData(useNodeStore(), edit, edit, signal);
    if (stored === null) return null;
    encoded.push({ ...edit, data: stored.data });
  }
  // The review has told the user whether the values change together, based on their decoded sizes.
  const limit = useConnectionsStore().byId.get(connectionId)?.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER;
  if (countTransactions(encoded, limit) > countTransactions(edits, limit))
    throw createNotSentError(useText().t('value.custom.tooLargeTogether'));
  return encoded;
}

/**
 * Writes exactly these edits. The saves store holds any problem.
 *
 * @returns The number of values that the user's saves have written, and the path under which History lists them.
 */
export async function saveValues(
  connectionId: string,
  rows: readonly { readonly edit: ValueEdit; readonly editor: ValueEditor }[],
  isShown: () => boolean,
): Promise<{ written: number; path: string }> {
  const edits = rows.map(({ edit }) => edit);
  const editorByKey = new Map(rows.map(({ edit, editor }) => [toEditKey(edit), editor]));
  const editors = [...new Set(editorByKey.values())];
  const saves = useSavesStore();
  const unconfirmed = edits.filter(saves.isUnknown);
  let summary = { written: 0, path: '/' };

  async function write({ saveId, signal }: SaveContext): Promise<SaveResult> {
    const encoded = await encodeEdits(connectionId, edits, signal);
    if (encoded === null) return { status: 'withdrawn' };

    const changes = encoded.map(({ path, data, before }) => {
      const { version, czxid, ctime } = before.stat;
      return { path, data, version, shown: { czxid, ctime } };
    });
    const znodes = changes.map(({ path }) => path);
    const calling = callWrite('node.writeValues', { connectionId, changes, saveId }, { znodes }, { signal });
    const writing = calling.then(
      (outcome) => listWritten(encoded, outcome),
      (): WrittenValues => new Map(),
    );

    await Promise.all(editors.map(({ follow }) => follow(writing)));
    const [outcome, written] = await Promise.all([calling, writing]);

    // Any other value that the server already had is another client's work, which History cannot undo.
    const own = new Set([...edits.slice(0, outcome.written), ...unconfirmed.filter(({ path }) => written.has(path))]);
    summary = { written: own.size, path: outcome.path };
    if (outcome.changed.length > 0) await Promise.allSettled(editors.map(({ check }) => check()));
    return toSaveResult(
      edits.filter(({ path }) => !written.has(path)),
      outcome,
    );
  }

  function settle(): void {
    flushPendingEdits();
    for (const editor of editors) editor.settle();
  }

  const isEdited = (edit: EditRef): boolean => editorByKey.get(toEditKey(edit))?.isEdited(edit.path) === true;
  await saves.run({ connectionId, edits, write, settle, isEdited, isShown });
  return summary;
}
