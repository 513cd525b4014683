<script setup lang="ts">
/**
 * Edits the alert rules of one connection: thresholds, path rules, the write probe and notifications. The rules can
 * also be exported for other tools.
 */
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import type { ConnectionState } from '../../../app/contract/connections.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { grafanaDashboard } from '../core/exports/grafana-dashboard.ts';
import { prometheusRules } from '../core/exports/prometheus-rules.ts';
import { formatRules, parseRulesFile, RULES_BYTES_MAX } from '../core/rules/rules-file.ts';
import { DEFAULT_RULES, type RuleName, type Rules } from '../core/rules/rules.ts';
import { readValue, type Unit } from '../core/units.ts';
import { wordProblem } from './monitoring-text.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { failureOf } from '../../../app/view/stores/backend.ts';
import { useClusterStore } from '../../../app/view/stores/cluster.ts';
import { notificationPermission, useMonitoringStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import Dialog from '../../../app/view/components/base/Dialog.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import Menu from '../../../app/view/components/base/Menu.vue';
import Switch from '../../../app/view/components/base/Switch.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { pickFile } from '../../../app/view/components/node/files.ts';
import { formOf, readForm } from './rules-form.ts';
import { saveText } from './save-files.ts';

const PARTS = ['limits', 'paths', 'receivers'] as const;
const BEYOND_SRVR: readonly RuleName[] = [
  'errors',
  'fsync',
  'flood',
  'expired',
  'descriptors',
  'memory',
  'watches',
  'data',
  'disk',
];
const EXAMPLES =
  'in /brokers/ids at least 3\nin / only name like {kafka,config,locks}\nbelow /config never size > 100 kB for 5 min';

const { connection, rules } = defineProps<{ connection: ConnectionState; rules: Rules }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const monitoring = useMonitoringStore();
const cluster = useClusterStore();
const open = computed({ get: () => true, set: (next) => next || emit('close') });
const part = ref<(typeof PARTS)[number]>('limits');
const form = reactive(formOf(rules));
const reading = computed(() => readForm(form));
const busy = ref<boolean>(false);
const failure = shallowRef<Failure | null>(null);
const complaints = ref<readonly string[]>([]);
const tested = ref<boolean>(false);
const permission = ref<NotificationPermission>(notificationPermission());

// A test result is valid only for the receivers that were tested, so it is cleared when they change.
watch([() => form.webhooks, () => form.commands], () => (tested.value = false));

const labelOf = (column: 'limit' | 'duration', name: RuleName): string =>
  t('health.rules.of', { column: t(`health.rules.${column}`), rule: t(`health.rules.names.${name}`) });
const valueProblem = (text: string, unit: Unit): string | undefined =>
  readValue(text, unit) === null ? t('health.rules.expected', { what: t(`health.problems.${unit}`) }) : undefined;
const problemIn = (field: 'paths' | 'webhooks' | 'commands'): string | undefined =>
  reading.value.problems[field] && wordProblem(reading.value.problems[field]);

/** Returns the reason why a rule cannot fire with the current setup, or undefined if it can. */
function unarmedHint(name: RuleName): string | undefined {
  if (name === 'delivery') return form.probe ? undefined : t('health.rules.probeOff');
  return BEYOND_SRVR.includes(name) && monitoring.of(connection.connectionId)?.withoutFigures.length
    ? t('health.rules.untold')
    : undefined;
}

async function attempt(work: () => Promise<unknown> | void): Promise<void> {
  busy.value = true;
  failure.value = null;
  complaints.value = [];
  tested.value = false;
  await work()?.catch((thrown: unknown) => (failure.value = failureOf(thrown)));
  busy.value = false;
}

/** Wraps an action so that it runs only if the form is valid. Otherwise, the first tab with an error is shown. */
const withRules = (work: (typed: Rules) => Promise<unknown> | void) => (): void => {
  if (reading.value.wrongPart === null) void attempt(() => work(reading.value.rules));
  else part.value = reading.value.wrongPart;
};
const save = withRules((typed) =>
  monitoring.saveRules(connection.connectionId, formatRules(typed, false)).then(() => emit('close')),
);
const sendTest = withRules(async (typed) => {
  complaints.value = await monitoring.testDelivery(connection.connectionId, formatRules(typed, false));
  tested.value = complaints.value.length === 0;
});

async function load(): Promise<void> {
  const file = await pickFile();
  if (file === null) return;
  const read = file.size > RULES_BYTES_MAX ? null : parseRulesFile(new Uint8Array(await file.arrayBuffer()));
  complaints.value = read?.problems.slice(0, 3).map(wordProblem) ?? [t('health.rules.tooLarge')];
  if (read === null || read.problems.length > 0) return;
  Object.assign(form, formOf(read.rules));
  // The probe writes to the ensemble, so show its tab before the user saves an imported file that enables it.
  if (form.probe) part.value = 'paths';
}

async function allow(): Promise<void> {
  permission.value = await Notification.requestPermission();
}

const files = computed(() => {
  const release =
    cluster.of(connection.connectionId).status?.servers.find(({ version }) => version !== null)?.version ?? '3.9';
  const target = { release, job: 'zookeeper', packetBytesMax: connection.juteMaxBuffer };
  const saving = (id: 'file' | 'prometheus' | 'grafana', ending: string, text: (typed: Rules) => string) => ({
    id,
    label: t(`health.rules.${id}`),
    run: withRules((typed) => saveText(connection.name + ending, text(typed))),
  });
  return [
    { id: 'load', label: t('health.rules.load'), run: () => void attempt(load) },
    { id: 'line', kind: 'separator' as const },
    saving('file', '.rules', (typed) => formatRules(typed, true)),
    saving('prometheus', '-alerts.yml', (typed) => prometheusRules(typed, target)),
    saving('grafana', '-dashboard.json', (typed) => grafanaDashboard(typed, target)),
  ];
});
</script>

<template>
  <Dialog
    v-model:open="open"
    persistent
    :width="620"
    :title="t('health.rules.title', { name: connection.name })"
    :description="t('health.rules.about')"
  >
    <div class="parts">
      <Switch
        v-model="part"
        :label="t('health.rules.title', { name: connection.name })"
        :options="PARTS.map((value) => ({ value, label: t(`health.rules.parts.${value}`) }))"
      />
      <button
        v-if="part === 'limits'"
        type="button"
        class="link"
        @click="form.settings = formOf(DEFAULT_RULES).settings"
      >
        {{ t('health.rules.reset') }}
      </button>
    </div>
    <div v-if="part === 'limits'" class="part limits">
      <span class="head table-head">{{ t('health.rules.rule') }}</span><span class="head table-head">{{
        t('health.rules.limit')
      }}</span
      ><span class="head table-head">{{ t('health.rules.duration') }}</span>
      <template v-for="setting in form.settings" :key="setting.name">
        <Checkbox
          v-model="setting.on"
          :label="t(`health.rules.names.${setting.name}`)"
          :hint="unarmedHint(setting.name)"
        />
        <TextField
          v-if="setting.unit"
          v-model="setting.limit"
          hide-label
          :label="labelOf('limit', setting.name)"
          :problem="valueProblem(setting.limit, setting.unit)"
        />
        <span v-else />
        <TextField
          v-model="setting.duration"
          hide-label
          :label="labelOf('duration', setting.name)"
          :problem="valueProblem(setting.duration, 'ms')"
        />
      </template>
    </div>
    <div v-else-if="part === 'paths'" class="part">
      <TextField
        v-model="form.paths"
        mono
        :rows="7"
        :label="t('health.rules.paths')"
        :hint="t('health.rules.pathsHint')"
        :placeholder="EXAMPLES"
        :problem="problemIn('paths')"
      />
      <Checkbox
        v-model="form.probe"
        :disabled="connection.readOnly && !form.probe"
        :label="t('health.rules.probe')"
        :hint="t(connection.readOnly ? 'health.rules.probeReadOnly' : 'health.rules.probeHint')"
      />
      <TextField
        v-if="form.probe"
        v-model="form.probePath"
        mono
        :label="t('health.rules.probePath')"
        :problem="reading.badProbePath ? t('health.rules.expected', { what: t('filter.expected.path') }) : undefined"
      />
    </div>
    <div v-else class="part">
      <Checkbox
        v-model="form.desktop"
        :label="t('health.rules.desktop')"
        :hint="permission === 'denied' ? t('health.rules.desktopDenied') : undefined"
      />
      <p v-if="form.desktop && permission === 'default'">
        <Button size="small" @click="allow">{{ t('health.rules.allow') }}</Button>
      </p>
      <TextField
        v-model="form.webhooks"
        mono
        :rows="2"
        :label="t('health.rules.webhooks')"
        :hint="t('health.rules.webhooksHint')"
        :problem="problemIn('webhooks')"
      />
      <TextField
        v-model="form.commands"
        mono
        :rows="2"
        :label="t('health.rules.commands')"
        :hint="t('health.rules.commandsHint')"
        :problem="problemIn('commands')"
      />
      <p>
        <Button size="small" :busy="busy" :disabled="(form.webhooks + form.commands).trim() === ''" @click="sendTest">{{
          t('health.rules.test')
        }}</Button>
      </p>
      <p role="status">{{ tested ? t('health.rules.tested') : '' }}</p>
    </div>
    <p v-for="complaint in complaints" :key="complaint" class="complaint selectable" role="alert">{{ complaint }}</p>
    <ErrorNote v-if="failure" :failure="failure" :title="t('health.actionFailed')" />
    <template #footer>
      <span class="files"
        ><Menu :items="files"
          ><Button>{{ t('health.rules.files') }}</Button></Menu
        ></span
      >
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="busy" @click="save">{{ t('common.save') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.parts {
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin-bottom: var(--s-3);
}

.part {
  display: grid;
  gap: var(--s-3);
  align-content: start;
  height: min(400px, 52vh);
  margin: -3px;
  padding: 3px;
  overflow: auto;
}

.limits {
  grid-template-columns: 1fr 130px 130px;
  gap: var(--s-1) var(--s-2);
  align-items: center;
}

.complaint {
  margin-top: var(--s-2);
  color: var(--danger);
  overflow-wrap: anywhere;
}

.files {
  margin-inline-end: auto;
}
</style>
