<script setup lang="ts">
/**
 * A dialog that adds a service instance to a service registry by hand, for an instance that does not register itself.
 * It shows a preview of the znode before creating it.
 */
import { computed, ref } from 'vue';
import { unescapeDisplayText, escapeForDisplay } from '#core/model/display-escape.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { confirmUnencoded } from '#app/values/view/confirm-unencoded.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DetectedRecipe } from '../store.ts';
import { useZnodeOperationsStore } from '#app/jobs/view/stores/node-jobs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import CreateNodeNotes from '#app/acl/view/CreateNodeNotes.vue';
import NewNodeAclFields from '#app/acl/view/NewNodeAclFields.vue';
import { useNewNodeAcl } from '#app/acl/view/use-new-node-acl.ts';
import { getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import { buildServiceInstanceNode } from './service-instance-node.ts';

const { connectionId, services, first } = defineProps<{
  connectionId: string;
  services: readonly DetectedRecipe[];
  /** The initial value of the service path field. */
  first: string;
}>();
const emit = defineEmits<{ close: []; registered: [path: string] }>();
const { t } = useText();
const getPathProblem = usePathValidator();
const jobs = useZnodeOperationsStore();
const toasts = useToastsStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);

const folderInput = ref<string>(escapeForDisplay(first));
const address = ref<string>('');
const persistent = ref<boolean>(true);
const submitted = ref<boolean>(false);

// Returns true if the service's instances use a format that this dialog cannot write. For example, an instance of a
// Dubbo application needs a special payload.
const hasUnsupportedFormat = ({ madeBy, holders, holdersTotal }: DetectedRecipe): boolean =>
  (madeBy === null && holdersTotal > 0) || holders.some(({ instance }) => instance?.framework === 'Dubbo');
const suggestions = computed(() =>
  services.filter((service) => !hasUnsupportedFormat(service)).map(({ path }) => escapeForDisplay(path)),
);
const folder = computed(() => unescapeDisplayText(folderInput.value.trim()));
const existingService = computed(() => services.find(({ path }) => path === folder.value));
const folderProblem = computed(() => {
  if (folder.value.endsWith('/')) return t('coordination.services.register.needsName');
  return existingService.value !== undefined && hasUnsupportedFormat(existingService.value)
    ? t('coordination.services.register.foreign')
    : (getPathProblem(folder.value) ?? undefined);
});
const addressHint = computed(() =>
  t(
    existingService.value?.madeBy === 'Dubbo'
      ? 'coordination.services.register.likeDubbo'
      : 'coordination.services.register.likeCurator',
  ),
);
const node = computed(() => {
  const instanceNode =
    folderProblem.value === undefined
      ? buildServiceInstanceNode(
          { folder: folder.value, address: address.value, persistent: persistent.value },
          Date.now(),
        )
      : null;
  return instanceNode !== null && instanceNode.madeBy === (existingService.value?.madeBy ?? instanceNode.madeBy)
    ? instanceNode
    : null;
});
const preview = computed(() =>
  node.value === null
    ? []
    : [
        { label: t('coordination.services.register.node'), text: formatZnodePath(node.value.path), mono: true },
        ...(node.value.value === ''
          ? []
          : [
              {
                label: t('coordination.services.register.value'),
                text: escapeForDisplay(node.value.value),
                mono: true,
              },
            ]),
      ],
);
const aclForm = useNewNodeAcl({
  connectionId,
  parent: () => (node.value === null ? null : getParentPath(node.value.path)),
  createsParents: () => true,
});

async function register(closed: AbortSignal): Promise<boolean> {
  submitted.value = true;
  if (node.value === null) return false;
  const { path, value } = node.value;
  const data = new TextEncoder().encode(value);
  if (!(await confirmUnencoded(connectionId, [{ path, data }])) || closed.aborted) return false;
  try {
    const { recovered } = await jobs.create({
      connectionId,
      path,
      kind: persistent.value ? 'persistent' : 'ephemeral',
      data,
      ttlMs: null,
      parents: true,
      ...aclForm.request.value,
    });
    const message = t(recovered ? 'node.create.recovered' : 'node.create.created', { path });
    toasts.show(message, 'success', undefined, connectionId);
    emit('registered', path);
    return true;
  } catch (error) {
    void aclForm.refresh();
    throw error;
  }
}
</script>

<template>
  <FormDialog
    :title="t('coordination.services.register.title', { name: access.connectionName })"
    :width="560"
    :submit="t('coordination.services.register.submit')"
    :unlock="getWriteUnlock(connectionId)"
    :action="register"
    :disabled="!access.canSubmit || !aclForm.ready.value"
    :failure-title="({ retrySafe }) => t(retrySafe ? 'node.create.failed' : 'node.create.unconfirmed')"
    @close="emit('close')"
  >
    <TextField
      v-model="folderInput"
      mono
      :label="t('coordination.services.register.folder')"
      :suggestions="suggestions"
      :problem="submitted ? folderProblem : undefined"
    />
    <TextField
      v-model="address"
      mono
      :label="t('coordination.services.register.address')"
      :hint="addressHint"
      :problem="submitted && !folderProblem && !node ? addressHint : undefined"
    />
    <Checkbox
      v-model="persistent"
      :label="t('coordination.services.register.persistent')"
      :hint="t('coordination.services.register.persistentHint')"
    />
    <DetailSection v-if="node" :fields="preview" />
    <NewNodeAclFields v-if="node" :form="aclForm" />
    <p>{{ t('coordination.services.register.afterwards') }}</p>
    <template v-if="aclForm.hasWarnings.value" #confirm><CreateNodeNotes :form="aclForm" /></template>
  </FormDialog>
</template>
