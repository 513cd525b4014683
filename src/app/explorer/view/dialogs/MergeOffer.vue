<script setup lang="ts">
/** Offers the merged text of a conflict, or says why there is none. It shows no value, so it cannot reveal a secret. */
import { useTimeoutFn } from '@vueuse/core';
import { computed, nextTick, onScopeDispose, shallowRef, watch } from 'vue';
import { isMaskedName } from '#core/values/masks.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { MergeConflict } from '#app/values/core/merge/conflict.ts';
import { getLayerNames, type LayeredValueEdit } from '#app/values/view/layered-value.ts';
import { mergeValues, type MergedValue, type MergeSides } from '#app/values/view/merge-values.ts';

/** The user may still be typing, and a merge of a large value is too slow for each keystroke. */
const CHECK_DELAY_MS = 300;
const MAX_FIELD_NAME_LENGTH = 120;

const { path, sides, within, isSecret } = defineProps<{
  path: string;
  sides: MergeSides;
  within: LayeredValueEdit | undefined;
  /** Whether the whole value is masked, and so its field names are too. */
  isSecret?: boolean;
  buttonOnly?: boolean;
}>();
const emit = defineEmits<{ merge: [merged: MergedValue] }>();
const { t } = useText();

/** The latest result stays on the screen while the next merge runs. */
const result = shallowRef<MergedValue | MergeConflict>();
let attempt: { inputs: readonly unknown[]; controller: AbortController; done: Promise<unknown> } | undefined;

const inputs = computed(() => [...sides, within]);
const isCurrent = (used: readonly unknown[]): boolean => used.every((input, at) => input === inputs.value[at]);

async function runMerge(signal: AbortSignal): Promise<void> {
  const merged: MergedValue | MergeConflict = within?.unwritable
    ? { reason: 'encoding' }
    : await mergeValues(sides, within && getLayerNames(within), signal, path);
  if (!signal.aborted) result.value = merged;
}

/** Starts a merge, unless the last one had the same inputs. */
function update() {
  if (attempt && isCurrent(attempt.inputs)) return attempt;

  attempt?.controller.abort();
  const controller = new AbortController();
  attempt = { inputs: inputs.value, controller, done: runMerge(controller.signal) };
  return attempt;
}

async function merge(): Promise<void> {
  const { inputs: used, controller, done } = update();
  await done;

  // A side may have changed during the merge, and the result would then drop that change.
  flushPendingEdits();
  await nextTick();
  const isUsable = isCurrent(used) && !controller.signal.aborted;
  if (isUsable && result.value && 'data' in result.value) emit('merge', result.value);
}

const { start: updateSoon } = useTimeoutFn(update, CHECK_DELAY_MS, { immediate: false });
watch(inputs, () => updateSoon());
onScopeDispose(() => attempt?.controller.abort());
update();

/** The names inside a secret are masked in the diff, so the path ends at the secret's own name. */
function formatField({ path: field = [] }: MergeConflict): string {
  const secretAt = field.findIndex((step) => isMaskedName(String(step)));
  const steps = secretAt === -1 ? field : field.slice(0, secretAt + 1);
  const text = steps.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('');

  const name = text.replace(/^\./, '');
  return name.length > MAX_FIELD_NAME_LENGTH ? `${name.slice(0, MAX_FIELD_NAME_LENGTH)}…` : name;
}

function describePosition(conflict: MergeConflict): string {
  const field = isSecret ? '' : formatField(conflict);
  const { line } = conflict;
  if (line === undefined) return field && t('edits.conflictAt.field', { field });
  return field === '' ? t('edits.conflictAt.line', { line }) : t('edits.conflictAt.both', { field, line });
}

const canMerge = computed(() => result.value !== undefined && 'data' in result.value);
const notice = computed(() => {
  if (result.value === undefined) return t('edits.merging');
  if ('data' in result.value) return t('edits.mergeable');

  const reason = t(`edits.mergeConflict.${result.value.reason}`);
  return joinText(t('edits.unmergeable', { reason }), describePosition(result.value));
});
</script>

<template>
  <NoticeBar v-if="!buttonOnly" :text="notice">
    <template v-if="canMerge" #default>
      <Button size="small" variant="primary" @click="merge">{{ t('edits.merge') }}</Button>
    </template>
  </NoticeBar>
  <Button v-else-if="canMerge" size="small" variant="primary" @click="merge">{{ t('edits.merge') }}</Button>
</template>
