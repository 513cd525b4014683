<script setup lang="ts">
/**
 * The Kubernetes settings of a connection, with a button that finds ZooKeeper servers. The cluster is queried only when
 * the user clicks that button.
 */
import { Check, Search } from '@lucide/vue';
import { computed, shallowRef, useTemplateRef, watch } from 'vue';
import type { KubeContext, KubeServerGroup } from '../contract/access-lookups.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { kerberosAndKubectlQueries } from './stores/access-lookups.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LocalPathField from '../../shared/view/components/base/LocalPathField.vue';
import Select from '../../shared/view/components/base/Select.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { toKubernetesAccessSettings, type KubernetesForm } from './access-form.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

const DEFAULT_KUBECONFIG = '~/.kube/config';

/** @property problem The validation error of the namespace. */
defineProps<{ problem: string | undefined }>();
const emit = defineEmits<{ blur: []; servers: [servers: readonly string[]] }>();
const form = defineModel<KubernetesForm>({ required: true });
const { t, count } = useText();

const contexts = useRequest<readonly KubeContext[]>();
const servers = useRequest<readonly KubeServerGroup[]>();
const selectedServers = shallowRef<KubeServerGroup | null>(null);
const knownContexts = computed(() => contexts.result.value ?? []);
const options = computed(() =>
  [...new Set([...knownContexts.value.map(({ name }) => name), form.value.context])]
    .filter((name) => name !== '')
    .map((name) => ({ value: name, label: name })),
);
const context = computed(() => knownContexts.value.find(({ name }) => name === form.value.context));
const failure = computed(() => contexts.failure.value ?? servers.failure.value);

const answers = useTemplateRef<HTMLElement>('answers');
watch([servers.result, servers.failure], () => answers.value?.scrollIntoView({ block: 'nearest' }), { flush: 'post' });

const readContexts = (signal: AbortSignal) =>
  kerberosAndKubectlQueries.kubeContexts({ ...toKubernetesAccessSettings(form.value), namespace: null }, signal);
const findServers = (signal: AbortSignal) =>
  kerberosAndKubectlQueries.kubeServers(toKubernetesAccessSettings(form.value), signal);

void contexts.load(readContexts);
watch(
  () => form.value.kubeconfig,
  () => contexts.loadDebounced(readContexts),
);
watch(form, servers.clear, { deep: true });

/**
 * The name of the kubectl context that was filled in automatically. It is used to recognize a context that the user
 * selected, which is never replaced. The form stores an explicit name, because kubectl's current context may change
 * later.
 */
let suggestedContext = '';
watch(knownContexts, (all) => {
  if (form.value.context !== suggestedContext) return;
  suggestedContext = all.find(({ current }) => current)?.name ?? '';
  form.value.context = suggestedContext;
});

function selectServers(found: KubeServerGroup): void {
  selectedServers.value = found;
  emit('servers', found.servers);
}

function formatServersLabel({ kind, name, servers: all }: KubeServerGroup): string {
  const port = all[0]?.split(':')[1] ?? '';
  return kind === 'service'
    ? t('access.kubernetes.service', { name, port })
    : count('access.kubernetes.pods', all.length, { name, port });
}
</script>

<template>
  <div class="triple">
    <Select
      v-model="form.context"
      :label="t('access.kubernetes.context')"
      :options="options"
      :disabled="options.length === 0"
    />
    <TextField
      v-model="form.namespace"
      mono
      :label="t('access.kubernetes.namespace')"
      :placeholder="context?.namespace"
      :problem="problem"
      @focusout="emit('blur')"
    />
    <LocalPathField
      v-model="form.kubeconfig"
      usual-folder="~/.kube"
      :label="t('access.kubernetes.kubeconfig')"
      :placeholder="DEFAULT_KUBECONFIG"
    />
  </div>
  <div ref="answers" class="found" aria-live="polite">
    <Button
      size="small"
      :icon="Search"
      :busy="servers.busy.value"
      :disabled="problem !== undefined"
      @click="servers.load(findServers)"
      >{{ t('access.kubernetes.find') }}</Button
    >
    <Button
      v-for="found in servers.result.value ?? []"
      :key="formatServersLabel(found)"
      size="small"
      :icon="found === selectedServers ? Check : undefined"
      @click="selectServers(found)"
      >{{ formatServersLabel(found) }}</Button
    >
    <p>{{ t(servers.result.value?.length === 0 ? 'access.kubernetes.noneFound' : 'access.kubernetes.hint') }}</p>
    <ErrorNote v-if="failure" class="failure" :failure="failure" />
  </div>
</template>

<style scoped>
.triple {
  display: grid;
  grid-template-columns: minmax(0, 1.3fr) minmax(0, 1fr) minmax(0, 1.4fr);
  gap: var(--s-2);
}

.found {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-2);
}

.failure {
  width: 100%;
}

.found p {
  flex-basis: 100%;
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
