<script setup lang="ts">
/**
 * Edits the alert rules of one connection: thresholds, path rules, the write probe and notifications. The rules can
 * also be exported for other tools.
 */
import { computed, reactive, ref, watch } from 'vue';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { decodeFileWithComments } from '#core/values/text-file.ts';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import { buildGrafanaDashboard } from '../core/exports/grafana-dashboard.ts';
import { formatPrometheusRules } from '../core/exports/prometheus-rules.ts';
import {
  formatAlertRules,
  parseAlertRules,
  removeRuleComments,
  MAX_RULES_FILE_BYTES,
} from '../core/rules/rules-file.ts';
import { DEFAULT_ALERT_RULES, type AlertRuleName, type AlertRulesConfig } from '../core/rules/rules.ts';
import { parseMetricValue, type MetricUnit } from '../core/units.ts';
import { localizeAlertRuleParseProblem } from './finding-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { getNotificationPermission, useHealthStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { pickLocalFile } from '#app/shared/view/base/local-files.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { toAlertRulesForm, parseAlertRulesForm } from './rules-form.ts';
import { saveTextAsFile } from './save-files.ts';

const TABS = ['limits', 'paths', 'receivers'] as const;
const RULES_NEEDING_MORE_THAN_SRVR: readonly AlertRuleName[] = [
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

const { connection, rules } = defineProps<{ connection: ConnectionState; rules: AlertRulesConfig }>();
const emit = defineEmits<{ close: [] }>();
const { t, translateBackend } = useText();
const healthStore = useHealthStore();
const cluster = useClusterStore();
const activeTab = ref<(typeof TABS)[number]>('limits');
const form = reactive(toAlertRulesForm(rules));
const parsedForm = computed(() => parseAlertRulesForm(form));
const { busy, failure, attempt } = useRequest();
const errorMessages = ref<readonly string[]>([]);
/** The receivers that accepted the last test alert. */
const deliveredTo = ref<readonly string[]>([]);
const permission = ref<NotificationPermission>(getNotificationPermission());

// A test result is valid only for the receivers that were tested, so it is cleared when they change.
watch([() => form.webhooks, () => form.commands], () => (deliveredTo.value = []));

const labelOf = (column: 'limit' | 'duration', name: AlertRuleName): string =>
  t('health.rules.of', { column: t(`health.rules.${column}`), rule: t(`health.rules.names.${name}`) });
const valueProblem = (text: string, unit: MetricUnit): string | undefined =>
  parseMetricValue(text, unit) === null
    ? t('health.rules.expected', { what: t(`health.problems.${unit}`) })
    : undefined;
const getFieldProblem = (field: 'paths' | 'webhooks' | 'commands'): string | undefined =>
  parsedForm.value.problems[field] && localizeAlertRuleParseProblem(parsedForm.value.problems[field]);

/** Returns the reason why a rule cannot fire with the current setup, or undefined if it can. */
function getInactiveRuleHint(name: AlertRuleName): string | undefined {
  if (name === 'delivery') return form.probe ? undefined : t('health.rules.probeOff');
  return RULES_NEEDING_MORE_THAN_SRVR.includes(name) &&
    healthStore.of(connection.connectionId)?.serversWithoutMetrics.length
    ? t('health.rules.untold')
    : undefined;
}

function runWhileBusy(work: () => unknown): Promise<boolean> {
  errorMessages.value = [];
  deliveredTo.value = [];
  return attempt(work);
}

/** Runs an action only if the form is valid. Otherwise, the first tab with an error is shown. */
async function withValidRules(work: (enteredRules: AlertRulesConfig) => unknown): Promise<boolean> {
  if (parsedForm.value.wrongPart === null) return runWhileBusy(() => work(parsedForm.value.rules));
  activeTab.value = parsedForm.value.wrongPart;
  return false;
}

const save = (): Promise<boolean> =>
  withValidRules((enteredRules) =>
    healthStore.saveRules(connection.connectionId, formatAlertRules(enteredRules, false)),
  );

const sendTest = (): Promise<boolean> =>
  withValidRules(async (enteredRules) => {
    const result = await healthStore.testDelivery(connection.connectionId, formatAlertRules(enteredRules, false));
    errorMessages.value = result.failures.map(translateBackend);
    deliveredTo.value = result.delivered;
  });

/** Returns the rules in a file, or the messages that say why it cannot be used. */
async function readRulesFile(file: File): Promise<{ rules?: AlertRulesConfig; errors: readonly string[] }> {
  if (file.size > MAX_RULES_FILE_BYTES) return { errors: [t('health.rules.tooLarge')] };

  const bytes = new Uint8Array(await file.arrayBuffer());
  const { text, problem } = decodeFileWithComments(bytes, removeRuleComments);
  if (problem !== null) return { errors: [translateBackend(prefixMessage(file.name, problem))] };

  const { rules, problems } = parseAlertRules(text);
  return problems.length === 0
    ? { rules, errors: [] }
    : { errors: problems.slice(0, 3).map(localizeAlertRuleParseProblem) };
}

async function load(): Promise<void> {
  const file = await pickLocalFile();
  if (file === null) return;
  const { rules, errors } = await readRulesFile(file);
  errorMessages.value = errors;
  if (rules === undefined) return;
  Object.assign(form, toAlertRulesForm(rules));
  // The imported rules may enable the write probe, which writes to the ensemble. Switch to the tab with that setting,
  // so that the user sees it before saving.
  if (form.probe) activeTab.value = 'paths';
}

async function requestNotificationPermission(): Promise<void> {
  permission.value = await Notification.requestPermission();
}

const fileMenuItems = computed(() => {
  const release =
    cluster.of(connection.connectionId).status?.servers.find(({ version }) => version !== null)?.version ?? '3.9';
  const target = { release, job: 'zookeeper', juteMaxBuffer: connection.juteMaxBuffer };
  const createExportItem = (
    id: 'file' | 'prometheus' | 'grafana',
    suffix: string,
    text: (enteredRules: AlertRulesConfig) => string,
  ) => ({
    id,
    label: t(`health.rules.${id}`),
    run: () => void withValidRules((enteredRules) => saveTextAsFile(connection.name + suffix, text(enteredRules))),
  });
  return [
    { id: 'load', label: t('health.rules.load'), run: () => void runWhileBusy(load) },
    { id: 'line', kind: 'separator' as const },
    createExportItem('file', '.rules', (enteredRules) => formatAlertRules(enteredRules, true)),
    createExportItem('prometheus', '-alerts.yml', (enteredRules) => formatPrometheusRules(enteredRules, target)),
    createExportItem('grafana', '-dashboard.json', (enteredRules) => buildGrafanaDashboard(enteredRules, target)),
  ];
});
</script>

<template>
  <FormDialog
    :width="620"
    :title="t('health.rules.title', { name: connection.name })"
    :description="t('health.rules.about')"
    :submit="t('common.save')"
    :action="save"
    :disabled="busy"
    :failure="failure"
    :failure-title="t('health.actionFailed')"
    @close="emit('close')"
  >
    <div class="parts">
      <SegmentedSwitch
        v-model="activeTab"
        :label="t('health.rules.title', { name: connection.name })"
        :options="TABS.map((value) => ({ value, label: t(`health.rules.parts.${value}`) }))"
      />
      <button
        v-if="activeTab === 'limits'"
        type="button"
        class="link"
        @click="form.settings = toAlertRulesForm(DEFAULT_ALERT_RULES).settings"
      >
        {{ t('health.rules.reset') }}
      </button>
    </div>
    <div v-if="activeTab === 'limits'" class="part limits">
      <span class="head table-head">{{ t('health.rules.rule') }}</span><span class="head table-head">{{
        t('health.rules.limit')
      }}</span
      ><span class="head table-head">{{ t('health.rules.duration') }}</span>
      <template v-for="setting in form.settings" :key="setting.name">
        <Checkbox
          v-model="setting.on"
          :label="t(`health.rules.names.${setting.name}`)"
          :hint="getInactiveRuleHint(setting.name)"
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
    <div v-else-if="activeTab === 'paths'" class="part">
      <TextField
        v-model="form.paths"
        mono
        :rows="7"
        :label="t('health.rules.paths')"
        :hint="t('health.rules.pathsHint')"
        :placeholder="EXAMPLES"
        :problem="getFieldProblem('paths')"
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
        :problem="parsedForm.badProbePath ? t('health.rules.expected', { what: t('filter.expected.path') }) : undefined"
      />
    </div>
    <div v-else class="part">
      <Checkbox
        v-model="form.desktop"
        :label="t('health.rules.desktop')"
        :hint="permission === 'denied' ? t('health.rules.desktopDenied') : undefined"
      />
      <p v-if="form.desktop && permission === 'default'">
        <Button size="small" @click="requestNotificationPermission">{{ t('health.rules.allow') }}</Button>
      </p>
      <TextField
        v-model="form.webhooks"
        mono
        :rows="2"
        :label="t('health.rules.webhooks')"
        :hint="t('health.rules.webhooksHint')"
        :problem="getFieldProblem('webhooks')"
      />
      <TextField
        v-model="form.commands"
        mono
        :rows="2"
        :label="t('health.rules.commands')"
        :hint="t('health.rules.commandsHint')"
        :problem="getFieldProblem('commands')"
      />
      <p>
        <Button size="small" :busy="busy" :disabled="(form.webhooks + form.commands).trim() === ''" @click="sendTest">{{
          t('health.rules.test')
        }}</Button>
      </p>
      <p role="status">
        {{ deliveredTo.length > 0 ? t('health.rules.tested', { receivers: deliveredTo.join(t('common.list')) }) : '' }}
      </p>
    </div>
    <p v-for="message in errorMessages" :key="message" class="text-danger break-anywhere selectable" role="alert">
      {{ message }}
    </p>
    <template #aside>
      <DropdownMenu :items="fileMenuItems"
        ><Button>{{ t('health.rules.files') }}</Button></DropdownMenu
      >
    </template>
  </FormDialog>
</template>

<style scoped>
.parts {
  display: flex;
  align-items: center;
  justify-content: space-between;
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
</style>
