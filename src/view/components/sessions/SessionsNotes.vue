<script setup lang="ts">
/** What the table lacks, and what gives it: a line for zoo.cfg, or a question that waits for a person. */
import { ref } from 'vue';
import type { SessionsReport } from '../../../contract/sessions.ts';
import { useText } from '../../i18n/use-text.ts';
import { useSessionsStore } from '../../stores/sessions.ts';
import FindingRow from '../view/FindingRow.vue';

const { report } = defineProps<{ report: SessionsReport }>();
const { t } = useText();
const sessions = useSessionsStore();

const copied = ref(false);
async function copy(line: string): Promise<void> {
  await navigator.clipboard.writeText(line);
  copied.value = true;
}
</script>

<template>
  <ul v-if="report.setting || report.dumpLeft" class="notes">
    <template v-if="report.setting">
      <FindingRow tone="note" :title="t(report.servers.some(({ toldBy }) => toldBy !== null) ? 'sessions.setting.some' : 'sessions.setting.title')" :text="t('sessions.setting.text')" />
      <li class="setting">
        <span>{{ t('sessions.setting.line') }}</span>
        <code class="mono selectable">{{ report.setting }}</code>
        <button type="button" class="link" @click="copy(report.setting)">{{ t(copied ? 'common.copied' : 'sessions.setting.copy') }}</button>
      </li>
    </template>
    <FindingRow
      v-if="report.dumpLeft"
      tone="note"
      :title="t('sessions.many.title')"
      :text="t('sessions.many.text')"
      :repair="t('sessions.many.ask')"
      @repair="sessions.refresh(report.connectionId, { everything: true })"
    />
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
