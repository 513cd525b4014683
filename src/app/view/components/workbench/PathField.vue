<script setup lang="ts">
/**
 * A znode path field with autocompletion (the ARIA combobox pattern). The arrow keys highlight a suggestion, Tab
 * completes it, Enter navigates and Escape cancels. Outside forms, text without a leading slash is treated as a name,
 * and the field suggests known znodes and then a search.
 */
import { Search, Star } from '@lucide/vue';
import { computed, nextTick, ref, toRef, useId, useTemplateRef, watch } from 'vue';
import { asToken } from '../../../../core/filter/tokens.ts';
import { readVisible, visible } from '../../../../core/model/visible-text.ts';
import { pathProblem } from '../../../../core/model/zpath.ts';
import { fuzzyPaths } from '../../base/fuzzy-paths.ts';
import { tidyPath } from '../../base/path-completion.ts';
import { usePathProblem } from '../../i18n/use-path-problem.ts';
import { useText } from '../../i18n/use-text.ts';
import { usePathsStore } from '../../stores/paths.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Spinner from '../base/Spinner.vue';
import { nameSearches } from './extensions.ts';
import { useCompletion } from './use-completion.ts';

const BY_NAME_MAX = 10;
/** The value of the last suggestion, which starts a search instead of opening a path. */
const SEARCH = '';

const {
  connectionId,
  path,
  recent = [],
  inline = false,
  keep = false,
} = defineProps<{
  connectionId: string;
  /** The path shown while the user is not typing. */
  path: string;
  label: string;
  /** The paths to suggest before the user types. */
  recent?: readonly string[] | undefined;
  /** Whether the suggestions take up space below the field instead of overlaying the page. */
  inline?: boolean | undefined;
  /** Whether the field acts as a form field: it emits the path while the user types, and keeps its text on blur. */
  keep?: boolean | undefined;
}>();
const emit = defineEmits<{ go: [path: string]; leave: []; search: [] }>();
const { t } = useText();
const whyBad = usePathProblem();
const [nameSearch] = nameSearches.items;
const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const listbox = useTemplateRef<HTMLElement>('listbox');

const typed = ref<string>(visible(path));
const focused = ref<boolean>(false);
/** Whether the user has typed since the field got the focus. */
const edited = ref<boolean>(false);
const chosen = ref<number>(-1);
const active = computed(() => focused.value && edited.value);
const { offered, note, busy } = useCompletion(() => connectionId, typed, active);
const favourites = computed(() => (keep ? [] : (useWorkbenchStore().desk(connectionId)?.favourites ?? [])));
const byName = computed(() => !keep && edited.value && /^\s*[^\s/]/.test(typed.value));
const choices = computed(() => {
  if (!byName.value) return edited.value ? offered.value : [...new Set([...favourites.value, ...recent])];
  const known = fuzzyPaths(usePathsStore().known(connectionId), readVisible(typed.value), BY_NAME_MAX);
  // Text that contains a slash may be a path without its leading slash, so suggest that path too.
  return [
    ...new Set([
      ...known,
      ...(typed.value.includes('/') && problem.value === null ? [tidyPath(typed.value)] : []),
      SEARCH,
    ]),
  ];
});
const open = computed(() => focused.value && (choices.value.length > 0 || note.value !== null));
const problem = computed(() => {
  const text = tidyPath(typed.value);
  return edited.value && typed.value.trim() !== '' ? whyBad(text) : null;
});

watch(
  toRef(() => path),
  (next) => {
    if (!focused.value) typed.value = visible(next);
  },
);
watch(choices, () => {
  chosen.value = byName.value ? 0 : -1;
});

function search(): void {
  const words = typed.value.trim().split(/\s+/);
  input.value?.blur();
  emit('search');
  nameSearch?.run(
    connectionId,
    words
      .map((word, at) => `${at < words.length - 1 || word.includes('/') ? 'path' : 'name'} ${asToken(word)}`)
      .join(' '),
  );
}

/** Returns the typed path. A trailing space is kept only if a znode with exactly that path is suggested. */
function typedPath(): string {
  const exact = readVisible(typed.value);
  return offered.value.includes(exact) ? exact : tidyPath(typed.value);
}

function go(target: string): void {
  if (target === SEARCH) search();
  if (pathProblem(target) !== null) return;
  typed.value = visible(target);
  edited.value = false;
  input.value?.blur();
  emit('go', target);
}

function complete(to: string): void {
  typed.value = `${visible(to)}/`;
  edited.value = true;
  void nextTick(() => input.value?.setSelectionRange(typed.value.length, typed.value.length));
}

function choose(step: number): void {
  const { length } = choices.value;
  if (length === 0) return;
  chosen.value = (chosen.value + step + (chosen.value === -1 && step < 0 ? 1 : 0) + length) % length;
  void nextTick(() => listbox.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }));
}

