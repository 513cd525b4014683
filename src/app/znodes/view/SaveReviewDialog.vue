<script setup lang="ts">
/**
 * The one question before a value or an ACL is saved: it has the diff and the warnings, and allows writes if necessary.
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
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import type { WriteUnlock } from '../../shared/view/components/base/write-unlock.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';

const {
  before,
  after,
  layers = undefined,
  problem = null,
  isSecret = false,
  showsSecrets = false,
  warnings = [],
  isRisky = false,
  unlock = undefined,
} = defineProps<{
  title: string;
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
  /** Whether the default slot has a warning. */
  isRisky?: boolean;
  unlock?: WriteUnlock | undefined;
}>();
const emit = defineEmits<{ save: []; back: [] }>();
const { t } = useText();
const isBroken = computed(() => problem?.isNew === true || warnings.length > 0 || isRisky);
const savesOnEnter = computed(() => !isBroken.value && unlock === undefined);
const saveLabel = computed(() => t(isBroken.value ? 'review.saveAnyway' : 'review.save'));
const { busy, failure, attempt } = useRequest();

async function save(): Promise<void> {
  if (unlock === undefined || (await attempt(unlock.run))) emit('save');
}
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
  <Dialog persistent :width="960" :title="title" :note="unlock?.note" @close="emit('back')">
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
    <DiffNotes :diff="diff" />
    <slot />
    <p v-for="warning in warnings" :key="warning" class="problem" role="alert">{{ warning }}</p>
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
    <ErrorNote v-if="failure" :failure="failure" :title="t('connection.permit.failed')" />
    <template #footer>
      <Button data-cancel :data-first="savesOnEnter ? undefined : ''" @click="emit('back')">{{
        t('review.back')
      }}</Button>
      <!-- If the permission ends during the review, the key takes the focus from this button. -->
      <Button
        :key="String(!unlock)"
        :data-first="savesOnEnter ? '' : undefined"
        :variant="isBroken ? 'danger' : 'primary'"
        :busy="busy"
        @click="save"
      >
        {{ unlock?.extendLabel(saveLabel) ?? saveLabel }}
      </Button>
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
