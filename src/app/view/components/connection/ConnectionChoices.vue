<script setup lang="ts">
/**
 * A checklist of connections that shows the servers and route of each. The model holds the indexes of the checked
 * entries.
 */
import { computed } from 'vue';
import type { ImportEntry } from '../../../contract/connection-files.ts';
import { oneLine } from '../../../../core/model/visible-text.ts';
import { useText } from '../../i18n/use-text.ts';
import { summaryOf } from '../../stores/connection-files.ts';
import Badge from '../base/Badge.vue';
import Checkbox from '../base/Checkbox.vue';
import EnvironmentBadge from '../base/EnvironmentBadge.vue';

const { entries } = defineProps<{ label: string; entries: readonly Omit<ImportEntry, 'passwords'>[] }>();
const chosen = defineModel<number[]>({ required: true });
const { t, cause } = useText();

const offered = computed(() => entries.flatMap(({ state }, index) => (state === 'new' ? index : [])));
const ticked = computed(() => new Set(chosen.value));
const all = computed({
  get: () => chosen.value.length > 0 && chosen.value.length === offered.value.length,
  set: (on) => (chosen.value = on ? offered.value : []),
});

function tick(index: number, on: boolean): void {
  chosen.value = offered.value.filter((each) => (each === index ? on : ticked.value.has(each)));
}
</script>

<template>
  <div>
    <Checkbox v-model="all" :label="label" :disabled="offered.length === 0" />
    <ul tabindex="0" :aria-label="t('start.connections')">
      <li v-for="({ name, state, draft, notes }, index) in entries" :key="index">
        <div class="head">
          <Checkbox
            :model-value="ticked.has(index)"
            :label="oneLine(draft?.group ? `${draft.group}/${name}` : name)"
            :disabled="state !== 'new'"
            @update:model-value="tick(index, $event)"
          />
          <template v-if="draft && state === 'new'">
            <Badge v-if="draft.readOnly">{{ t('connection.readOnly') }}</Badge>
            <EnvironmentBadge :environment="draft.environment" />
          </template>
        </div>
        <p v-if="draft" class="mono selectable">{{ oneLine(summaryOf(draft)) }}</p>
        <p v-for="note in notes" :key="note" class="selectable" :class="state">{{ cause(oneLine(note)) }}</p>
      </li>
    </ul>
  </div>
</template>

<style scoped>
ul {
  max-height: 44vh;
  margin-top: var(--s-2);
  border-block: 1px solid var(--line);
  overflow: auto;
}

li {
  padding: var(--s-2) 0;
  overflow-wrap: anywhere;
}

li + li {
  border-top: 1px solid var(--line);
}

.head {
  display: flex;
  align-items: center;
  gap: var(--s-2);
}

.head > :first-child {
  flex: 1;
}

p {
  padding-inline-start: var(--s-6);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.new {
  color: var(--warning);
}

.unusable {
  color: var(--danger);
}
</style>
