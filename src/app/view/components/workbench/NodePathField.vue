<script setup lang="ts">
/**
 * A znode path field with autocompletion (the ARIA combobox pattern). The arrow keys highlight a suggestion, Tab
 * completes it, Enter navigates and Escape cancels.
 *
 * Unless the field is part of a form, text without a leading slash is treated as a name. The suggestions are then known
 * znodes that match, followed by an option to search.
 */
import { Search, Star } from '@lucide/vue';
import { computed, nextTick, ref, toRef, useId, useTemplateRef, watch } from 'vue';
import { quoteFilterTextIfNeeded } from '../../../../core/filter/tokenizer.ts';
import { unescapeDisplayText, escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { describeInvalidPath } from '../../../../core/model/znode-path.ts';
import { fuzzyMatchPaths } from '../../base/fuzzy-paths.ts';
import { normalizeTypedPath } from '../../base/path-completion.ts';
import { usePathValidator } from '../../i18n/use-path-problem.ts';
import { useText } from '../../i18n/use-text.ts';
import { usePathCompletionStore } from '../../stores/path-completion.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Spinner from '../base/Spinner.vue';
import { nodeNameSearchProviders } from './extensions.ts';
import { usePathCompletion } from './use-path-completion.ts';

const MAX_NAME_MATCHES = 10;
/** The value of the last suggestion, which starts a search instead of opening a path. */
const SEARCH_OPTION = '';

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
  /**
   * Whether the input is part of a form. If so, the input emits the path while the user types, and keeps its text when
   * it loses the focus.
   */
  keep?: boolean | undefined;
}>();
const emit = defineEmits<{ go: [path: string]; leave: []; search: [] }>();
const { t } = useText();
const getPathProblem = usePathValidator();
const [nameSearch] = nodeNameSearchProviders.items;
const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const listbox = useTemplateRef<HTMLElement>('listbox');

const inputText = ref<string>(escapeForDisplay(path));
const focused = ref<boolean>(false);
/** Whether the user has typed since the field got the focus. */
const edited = ref<boolean>(false);
const activeIndex = ref<number>(-1);
const active = computed(() => focused.value && edited.value);
const { completedPaths, note, busy } = usePathCompletion(() => connectionId, inputText, active);
const favourites = computed(() => (keep ? [] : (useWorkbenchStore().getWorkspace(connectionId)?.favourites ?? [])));
const isNameQuery = computed(() => !keep && edited.value && /^\s*[^\s/]/.test(inputText.value));
const suggestions = computed(() => {
  if (!isNameQuery.value) return edited.value ? completedPaths.value : [...new Set([...favourites.value, ...recent])];
  const known = fuzzyMatchPaths(
    usePathCompletionStore().listKnownPaths(connectionId),
    unescapeDisplayText(inputText.value),
    MAX_NAME_MATCHES,
  );
  // Text that contains a slash may be a path without its leading slash, so suggest that path too.
  return [
    ...new Set([
      ...known,
      ...(inputText.value.includes('/') && problem.value === null ? [normalizeTypedPath(inputText.value)] : []),
      SEARCH_OPTION,
    ]),
  ];
});
const open = computed(() => focused.value && (suggestions.value.length > 0 || note.value !== null));
const problem = computed(() => {
  const text = normalizeTypedPath(inputText.value);
  return edited.value && inputText.value.trim() !== '' ? getPathProblem(text) : null;
});

watch(
  toRef(() => path),
  (next) => {
    if (!focused.value) inputText.value = escapeForDisplay(next);
  },
);
watch(suggestions, () => {
  activeIndex.value = isNameQuery.value ? 0 : -1;
});

function search(): void {
  const terms = inputText.value.trim().split(/\s+/);
  input.value?.blur();
  emit('search');
  nameSearch?.run(
    connectionId,
    terms
      .map(
        (term, at) =>
          `${at < terms.length - 1 || term.includes('/') ? 'path' : 'name'} ${quoteFilterTextIfNeeded(term)}`,
      )
      .join(' '),
  );
}

/**
 * Returns the normalized path that the user typed. A trailing space is removed, unless the suggestions contain a znode
 * whose path really ends with that space.
 */
function getTypedPath(): string {
  const exact = unescapeDisplayText(inputText.value);
  return completedPaths.value.includes(exact) ? exact : normalizeTypedPath(inputText.value);
}

function go(target: string): void {
  if (target === SEARCH_OPTION) search();
  if (describeInvalidPath(target) !== null) return;
  inputText.value = escapeForDisplay(target);
  edited.value = false;
  input.value?.blur();
  emit('go', target);
}

function complete(to: string): void {
  inputText.value = `${escapeForDisplay(to)}/`;
  edited.value = true;
  void nextTick(() => input.value?.setSelectionRange(inputText.value.length, inputText.value.length));
}

function moveHighlight(step: number): void {
  const { length } = suggestions.value;
  if (length === 0) return;
  activeIndex.value = (activeIndex.value + step + (activeIndex.value === -1 && step < 0 ? 1 : 0) + length) % length;
  void nextTick(() => listbox.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }));
}

function onTab(event: KeyboardEvent): void {
  const only = suggestions.value.length === 1 ? suggestions.value[0] : undefined;
  const suggestion =
    suggestions.value[activeIndex.value] ?? (edited.value ? (only ?? suggestions.value[0]) : undefined);
  if (suggestion === undefined || suggestion === SEARCH_OPTION || event.shiftKey) return;
  event.preventDefault();
  complete(suggestion);
}

function onKey(event: KeyboardEvent): void {
  switch (event.key) {
    case 'ArrowDown':
      edited.value ||= suggestions.value.length === 0;
      moveHighlight(1);
      break;
    case 'ArrowUp':
      moveHighlight(-1);
      break;
    case 'Enter':
      go(suggestions.value[activeIndex.value] ?? getTypedPath());
      break;
    case 'Escape':
      inputText.value = escapeForDisplay(path);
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
  if (!keep) inputText.value = escapeForDisplay(path);
}

if (keep) {
  watch(inputText, (text) => {
    const target = normalizeTypedPath(text);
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
        v-model="inputText"
        class="mono"
        type="text"
        role="combobox"
        autocomplete="off"
        spellcheck="false"
        :aria-label="label"
        aria-autocomplete="list"
        :aria-expanded="open"
        :aria-controls="`${id}-list`"
        :aria-activedescendant="activeIndex === -1 ? undefined : `${id}-${activeIndex}`"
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
      <p v-if="!edited && suggestions.length > 0" class="caption">
        {{ t(favourites.length > 0 ? 'workbench.favouritesAndRecent' : 'workbench.recentPaths') }}
      </p>
      <ul :id="`${id}-list`" ref="listbox" role="listbox" :aria-label="label">
        <li
          v-for="(suggestion, at) in suggestions"
          :id="`${id}-${at}`"
          :key="suggestion"
          class="choice truncate"
          role="option"
          :class="{ chosen: at === activeIndex, mono: suggestion !== SEARCH_OPTION }"
          :aria-selected="at === activeIndex"
          @mousedown.prevent
          @click="go(suggestion)"
        >
          <Search v-if="suggestion === SEARCH_OPTION" class="sign" :size="12" aria-hidden="true" />
          {{
            suggestion === SEARCH_OPTION
              ? nameSearch && t(nameSearch.label, { text: inputText.trim() })
              : escapeForDisplay(suggestion)
          }}
          <Star
            v-if="favourites.includes(suggestion)"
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