function onTab(event: KeyboardEvent): void {
  const only = choices.value.length === 1 ? choices.value[0] : undefined;
  const choice = choices.value[chosen.value] ?? (edited.value ? (only ?? choices.value[0]) : undefined);
  if (choice === undefined || choice === SEARCH || event.shiftKey) return;
  event.preventDefault();
  complete(choice);
}

function onKey(event: KeyboardEvent): void {
  switch (event.key) {
    case 'ArrowDown':
      edited.value ||= choices.value.length === 0;
      choose(1);
      break;
    case 'ArrowUp':
      choose(-1);
      break;
    case 'Enter':
      go(choices.value[chosen.value] ?? typedPath());
      break;
    case 'Escape':
      typed.value = visible(path);
      edited.value = false;
      input.value?.blur();
      emit('leave');
      break;
    case 'Tab':
      onTab(event);
      return;
    default:
      return;
  }
  event.preventDefault();
}

function onFocus(): void {
  focused.value = true;
  input.value?.select();
}

function onBlur(): void {
  focused.value = false;
  edited.value = false;
  if (!keep) typed.value = visible(path);
}

if (keep) {
  watch(typed, (text) => {
    const target = tidyPath(text);
    if (target !== path) emit('go', target);
  });
}

defineExpose({ focus: () => input.value?.focus() });
</script>

<template>
  <div class="path-field" :class="{ inline }">
    <div class="box" :class="{ focused, bad: problem }">
      <input
        ref="input"
        v-model="typed"
        class="mono"
        type="text"
        role="combobox"
        autocomplete="off"
        spellcheck="false"
        :aria-label="label"
        aria-autocomplete="list"
        :aria-expanded="open"
        :aria-controls="`${id}-list`"
        :aria-activedescendant="chosen === -1 ? undefined : `${id}-${chosen}`"
        :aria-invalid="problem ? true : undefined"
        :placeholder="t(keep ? 'workbench.pathPlaceholder' : 'workbench.pathOrName')"
        @input="edited = true"
        @focus="onFocus"
        @blur="onBlur"
        @keydown="onKey"
      />
      <Spinner v-if="busy && active" :size="12" />
    </div>
    <div v-if="open || problem" class="popup">
      <p v-if="problem" class="note problem" role="alert">{{ t('workbench.pathInvalid', { why: problem }) }}</p>
      <p v-if="!edited && choices.length > 0" class="caption">
        {{ t(favourites.length > 0 ? 'workbench.favouritesAndRecent' : 'workbench.recentPaths') }}
      </p>
      <ul :id="`${id}-list`" ref="listbox" role="listbox" :aria-label="label">
        <li
          v-for="(choice, at) in choices"
          :id="`${id}-${at}`"
          :key="choice"
          class="choice truncate"
          role="option"
          :class="{ chosen: at === chosen, mono: choice !== SEARCH }"
          :aria-selected="at === chosen"
          @mousedown.prevent
          @click="go(choice)"
        >
          <Search v-if="choice === SEARCH" class="sign" :size="12" aria-hidden="true" />
          {{ choice === SEARCH ? nameSearch && t(nameSearch.label, { text: typed.trim() }) : visible(choice) }}
          <Star
            v-if="favourites.includes(choice)"
            class="sign"
            :size="12"
            role="img"
            :aria-label="t('workbench.favourite')"
          />
        </li>
      </ul>
      <p v-if="note" class="note">{{ note }}</p>
    </div>
  </div>
</template>

<style scoped>
.path-field {
  position: relative;
  flex: 1;
  min-width: 0;
}

.box {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: var(--control);
  padding: 0 var(--s-2);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

.box.focused {
  border-color: var(--focus);
}

.box.bad {
  border-color: var(--danger);
}

input {
  flex: 1;
  min-width: 0;
  height: 100%;
  padding: 0;
  border: 0;
  background: none;
}

input:focus-visible {
  outline: none;
}

.popup {
  position: absolute;
  top: calc(100% + 2px);
  right: 0;
  left: 0;
  z-index: var(--layer-menu);
  max-height: 320px;
  padding: 3px;
  overflow: auto;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
}

.inline .popup {
  position: static;
  max-height: 50vh;
  margin-top: var(--s-2);
  padding: 0;
  border: 0;
  box-shadow: none;
}

.choice {
  padding: 0 var(--s-2);
  border-radius: var(--radius-s);
  line-height: 22px;
}

.choice:hover {
  background: var(--bg-hover);
}

.choice.chosen {
  background: var(--bg-selected);
}

.caption,
.note {
  padding: 2px var(--s-2);
  color: var(--text-faint);
  font-size: var(--text-sm);
}

.problem {
  color: var(--danger);
}

.sign {
  display: inline;
  color: var(--accent);
  vertical-align: -1px;
}
</style>
