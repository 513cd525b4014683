<script setup lang="ts">
/** A button of the rail. Its badge is shown only for a problem, news or running work, and is otherwise in the tooltip. */
import { computed, type Component } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import type { ViewBadge } from '../../workbench/view/extensions.ts';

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
    <component :is="icon" class="icon" :size="18" :stroke-width="1.75" aria-hidden="true" />
    <span class="name">{{ name }}</span>
    <span
      v-if="badgeText && (badge?.troubled || badge?.warning || badge?.icon || badge?.isNews)"
      class="count numeric"
      :class="{ troubled: badge.troubled, warning: badge.warning, news: badge.isNews }"
      aria-hidden="true"
      ><component :is="badge.icon" v-if="badge.icon" :size="10" />{{ badgeText }}</span
    >
  </button>
</template>

<style scoped>
.view {
  position: relative;
  display: flex;
  flex-direction: column;
  align-items: center;
  gap: 3px;
  width: 100%;
  padding-block: var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-xs);
  line-height: 1.2;
  outline-offset: -2px;
}

.view:hover {
  background: var(--bg-hover);
  color: var(--text);
}

.view.active {
  box-shadow: inset 2px 0 var(--accent);
  color: var(--text);
}

.active .icon {
  color: var(--accent);
}

.name {
  overflow-wrap: anywhere;
  text-align: center;
}

.count {
  position: absolute;
  top: 2px;
  right: 2px;
  display: flex;
  align-items: center;
  gap: 2px;
  padding-inline: 3px;
  border-radius: var(--radius-m);
  background: var(--bg-sheet);
  font-weight: var(--weight-strong);
}

.warning {
  color: var(--warning);
}

.troubled {
  color: var(--danger);
}

@media (height < 640px) {
  .view {
    padding-block: var(--s-1);
  }
}

.count.news {
  color: var(--accent);
}
</style>
