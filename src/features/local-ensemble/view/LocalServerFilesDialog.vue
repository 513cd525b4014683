<script setup lang="ts">
/** Shows the live log and the configuration of a local server, both read-only. */
import { Copy } from '@lucide/vue';
import { useTimeoutPoll } from '@vueuse/core';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { LocalServerConfigAndLog } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLocalEnsemblesStore } from './store.ts';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import Tabs from '#app/shared/view/components/base/Tabs.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { ensembleId, serverId } = defineProps<{ ensembleId: string; serverId: number }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const copyText = useCopyToClipboard();
const store = useLocalEnsemblesStore();

/** Frequent polling is cheap, because the files are local and are polled only while the dialog is open. */
const POLL_INTERVAL_MS = 1_500;
const NEAR_END_PX = 24;
const name = computed(() => store.byId.get(ensembleId)?.name ?? '');
const tab = ref<'log' | 'config'>('log');
const { result: files, failure, load } = useRequest<LocalServerConfigAndLog>({ keepsResult: true });
const logArea = useTemplateRef<HTMLElement>('logArea');
const activeFile = computed(() => {
  if (files.value === null) return { file: '', text: '' };
  const { logFile, log, configFile, config } = files.value;
  return tab.value === 'log' ? { file: logFile, text: log } : { file: configFile, text: config };
});

async function read(): Promise<void> {
  const area = logArea.value;
  // Do not scroll to the end if the user has scrolled up.
  const shouldAutoScroll = area === null || area.scrollHeight - area.scrollTop - area.clientHeight < NEAR_END_PX;
  const previousLog = files.value?.log;
  await load(() => store.readServerFiles(ensembleId, serverId));
  if (files.value?.log !== previousLog && shouldAutoScroll) await scrollToEnd();
}

async function scrollToEnd(): Promise<void> {
  await nextTick();
  if (logArea.value !== null) logArea.value.scrollTop = logArea.value.scrollHeight;
}

watch(tab, () => void scrollToEnd());
useTimeoutPoll(read, POLL_INTERVAL_MS, { immediateCallback: true });
</script>

<template>
  <Dialog :width="860" :title="t('localEnsemble.filesTitle', { id: serverId, name })" @close="emit('close')">
    <div class="files">
      <ErrorNote v-if="failure" compact :failure="failure" :title="t('localEnsemble.filesFailed')" />
      <Tabs
        v-model="tab"
        :label="t('localEnsemble.filesTitle', { id: serverId, name })"
        :tabs="[
          { value: 'log', label: t('localEnsemble.log') },
          { value: 'config', label: t('localEnsemble.configuration') },
        ]"
      >
        <template #end
          ><IconButton
            size="small"
            :icon="Copy"
            :label="t('common.copy')"
            :disabled="activeFile.text === ''"
            @click="copyText(activeFile.text)"
        /></template>
        <template #log>
          <p v-if="files?.cut" class="cut text-note">{{ t('localEnsemble.logCut') }}</p>
          <pre
            v-if="files && files.log"
            ref="logArea"
            class="text mono selectable"
            tabindex="0"
            :aria-label="t('localEnsemble.log')"
            >{{ files.log }}</pre>
          <p v-else-if="files" class="text muted">{{ t('localEnsemble.logEmpty') }}</p>
          <div v-else class="text muted"><Spinner :label="t('common.loading')" /></div>
        </template>
        <template #config>
          <pre class="text mono selectable" tabindex="0" :aria-label="t('localEnsemble.configuration')">{{
            files?.config
          }}</pre>
        </template>
      </Tabs>
      <p class="file mono selectable">{{ escapeForDisplay(activeFile.file) }}</p>
    </div>
  </Dialog>
</template>

<style scoped>
.files {
  display: flex;
  flex-direction: column;
  height: min(520px, calc(100vh - 160px));
}

.files > :deep(.tabs) {
  flex: 1;
}

.files :deep(.panel) {
  display: flex;
  flex-direction: column;
}

.text {
  flex: 1;
  min-height: 0;
  margin: 0;
  padding: var(--s-2);
  overflow: auto;
  background: var(--bg-sunken);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}

.cut {
  flex: none;
  padding: var(--s-1) var(--s-2);
}

.file {
  flex: none;
  padding-top: var(--s-2);
  overflow-wrap: anywhere;
  color: var(--text-muted);
  font-size: var(--text-xs);
}
</style>
