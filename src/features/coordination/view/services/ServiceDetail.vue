<script setup lang="ts">
/**
 * The side panel for one service instance. It shows the instance's state and metadata, and lets the user deregister it.
 */
import { computed, ref, watch } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { useFormat } from '../../../../app/view/i18n/use-format.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import type { Coordination, Participant } from '../store.ts';
import { useDialogsStore } from '../../../../app/view/stores/dialogs.ts';
import { useSessionsStore } from '../../../sessions/view/store.ts';
import { useWorkbenchStore } from '../../../../app/view/stores/workbench.ts';
import Button from '../../../../app/view/components/base/Button.vue';
import { useNodeAccess } from '../../../../app/view/components/node/use-node-access.ts';
import DetailPart from '../../../../app/view/components/patterns/DetailPart.vue';
import SideDetail from '../../../../app/view/components/patterns/SideDetail.vue';
import { isSecret } from '../../../../core/values/secrets.ts';
import { balancingOf, isConsumer, serviceName, stateOf } from './service-rows.ts';

const { connectionId, service, instance } = defineProps<{
  connectionId: string;
  service: Coordination;
  instance: Participant;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { dateTime } = useFormat();
const dialogs = useDialogsStore();
const sessions = useSessionsStore();
const workbench = useWorkbenchStore();
const access = useNodeAccess(
  () => connectionId,
  () => instance.node,
);

const shownSecrets = ref<ReadonlySet<string>>(new Set());
watch(
  () => instance.node,
  () => {
    shownSecrets.value = new Set();
  },
);
const facts = computed(() => [
  { label: t('coordination.services.detail.state'), text: t(`coordination.services.state.${stateOf(instance)}`) },
  ...(instance.session === null
    ? []
    : [{ label: t('coordination.services.detail.session'), text: formatId(instance.session), mono: true }]),
  ...(instance.address === null
    ? []
    : [{ label: t('coordination.locks.column.machine'), text: instance.address, mono: true }]),
  ...(instance.sinceMs === null
    ? []
    : [{ label: t('coordination.services.detail.registered'), text: dateTime(instance.sinceMs) }]),
  ...(instance.lasting === null
    ? []
    : [
        {
          label: t('coordination.services.detail.kind'),
          text: t(instance.lasting ? 'coordination.services.detail.lasting' : 'coordination.services.detail.dynamic'),
        },
      ]),
  ...(service.madeBy === null
    ? []
    : [{ label: t('coordination.services.detail.madeBy'), text: instance.instance?.framework ?? service.madeBy }]),
]);
const offers = computed(() => !isConsumer({ service, instance }));
const choice = computed(() => {
  if (service.madeBy === 'Dubbo')
    return t('coordination.services.choice.dubbo', { rule: visible(balancingOf(instance)) });
  const framework = instance.instance?.framework;
  if (framework === undefined) return t('coordination.services.choice.curator');
  return t(
    framework === 'Dubbo'
      ? 'coordination.services.choice.dubboApplication'
      : 'coordination.services.choice.springCloud',
  );
});
const says = computed(() => instance.instance?.says ?? []);
const isHidden = (name: string): boolean => isSecret(name) && !shownSecrets.value.has(name);
</script>

<template>
  <SideDetail
    :title="visible(serviceName(service))"
    :address="visible(instance.instance?.address ?? instance.node)"
    @close="emit('close')"
  >
    <template #address
      ><button type="button" class="link" @click="workbench.openNode(connectionId, instance.node)">
        {{ t('common.openNode') }}
      </button></template
    >
    <DetailPart :facts="facts" />
    <DetailPart v-if="says.length > 0" :title="t('coordination.services.detail.says')">
      <dl>
        <template v-for="{ name, value } in says" :key="name">
          <dt>{{ visible(name) }}</dt>
          <dd v-if="isHidden(name)">
            {{ t('coordination.services.detail.hidden') }}
            <button type="button" class="link" @click="shownSecrets = new Set([...shownSecrets, name])">
              {{ t('coordination.services.detail.show') }}
            </button>
          </dd>
          <dd v-else class="selectable">{{ visible(value) }}</dd>
        </template>
      </dl>
    </DetailPart>
    <DetailPart v-if="offers && service.madeBy !== null" :title="t('coordination.services.choice.title')">
      <p>
        {{ choice }}
      </p>
      <p class="after">{{ t('coordination.services.choice.unmeasured') }}</p>
    </DetailPart>
    <DetailPart>
      <p v-if="access.canWrite && offers" class="after">{{ t('coordination.services.detail.afterwards') }}</p>
      <div class="buttons">
        <Button
          v-if="instance.session !== null && access.can.servers"
          size="small"
          @click="sessions.show(connectionId, instance.session)"
          >{{ t('sessions.owner') }}</Button
        >
        <Button
          v-if="access.canWrite && offers"
          size="small"
          class="harmful"
          @click="dialogs.open({ kind: 'deleteNode', connectionId, path: instance.node })"
          >{{ t('coordination.services.detail.takeOut') }}</Button
        >
      </div>
    </DetailPart>
  </SideDetail>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: minmax(96px, max-content) 1fr;
  column-gap: var(--s-3);
  line-height: 22px;
}

dt,
.after {
  color: var(--text-muted);
}

dt,
dd {
  min-width: 0;
  overflow-wrap: anywhere;
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-2);
  margin-top: var(--s-2);
}

.harmful {
  color: var(--danger);
}
</style>
