<script setup lang="ts" generic="Value extends string">
/**
 * A tab bar with one panel per tab. Each panel is a slot named after its tab, and only the active panel is mounted.
 * Alternatively, the default slot is one panel that stays mounted for all tabs.
 */
import type { Component } from 'vue';
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';

export interface TabDefinition<V extends string> {
  readonly value: V;
  readonly label: string;
  readonly icon?: Component | undefined;
  /** A short text shown in small type next to the label. */
  readonly note?: string | undefined;
}

defineProps<{
  label: string;
  tabs: readonly TabDefinition<Value>[];
}>();
const model = defineModel<Value>({ required: true });
</script>

<template>
  <TabsRoot v-model="model" class="tabs" activation-mode="manual">
    <div class="bar">
      <TabsList class="list" :aria-label="label">
        <TabsTrigger v-for="tab in tabs" :key="tab.value" class="tab" :value="tab.value">
          <component :is="tab.icon" v-if="tab.icon" :size="14" aria-hidden="true" />
          <span>{{ tab.label }}</span>
          <span v-if="tab.note" class="note numeric">{{ tab.note }}</span>
        </TabsTrigger>
      </TabsList>
      <slot name="end" />
    </div>
    <TabsContent v-if="$slots['default']" class="panel" :value="model" force-mount><slot /></TabsContent>
    <TabsContent v-else-if="tabs.some(({ value }) => value === model)" :key="model" class="panel" :value="model">
      <slot :name="model" />
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.tabs {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  height: 100%;
}

.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-2);
  height: 30px;
  padding: 0 var(--s-2);
  border-bottom: 1px solid var(--line);
}

.list {
  display: flex;
  flex: 1;
  gap: var(--s-1);
  height: 100%;
}

.tab {
  display: flex;
  align-items: center;
  gap: 5px;
  padding: 0 var(--s-2);
  border-bottom: 2px solid transparent;
  margin-bottom: -1px;
  color: var(--text-muted);
  font-size: var(--text-sm);
  white-space: nowrap;
}

.tab:hover {
  color: var(--text);
}

.tab[data-state='active'] {
  border-bottom-color: var(--accent);
  color: var(--text);
}

.note {
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.panel {
  flex: 1;
  min-height: 0;
  overflow: auto;
}

.panel:focus-visible {
  outline-offset: -2px;
}
</style>
