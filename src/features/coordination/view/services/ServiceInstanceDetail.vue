<script setup lang="ts">
/**
 * The side panel for one service instance. It shows the instance's state and metadata, and lets the user deregister it.
 */
import { computed, ref, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DetectedRecipe, RecipeParticipantDetails } from '../store.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useSessionsStore } from '#features/sessions/view/store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import { findMaskedSpans, isMaskedName } from '#core/values/masks.ts';
import {
  getDubboLoadBalanceRule,
  isServiceConsumerRow,
  getServiceName,
  getServiceInstanceState,
} from './service-rows.ts';

const { connectionId, service, instance } = defineProps<{
  connectionId: string;
  service: DetectedRecipe;
  instance: RecipeParticipantDetails;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { dateTime } = useFormat();
const dialogs = useDialogsStore();
const sessions = useSessionsStore();
const workbench = useWorkbenchStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => instance.node,
);

const revealedSecrets = ref<ReadonlySet<string>>(new Set());
watch(
  () => instance.node,
  () => {
    revealedSecrets.value = new Set();
  },
);
const details = computed(() => [
  {
    label: t('coordination.services.detail.state'),
    text: t(`coordination.services.state.${getServiceInstanceState(instance)}`),
  },
  ...(instance.session === null
    ? []
    : [{ label: t('coordination.services.detail.session'), text: formatHexId(instance.session), mono: true }]),
  ...(instance.address === null
    ? []
    : [{ label: t('coordination.locks.column.machine'), text: instance.address, mono: true }]),
  ...(instance.sinceMs === null
    ? []
    : [{ label: t('coordination.services.detail.registered'), text: dateTime(instance.sinceMs) }]),
  ...(instance.persistent === null
    ? []
    : [
        {
          label: t('coordination.services.detail.kind'),
          text: t(
            instance.persistent ? 'coordination.services.detail.persistent' : 'coordination.services.detail.dynamic',
          ),
        },
      ]),
  ...(service.madeBy === null
    ? []
    : [{ label: t('coordination.services.detail.madeBy'), text: instance.instance?.framework ?? service.madeBy }]),
]);
const isProvider = computed(() => !isServiceConsumerRow({ service, instance }));
const loadBalancingText = computed(() => {
  if (service.madeBy === 'Dubbo')
    return t('coordination.services.choice.dubbo', { rule: escapeForDisplay(getDubboLoadBalanceRule(instance)) });
  const framework = instance.instance?.framework;
  if (framework === undefined) return t('coordination.services.choice.curator');
  return t(
    framework === 'Dubbo'
      ? 'coordination.services.choice.dubboApplication'
      : 'coordination.services.choice.springCloud',
  );
});
const metadata = computed(() => instance.instance?.metadata ?? []);
const isHidden = (name: string, value: string): boolean =>
  (isMaskedName(name) || findMaskedSpans(value, name).length > 0) && !revealedSecrets.value.has(name);
</script>

<template>
  <DetailPane
    :title="escapeForDisplay(getServiceName(service))"
    :address="formatZnodePath(instance.instance?.address ?? instance.node)"
    @close="emit('close')"
  >
    <template #address
      ><button type="button" class="link" @click="workbench.openNode(connectionId, instance.node)">
        {{ t('common.openNode') }}
      </button></template
    >
    <DetailSection :fields="details" />
    <DetailSection v-if="metadata.length > 0" :title="t('coordination.services.detail.metadata')">
      <dl>
        <template v-for="{ name, value } in metadata" :key="name">
          <dt class="muted">{{ escapeForDisplay(name) }}</dt>
          <dd v-if="isHidden(name, value)">
            {{ t('coordination.services.detail.hidden') }}
            <button type="button" class="link" @click="revealedSecrets = new Set([...revealedSecrets, name])">
              {{ t('coordination.services.detail.show') }}
            </button>
          </dd>
          <dd v-else class="selectable">{{ escapeForDisplay(value) }}</dd>
        </template>
      </dl>
    </DetailSection>
    <DetailSection v-if="isProvider && service.madeBy !== null" :title="t('coordination.services.choice.title')">
      <p>
        {{ loadBalancingText }}
      </p>
      <p class="muted">{{ t('coordination.services.choice.unmeasured') }}</p>
    </DetailSection>
    <DetailSection>
      <p v-if="access.canSubmit && isProvider" class="muted">{{ t('coordination.services.detail.afterwards') }}</p>
      <div class="buttons hstack wrap">
        <Button
          v-if="instance.session !== null && access.capabilities.servers"
          size="small"
          @click="sessions.show(connectionId, instance.session)"
          >{{ t('sessions.owner') }}</Button
        >
        <Button
          v-if="access.canSubmit && isProvider"
          size="small"
          class="harmful"
          @click="dialogs.open({ kind: 'deleteNode', connectionId, path: instance.node })"
          >{{ t('coordination.services.detail.takeOut') }}</Button
        >
      </div>
    </DetailSection>
  </DetailPane>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: minmax(96px, max-content) 1fr;
  column-gap: var(--s-3);
  line-height: 22px;
}

dt,
dd {
  min-width: 0;
  overflow-wrap: anywhere;
}

.buttons {
  margin-top: var(--s-2);
}

.harmful {
  color: var(--danger);
}
</style>
