<script setup lang="ts">
/** Shows the manual that is installed with the app. It needs no network. */
import { computed, nextTick, useTemplateRef, type VNodeChild } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Dialog from '../../shared/view/components/base/Dialog.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import type { ManualPageLocation } from './manual-links.ts';
import { renderMarkdown } from './render-markdown.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

/** The navigation history. The last entry is the current location. */
type Trail = readonly ManualPageLocation[];

const CONTENTS: ManualPageLocation = { page: 'README', anchor: '' };

const { startPage = 'README' } = defineProps<{ startPage?: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const app = useAppStore();
const article = useTemplateRef<HTMLElement>('article');
const { result, failure, load } = useRequest<{ markdown: string; trail: Trail }>({ keepsResult: true });
const trail = computed(() => result.value?.trail ?? []);

async function show(next: Trail): Promise<void> {
  const { page, anchor } = next.at(-1) ?? CONTENTS;
  if (!(await load(async () => ({ markdown: await app.readManualPage(page), trail: next })))) return;
  await nextTick();
  article.value?.focus();
  article.value?.scrollTo(0, 0);
  article.value?.querySelector(`[data-anchor="${CSS.escape(anchor)}"]`)?.scrollIntoView();
}

function navigate(location: ManualPageLocation): void {
  void show([...trail.value, location]);
}

const ManualPage = (): VNodeChild =>
  renderMarkdown(result.value?.markdown ?? '', { page: (trail.value.at(-1) ?? CONTENTS).page, navigate });

void show([{ page: startPage, anchor: '' }]);
</script>

<template>
  <Dialog :width="920" :title="t('help.manual')" @close="emit('close')">
    <ErrorNote v-if="failure" :failure="failure" />
    <article ref="article" class="manual selectable" lang="en" tabindex="0" data-first><ManualPage /></article>
    <template #footer>
      <Button :disabled="trail.length < 2" @click="show(trail.slice(0, -1))">{{ t('workbench.back') }}</Button>
      <Button @click="navigate(CONTENTS)">{{ t('help.contents') }}</Button>
      <Button @click="emit('close')">{{ t('common.close') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.manual {
  height: 64vh;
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
