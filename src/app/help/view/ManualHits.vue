<script setup lang="ts">
/** Lists the sections of the manual that a search has found. The arrow keys move between them. */
import type { ManualHit } from '../../shared/contract/window.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';

const { hits } = defineProps<{ hits: readonly ManualHit[] }>();
const emit = defineEmits<{ open: [hit: ManualHit]; leave: [] }>();
const { t } = useText();

const getTitle = ({ pageTitle, heading }: ManualHit): string =>
  heading === pageTitle ? heading : `${pageTitle} › ${heading}`;

const findItem = ({ target }: Event): HTMLElement | null => (target as HTMLElement).closest('li');

function focusNext(event: Event): void {
  findItem(event)?.nextElementSibling?.querySelector('button')?.focus();
}

function focusPrevious(event: Event): void {
  const previous = findItem(event)?.previousElementSibling?.querySelector('button');
  if (previous) previous.focus();
  else emit('leave');
}
</script>

<template>
  <EmptyState v-if="hits.length === 0" role="status" :title="t('help.noHits')" :text="t('help.noHitsAdvice')" compact />
  <ul v-else :aria-label="t('help.hits')" @keydown.down.prevent="focusNext" @keydown.up.prevent="focusPrevious">
    <li v-for="(hit, at) in hits" :key="at" lang="en">
      <button type="button" class="hit" @click="emit('open', hit)">
        <span class="title">{{ getTitle(hit) }}</span>
        <span class="excerpt">{{ hit.excerpt }}</span>
      </button>
    </li>
  </ul>
</template>

<style scoped>
.hit {
  display: grid;
  width: 100%;
  padding: var(--s-2);
  border-radius: var(--radius-m);
  outline-offset: -2px;
  text-align: start;
  overflow-wrap: anywhere;
}

.hit:hover {
  background: var(--bg-hover);
}

.title {
  color: var(--accent);
  font-weight: var(--weight-strong);
}

.excerpt {
  color: var(--text-muted);
}
</style>
