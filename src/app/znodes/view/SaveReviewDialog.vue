<script setup lang="ts">
/**
 * The one question before a value is saved: it has the diff and the warnings, and allows writes if necessary.
 * Enter saves only if there is no warning and writes are allowed. The dialog does not read the znode again, so the save
 * still expects the version on which the edit is based.
 */
import { computed } from 'vue';
import type { ValueLayerName } from '#core/values/layers.ts';
import type { DisplayedSyntaxError } from '#app/values/view/use-syntax-check.ts';
import DiffFrame from '#app/values/view/DiffFrame.vue';
import DiffNotes from '#app/values/view/DiffNotes.vue';
import { useValueDiff } from '#app/values/view/use-value-diff.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import type { WriteUnlock } from '../../shared/view/components/base/write-unlock.ts';
import ReviewDialog from './ReviewDialog.vue';
import { toSyntaxProblem, type ReviewProblem } from './review-problem.ts';

const {
  path,
  before,
  after,
  layers = undefined,
  problem = null,
  isSecret = false,
  showsSecrets = false,
  warnings = [],
  unlock = undefined,
} = defineProps<{
  title: string;
  path: string;
  before: Uint8Array | null;
  after: Uint8Array | null;
  /** The encodings and compressions, such as base64 and gzip, that were decoded to edit the value. */
  layers?: readonly ValueLayerName[] | undefined;
  /** Whether the whole value is a secret. */
  isSecret?: boolean;
  showsSecrets?: boolean;
  beforeLabel: string;
  afterLabel: string;
  /** The syntax error in the new value, if there is one. It does not prevent saving. */
  problem?: DisplayedSyntaxError | null | undefined;
  warnings?: readonly string[];
  unlock?: WriteUnlock | undefined;
}>();
const emit = defineEmits<{ save: []; back: [] }>();
const { t } = useText();
const isBroken = computed(() => problem?.isNew === true || warnings.length > 0);
const savesOnEnter = computed(() => !isBroken.value && unlock === undefined);

/** The parent closes the dialog. */
function save(): false {
  emit('save');
  return false;
}

const LINE_HEIGHT_PX = 20;
const WRAPPED_LINE_LENGTH = 40;
/** The height of the diff's labels, padding and scroll bar. */
const EXTRA_HEIGHT_PX = 56;

/** The values are captured when the dialog opens, so that the diff does not change while the user reviews it. */
const input = { values: [before, after], layers } as const;
const diff = useValueDiff(
  () => path,
  () => input,
  () => isSecret,
);
diff.secrets.revealed.value = showsSecrets;
const { texts, sides } = diff.difference.value;
const [old, next] = sides;
const countRows = (text: string): number =>
  text.split('\n', 100).reduce((rows, { length }) => rows + 1 + Math.floor(length / WRAPPED_LINE_LENGTH), 0);
const height = `min(${Math.max(...texts.map(countRows)) * LINE_HEIGHT_PX + EXTRA_HEIGHT_PX}px, 48vh)`;

const problems = computed(() => {
  const found = warnings.map((text): ReviewProblem => ({ severity: 'warning', text }));
  if (problem) found.push(toSyntaxProblem(problem));
  const from = old.chain || t('value.noLayers');
  const to = next.chain || t('value.noLayers');
  if (from !== to) found.push({ severity: 'info', text: t('value.layersChange', { from, to }) });
  return found;
});
</script>

<template>
  <ReviewDialog
    is-default
    :title="title"
    :problems="problems"
    :submit="t(isBroken ? 'review.saveAnyway' : 'review.save')"
    :danger="isBroken"
    :has-warning="!savesOnEnter"
    :unlock="unlock"
    :action="save"
    :failure-title="t('connection.permit.failed')"
    @close="emit('back')"
  >
    <template #problems><HistorySpaceWarning :bytes="estimateUndoBytes(1, before?.length)" /></template>
    <!--
      Enter presses the default button even while the diff editor has the focus. The editor is read-only, so it does not need
      that key.
    -->
    <DiffFrame
      :style="{ height }"
      :diff="diff"
      :before-label="beforeLabel"
      :after-label="afterLabel"
      @keydown.enter.capture.prevent.stop="savesOnEnter ? emit('save') : emit('back')"
    />
    <template #notes>
      <DiffNotes :diff="diff" />
      <p v-if="old.chain && old.chain === next.chain">{{ t('value.within', { layers: old.chain }) }}</p>
      <p v-if="!before?.length && !after?.length">
        {{ t(after === null ? 'review.nothing.toNull' : 'review.nothing.toEmpty') }}
      </p>
    </template>
  </ReviewDialog>
</template>
