<script setup lang="ts">
/**
 * The status bar below the data editor, with the value's format, any syntax error, the cursor position and the size.
 */
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { ZnodeValueBytes } from '../../znodes/view/stores/node.ts';
import Tooltip from '../../shared/view/components/base/Tooltip.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import type { DisplayedSyntaxError } from '../../values/view/use-syntax-check.ts';
import type { ValueEditorModel } from './use-value-editor-model.ts';

const NEAR_LIMIT_FRACTION = 0.8;

const { view, data, access, encoding } = defineProps<{
  view: ValueEditorModel;
  data: ZnodeValueBytes;
  access: ZnodeEditRestrictions;
  /** The name of the text encoding, or null for UTF-8. */
  encoding: string | null;
  cursor: string;
  tooLarge: boolean;
  problem: DisplayedSyntaxError | null;
  /** A hint on how to leave the editor with the keyboard. It is empty while the editor does not have the focus. */
  exitHint: string;
}>();
const emit = defineEmits<{ goTo: [line: number, column: number] }>();
const { t } = useText();
const { number, bytes } = useFormat();

const formatLabels = computed(() => {
  const { kind } = view.detected.value;
  if (data === null) return [t('node.data.kinds.null')];
  if (data.length === 0) return [t('node.data.kinds.empty')];
  const name = t(`node.data.kinds.${kind === 'null' || kind === 'empty' ? 'text' : kind}`);
  // The control beside these labels already names the detected format.
  const names = view.mode.value === 'auto' && kind !== 'binary' ? [] : [name];
  if (view.shown.value.mode === 'hex') return names;
  const ending = t(`node.data.lineEndings.${view.lineEnding.value}`);
  return [...names, encoding ?? t('node.data.encoding'), view.bom.value ? t('node.data.bom') : '', ending].filter(
    (label) => label !== '',
  );
});
const size = computed(() => data?.length ?? 0);
const sizeFraction = computed(() => Math.min(1, access.maxDataBytes === 0 ? 1 : size.value / access.maxDataBytes));
const isNearLimit = computed(() => sizeFraction.value > NEAR_LIMIT_FRACTION);
const sizeTitle = computed(() =>
  t('node.data.sizeTitle', { max: number(access.maxDataBytes), limit: number(access.juteMaxBuffer) }),
);
</script>

<template>
  <footer class="status view-footer">
    <slot name="controls" />
    <span v-for="label in formatLabels" :key="label" class="spare">{{ label }}</span>
    <button
      v-if="problem"
      type="button"
      class="problem hstack gap-1 text-warning truncate"
      :title="problem.text"
      @click="emit('goTo', problem.line, problem.column)"
    >
      <TriangleAlert :size="12" aria-hidden="true" />
      <span class="truncate">{{ problem.text }}</span>
    </button>
    <slot />
    <span class="grow" />
    <span v-if="exitHint && !problem" class="truncate" aria-hidden="true">{{ exitHint }}</span>
    <span v-if="cursor" class="numeric spare">{{ cursor }}</span>
    <span v-if="!Number.isFinite(access.maxDataBytes)" class="numeric">{{ bytes(size) }}</span>
    <Tooltip v-else side="top" :text="sizeTitle">
      <span v-if="isNearLimit" class="size numeric" :class="{ over: tooLarge }" tabindex="0">
        <span class="meter" aria-hidden="true"><span :style="{ width: `${sizeFraction * 100}%` }" /></span>
        {{ t('node.data.size', { size: bytes(size), max: bytes(access.maxDataBytes) }) }}
      </span>
      <span v-else class="numeric spare" tabindex="0">{{ bytes(size) }}</span>
    </Tooltip>
  </footer>
</template>

<style scoped>
.status {
  overflow-x: clip;
  container: data-footer / inline-size;
}

/* The controls, a syntax error and the secrets' button need the room more. */
.status:has(.problem) .spare {
  display: none;
}

@container data-footer (width < 480px) {
  .spare {
    display: none;
  }
}

.problem {
  min-width: 0;
}

.problem:hover span {
  text-decoration: underline;
}

.size {
  display: flex;
  align-items: center;
  gap: 6px;
}

.meter {
  width: 48px;
  height: 4px;
  border-radius: 2px;
  background: var(--bg-press);
  overflow: hidden;
}

.meter span {
  display: block;
  height: 100%;
  background: var(--warning);
}

.over {
  color: var(--danger);
  font-weight: var(--weight-medium);
}

.over .meter span {
  background: var(--danger);
}
</style>
