<script setup lang="ts">
/** Lets the user search and run commands. Each row shows a shortcut, or the reason why the command cannot run now. */
import { computed, nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import {
  filterPaletteEntries,
  getInitialPaletteIndex,
  recordRecentCommand,
  sortPaletteEntries,
  loadRecentCommands,
} from './palette-order.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import QuickInputDialog from '../../shared/view/components/base/QuickInputDialog.vue';
import { listPaletteEntries, type CommandPaletteEntry } from './palette-entries.ts';

const emit = defineEmits<{ close: [] }>();
const { t, language } = useText();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const id = useId();
const query = ref<string>('');
const listbox = useTemplateRef<HTMLElement>('listbox');
const recent = loadRecentCommands();
/**
 * The commands that were available when the palette opened. The list is captured once, because some commands depend on
 * the focus and the palette takes the focus.
 */
const available = commands.available;

const matches = computed(() => {
  const entries = listPaletteEntries(available, workbench.shown).filter(({ command }) => command !== 'showPalette');
  return sortPaletteEntries(filterPaletteEntries(entries, query.value), recent, language.value, query.value);
});
/**
 * The index of the highlighted command, or -1 for none. A destructive command is never highlighted automatically, so
 * Enter cannot run it by accident.
 */
const activeIndex = ref<number>(-1);

watch(
  matches,
  (newMatches) => {
    activeIndex.value = getInitialPaletteIndex(newMatches);
  },
  { immediate: true, flush: 'sync' },
);

function run(entry: CommandPaletteEntry | undefined): void {
  if (entry === undefined || entry.unavailableReason !== undefined) return;
  const { command } = entry;
  recordRecentCommand(command);
  emit('close');
  void nextTick(() => commands.run(command));
}

function move(step: number): void {
  const { length } = matches.value;
  if (length > 0) activeIndex.value = (Math.max(activeIndex.value, step < 0 ? 0 : -1) + step + length) % length;
  void nextTick(() => listbox.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }));
}

function onKey(event: KeyboardEvent): void {
  if (event.key === 'ArrowDown') move(1);
  else if (event.key === 'ArrowUp') move(-1);
  else if (event.key === 'Enter') run(matches.value[activeIndex.value]);
  else return;
  event.preventDefault();
}
</script>

<template>
  <QuickInputDialog :title="t('workbench.palette')" @close="emit('close')">
    <input
      v-model="query"
      type="text"
      role="combobox"
      aria-expanded="true"
      autocomplete="off"
      spellcheck="false"
      :aria-label="t('workbench.palette')"
      :aria-controls="id"
      :aria-activedescendant="activeIndex !== -1 && matches.length > 0 ? `${id}-option-${activeIndex}` : undefined"
      :placeholder="t('workbench.palettePlaceholder')"
      @keydown="onKey"
    />
    <ul :id="id" ref="listbox" role="listbox" :aria-label="t('workbench.palette')">
      <li
        v-for="(entry, at) in matches"
        :id="`${id}-option-${at}`"
        :key="entry.command"
        role="option"
        class="choice"
        :class="{ selected: at === activeIndex }"
        :aria-selected="at === activeIndex"
        :aria-disabled="entry.unavailableReason === undefined ? undefined : true"
        @click="run(entry)"
      >
        <span class="truncate">{{ entry.title }}</span>
        <span v-if="entry.unavailableReason" class="reason">{{ entry.unavailableReason }}</span>
        <kbd v-else>{{ commands.getShortcutLabel(entry.command) }}</kbd>
      </li>
    </ul>
    <p v-if="matches.length === 0" class="none">{{ t('workbench.paletteEmpty') }}</p>
  </QuickInputDialog>
</template>

<style scoped>
input {
  flex: none;
  height: var(--control);
  padding: 0 var(--s-2);
  border: 1px solid var(--focus);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

input:focus-visible {
  outline: none;
}

ul {
  min-height: 0;
  overflow: auto;
}

.choice {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--s-4);
  height: var(--row-roomy);
  padding: 0 var(--s-2);
  border-radius: var(--radius-s);
}

.choice:hover {
  background: var(--bg-hover);
}

.choice.selected {
  background: var(--bg-selected);
}

.choice[aria-disabled] {
  color: var(--text-faint);
  font-style: italic;
}

.selected kbd {
  color: var(--text-muted);
}

.reason {
  font-size: var(--text-sm);
  white-space: nowrap;
}

kbd {
  color: var(--text-faint);
  font: inherit;
  font-size: var(--text-sm);
  white-space: nowrap;
}

.none {
  padding: var(--s-2);
  color: var(--text-muted);
}
</style>
