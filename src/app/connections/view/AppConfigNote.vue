<script setup lang="ts">
/** Says what was taken from an application's configuration, and lets the user select an ensemble or confirm a candidate. */
import { computed } from 'vue';
import Button from '../../shared/view/components/base/Button.vue';
import Select from '../../shared/view/components/base/Select.vue';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { AppConnectionSettings } from '../core/app-config/client-settings.ts';
import { validateConnectString } from './connect-string.ts';
import type { AppConfigReport } from './use-app-config.ts';

const { report } = defineProps<{ report: AppConfigReport }>();
const emit = defineEmits<{ select: [ensemble: AppConnectionSettings]; undo: [] }>();
const { t, count } = useText();

const source = computed(() =>
  report.fileName === null ? t('access.appConfig.pastedText') : t('access.appConfig.file', { name: report.fileName }),
);
const ensembles = computed(() => ('ensembles' in report.config ? report.config.ensembles : []));
const options = computed(() =>
  ensembles.value.map(({ key, connectString, unresolved }, index) => ({
    value: String(index),
    label: `${key}: ${connectString ?? unresolved.join(', ')}`,
  })),
);
const selected = computed({
  get: () => String(ensembles.value.findIndex((ensemble) => ensemble === report.applied)),
  set(index) {
    const ensemble = ensembles.value[Number(index)];
    if (ensemble !== undefined) emit('select', ensemble);
  },
});

const problem = computed(() => {
  const { config } = report;
  if ('ensembles' in config) return null;
  const position = config.kind === 'syntax' ? { format: config.format, line: config.line } : {};
  return t(`access.appConfig.${config.kind}`, { source: source.value, ...position });
});

/** The request to confirm a candidate. Null if there are none, or if one is confirmed. */
const question = computed(() => {
  const { config, applied } = report;
  if (config.kind !== 'candidates' || applied !== null) return null;
  const reason = config.problem ? 'candidatesMalformed' : 'candidates';
  return t(`access.appConfig.${reason}`, { source: source.value, line: config.problem?.line ?? 0 });
});

function describeApplied(settings: AppConnectionSettings): string {
  const { tls, digest, sasl, unresolved, defaulted, verbatim, hostCheckSwitch } = settings;
  const unusedSecurity = [...settings.unusedSecurity, ...(hostCheckSwitch === null ? [] : [hostCheckSwitch])];
  const passwords = Object.keys(settings.secrets).length + (digest?.password ? 1 : 0);
  const servers = validateConnectString(settings.connectString ?? '');
  const parts = [
    ...(servers.ok ? [count('connection.servers', servers.servers.length)] : []),
    ...(tls === null ? [] : [t(tls ? 'access.pastedSettingNames.tls' : 'access.pastedSettingNames.plain')]),
    ...(['trustFile', 'certificateFile'] as const)
      .filter((name) => settings[name] !== null)
      .map((name) => t(`access.pastedSettingNames.${name}`)),
    ...(digest === null ? [] : [t('access.pastedSettingNames.digest', { user: digest.user })]),
    ...(sasl === null ? [] : [t('access.pastedSettingNames.login', { user: sasl.user })]),
    ...(settings.kerberos === null ? [] : [t('access.logins.kerberos')]),
    ...(passwords === 0 ? [] : [count('access.pastedSettingNames.passwords', passwords)]),
  ];
  return joinText(
    ...(parts.length === 0 ? [] : [t('access.taken', { source: source.value, what: parts.join(t('common.list')) })]),
    ...(settings.hasUnusedJaas ? [t('access.jaasUnused')] : []),
    ...(unresolved.length === 0 ? [] : [t('access.appConfig.unresolved', { names: unresolved.join(', ') })]),
    ...(unusedSecurity.length === 0
      ? []
      : [t('access.appConfig.unusedSecurity', { names: unusedSecurity.join(', ') })]),
    ...(verbatim.length === 0 ? [] : [t('access.appConfig.verbatim', { names: verbatim.join(', ') })]),
    ...(defaulted.length === 0 ? [] : [t('access.appConfig.defaulted', { names: defaulted.join(', ') })]),
    ...(settings.ignored <= 0 ? [] : [count('access.takenLeft', settings.ignored)]),
  );
}
</script>

<template>
  <p v-if="problem" class="taken problem" role="alert">{{ problem }}</p>
  <div v-if="question" class="stack gap-2" role="group" :aria-label="t('access.appConfig.ensemble')">
    <p role="status">{{ question }}</p>
    <ul class="candidates">
      <li v-for="(candidate, index) in ensembles" :key="index">
        <div>
          <code>{{ candidate.connectString ?? candidate.unresolved.join(', ') }}</code>
          <p class="origin">{{ t('access.appConfig.origin', { key: candidate.key, line: candidate.line ?? 1 }) }}</p>
        </div>
        <Button @click="emit('select', candidate)">{{ t('access.appConfig.useCandidate') }}</Button>
      </li>
    </ul>
  </div>
  <Select
    v-else-if="options.length > 1"
    v-model="selected"
    :label="t('access.appConfig.ensemble')"
    :options="options"
    :problem="report.applied ? undefined : t('access.appConfig.several', { n: options.length })"
  />
  <p v-if="!problem" class="taken" role="status">
    {{ report.applied && describeApplied(report.applied) }}
    <button type="button" class="undo" @click="emit('undo')">{{ t('access.takenUndo') }}</button>
  </p>
</template>

<style scoped>
.taken {
  margin-top: calc(-1 * var(--s-2));
  color: var(--text-muted);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

.candidates {
  max-height: 200px;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-s);
}

.candidates li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: var(--s-3);
  padding: var(--s-2) var(--s-3);
  overflow-wrap: anywhere;
}

.origin {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.problem {
  color: var(--danger);
}

.undo {
  color: var(--accent);
}
</style>
