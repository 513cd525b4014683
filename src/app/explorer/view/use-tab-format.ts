/** Selects the custom format of a znode's tab, and provides the decoded state that its Data tab shows and edits. */

import { computed, watch, type Ref } from 'vue';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import {
  applyFormat,
  dropFailedDecodings,
  toDecodedState,
  type DecodedEditorState,
} from '../../znodes/view/stores/decoded-doc.ts';
import { useNodeStore, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { useEditorDecoder } from '../../znodes/view/use-editor-decoder.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';

export type TabFormat = ReturnType<typeof useTabFormat>;
type ReadonlyRef<T> = Readonly<Ref<T>>;

/** While a newer value is being decoded, the latest result is on screen. Before the first result, there is no base. */
function useDecodedState(stored: ReadonlyRef<NodeEditorState>) {
  const formats = useCustomFormatsStore();
  return computed<DecodedEditorState>((previous) => {
    if (formats.isLoading && stored.value.draft === null) return { ...stored.value, base: null };
    const doc = toDecodedState(stored.value);
    if (doc.isDecoding !== true || doc.draft !== null) return doc;
    const isKept = previous?.draft === null && previous.format?.decoderKey === doc.format?.decoderKey;
    if (!isKept) return { ...doc, base: null };
    // A znode can change faster than it is decoded, so that every result is outdated when it arrives.
    const late = doc.format?.decodings.find((each) => !previous.format?.decodings.includes(each));
    if (late === undefined)
      return { ...doc, base: previous.base, refreshes: previous.refreshes, decodeFailure: previous.decodeFailure };
    const base = doc.base && { ...doc.base, data: late.failure ? late.stored : late.data };
    return { ...doc, base, refreshes: doc.refreshes - 1, decodeFailure: late.failure ?? undefined };
  });
}

function findLockReason({ draft, format, isDecoding, decodeFailure }: DecodedEditorState, canEncode: boolean) {
  if (format === undefined || draft !== null) return null;
  if (decodeFailure) return 'failedLocked';
  if (isDecoding) return 'decoding';
  return canEncode ? null : 'noEncoder';
}

/** @param isShown Whether the value is on screen. No command runs otherwise. */
export function useTabFormat(
  stored: ReadonlyRef<NodeEditorState>,
  storedAccess: ReadonlyRef<ZnodeEditRestrictions>,
  isShown: () => boolean,
) {
  const { t } = useText();
  const nodes = useNodeStore();
  const formats = useCustomFormatsStore();
  const { connectionId, path } = stored.value;
  /** The definition of the format that the editor uses, or is about to use. */
  const definition = computed(() => {
    const { draft, format, chosenFormatId } = stored.value;
    return draft === null ? formats.find(connectionId, path, chosenFormatId) : formats.get(connectionId, format?.id);
  });
  function updateFormat(): void {
    if (applyFormat(stored.value, definition.value) === stored.value) return;
    // Text that was typed a moment ago must become a draft of the format that it was typed in.
    flushPendingEdits();
    nodes.change(connectionId, path, (doc) => applyFormat(doc, definition.value));
  }
  watch([definition, () => stored.value.format, () => stored.value.draft === null], updateFormat, { immediate: true });
  useEditorDecoder(() => (isShown() ? stored.value : null), 'conflict');

  const doc = useDecodedState(stored);
  const formatName = computed(() => doc.value.format?.name);
  const lockReason = computed(() => findLockReason(doc.value, definition.value?.encoder != null));
  const access = computed<ZnodeEditRestrictions>(() => {
    const name = formatName.value;
    if (name === undefined) return storedAccess.value;
    // The size limit applies to the encoded bytes, which only the save knows.
    const unlimited = { ...storedAccess.value, maxDataBytes: Number.POSITIVE_INFINITY };
    if (lockReason.value === null || !unlimited.canEdit) return unlimited;
    const readOnlyReason = t(`value.custom.${lockReason.value}`, { name });
    return { ...unlimited, readOnly: true, canWrite: false, canEdit: false, canSubmit: false, readOnlyReason };
  });

  return {
    doc,
    access,
    definition,
    all: computed(() => formats.list(connectionId)),
    /** The format whose paths include this znode, even if it is switched off. */
    applicable: computed(() => formats.find(connectionId, path)),
    /** Chooses a format, or none, until the tab is closed. */
    choose(chosenFormatId: string | null): void {
      flushPendingEdits();
      if (stored.value.draft !== null) return useToastsStore().show(t('value.custom.editedLocked'), 'info');
      nodes.change(connectionId, path, (now) => ({ ...now, chosenFormatId }));
      updateFormat();
    },
    /** Whether the znode's format is unknown. */
    isUnknown: computed(() => formats.failure !== null),
    retry: () => nodes.change(connectionId, path, dropFailedDecodings),
    openDialog(): void {
      const { base, format } = stored.value;
      useDialogsStore().open({
        kind: 'customFormats',
        connectionId,
        path,
        data: base?.data ?? null,
        formatId: format?.id,
      });
    },
  };
}
