<script setup lang="ts">
/** One znode of a job, with its action, its path, and its differences or the reason why it was skipped. */
import { CircleMinus, CirclePlus, CircleX, Equal, Pencil, SkipForward } from '@lucide/vue';
import { computed } from 'vue';
import { escapeControlCharacters, escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import type { TransferZnodeResult } from '../../stores/jobs.ts';
import { useZnodeJobResultFormatter } from './use-item-description.ts';

const { item, words } = defineProps<{ item: TransferZnodeResult; words: 'actions' | 'done' | 'exported' }>();
const { t } = useText();
const { bytes } = useFormat();
const describeItem = useZnodeJobResultFormatter();

const ICONS = {
  create: CirclePlus,
  change: Pencil,
  remove: CircleMinus,
  same: Equal,
  leave: SkipForward,
  fail: CircleX,
} as const;
const parent = computed(() => item.path.slice(0, item.path.lastIndexOf('/') + 1));
const name = computed(() => (item.path === '' ? t('jobs.items.root') : item.path.slice(parent.value.length)));
</script>

<template>
  <span class="action" :class="item.action">
    <component :is="ICONS[item.action]" :size="13" aria-hidden="true" />
    <span class="truncate">{{ t(`jobs.${words}.${item.action}`) }}</span>
  </span>
  <span class="path mono" :title="escapeForDisplay(item.path)"
    ><span class="parent">{{ escapeForDisplay(parent) }}</span
    ><span class="name">{{ escapeForDisplay(name) }}</span></span
  >
  <span
    class="what truncate"
    :class="{ risky: item.warnings }"
    :title="item.message === null ? undefined : escapeControlCharacters(item.message)"
    >{{ escapeControlCharacters(describeItem(item)) }}</span
  >
  <span class="size numeric">{{ item.dataLength > 0 ? bytes(item.dataLength) : '' }}</span>
</template>

<style scoped>
.action {
  display: flex;
  align-items: center;
  gap: 5px;
  min-width: 0;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.create {
  color: var(--success);
}

.change {
  color: var(--warning);
}

.remove,
.fail {
  color: var(--danger);
}

/* When space runs out, the parent path is truncated first, because the name is what distinguishes the rows. */
.path {
  display: flex;
  min-width: 0;
  white-space: pre;
}

.parent,
.name {
  overflow: hidden;
  text-overflow: ellipsis;
}

.parent {
  flex: 0 1 auto;
  min-width: 3ch;
}

.parent:empty {
  display: none;
}

.name {
  flex: 0 0 auto;
  max-width: calc(100% - 3ch);
}

.parent,
.what {
  color: var(--text-muted);
}

.what,
.size {
  font-size: var(--text-sm);
}

.what.risky {
  color: var(--warning);
}
</style>
