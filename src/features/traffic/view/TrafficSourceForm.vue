<script setup lang="ts">
/** Explains a source that has no report yet, and asks for what it needs. */
import { Play, Upload } from '@lucide/vue';
import { computed, ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import { pickLocalFile } from '#app/shared/view/base/local-files.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { buildTcpdumpCommand } from '../core/tcpdump-command.ts';
import CommandBox from './CommandBox.vue';
import { useTrafficStore } from './store.ts';

const DEFAULT_CLIENT_PORT = 2181;

const { connectionId, source } = defineProps<{ connectionId: string; source: 'live' | 'file' | 'logs' }>();
const { t } = useText();
const app = useAppStore();
const connections = useConnectionsStore();
const store = useTrafficStore();
const info = computed(() => store.of(connectionId).info);
const path = ref(source === 'logs' ? store.of(connectionId).logFiles.path : '');
const identityFile = ref(store.of(connectionId).logFiles.identityFile);

const command = computed(() => {
  const ports = info.value?.ports.length ? info.value.ports : [DEFAULT_CLIENT_PORT];
  return `sudo ${buildTcpdumpCommand(ports, 'zookeeper.pcap')}`;
});
const captureHost = computed(() => (info.value?.ports.length ? info.value.sshHost : null));
const knownLogs = computed(() => {
  const archive = info.value?.backupArchive;
  const opened = connections.list.flatMap(({ source: file }) =>
    file?.dataDir === undefined || file.file === archive ? [] : [file.file],
  );
  return [
    ...(archive == null ? [] : [{ label: t('traffic.logs.ownBackup'), path: archive }]),
    ...opened.map((file) => ({ label: t('traffic.logs.opened'), path: file })),
  ];
});

function read(selected: string): void {
  if (selected.trim() === '') return;
  path.value = selected;
  if (source === 'file') void store.readCapture(connectionId, selected);
  else void store.readLogs(connectionId, { path: selected, identityFile: identityFile.value });
}

async function upload(): Promise<void> {
  const file = await pickLocalFile();
  if (file !== null) await store.readCapture(connectionId, file);
}
</script>

<template>
  <form class="source-form" @submit.prevent="read(path)">
    <p>{{ t(`traffic.${source}.about`) }}</p>
    <p v-if="source !== 'logs' && info?.ports.length === 0">{{ t('traffic.onlyTls') }}</p>
    <template v-if="source === 'live'">
      <div v-if="captureHost" class="hstack wrap">
        <Button variant="primary" :icon="Play" @click="store.put(connectionId, { isConfirmingCapture: true })">{{
          t('traffic.live.start')
        }}</Button>
        <span class="muted">{{ t('traffic.live.onHost', { host: captureHost }) }}</span>
      </div>
      <p v-else-if="info?.sshHost === null">{{ t('traffic.live.noSsh') }}</p>
    </template>
    <template v-if="source !== 'logs'">
      <p class="muted">{{ t('traffic.file.howTo') }}</p>
      <CommandBox :text="command" :copy-label="t('traffic.copyCommand')" />
      <p v-if="source === 'live'" class="muted">{{ t('traffic.live.thenOpenFile') }}</p>
    </template>
    <ul v-else-if="knownLogs.length > 0">
      <li v-for="known in knownLogs" :key="known.path" class="hstack wrap">
        <Button size="small" @click="read(known.path)">{{ known.label }}</Button>
        <span class="mono muted">{{ escapeControlCharacters(known.path) }}</span>
      </li>
    </ul>
    <template v-if="source !== 'live'">
      <LocalPathField
        v-model="path"
        :kind="source === 'file' ? 'file' : 'folder'"
        :label="t(`traffic.${source}.path`)"
        :hint="app.info?.host === 'electron' ? undefined : t(`traffic.${source}.pathHint`)"
      />
      <LocalPathField
        v-if="source === 'logs'"
        v-model="identityFile"
        :label="t('traffic.logs.keyFile')"
        :hint="t('traffic.logs.keyHint')"
      />
      <div class="hstack wrap">
        <Button variant="primary" type="submit" :disabled="path.trim() === ''">{{ t('traffic.analyse') }}</Button>
        <Button v-if="source === 'file' && app.info?.host === 'web'" :icon="Upload" @click="upload">{{
          t('traffic.file.upload')
        }}</Button>
      </div>
    </template>
  </form>
</template>

<style scoped>
.source-form,
ul {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-3);
  max-width: 720px;
}

.muted {
  overflow-wrap: anywhere;
}
</style>
