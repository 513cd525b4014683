<script setup lang="ts">
/** Edits a one-line value in its cell. Every key changes the table's draft, and Escape takes the changes back. */
import { onMounted, ref, useTemplateRef } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { encodeUtf8Text } from '#app/values/view/utf8-text.ts';
import { useConfigurationStore } from './store.ts';
import type { CellEdit } from './use-cell-editing.ts';

const { tableId, edit } = defineProps<{ tableId: string; edit: CellEdit }>();
const emit = defineEmits<{ close: []; openSideEditor: [] }>();
const { t } = useText();
const store = useConfigurationStore();
const field = useTemplateRef<HTMLInputElement>('field');
const text = ref<string>(edit.text);

function setText(next: string): void {
  text.value = next;
  // Typing into a null value and deleting the text again is not an edit.
  const staysNull = next === '' && edit.base.data === null;
  store.edit(
    tableId,
    edit.path,
    edit.base,
    staysNull ? null : (encodeUtf8Text(next, false) as Uint8Array<ArrayBuffer>),
  );
}

function close(): void {
  field.value?.closest('[role=row]')?.querySelector<HTMLElement>('[data-row]')?.focus();
  emit('close');
}

function cancel(): void {
  store.edit(tableId, edit.path, edit.base, edit.data);
  close();
}

/** A text field would join the pasted lines, so they continue in the side editor. */
function pasteLines(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData('text/plain') ?? '';
  if (!/[\r\n]/.test(pasted.trimEnd())) return;

  event.preventDefault();
  const { selectionStart, selectionEnd } = event.target as HTMLInputElement;
  setText(text.value.slice(0, selectionStart ?? 0) + pasted + text.value.slice(selectionEnd ?? 0));
  emit('openSideEditor');
  close();
}

/** The field stays open while the user fetches a value from another window. */
function onBlur(): void {
  if (document.hasFocus()) emit('close');
}

onMounted(() => {
  field.value?.focus();
  field.value?.select();
});
</script>

<template>
  <input
    ref="field"
    type="text"
    spellcheck="false"
    autocomplete="off"
    :value="text"
    :aria-label="t('configuration.detail.label', { path: edit.path })"
    @input="setText(($event.target as HTMLInputElement).value)"
    @paste="pasteLines"
    @keydown.enter.prevent="close"
    @keydown.escape.stop.prevent="cancel"
    @keydown.f2.stop
    @click.stop
    @blur="onBlur"
  />
</template>

<style scoped>
input {
  display: block;
  width: 100%;
  height: var(--control-small);
  padding: 0 var(--s-1);
  border: 1px solid var(--focus);
  border-radius: var(--radius-s);
  background: var(--bg-field);
  color: var(--text);
  font: inherit;
}

input:focus-visible {
  outline: none;
}
</style>
