<script setup lang="ts">
/**
 * Shows the changes to a znode's value for review before they are saved. The dialog opens on a production connection,
 * or if the value has a syntax error. Enter saves, unless the edit has caused that error. The dialog does not read the
 * znode again, so the save still expects the version on which the edit is based.
 */
import { computed } from 'vue';
import type { ValueLayerName } from '#core/values/layers.ts';
import type { DisplayedSyntaxError } from '#app/values/view/use-syntax-check.ts';
import DiffFrame from '#app/values/view/DiffFrame.vue';
import DiffNotes from '#app/values/view/DiffNotes.vue';
import { useValueDiff } from '#app/values/view/use-value-diff.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';

const {
  before,
  after,
  layers = undefined,
  problem = null,
  isSecret = false,
  showsSecrets = false,
  warning = undefined,
} = defineProps<{
  title: string;
  connectionName: string;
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
  /** Replaces the description, and makes going back the default. */
  warning?: string | undefined;
}>();
const emit = defineEmits<{ save: []; back: [] }>();
const { t } = useText();
const isBroken = computed(() => problem?.isNew === true || warning !== undefined);
const LINE_HEIGHT_PX = 20;
const WRAPPED_LINE_LENGTH = 40;
/** The height of the diff's labels, padding and scroll bar. */
const EXTRA_HEIGHT_PX = 56;

/** The values are captured when the dialog opens, so that the diff does not change while the user reviews it. */
const input = { values: [before, after], layers } as const;
const diff = useValueDiff(
  () => '',
  () => input,
  () => isSecret,
);
diff.secrets.revealed.value = showsSecrets;
const { texts, sides } = diff.difference.value;
const [old, next] = sides;
const countRows = (text: string): number =>
  text.split('\n', 100).reduce((rows, { length }) => rows + 1 + Math.floor(length / WRAPPED_LINE_LENGTH), 0);
const height = `min(${Math.max(...texts.map(countRows)) * LINE_HEIGHT_PX + EXTRA_HEIGHT_PX}px, 48vh)`;
</script>

<template>
  <Dialog
    persistent
    :width="960"
    :title="title"
    :description="warning ?? t('review.text', { connection: connectionName })"
    @close="emit('back')"
  >
    <!--
      Enter presses the default button even while the diff editor has the focus. The editor is read-only, so it does not need
      that key.
    -->
    <DiffFrame
      :style="{ height }"
      :diff="diff"
      :before-label="beforeLabel"
      :after-label="afterLabel"
      @keydown.enter.capture.prevent.stop="isBroken ? emit('back') : emit('save')"
    />
    <DiffNotes :diff="diff" />
    <p v-if="problem" class="problem" role="alert">
      {{ problem.key === 'unchecked' ? problem.text : t('review.problem', { problem: problem.text }) }}
    </p>
    <p v-if="old.chain !== next.chain" class="problem">
      {{ t('value.layersChange', { from: old.chain || t('value.noLayers'), to: next.chain || t('value.noLayers') }) }}
    </p>
    <p v-else-if="old.chain" class="note">{{ t('value.within', { layers: old.chain }) }}</p>
    <p v-if="!before?.length && !after?.length" class="note">
      {{ t(after === null ? 'review.nothing.toNull' : 'review.nothing.toEmpty') }}
    </p>
    <HistorySpaceWarning :bytes="estimateUndoBytes(1, before?.length)" />
    <template #footer>
      <template v-if="isBroken">
        <Button @click="emit('save')">{{ t('review.saveAnyway') }}</Button>
        <Button data-first variant="primary" @click="emit('back')">{{ t('review.back') }}</Button>
      </template>
      <template v-else>
        <Button data-cancel @click="emit('back')">{{ t('review.back') }}</Button>
        <Button data-first variant="primary" @click="emit('save')">{{ t('review.save') }}</Button>
      </template>
    </template>
  </Dialog>
</template>

<style scoped>
.problem {
  margin-top: var(--s-2);
  color: var(--warning);
  font-weight: var(--weight-medium);
}

.note {
  margin-top: var(--s-2);
}
</style>
