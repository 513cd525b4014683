<script setup lang="ts">
/** A row of the sidebar that opens a view, with an optional count or status on the right. */
import { computed, type Component } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import type { ViewBadge } from './extensions.ts';

const { badge = undefined, keys = undefined } = defineProps<{
  icon: Component;
  name: string;
  keys?: string | undefined;
  badge?: ViewBadge | undefined;
  active?: boolean;
}>();
const { number } = useFormat();
const badgeText = computed(() => badge?.text ?? (badge?.figure ? number(badge.figure) : ''));
</script>

<template>
  <button
    type="button"
    class="view"
    :class="{ active }"
    :aria-current="active ? 'page' : undefined"
    :aria-description="badge?.note ?? (badgeText || undefined)"
    :title="[name, badge?.note, keys].filter(Boolean).join(' · ')"
  >
    <component :is="icon" class="icon" :size="15" :stroke-width="1.75" aria-hidden="true" />
    <span class="truncate name">{{ name }}</span>
    <span
      v-if="badge && badgeText"
      class="count numeric"
      :class="{ troubled: badge.troubled, warning: badge.warning }"
      aria-hidden="true"
      ><component :is="badge.icon" v-if="badge.icon" :size="12" />{{ badgeText }}</span
    >
  </button>
</template>

<style scoped>
.view {
  display: flex;
  align-items: center;
  gap: 7px;
  width: 100%;
  height: var(--row);
  padding: 0 var(--s-2);
  border-radius: var(--radius-m);
  text-align: start;
}

.view:hover {
  background: var(--bg-hover);
}

.view.active {
  background: var(--bg-selected);
  font-weight: var(--weight-medium);
}

.icon {
  flex: none;
  color: var(--text-muted);
}

.active .icon {
  color: var(--accent);
}

.name {
  flex: 1;
}

.count {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.warning {
  color: var(--warning);
  font-weight: var(--weight-strong);
}

.troubled {
  color: var(--danger);
  font-weight: var(--weight-strong);
}

@media (height < 640px) {
  .view {
    justify-content: center;
    padding: 0;
  }

  .name,
  .count {
    display: none;
  }
}
</style>
