<script setup lang="ts">
/** One znode of a job, with its action, its path, and its differences or the reason why it was skipped. */
import { CircleMinus, CirclePlus, CircleX, Equal, Pencil, SkipForward } from '@lucide/vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeResult } from './stores/jobs.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import { useZnodeJobResultFormatter } from './use-znode-job-result-formatter.ts';

const { item, words } = defineProps<{
  item: TransferZnodeResult;
  words: 'actions' | 'done' | 'exported';
  neighbours: readonly string[];
}>();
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
</script>

<template>
  <span class="action" :class="item.action">
    <component :is="ICONS[item.action]" :size="13" aria-hidden="true" />
    <span class="truncate">{{ t(`jobs.${words}.${item.action}`) }}</span>
  </span>
  <NodeName :path="item.path || t('jobs.items.root')" class="path" :neighbours="neighbours" />
  <span
    class="text-sm truncate"
    :class="item.warnings ? 'text-warning' : 'muted'"
    :title="item.message === null ? undefined : formatPathsInText(item.message)"
    >{{ formatPathsInText(describeItem(item)) }}</span
  >
  <span class="size text-sm numeric">{{ item.dataLength > 0 ? bytes(item.dataLength) : '' }}</span>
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
</style>
