<script setup lang="ts">
/**
 * A znode path field with autocompletion (the ARIA combobox pattern). The arrow keys highlight a suggestion, Tab
 * completes it, Enter navigates and Escape cancels.
 *
 * Unless the field is part of a form, text without a leading slash is not completed. `findOffer` supplies the
 * suggestions for such text.
 */
import { Star } from '@lucide/vue';
import { computed, nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import { unescapeDisplayText, escapeForDisplay } from '#core/model/display-escape.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { normalizeTypedPath, type PathFieldChoice, type PathFieldOffer } from './path-completion.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useBookmarksStore } from '#app/workbench/view/stores/bookmarks.ts';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import MatchedPath from './MatchedPath.vue';
import { usePathCompletion } from './use-path-completion.ts';

const {
  connectionId,
  path,
  recent = [],
  keep = false,
  placeholder = undefined,
  findOffer = undefined,
} = defineProps<{
  /** The connection whose paths are completed, or null if there is none. */
  connectionId: string | null;
  /** The path shown while the user is not typing. */
  path: string;
  label: string;
  placeholder?: string | undefined;
  /** The paths to suggest before the user types. */
  recent?: readonly string[] | undefined;
  /**
   * Whether the input is part of a form. If so, the input emits the path while the user types, and keeps its text when
   * it loses the focus, and keeps the focus on Enter and Escape.
   */
  keep?: boolean | undefined;
  findOffer?: ((text: string) => PathFieldOffer) | undefined;
}>();
const emit = defineEmits<{
  go: [path: string];
  leave: [];
  /** Reports the text for which `findOffer` is used, or null once there is none. */
  query: [text: string | null];
}>();
const { t } = useText();
const getPathProblem = usePathValidator();
const bookmarks = useBookmarksStore();
const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const listbox = useTemplateRef<HTMLElement>('listbox');

const inputText = ref<string>(escapeForDisplay(path));
const focused = ref<boolean>(false);
/** Whether the user has typed since the field got the focus. */
const edited = ref<boolean>(false);
/** The key of the suggestion that the user has moved to. It stays highlighted if a reply changes the list. */
const chosenKey = ref<string | null>(null);
/** Whether Enter was pressed while the offer was pending. */
const isEnterWaiting = ref<boolean>(false);
const active = computed(() => focused.value && edited.value);
const { completedPaths, note, busy } = usePathCompletion(() => connectionId, inputText, active);
const favourites = computed(() => (keep ? [] : bookmarks.of(connectionId ?? '').favourites));
const getLabel = (favourite: string): string | undefined => bookmarks.getLabel(connectionId ?? '', favourite);
const isQuery = computed(
  () => !keep && (connectionId === null || (edited.value && /^\s*[^\s/]/.test(inputText.value))),
);
const query = computed(() => (focused.value && isQuery.value ? inputText.value : null));
const offer = computed(() => (query.value === null ? undefined : findOffer?.(query.value)));
const suggestions = computed((): readonly PathFieldChoice[] => {
  if (!focused.value) return [];
  if (isQuery.value) return offer.value?.choices ?? [];
  return edited.value ? completedPaths.value : [...new Set([...favourites.value, ...recent])];
});
const open = computed(() => focused.value && (suggestions.value.length > 0 || note.value !== null || isQuery.value));
const problem = computed(() =>
  edited.value && !isQuery.value && inputText.value.trim() !== ''
    ? getPathProblem(normalizeTypedPath(inputText.value))
    : null,
);
const isDisabled = (choice: PathFieldChoice): boolean =>
  typeof choice !== 'string' && choice.unavailableReason !== undefined;
const getChoiceKey = (choice: PathFieldChoice): string => (typeof choice === 'string' ? choice : choice.id);
const activeIndex = computed(() => {
  if (chosenKey.value !== null) return suggestions.value.map(getChoiceKey).indexOf(chosenKey.value);
  return offer.value?.preselects === true ? 0 : -1;
});

watch(
  () => path,
  (next) => {
    if (!focused.value) inputText.value = escapeForDisplay(next);
  },
);
watch(
  [inputText, focused],
  () => {
    chosenKey.value = null;
    isEnterWaiting.value = false;
  },
  { flush: 'sync' },
);
watch(query, (text) => emit('query', text), { flush: 'sync' });
watch(
  () => isEnterWaiting.value && offer.value?.isPending !== true,
  (isReady) => isReady && submit(),
);

/**
 * Returns the normalized path that the user typed. A trailing space is removed, unless the suggestions contain a znode
 * whose path really ends with that space.
 */
function getTypedPath(): string {
  const exact = unescapeDisplayText(inputText.value);
  return completedPaths.value.includes(exact) ? exact : normalizeTypedPath(inputText.value);
}

function go(target: PathFieldChoice): void {
  if (isDisabled(target)) return;
  if (typeof target !== 'string' && target.staysOpen === true) {
    chosenKey.value = null;
    return target.run();
  }
  if (typeof target !== 'string') {
    input.value?.blur();
    emit('leave');
    return target.run();
  }
  if (describeInvalidPath(target) !== null) return;
  inputText.value = escapeForDisplay(target);
  edited.value = false;
  if (!keep) input.value?.blur();
  emit('go', target);
}

function submit(): void {
  isEnterWaiting.value = chosenKey.value === null && offer.value?.isPending === true;
  if (isEnterWaiting.value) return;

  if (activeIndex.value !== -1 || !isQuery.value) go(suggestions.value[activeIndex.value] ?? getTypedPath());
}

