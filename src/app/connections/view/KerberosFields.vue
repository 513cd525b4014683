<script setup lang="ts">
/**
 * The Kerberos settings of a connection, with the client and server principals that would be used. A user with a ticket
 * and the default principal names needs to fill in nothing.
 */
import { useEventListener } from '@vueuse/core';
import { computed, nextTick, ref, useTemplateRef, watch, watchEffect } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { kerberosAndKubectlQueries } from './stores/access-lookups.ts';
import LocalPathField from '../../shared/view/components/base/LocalPathField.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { toKerberosAccessSettings, type KerberosForm } from './access-form.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import type { KerberosIdentity } from '../contract/access-lookups.ts';

const DEFAULT_SERVER_PRINCIPAL = 'zookeeper/_HOST';

/** @property problem The validation error of the server principal. */
defineProps<{ problem: string | undefined }>();
const emit = defineEmits<{ blur: [] }>();
const form = defineModel<KerberosForm>({ required: true });
const { t, translateBackend } = useText();
const { dateTime } = useFormat();

const fields = {
  keytab: useTemplateRef<InstanceType<typeof LocalPathField>>('keytab'),
  server: useTemplateRef<InstanceType<typeof TextField>>('server'),
};
const expanded = ref({ keytab: false, server: false });
watchEffect(() => {
  if (form.value.keytab + form.value.principal !== '') expanded.value.keytab = true;
  if (form.value.serverPrincipal + form.value.configFile !== '') expanded.value.server = true;
});

async function expand(section: keyof typeof fields): Promise<void> {
  expanded.value[section] = true;
  await nextTick();
  fields[section].value?.focus();
}

const { result: identity, load, loadDebounced } = useRequest<KerberosIdentity>();
const readIdentity = (signal: AbortSignal) =>
  kerberosAndKubectlQueries.kerberosIdentity(
    { ...toKerberosAccessSettings(form.value), serverPrincipal: null },
    signal,
  );
watch(
  () => [form.value.keytab, form.value.principal, form.value.configFile],
  () => loadDebounced(readIdentity),
);
void load(readIdentity);
// Check again when the window regains focus, because the user may have just run kinit.
useEventListener('focus', () => load(readIdentity));

const status = computed(() => {
  const { principals: [principal] = [], untilMs = null, problem: identityProblem = null } = identity.value ?? {};
  if (identityProblem !== null) return translateBackend(identity.value?.problemKeyed ?? identityProblem);
  if (principal === undefined)
    return t(form.value.keytab.trim() === '' ? 'access.kerberos.byTicket' : 'access.kerberos.byKeytab');
  return untilMs === null
    ? t('access.kerberos.as', { principal })
    : t('access.kerberos.asUntil', { principal, time: dateTime(untilMs) });
});
</script>

<template>
  <div class="line">
    <p role="status" class="selectable" :class="{ problem: identity?.problem }">{{ status }}</p>
    <button v-if="!expanded.keytab" type="button" @click="expand('keytab')">
      {{ t('access.kerberos.useKeytab') }}
    </button>
  </div>
  <div v-if="expanded.keytab" class="pair">
    <LocalPathField
      ref="keytab"
      v-model="form.keytab"
      :label="t('access.kerberos.keytab')"
      :hint="t('access.kerberos.keytabHint')"
    />
    <TextField
      v-model="form.principal"
      mono
      :label="t('access.kerberos.principal')"
      :placeholder="identity?.principals[0]"
      :suggestions="identity?.principals"
    />
  </div>
  <div v-if="expanded.server" class="pair">
    <TextField
      ref="server"
      v-model="form.serverPrincipal"
      mono
      :label="t('access.kerberos.server')"
      :placeholder="DEFAULT_SERVER_PRINCIPAL"
      :hint="t('access.kerberos.serverHint')"
      :problem="problem"
      @focusout="emit('blur')"
    />
    <LocalPathField
      v-model="form.configFile"
      :label="t('access.kerberos.config')"
      :hint="t('access.kerberos.configHint')"
    />
  </div>
  <div v-else class="line">
    <p>{{ t('access.kerberos.usualServer') }}</p>
    <button type="button" @click="expand('server')">{{ t('access.kerberos.change') }}</button>
  </div>
</template>

<style scoped>
.line {
  display: flex;
  flex-wrap: wrap;
  column-gap: var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

.line button {
  color: var(--accent);
}

.line .problem {
  color: var(--warning);
}

.pair {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--s-2);
}
</style>
