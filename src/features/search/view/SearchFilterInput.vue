<script setup lang="ts">
/**
 * The input for a search filter, which follows the ARIA combobox pattern. Tab accepts a completion, Enter starts the
 * search, and the down arrow goes to the results unless completions are shown. A syntax error is underlined and explained.
 */
import { Search } from '@lucide/vue';
import { computed, nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import { FILTER_KEYWORD_EXAMPLES, type FilterKeyword } from '#core/filter/filter.ts';
import { getFilterCompletions } from '#core/filter/suggestions.ts';
import type { FilterProblem } from '#core/filter/syntax-error.ts';
import { quoteFilterTextIfNeeded } from '#core/filter/tokenizer.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { usePathCompletion } from '#app/tree/view/path-field/use-path-completion.ts';
import HighlightedFilterText from './HighlightedFilterText.vue';

const MAX_PATH_COMPLETIONS = 12;

const { connectionId, problem, hasResults } = defineProps<{
  connectionId: string;
  problem: FilterProblem | null;
  placeholder: string;
  hasResults: boolean;
}>();
const filterText = defineModel<string>({ required: true });
const emit = defineEmits<{ start: []; enterResults: [] }>();
const { t, tryTranslate } = useText();
const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const caret = ref<number>(0);
const scrollOffset = ref<number>(0);
const showCompletions = ref<boolean>(false);
const submitted = ref<boolean>(false);
const activeIndex = ref<number>(-1);

const completions = computed(() => getFilterCompletions(filterText.value.slice(0, caret.value)));
const currentToken = computed(() => filterText.value.slice(completions.value.start, caret.value));
const paths = usePathCompletion(
  () => connectionId,
  computed(() => currentToken.value || '/'),
  computed(() => showCompletions.value && completions.value.isPath),
);
const choices = computed(() =>
  !showCompletions.value
    ? []
    : completions.value.isPath
      ? paths.completedPaths.value
          .slice(0, MAX_PATH_COMPLETIONS)
          .map((path) => quoteFilterTextIfNeeded(escapeForDisplay(path)))
      : completions.value.words,
);
/**
 * The syntax error to display. An error at the caret is hidden until the user submits, because the user may still be
 * typing that token.
 */
const visibleProblem = computed(() =>
  problem !== null && (submitted.value || problem.end < caret.value) ? problem : null,
);
watch([filterText, showCompletions], () => (activeIndex.value = -1));

function syncCaretAndScroll(): void {
  caret.value = input.value?.selectionStart ?? 0;
  scrollOffset.value = input.value?.scrollLeft ?? 0;
}

/**
 * Updates the model on every input event. Unlike `v-model`, it also does so during IME composition, because the visible
 * text is rendered from the model.
 */
function onInput(): void {
  filterText.value = input.value?.value ?? '';
  showCompletions.value = true;
  submitted.value = false;
  syncCaretAndScroll();
}

async function acceptCompletion(choice: string): Promise<void> {
  const { start, isPath } = completions.value;
  const before = `${filterText.value.slice(0, start)}${choice}${isPath ? '' : ' '}`;
  filterText.value = before + filterText.value.slice(caret.value);
  showCompletions.value = !isPath;
  await nextTick();
  input.value?.setSelectionRange(before.length, before.length);
  syncCaretAndScroll();
}

function submit(): void {
  showCompletions.value = false;
  submitted.value = true;
  if (problem === null) emit('start');
}

function onKey(event: KeyboardEvent): void {
  const { length } = choices.value;
  const choice =
    choices.value[
      event.key === 'Tab' && currentToken.value !== '' ? Math.max(0, activeIndex.value) : activeIndex.value
    ];
  if (event.shiftKey) return;
  if ((event.key === 'Tab' || event.key === 'Enter') && choice !== undefined) void acceptCompletion(choice);
  else if (event.key === 'Enter') submit();
  else if (event.key === 'ArrowDown' && length === 0 && hasResults) emit('enterResults');
  else if (event.key === 'ArrowDown' && length === 0) showCompletions.value = true;
  else if (event.key === 'ArrowDown') activeIndex.value = (activeIndex.value + 1) % length;
  else if (event.key === 'ArrowUp' && length > 0)
    activeIndex.value = (Math.max(0, activeIndex.value) + length - 1) % length;
  else if (event.key === 'Escape' && length > 0) showCompletions.value = false;
  else return;
  event.preventDefault();
}

defineExpose({ focus: () => input.value?.focus() });
</script>

<template>
  <div class="search-field">
    <div class="box" :class="{ bad: visibleProblem }">
      <Search :size="15" :stroke-width="1.75" aria-hidden="true" />
      <div class="text">
        <HighlightedFilterText
          class="drawn"
          aria-hidden="true"
          :text="filterText"
          :judged="visibleProblem !== null"
          :style="{ translate: `${-scrollOffset}px` }"
        />
        <input
          ref="input"
          :value="filterText"
          class="mono"
          type="text"
          role="combobox"
          data-main-field
          autocomplete="off"
          spellcheck="false"
          aria-autocomplete="list"
          :aria-label="t('search.field')"
          :placeholder="placeholder"
          :aria-expanded="choices.length > 0"
          :aria-controls="`${id}-list`"
          :aria-activedescendant="activeIndex < 0 ? undefined : `${id}-option-${activeIndex}`"
          :aria-invalid="visibleProblem !== null"
          @input="onInput"
          @keydown="onKey"
          @keyup="syncCaretAndScroll"
          @click="syncCaretAndScroll"
          @scroll="syncCaretAndScroll"
          @blur="showCompletions = false"
        />
      </div>
      <slot />
      <Button size="small" variant="primary" @click="submit">{{ t('search.start') }}</Button>
    </div>
    <p v-if="visibleProblem" class="problem" role="alert">
      {{ t('search.expectedHere', { what: t(`filter.expected.${visibleProblem.expected}`) }) }}
    </p>
    <div v-show="choices.length > 0" class="offers" :style="{ '--caret': completions.start }" @mousedown.prevent>
      <ul :id="`${id}-list`" role="listbox" :aria-label="t('search.offers')">
        <li
          v-for="(choice, at) in choices"
          :id="`${id}-option-${at}`"
          :key="choice"
          role="option"
          :aria-selected="at === activeIndex"
          @click="acceptCompletion(choice)"
        >
          <span class="word mono truncate">{{ choice }}</span>
          <span v-if="!completions.isPath" class="grow truncate">{{ tryTranslate(`search.words.${choice}`) }}</span>
          <span class="mono">{{ FILTER_KEYWORD_EXAMPLES[choice as FilterKeyword] }}</span>
        </li>
      </ul>
      <p>{{ t('search.offersText') }}</p>
    </div>
  </div>
</template>

<style scoped>
.search-field {
  position: relative;
}

.box {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-2);
  min-height: 32px;
  padding: 0 3px 0 10px;
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

.box:has(input:focus) {
  outline: 1px solid var(--focus);
  border-color: var(--focus);
}

.box.bad:has(input) {
  outline-color: var(--danger);
  border-color: var(--danger);
}

.text {
  position: relative;
  flex: 1 1 140px;
  height: 30px;
  overflow: hidden;
}

.drawn,
input {
  position: absolute;
  inset: 0;
  padding: 0;
  line-height: 30px;
  white-space: pre;
}

input {
  border: 0;
  outline: none;
  background: none;
  caret-color: var(--text);
  -webkit-text-fill-color: transparent;
}

input::placeholder,
input::selection {
  -webkit-text-fill-color: currentcolor;
}

.problem {
  margin-top: var(--s-1);
  color: var(--danger);
  font-size: var(--text-sm);
}

.offers {
  position: absolute;
  top: 36px;
  left: clamp(0px, 22px + var(--caret) * 7.2px, 100% - 540px);
  z-index: var(--layer-menu);
  width: min(540px, 100%);
  padding: var(--s-1);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

li,
.offers p {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: var(--row-roomy);
  padding: 0 var(--s-2);
}

li {
  border-radius: var(--radius-s);
}

li:hover {
  background: var(--bg-hover);
}

li[aria-selected='true'] {
  background: var(--bg-selected);
}

.word {
  min-width: 72px;
  color: var(--accent);
}

.offers p {
  margin-top: var(--s-1);
  border-top: 1px solid var(--line);
}
</style>
