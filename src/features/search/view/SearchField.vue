<script setup lang="ts">
/**
 * The input for a search filter, which follows the ARIA combobox pattern. Tab accepts a completion and Enter starts the
 * search. A syntax error is underlined and explained.
 */
import { Search } from '@lucide/vue';
import { computed, nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import { WORDS, type Word } from '../../../core/filter/filter.ts';
import { offersFor } from '../../../core/filter/offers.ts';
import type { FilterProblem } from '../../../core/filter/problem.ts';
import { asToken } from '../../../core/filter/tokens.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import Button from '../../../app/view/components/base/Button.vue';
import { useCompletion } from '../../../app/view/components/workbench/use-completion.ts';
import FilterText from './FilterText.vue';

const PATHS_MAX = 12;

const { connectionId, problem } = defineProps<{ connectionId: string; problem: FilterProblem | null }>();
const typed = defineModel<string>({ required: true });
const emit = defineEmits<{ start: [] }>();
const { t, any } = useText();
const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const caret = ref<number>(0);
const scrolled = ref<number>(0);
const offering = ref<boolean>(false);
const tried = ref<boolean>(false);
const chosen = ref<number>(-1);

const offers = computed(() => offersFor(typed.value.slice(0, caret.value)));
const begun = computed(() => typed.value.slice(offers.value.start, caret.value));
const paths = useCompletion(
  () => connectionId,
  computed(() => begun.value || '/'),
  computed(() => offering.value && offers.value.isPath),
);
const choices = computed(() =>
  !offering.value
    ? []
    : offers.value.isPath
      ? paths.offered.value.slice(0, PATHS_MAX).map((path) => asToken(visible(path)))
      : offers.value.words,
);
/** An error at the caret is not shown until the user submits, because the token may be incomplete. */
const said = computed(() => (problem !== null && (tried.value || problem.end < caret.value) ? problem : null));
watch([typed, offering], () => (chosen.value = -1));

function follow(): void {
  caret.value = input.value?.selectionStart ?? 0;
  scrolled.value = input.value?.scrollLeft ?? 0;
}

/** Updates the model during IME composition too, because the visible text is rendered from the model. */
function onInput(): void {
  typed.value = input.value?.value ?? '';
  offering.value = true;
  tried.value = false;
  follow();
}

async function take(choice: string): Promise<void> {
  const { start, isPath } = offers.value;
  const before = `${typed.value.slice(0, start)}${choice}${isPath ? '' : ' '}`;
  typed.value = before + typed.value.slice(caret.value);
  offering.value = !isPath;
  await nextTick();
  input.value?.setSelectionRange(before.length, before.length);
  follow();
}

function begin(): void {
  offering.value = false;
  tried.value = true;
  if (problem === null) emit('start');
}

function onKey(event: KeyboardEvent): void {
  const { length } = choices.value;
  const choice = choices.value[event.key === 'Tab' && begun.value !== '' ? Math.max(0, chosen.value) : chosen.value];
  if (event.shiftKey) return;
  if ((event.key === 'Tab' || event.key === 'Enter') && choice !== undefined) void take(choice);
  else if (event.key === 'Enter') begin();
  else if (event.key === 'ArrowDown' && length === 0) offering.value = true;
  else if (event.key === 'ArrowDown') chosen.value = (chosen.value + 1) % length;
  else if (event.key === 'ArrowUp' && length > 0) chosen.value = (Math.max(0, chosen.value) + length - 1) % length;
  else if (event.key === 'Escape' && length > 0) offering.value = false;
  else return;
  event.preventDefault();
}

defineExpose({ focus: () => input.value?.focus() });
</script>

<template>
  <div class="search-field">
    <div class="box" :class="{ bad: said }">
      <Search :size="15" :stroke-width="1.75" aria-hidden="true" />
      <div class="text">
        <FilterText
          class="drawn"
          aria-hidden="true"
          :text="typed"
          :judged="said !== null"
          :style="{ translate: `${-scrolled}px` }"
        />
        <input
          ref="input"
          :value="typed"
          class="mono"
          type="text"
          role="combobox"
          autocomplete="off"
          spellcheck="false"
          aria-autocomplete="list"
          :aria-label="t('search.field')"
          :placeholder="t('search.placeholder')"
          :aria-expanded="choices.length > 0"
          :aria-controls="`${id}-list`"
          :aria-activedescendant="chosen < 0 ? undefined : `${id}-${chosen}`"
          :aria-invalid="said !== null"
          @input="onInput"
          @keydown="onKey"
          @keyup="follow"
          @click="follow"
          @scroll="follow"
          @blur="offering = false"
        />
      </div>
      <slot />
      <Button size="small" variant="primary" @click="begin">{{ t('search.start') }}</Button>
    </div>
    <p v-if="said" class="problem" role="alert">
      {{ t('search.expectedHere', { what: t(`filter.expected.${said.expected}`) }) }}
    </p>
    <div v-show="choices.length > 0" class="offers" :style="{ '--caret': offers.start }" @mousedown.prevent>
      <ul :id="`${id}-list`" role="listbox" :aria-label="t('search.offers')">
        <li
          v-for="(choice, at) in choices"
          :id="`${id}-${at}`"
          :key="choice"
          role="option"
          :aria-selected="at === chosen"
          @click="take(choice)"
        >
          <span class="word mono truncate">{{ choice }}</span>
          <span v-if="!offers.isPath" class="meaning truncate">{{ any(`search.words.${choice}`) }}</span>
          <span class="mono">{{ WORDS[choice as Word] }}</span>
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
  align-items: center;
  gap: var(--s-2);
  height: 32px;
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
  flex: 1;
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

.meaning {
  flex: 1;
}

.offers p {
  margin-top: var(--s-1);
  border-top: 1px solid var(--line);
}
</style>
