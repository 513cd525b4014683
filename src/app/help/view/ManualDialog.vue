<script setup lang="ts">
/** Shows and searches the manual that is installed with the app. It needs no network. */
import { computed, nextTick, ref, useTemplateRef, watch, type VNodeChild } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Dialog from '../../shared/view/components/base/Dialog.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { MAX_MANUAL_QUERY_LENGTH } from '../../shared/contract/manual-limits.ts';
import type { ManualHit } from '../../shared/contract/window.ts';
import ManualHits from './ManualHits.vue';
import type { ManualPageLocation } from './manual-links.ts';
import { renderMarkdown } from './render-markdown.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

interface Visit extends ManualPageLocation {
  /** The search whose results **Back** returns to. */
  readonly foundBy?: string;
}

/** The navigation history. The last entry is the current location. */
type Trail = readonly Visit[];

const CONTENTS: ManualPageLocation = { page: 'README', anchor: '' };

const { startPage = undefined, startQuery = '' } = defineProps<{ startPage?: string; startQuery?: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const app = useAppStore();
const article = useTemplateRef<HTMLElement>('article');
const field = useTemplateRef('field');
const results = useTemplateRef<HTMLElement>('results');
const { result, failure, load } = useRequest<{ markdown: string; trail: Trail }>({ keepsResult: true });
const trail = computed(() => result.value?.trail ?? []);

const query = ref(startQuery);
const isSearching = computed(() => query.value.trim() !== '');
const { result: hits, failure: searchFailure, load: loadHits, clear: clearHits } = useRequest<readonly ManualHit[]>();
let lastSearch = Promise.resolve(false);

function search(): void {
  if (isSearching.value) lastSearch = loadHits(() => app.searchManual(query.value.slice(0, MAX_MANUAL_QUERY_LENGTH)));
  else clearHits();
}

const loadPage = (next: Trail): Promise<boolean> =>
  load(async () => ({ markdown: await app.readManualPage((next.at(-1) ?? CONTENTS).page), trail: next }));

async function show(next: Trail): Promise<void> {
  if (!(await loadPage(next))) return;
  query.value = '';

  await nextTick();
  article.value?.focus();
  article.value?.scrollTo(0, 0);
  article.value?.querySelector(`[data-anchor="${CSS.escape(next.at(-1)?.anchor ?? '')}"]`)?.scrollIntoView();
}

function navigate(visit: Visit): void {
  void show([...trail.value, visit]);
}

function openHit({ page, anchor }: ManualHit): void {
  navigate({ page, anchor, foundBy: query.value });
}

async function openFirstHit(): Promise<void> {
  const [first] = (await lastSearch) ? (hits.value ?? []) : [];
  if (first !== undefined) openHit(first);
}

function onFieldKey(event: KeyboardEvent): void {
  if (event.isComposing || (event.key !== 'Enter' && event.key !== 'ArrowDown')) return;
  event.preventDefault();

  if (event.key === 'Enter') void openFirstHit();
  else results.value?.querySelector('button')?.focus();
}

async function goBack(): Promise<void> {
  if (isSearching.value) return show(trail.value);

  const foundBy = trail.value.at(-1)?.foundBy;
  await show(trail.value.slice(0, -1));
  if (foundBy === undefined) return;
  query.value = foundBy;
  field.value?.focus();
}

const ManualPage = (): VNodeChild =>
  renderMarkdown(result.value?.markdown ?? '', { page: (trail.value.at(-1) ?? CONTENTS).page, navigate });

watch(query, search, { immediate: true });
// Without a page to read, the focus stays in the search field.
void (startPage === undefined ? loadPage([CONTENTS]) : show([{ page: startPage, anchor: '' }]));
</script>

<template>
  <Dialog :width="920" :title="t('help.manual')" @close="emit('close')">
    <TextField
      ref="field"
      v-model="query"
      :label="t('help.search')"
      :placeholder="t('help.search')"
      hide-label
      @keydown="onFieldKey"
    />
    <ErrorNote v-if="failure" :failure="failure" />
    <div v-if="isSearching" ref="results" class="results">
      <ErrorNote v-if="searchFailure" :failure="searchFailure" />
      <ManualHits v-else-if="hits" :hits="hits" @open="openHit" @leave="field?.focus()" />
      <LoadingIndicator v-else />
    </div>
    <article v-show="!isSearching" ref="article" class="manual selectable" lang="en" tabindex="0">
      <ManualPage />
    </article>
    <template #footer>
      <Button :disabled="trail.length < 2 && !isSearching" @click="goBack">{{ t('workbench.back') }}</Button>
      <Button @click="navigate(CONTENTS)">{{ t('help.contents') }}</Button>
      <Button @click="emit('close')">{{ t('common.close') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.manual,
.results {
  height: 58vh;
  margin-top: var(--s-3);
  overflow: auto;
  outline: none;
  line-height: var(--line-normal);
}

.manual > :deep(*) {
  margin: 0 0 var(--s-3);
}

.manual :deep(:is(h3, h4, h5, h6, strong, th)) {
  font-weight: var(--weight-strong);
}

.manual :deep(h3) {
  font-size: var(--text-lg);
}

.manual :deep(:is(h4, h5, h6)) {
  margin-top: var(--s-5);
}

.manual :deep(a) {
  color: var(--accent);
  text-decoration: underline;
}

.manual :deep(:is(ul, ol)) {
  padding-left: var(--s-5);
  list-style: revert;
}

.manual :deep(pre) {
  padding: var(--s-2);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
  white-space: pre-wrap;
}

.manual :deep(table) {
  width: 100%;
}

.manual :deep(:is(th, td)) {
  padding: var(--s-1) var(--s-3) var(--s-1) 0;
  border-bottom: 1px solid var(--line);
  text-align: start;
  vertical-align: top;
}
</style>
