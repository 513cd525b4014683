<script setup lang="ts">
/**
 * A checklist of connections that shows the servers and route of each. The model holds the indexes of the checked
 * entries.
 */
import { computed } from 'vue';
import type { ConnectionImportEntry } from '../contract.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { summarizeProfileDraft } from './api.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import EnvironmentBadge from '#app/shared/view/components/base/EnvironmentBadge.vue';

const { entries } = defineProps<{ label: string; entries: readonly Omit<ConnectionImportEntry, 'passwords'>[] }>();
const checkedIndexes = defineModel<number[]>({ required: true });
const { t, translateBackend } = useText();

const selectableIndexes = computed(() => entries.flatMap(({ state }, index) => (state === 'new' ? index : [])));
const checkedSet = computed(() => new Set(checkedIndexes.value));
const allChecked = computed({
  get: () => checkedIndexes.value.length > 0 && checkedIndexes.value.length === selectableIndexes.value.length,
  set: (checked) => (checkedIndexes.value = checked ? selectableIndexes.value : []),
});

function setChecked(index: number, checked: boolean): void {
  checkedIndexes.value = selectableIndexes.value.filter((each) =>
    each === index ? checked : checkedSet.value.has(each),
  );
}
</script>

<template>
  <div>
    <Checkbox v-model="allChecked" :label="label" :disabled="selectableIndexes.length === 0" />
    <ul tabindex="0" :aria-label="t('start.connections')">
      <li v-for="({ name, state, draft, notes }, index) in entries" :key="index">
        <div class="head hstack">
          <Checkbox
            :model-value="checkedSet.has(index)"
            :label="toSingleLine(draft?.group ? `${draft.group}/${name}` : name)"
            :disabled="state !== 'new'"
            @update:model-value="setChecked(index, $event)"
          />
          <template v-if="draft && state === 'new'">
            <Badge v-if="draft.readOnly">{{ t('connection.readOnly') }}</Badge>
            <EnvironmentBadge :environment="draft.environment" />
          </template>
        </div>
        <p v-if="draft" class="mono selectable">{{ toSingleLine(summarizeProfileDraft(draft)) }}</p>
        <p v-for="note in notes" :key="note.text" class="selectable" :class="state">
          {{ toSingleLine(translateBackend(note)) }}
        </p>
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
