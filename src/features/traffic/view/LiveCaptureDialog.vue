<script setup lang="ts">
/** Shows the host and the exact script of a live capture, and starts it when the user confirms. */
import { computed, ref } from 'vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getProductionConfirmation } from '#app/connections/view/stores/connections.ts';
import { INTERFACE_NAME_PATTERN, MAX_CAPTURE_SECONDS, type TrafficSourceInfo } from '../contract.ts';
import {
  buildRemoteCaptureScript,
  formatTcpdumpCommand,
  getRemoteShellCommand,
} from '../core/remote-capture-script.ts';
import CommandBox from './CommandBox.vue';
import { useTrafficStore } from './store.ts';

const DURATIONS_SECONDS = [30, 60, 300, 900, MAX_CAPTURE_SECONDS];

const { connectionId, info, sshHost } = defineProps<{
  connectionId: string;
  info: TrafficSourceInfo;
  sshHost: string;
}>();
const { t } = useText();
const { span } = useFormat();
const store = useTrafficStore();
const previous = store.of(connectionId).capture;
const networkInterface = ref(previous?.networkInterface ?? 'any');
const seconds = ref(String(previous?.seconds ?? 60));
const sudo = ref(previous?.sudo ?? false);

const durations = computed(() => DURATIONS_SECONDS.map((value) => ({ value: `${value}`, label: span(value * 1_000) })));
const request = computed(() => {
  const name = networkInterface.value.trim();
  if (!INTERFACE_NAME_PATTERN.test(name)) return null;
  return { sshHost, ports: info.ports, networkInterface: name, seconds: Number(seconds.value), sudo: sudo.value };
});
const close = (): void => store.put(connectionId, { isConfirmingCapture: false });

/** The dialog closes immediately, and the tab shows the progress and the failure of the capture. */
function start(): void {
  if (request.value !== null) void store.startCapture(connectionId, request.value);
}
</script>

<template>
  <FormDialog
    ignores-enter
    :title="t('traffic.live.title', { host: sshHost })"
    :width="680"
    :submit="t('traffic.live.confirm')"
    :action="start"
    :disabled="request === null"
    :confirmation="getProductionConfirmation(connectionId)"
    @close="close"
  >
    <p>{{ t('traffic.live.effects') }}</p>
    <ul v-if="!info.isSshHostServer">
      <FindingRow
        severity="warning"
        :title="t('traffic.live.maybeJumpHost', { host: sshHost })"
        :text="t('traffic.live.jumpHostSees')"
      />
    </ul>
    <div class="fields">
      <TextField
        v-model="networkInterface"
        mono
        :label="t('traffic.live.interface')"
        :problem="request ? undefined : t('traffic.live.badInterface')"
      />
      <Select v-model="seconds" :label="t('traffic.live.duration')" :options="durations" />
    </div>
    <Checkbox v-model="sudo" :label="t('traffic.live.sudo')" :hint="t('traffic.live.sudoHint')" />
    <template v-if="request">
      <CommandBox :text="formatTcpdumpCommand(request)" :copy-label="t('traffic.copyCommand')" />
      <p>{{ t('traffic.live.script', { shell: getRemoteShellCommand(sudo).join(' '), host: sshHost }) }}</p>
      <CommandBox :text="buildRemoteCaptureScript(request)" :copy-label="t('traffic.live.copyScript')" />
    </template>
  </FormDialog>
</template>

<style scoped>
.fields {
  display: grid;
  gap: var(--s-3);
  grid-template-columns: 1fr 1fr;
  align-items: start;
}
</style>
