<script setup lang="ts">
/** The fields that select an open connection and a znode path on it. */
import { computed } from 'vue';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getSourceCapabilities, useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import FormField from '#app/shared/view/components/base/FormField.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import NodePathField from '#app/tree/view/path-field/NodePathField.vue';

const { writing = false } = defineProps<{
  /** Whether opened files are left out, because nothing can be written to them. */
  writing?: boolean | undefined;
}>();
const connectionId = defineModel<string>('connectionId', { required: true });
const path = defineModel<string>('path', { required: true });
const { t } = useText();
const connections = useConnectionsStore();
const getPathProblem = usePathValidator();

const options = computed(() =>
  connections.list
    .filter((state) => !writing || getSourceCapabilities(state).write)
    .map((state) => ({ value: state.connectionId, label: state.name })),
);
const problem = computed(() => {
  const why = getPathProblem(path.value);
  return why === null ? undefined : t('workbench.pathInvalid', { why });
});
</script>

<template>
  <div class="side">
    <Select v-model="connectionId" class="connection" :label="t('transferForm.connection')" :options="options" />
    <FormField class="path" :label="t('transferForm.path')" :problem="problem">
      <NodePathField
        :connection-id="connectionId"
        :path="path"
        :label="t('transferForm.path')"
        keep
        @go="path = $event"
      />
    </FormField>
    <p v-if="options.length === 0" class="none" role="status">{{ t('file.noTarget') }}</p>
  </div>
</template>

<style scoped>
.side {
  display: grid;
  grid-template-columns: minmax(140px, 200px) 1fr;
  gap: var(--s-3);
  align-items: start;
}

.none {
  grid-column: 1 / -1;
  color: var(--warning);
  font-size: var(--text-sm);
}
</style>