function complete(to: string): void {
  inputText.value = `${escapeForDisplay(to)}/`;
  edited.value = true;
  void nextTick(() => input.value?.setSelectionRange(inputText.value.length, inputText.value.length));
}

function moveHighlight(step: number): void {
  const { length } = suggestions.value;
  if (length === 0) return;

  const from = activeIndex.value === -1 && step < 0 ? 0 : activeIndex.value;
  chosenKey.value = getChoiceKey(suggestions.value[(from + step + length) % length] as PathFieldChoice);
  isEnterWaiting.value = false;
  void nextTick(() => listbox.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }));
}

function onTab(event: KeyboardEvent): void {
  const only = suggestions.value.length === 1 ? suggestions.value[0] : undefined;
  const suggestion =
    suggestions.value[activeIndex.value] ?? (edited.value ? (only ?? suggestions.value[0]) : undefined);
  if (typeof suggestion !== 'string' || event.shiftKey) return;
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
      // Without a highlighted suggestion, Enter also submits the surrounding form.
      if (keep && activeIndex.value === -1) return go(getTypedPath());
      submit();
      break;
    case 'Escape':
      // In a form with no suggestions to dismiss, Escape closes the surrounding dialog.
      if (keep && !open.value) return;
      inputText.value = escapeForDisplay(path);
      edited.value = false;
      if (!keep) input.value?.blur();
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

/** Focuses the field with `text` selected in it. */
async function focus(text: string): Promise<void> {
  inputText.value = escapeForDisplay(text);
  edited.value = false;
  await nextTick();
  input.value?.focus();
  input.value?.select();
}

/** Focuses the field as if the user had typed `text`. */
async function startWith(text: string): Promise<void> {
  await focus(text);
  edited.value = true;
  input.value?.setSelectionRange(text.length, text.length);
}

defineExpose({ focus, startWith });
</script>

<template>
  <div class="path-field grow">
    <div class="box hstack gap-1" :class="{ focused, bad: problem }">
      <slot name="start" />
      <input
        ref="input"
        v-model="inputText"
        class="mono grow"
        type="text"
        role="combobox"
        autocomplete="off"
        spellcheck="false"
        :aria-label="label"
        aria-autocomplete="list"
        :aria-expanded="open"
        :aria-controls="`${id}-list`"
        :aria-activedescendant="activeIndex === -1 ? undefined : `${id}-option-${activeIndex}`"
        :aria-invalid="problem ? true : undefined"
        :placeholder="placeholder ?? t('workbench.pathPlaceholder')"
        @input="edited = true"
        @focus="onFocus"
        @blur="onBlur"
        @keydown="onKey"
      />
      <Spinner v-if="(busy && active) || isEnterWaiting" :size="12" />
      <slot v-if="!focused" name="end" />
    </div>
    <div v-if="open || problem" class="popup" @mousedown.prevent>
      <p v-if="problem" class="note problem" role="alert">{{ t('workbench.pathInvalid', { why: problem }) }}</p>
      <p v-if="!edited && !isQuery && suggestions.length > 0" class="caption">
        {{ t(favourites.length > 0 ? 'workbench.favouritesAndRecent' : 'workbench.recentPaths') }}
      </p>
      <ul :id="`${id}-list`" ref="listbox" role="listbox" :aria-label="label">
        <li
          v-for="(suggestion, at) in suggestions"
          :id="`${id}-option-${at}`"
          :key="getChoiceKey(suggestion)"
          class="choice"
          role="option"
          :class="{ selected: at === activeIndex }"
          :aria-selected="at === activeIndex"
          :aria-disabled="isDisabled(suggestion) || undefined"
          @click="go(suggestion)"
        >
          <template v-if="typeof suggestion === 'string'">
            <MatchedPath
              :path="suggestion"
              :query="query ?? ''"
              :neighbours="suggestions.filter((each) => typeof each === 'string')"
            />
            <Star
              v-if="favourites.includes(suggestion)"
              class="sign"
              :size="12"
              role="img"
              :aria-label="t('workbench.favourite')"
            />
            <bdi v-if="getLabel(suggestion)" class="favourite-label truncate">{{ getLabel(suggestion) }}</bdi>
          </template>
          <template v-else>
            <component :is="suggestion.icon" class="sign" :size="12" aria-hidden="true" />
            <span class="truncate">{{ suggestion.label }}</span>
            <span class="detail text-note push-end">{{ suggestion.unavailableReason ?? suggestion.detail }}</span>
          </template>
        </li>
      </ul>
      <p v-if="note || offer?.note" class="note">{{ note ?? offer?.note }}</p>
      <p v-else-if="isQuery && suggestions.length === 0" class="note">{{ t('workbench.paletteEmpty') }}</p>
    </div>
  </div>
</template>

<style scoped>
.path-field {
  position: relative;
}

.box {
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
  display: flex;
  flex-direction: column;
  max-height: 320px;
  padding: 3px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
}

ul {
  min-height: 0;
  overflow: auto;
}

.choice {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 0 var(--s-2);
  border-radius: var(--radius-s);
  line-height: 22px;
}

.choice:hover {
  background: var(--bg-hover);
}

.choice.selected {
  background: var(--bg-selected);
}

.choice[aria-disabled] {
  color: var(--text-muted);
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
  flex: none;
  color: var(--accent);
}

.favourite-label {
  flex: none;
  max-width: 50%;
}

.detail {
  white-space: nowrap;
}
</style>
