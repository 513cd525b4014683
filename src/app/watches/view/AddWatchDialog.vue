<script setup lang="ts">
/** Sets a watch with any path and mode. The Watch button of a znode needs no dialog. */
import { computed, ref } from 'vue';
import { usePathValidator } from '../../shared/view/i18n/use-path-validator.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useWatchesStore, type UserWatchKind } from './stores/watches.ts';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import FormField from '../../shared/view/components/base/FormField.vue';
import Select from '../../shared/view/components/base/Select.vue';
import NodePathField from '../../tree/view/path-field/NodePathField.vue';

const MODES = ['recursive', 'persistent', 'data', 'children', 'exists'] as const satisfies readonly UserWatchKind[];

const { connectionId, initialPath = '/' } = defineProps<{ connectionId: string; initialPath?: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const watches = useWatchesStore();
const findPathProblem = usePathValidator();

const path = ref<string>(initialPath);
const kind = ref<UserWatchKind>('recursive');
const options = computed(() => MODES.map((value) => ({ value, label: t(`watches.modes.${value}`) })));
const problem = computed(() => findPathProblem(path.value) ?? undefined);
</script>

<template>
  <FormDialog
    :width="520"
    :title="t('watches.add.title')"
    :submit="t('watches.add.title')"
    :action="() => watches.add(connectionId, path, kind)"
    :disabled="problem !== undefined"
    :failure-title="t('watches.addFailed')"
    @close="emit('close')"
  >
    <div class="fields stack gap-3">
      <FormField :label="t('common.path')" :problem="problem">
        <NodePathField keep :connection-id="connectionId" :path="path" :label="t('common.path')" @go="path = $event" />
      </FormField>
      <Select
        v-model="kind"
        :label="t('watches.columns.mode')"
        :options="options"
        :hint="t(`watches.modeHints.${kind}`)"
      />
    </div>
  </FormDialog>
</template>

<style scoped>
.fields {
  min-height: 160px;
}
</style>
