<script setup lang="ts">
/**
 * A note that explains which information the servers do not report, and shows the zoo.cfg line that would make them
 * report it. If the user dismisses the note, the missing setting is mentioned only in the connection's health checks.
 */
import { X } from '@lucide/vue';
import { computed, ref } from 'vue';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import IconButton from '../../../app/view/components/base/IconButton.vue';
import { useCopyToClipboard } from '../../../app/view/components/base/use-copy-to-clipboard.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';

const { connectionId } = defineProps<{ connectionId: string; title: string; text: string; setting: string }>();
const { t } = useText();
const copyText = useCopyToClipboard();
const workbench = useWorkbenchStore();
const workspace = computed(() => workbench.getWorkspace(connectionId));

const copied = ref(false);
async function copy(line: string): Promise<void> {
  copied.value = await copyText(line, null);
}
</script>

<template>
  <ul v-if="workspace && !workspace.knowsWhitelist" class="notes">
    <FindingRow tone="note" :title="title" :text="text">
      <template #end
        ><IconButton size="small" :icon="X" :label="t('common.dismiss')" @click="workspace.knowsWhitelist = true"
      /></template>
    </FindingRow>
    <li class="setting">
      <span>{{ t('sessions.setting.line') }}</span>
      <code class="mono selectable">{{ setting }}</code>
      <button type="button" class="link" @click="copy(setting)">
        {{ t(copied ? 'common.copied' : 'common.copy') }}
      </button>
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
  padding: 0 0 var(--s-2) 28px;
  border-bottom: 1px solid var(--line);
  font-size: var(--text-sm);
}

/* Removes the border, so that the note and its zoo.cfg line look like one item. */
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
