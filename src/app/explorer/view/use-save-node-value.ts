/** Saves the edited value of a znode, after a review where one is required. */

import { until } from '@vueuse/core';
import { computed, ref, watch, type Ref } from 'vue';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { hasUnsavedData, useNodeStore, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { getDraftEncodingError, type NodeDraft } from '../../znodes/view/stores/node-doc.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useUndoToastAction } from '../../jobs/view/use-undo-toast-action.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import type { SyntaxCheck } from '../../values/view/use-syntax-check.ts';
import type { ValueEditorModel } from './use-value-editor-model.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';
import { confirmIntroducedMask, describeIntroducedMask } from '../../values/view/confirm-introduced-mask.ts';
import { confirmUnencoded, describeUnencoded } from '../../values/view/confirm-unencoded.ts';
import { getLayerNames } from '../../values/view/layered-value.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';

interface SaveValueOptions {
  /**
   * The znode's editor state. It must come directly from the store, because a component prop is updated only at the
   * next render.
   */
  readonly doc: Readonly<Ref<NodeEditorState>>;
  readonly access: () => ZnodeEditRestrictions;
  readonly view: ValueEditorModel;
  readonly tooLarge: Readonly<Ref<boolean>>;
  readonly syntax: SyntaxCheck;
  readonly isShown: Readonly<Ref<boolean>>;
}

const toChange = ({ path, base }: NodeEditorState, { data, within }: NodeDraft) => ({
  path,
  before: base?.data ?? null,
  after: data,
  layers: within && getLayerNames(within),
});

/**
 * Resolves with whether a draft may be saved, after a question if it contains a pasted mask or bypasses a custom
 * format. If the draft has a format, the state must be decoded.
 */
export const confirmDraft = async (doc: NodeEditorState, draft: NodeDraft): Promise<boolean> =>
  (await confirmIntroducedMask([toChange(doc, draft)])) &&
  confirmUnencoded(doc.connectionId, [{ ...draft, path: doc.path }]);

/** Returns what `confirmDraft` would ask about. */
export function listDraftWarnings(doc: NodeEditorState): string[] {
  const { connectionId, path, draft } = doc;
  if (draft === null) return [];
  return [describeIntroducedMask([toChange(doc, draft)]), describeUnencoded(connectionId, [{ ...draft, path }])].filter(
    (text) => text !== undefined,
  );
}

const hasWritableDraft = (doc: NodeEditorState): boolean =>
  hasUnsavedData(doc) && getDraftEncodingError(doc) === null && !doc.gone;

export function useSaveNodeValue({ doc, access, view, tooLarge, syntax, isShown }: SaveValueOptions) {
  const { t } = useText();
  const nodes = useNodeStore();
  const toasts = useToastsStore();
  const undoAction = useUndoToastAction();
  const saves = useSavesStore();
  const { connectionId, path } = doc.value;
  const isSaving = computed(() => saves.isSaving(toEditRef('data', connectionId, path)));
  const isValid = computed(() => hasWritableDraft(doc.value) && !tooLarge.value);
  const canSave = computed(() => isValid.value && access().canSubmit);

  /** Counts the requests to save, and the discarded edits. Either makes a request that is being checked obsolete. */
  let requestCount = 0;
  watch(
    () => doc.value.draft === null,
    () => requestCount++,
    { flush: 'sync' },
  );

  /** Whether the review dialog is open and waiting for confirmation. */
  const reviewing = ref<boolean>(false);

  /** The number of saves in progress, including their syntax check, which can take seconds for a large value. */
  const busyCount = ref<number>(0);

  /**
   * Saves the value as it is now. A review opens first on a production or read-only connection, or if the edit causes a
   * syntax error. If another client has changed the znode, the conflict is shown instead.
   */
  async function save(): Promise<void> {
    flushPendingEdits();
    const { draft, theirs } = doc.value;
    if (reviewing.value || draft === null) return;
    const request = ++requestCount;
    // The store refuses this request and says why. It also withdraws an older save that has not been sent.
    if (!access().canSubmit) return void nodes.save(connectionId, path, { isShown: () => isShown.value });
    if (access().readOnly && theirs !== null) return void nodes.compare(connectionId, path);
    busyCount.value++;
    // A running save may be about to overwrite the other client's change.
    const needsReview =
      (theirs === null || isSaving.value) && (access().production || access().readOnly || (await syntax.isBrokenNow()));
    if (request === requestCount) await (needsReview ? review() : write(draft));
    busyCount.value--;
  }

  /** Shows the edit as a diff. The user can save from that dialog. */
  async function review(): Promise<void> {
    // The diff must show the value that it replaces, which a running save is about to change.
    await until(isSaving).toBe(false);
    flushPendingEdits();
    await Promise.all([syntax.checkNow(), useCustomFormatsStore().whenLoaded()]);
    reviewing.value = isValid.value && doc.value.conflict === null;
  }

  async function write(draft = doc.value.draft): Promise<void> {
    const isConfirmed = draft !== null && isValid.value && (reviewing.value || (await confirmDraft(doc.value, draft)));
    reviewing.value = false;
    if (isConfirmed && (await nodes.save(connectionId, path, { draft, isShown: () => isShown.value }))) {
      // After saving, detect the value's format again. Skip this if the editor shows JSON that it has formatted, or if
      // the text has a syntax error. Switching the editor then would stop a corrected text from being saved as minified
      // JSON.
      if (!view.canEditFormatted.value && syntax.problem.value === null) view.detectAgain();
      const version = nodes.doc(connectionId, path)?.base?.stat.version ?? '';
      toasts.show(t('node.data.saved', { path, version }), 'success', undoAction(connectionId, path), connectionId);
    }
  }

  const isBusy = computed(() => isSaving.value || busyCount.value > 0);
  return { canSave, isBusy, reviewing, review, save, write };
}
