<script setup lang="ts">
/** The kinds of backup sources in the recommended order, with what each needs and gives. */
import { useId } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { BACKUP_SETUP_KINDS, type BackupSetupKind } from '../contract.ts';

const model = defineModel<BackupSetupKind>({ required: true });
const { t } = useText();
const id = useId();
</script>

<template>
  <div class="choices" role="radiogroup" :aria-label="t('backup.setup.source')">
    <div class="table-head" aria-hidden="true">
      <span class="name">{{ t('backup.setup.source') }}</span>
      <span>{{ t('backup.setup.needs') }}</span>
      <span>{{ t('backup.setup.gives') }}</span>
    </div>
    <label v-for="kind in BACKUP_SETUP_KINDS" :key="kind">
      <input
        v-model="model"
        type="radio"
        :name="id"
        :value="kind"
        :data-first="kind === model ? '' : undefined"
        :aria-label="t(`backup.kinds.${kind}.name`)"
        :aria-describedby="`${id}-${kind}-needs ${id}-${kind}-gives`"
      />
      <span>{{ t(`backup.kinds.${kind}.name`) }}</span>
      <span v-for="part in ['needs', 'gives'] as const" :id="`${id}-${kind}-${part}`" :key="part" class="text-note">{{
        t(`backup.kinds.${kind}.${part}`)
      }}</span>
    </label>
  </div>
</template>

<style scoped>
.choices {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.choices > * {
  display: grid;
  grid-template-columns: 14px 4fr 5fr 5fr;
  align-items: center;
  gap: var(--s-2);
  min-height: var(--row-roomy);
  padding: 2px var(--s-3);
}

.table-head {
  background: var(--bg-sunken);
}

.name {
  grid-column: 2;
}

label {
  border-top: 1px solid var(--line);
  cursor: pointer;
}

label:has(:checked) {
  background: var(--bg-selected);
}

input {
  accent-color: var(--accent);
}
</style>
