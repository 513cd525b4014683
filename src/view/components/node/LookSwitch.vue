<script setup lang="ts">
/** As stored, or laid out to be read: both show the same value, and neither changes it. */
import { RadioGroupItem, RadioGroupRoot } from 'reka-ui';
import { useText } from '../../i18n/use-text.ts';
import { LOOKS, type Look } from './use-value-view.ts';

const look = defineModel<Look>({ required: true });
const { t } = useText();
</script>

<template>
  <RadioGroupRoot v-model="look" class="looks" orientation="horizontal" :aria-label="t('node.data.look')">
    <RadioGroupItem v-for="each in LOOKS" :key="each" class="look" :value="each" :title="t(`node.data.lookTexts.${each}`)">
      {{ t(`node.data.looks.${each}`) }}
    </RadioGroupItem>
  </RadioGroupRoot>
</template>

<style scoped>
.looks {
  display: flex;
  flex: none;
  height: var(--control-small);
  margin-right: var(--s-1);
  overflow: hidden;
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

.look {
  padding: 0 var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-sm);
  line-height: 22px;
  white-space: nowrap;
}

.look[data-state='checked'] {
  background: var(--accent-soft);
  color: var(--text);
  font-weight: var(--weight-medium);
}
</style>
