<script setup lang="ts">
/** What servers do not tell, with the line of zoo.cfg that makes them. */
import { ref } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import FindingRow from '../view/FindingRow.vue';

defineProps<{ title: string; text: string; setting: string }>();
const { t } = useText();

const copied = ref(false);
async function copy(line: string): Promise<void> {
  await navigator.clipboard.writeText(line);
  copied.value = true;
}
</script>

<template>
  <ul class="notes">
    <FindingRow tone="note" :title="title" :text="text" />
    <li class="setting">
      <span>{{ t('sessions.setting.line') }}</span>
      <code class="mono selectable">{{ setting }}</code>
      <button type="button" class="link" @click="copy(setting)">{{ t(copied ? 'common.copied' : 'sessions.setting.copy') }}</button>
    </li>
  </ul>
</template>

<style scoped>
.notes {
  margin-bottom: 18px;
}

.setting {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-1) var(--s-2);
  align-items: center;
  padding: var(--s-2) 0 var(--s-2) 28px;
  border-bottom: 1px solid var(--line);
  font-size: var(--text-sm);
}

/* One thing, with its line of zoo.cfg. */
.notes > :first-child:has(+ .setting) {
  border-bottom: 0;
}

code {
  padding: 3px var(--s-2);
  border-radius: var(--radius-s);
  background: var(--bg-sunken);
  overflow-wrap: anywhere;
}
</style>
