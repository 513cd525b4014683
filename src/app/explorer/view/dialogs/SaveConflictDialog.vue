<script setup lang="ts">
/**
 * Compares the original value, the user's edit and the server's current value. It opens after a version conflict on
 * save, or on request. Closing the dialog returns to the edit, so nothing is lost.
 */
import { refDebounced } from '@vueuse/core';
import { computed, defineAsyncComponent, ref, shallowRef, watch } from 'vue';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { reencodeEditedValue, getLayerNames, buildValueDiffSides } from '#app/values/view/layered-value.ts';
import { isEditableLineEnding, encodeUtf8Text, decodeUtf8Text } from '#app/values/view/utf8-text.ts';
import { toTextForSyntaxCheck, useSyntaxCheck } from '#app/values/view/use-syntax-check.ts';
import { toMonacoLanguage } from '#app/values/view/view-mode.ts';
import DiffNotes from '#app/values/view/DiffNotes.vue';
import { useValueDiff, type ValueDiffModel } from '#app/values/view/use-value-diff.ts';
import { formatLikeCompared } from '#app/values/view/value-difference.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { getCurrentNodeData, isSameNodeData, useNodeStore } from '#app/znodes/view/stores/node.ts';
import type { DecodedEditorState } from '#app/znodes/view/stores/decoded-doc.ts';
import { getDraftEncodingError } from '#app/znodes/view/stores/node-doc.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ReviewDialog from '#app/znodes/view/ReviewDialog.vue';
import { toSyntaxProblem, type ReviewProblem } from '#app/znodes/view/review-problem.ts';
import Select from '#app/shared/view/components/base/Select.vue';
import { useValueErrorFormatter } from '#app/values/view/use-value-error-formatter.ts';
import type { ZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { confirmDraft } from '../use-save-node-value.ts';
import { getWriteUnlock } from '#app/connections/view/stores/connections.ts';

const MergeOffer = defineAsyncComponent(() => import('./MergeOffer.vue'));
const CustomFormatStatus = defineAsyncComponent(() => import('#app/values/view/CustomFormatStatus.vue'));
const MonacoDiff = defineAsyncComponent(() => import('#app/values/view/editor/MonacoDiff.vue'));

const { doc, access } = defineProps<{ doc: DecodedEditorState; access: ZnodeEditRestrictions }>();
const { t } = useText();
const { dateTime } = useFormat();
const nodes = useNodeStore();
const saves = useSavesStore();
const editRef = toEditRef('data', doc.connectionId, doc.path);
const toasts = useToastsStore();
const formatFault = useValueErrorFormatter();

const TYPING_PAUSE_MS = 500;
const PAIRS = ['theirsMine', 'baseMine', 'baseTheirs'] as const;
type Pair = (typeof PAIRS)[number];

const pair = ref<Pair>('theirsMine');
const firstVersion = doc.conflict?.stat.version;
const draftLayers = computed(() => doc.draft?.within);
const encodingError = computed(() => getDraftEncodingError(doc));
const size = computed(() => getCurrentNodeData(doc)?.length ?? 0);
/** The user's edit, the original data and the server's current data, each decoded for comparison. */
const sides = computed(() =>
  buildValueDiffSides(
    [getCurrentNodeData(doc), doc.base?.data ?? null, doc.conflict?.data ?? null],
    draftLayers.value && getLayerNames(draftLayers.value),
  ),
);
const mine = computed(() => sides.value[0].data);
const base = computed(() => sides.value[1].data);
/**
 * The encoding layers of the value, such as gzip or Base64. Text that the user types in this dialog is encoded with the
 * same layers.
 */
const decodedLayers = computed(() =>
  encodingError.value === null ? sides.value[0].opened : (draftLayers.value ?? null),
);
const theirsVersion = computed(() => doc.conflict?.stat.version ?? 0);
/**
 * The user's edited value decoded as UTF-8, or null if it is not text. The result includes details that the text editor
 * would lose, such as the byte order mark.
 */
const mineText = computed(() => (mine.value === null ? null : decodeUtf8Text(mine.value)));
/** The diff with the text as it was typed here, so that typing does not format either side again. */
const typed = shallowRef<ValueDiffModel['difference']['value']>();
const myData = computed(() => getCurrentNodeData(doc));
const mySettledData = refDebounced(myData, TYPING_PAUSE_MS);
const diff = useValueDiff(
  () => doc.path,
  () => ({
    values: [
      (pair.value === 'theirsMine' ? doc.conflict : doc.base)?.data ?? null,
      pair.value === 'baseTheirs' ? (doc.conflict?.data ?? null) : (typed.value ? mySettledData : myData).value,
    ],
    layers: draftLayers.value && getLayerNames(draftLayers.value),
    isEditable: pair.value === 'theirsMine',
  }),
  () => isSecretZnode(doc.connectionId, doc.path),
);
const diffKey = computed(() => `${pair.value} ${theirsVersion.value} ${doc.isDecoding}`);
watch(diffKey, () => (typed.value = undefined));
const shown = computed(() => typed.value ?? diff.difference.value);
const baseText = computed(() => toTextForSyntaxCheck(base.value));
/** The original as the diff would show it. It tells who made each change between theirs and mine. */
const shownBase = computed(() =>
  pair.value === 'theirsMine' ? formatLikeCompared(baseText.value, diff.difference.value) : undefined,
);
const editable = computed(
  () =>
    pair.value === 'theirsMine' &&
    decodedLayers.value !== null &&
    shown.value.mode !== 'hex' &&
    mineText.value !== null &&
    isEditableLineEnding(mineText.value.lineEnding),
);
const { problem } = useSyntaxCheck(
  () => mineText.value && { text: mineText.value.text, previous: baseText.value, path: doc.path },
);
const isSameData = computed(() => isSameNodeData(getCurrentNodeData(doc), doc.conflict?.data ?? null));

/** Typing in the right pane updates the user's edit. */
function onEdit(text: string): void {
  if (!editable.value || decodedLayers.value === null) return;
  typed.value = { ...shown.value, texts: [shown.value.texts[0], text] };
  const content = encodeUtf8Text(shown.value.restoreLayout?.(text) ?? text, mineText.value?.bom ?? false);
  const { data, edit } = reencodeEditedValue(decodedLayers.value, content);
  nodes.edit(doc.connectionId, doc.path, data, edit);
}

function describeSide(side: 0 | 1 | 2): string {
  const { data, chain } = sides.value[side];
  return data?.length ? chain && `, ${chain}` : ` ${t(`node.conflict.nulls.${data ? 'empty' : 'null'}`)}`;
}
const baseLabel = computed(() => t('node.conflict.base', { version: doc.base?.stat.version ?? '' }) + describeSide(1));
const theirsLabel = computed(() => t('node.conflict.theirs', { version: theirsVersion.value }) + describeSide(2));
const originalLabel = computed(() => (pair.value === 'theirsMine' ? theirsLabel.value : baseLabel.value));
const modifiedLabel = computed(() =>
  pair.value === 'baseTheirs' ? theirsLabel.value : t('node.conflict.mine') + describeSide(0),
);
const tooLarge = computed(() => size.value > access.maxDataBytes);
const note = computed(() => {
  if (isSameData.value) return t('node.conflict.same');
  if (shown.value.mode === 'hex') return t('node.conflict.asHex');
  return editable.value ? t('node.conflict.editable') : '';
});

let isOverwriting = false;

/** Withdraws this dialog's save, or says that it is too late. */
function cancel(): void {
  if (isOverwriting) saves.withdraw(editRef);
  nodes.keepEditing(doc.connectionId, doc.path);
}

/** The store closes the dialog when the conflict is resolved. */
async function overwrite(closed: AbortSignal): Promise<false> {
  flushPendingEdits();
  const draft = nodes.doc(doc.connectionId, doc.path)?.draft;
  if (!draft || !(await confirmDraft(doc, draft))) return false;
  isOverwriting = true;
  const isSaved = await nodes.overwrite(doc.connectionId, doc.path, { isShown: () => !closed.aborted });
  isOverwriting = false;
  if (isSaved) {
    const version = nodes.doc(doc.connectionId, doc.path)?.base?.stat.version ?? '';
    toasts.show(t('node.data.saved', { path: doc.path, version }), 'success', undefined, doc.connectionId);
  }
  return false;
}

const hasChangedAgain = ref<boolean>(false);
watch(theirsVersion, (version) => {
  hasChangedAgain.value = version !== firstVersion;
});

const problems = computed(() => {
  const text = hasChangedAgain.value
    ? t('node.conflict.again', { theirs: theirsVersion.value })
    : t('node.conflict.text', {
        base: doc.base?.stat.version ?? '',
        theirs: theirsVersion.value,
        time: dateTime(Number(doc.conflict?.stat.mtime ?? 0n)),
      });
  const found: ReviewProblem[] = [{ severity: 'warning', text }];
  if (tooLarge.value) {
    const over = size.value - access.maxDataBytes;
    const limit = access.juteMaxBuffer;
    const params = { size: size.value, over, limit, needed: limit + over };
    found.push({ severity: 'error', text: t('node.data.tooLarge', params) });
  }
  if (encodingError.value)
    found.push({ severity: 'error', text: joinText(formatFault(encodingError.value), t('value.unwritable')) });
  if (problem.value?.isNew) found.push(toSyntaxProblem(problem.value));
  return found;
});
</script>

<template>
  <ReviewDialog
    is-quiet
    ignores-enter
    :title="t('node.conflict.title', { name: formatZnodeLabel(getZnodeName(doc.path)) || '/' })"
    :submit="t('node.conflict.overwrite', { version: theirsVersion })"
    :problems="problems"
    :unlock="getWriteUnlock(doc.connectionId)"
    :action="overwrite"
    :disabled="!access.canSubmit || tooLarge || encodingError !== null || doc.isDecoding"
    :busy="saves.isSaving(editRef)"
    :failure="saves.getFailure(editRef)"
    :failure-title="({ retrySafe }) => t(retrySafe ? 'node.banner.saveFailed' : 'node.banner.saveUnconfirmed')"
    @close="cancel"
  >
    <template #problems>
      <CustomFormatStatus
        v-if="doc.format"
        :name="doc.format.name"
        :is-decoding="doc.isDecoding"
        :failure="doc.decodeFailure"
      />
      <MergeOffer
        v-if="doc.base && doc.conflict && !doc.isDecoding && !doc.decodeFailure && !saves.isSaving(editRef)"
        :path="doc.path"
        :sides="[doc.base.data, getCurrentNodeData(doc), doc.conflict.data]"
        :within="draftLayers"
        :is-secret="isSecretZnode(doc.connectionId, doc.path)"
        @merge="nodes.rebase(doc.connectionId, doc.path, $event)"
      />
    </template>
    <template #tools>
      <Select
        v-model="pair"
        class="pair"
        hide-label
        size="small"
        :label="t('node.conflict.pair')"
        :options="PAIRS.map((value) => ({ value, label: t(`node.conflict.pairs.${value}`) }))"
      />
      <span class="note">{{ note }}</span>
    </template>
    <div class="frame conflict-frame">
      <MonacoDiff
        :key="diffKey"
        :modified="shown.texts[1]"
        class="diff"
        :hidden-secrets="diff.secrets.forEditor.value"
        :original="shown.texts[0]"
        :base="shownBase"
        :language="toMonacoLanguage(shown.mode)"
        :read-only="!editable"
        :original-label="originalLabel"
        :modified-label="modifiedLabel"
        @update:modified="onEdit"
      />
    </div>
    <template #notes><DiffNotes :diff="diff" /></template>
    <template #aside>
      <Button @click="nodes.takeTheirs(doc.connectionId, doc.path)">{{ t('node.conflict.takeTheirs') }}</Button>
    </template>
  </ReviewDialog>
</template>

<style scoped>
.pair {
  width: 220px;
}

.note {
  color: var(--text-faint);
  font-size: var(--text-sm);
}

/* Notices arrive late, such as the merge's result. They take their room from the diff, so that no button moves. */
:global(.review-layout:has(.conflict-frame)) {
  height: calc(min(460px, 52vh) + 116px);
}

.frame {
  height: 100vh;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

.diff {
  height: 100%;
}
</style>
