<script setup lang="ts">
/** Takes the keyboard while an editor loads. It is a real text field, so that pasting and input methods work. */
import { onMounted, useTemplateRef } from 'vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getPressedShortcut, useCommandsStore } from '../../shared/view/stores/commands.ts';
import type { HeldInput } from './editor-input.ts';

const EDITING_KEY = /^(Enter|Tab|Backspace|Delete|Home|End|Arrow.+|Page.+|F\d+)$/;
const PASTE_SHORTCUTS = ['Mod+V', 'Mod+Shift+V', 'Shift+Insert'];

const { hasInput, hasFailed } = defineProps<{ hasInput: boolean; hasFailed: boolean }>();
const emit = defineEmits<{ hold: [input: HeldInput]; composing: [isComposing: boolean]; leave: []; escape: [] }>();
const { t } = useText();
const commands = useCommandsStore();
const field = useTemplateRef<HTMLTextAreaElement>('field');

function onKey(event: KeyboardEvent): void {
  if (event.key === 'Escape') return emit('escape');
  const shortcut = getPressedShortcut(event) ?? '';
  const isCommand = /(Mod|Ctrl|Alt)\+(Shift\+)?.$/.test(shortcut) && !PASTE_SHORTCUTS.includes(shortcut);
  if ((!isCommand && !EDITING_KEY.test(event.key)) || (!hasInput && /^(Shift\+)?Tab$/.test(shortcut))) return;
  event.preventDefault();
  // A command such as Save must not overtake the input before it. After a failure, Save would reach the previous znode.
  const isHeld = hasFailed ? shortcut === 'Mod+S' : hasInput;
  if (isHeld || !commands.handleKeyPress(event, ['global'])) emit('hold', event);
}

function takeText(): void {
  if (!field.value?.value) return;
  emit('hold', field.value.value);
  field.value.value = '';
}

function onInput(event: Event): void {
  if (!(event as InputEvent).isComposing) takeText();
}

function endComposition(): void {
  takeText();
  emit('composing', false);
}

function onBlur(): void {
  takeText();
  if (document.hasFocus()) emit('leave');
}

onMounted(() => field.value?.focus({ preventScroll: true }));
</script>

<template>
  <div class="type-ahead" role="status">
    <p v-if="hasInput && hasFailed" class="text-sm text-warning">{{ t('workbench.typeAhead.failed') }}</p>
    <p v-else-if="hasInput" class="hstack text-sm"><Spinner :size="12" />{{ t('workbench.typeAhead.waiting') }}</p>
    <textarea
      ref="field"
      class="sr-only"
      :aria-label="t('workbench.typeAhead.label')"
      @keydown="onKey"
      @input="onInput"
      @compositionstart="emit('composing', true)"
      @compositionend="endComposition"
      @blur="onBlur"
    />
  </div>
</template>

<style scoped>
.type-ahead {
  position: absolute;
  inset: auto var(--s-6) var(--s-12);
  z-index: var(--layer-drop);
  pointer-events: none;
}

p {
  width: fit-content;
  margin: auto;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-s);
  background: var(--bg-raised);
}
</style>
