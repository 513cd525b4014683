<script setup lang="ts">
/** Sets a watch with any path and mode. The Watch button of a znode needs no dialog. */
import { computed, ref } from 'vue';
import { usePathValidator } from '../../shared/view/i18n/use-path-validator.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useWatchesStore, type UserWatchKind } from './stores/watches.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Dialog from '../../shared/view/components/base/Dialog.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import FormField from '../../shared/view/components/base/FormField.vue';
import Select from '../../shared/view/components/base/Select.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';
import NodePathField from '../../tree/view/path-field/NodePathField.vue';

const MODES = ['recursive', 'persistent', 'data', 'children', 'exists'] as const satisfies readonly UserWatchKind[];

const { connectionId, initialPath = '/' } = defineProps<{ connectionId: string; initialPath?: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const watches = useWatchesStore();
const findPathProblem = usePathValidator();
const { busy, failure, attempt } = useRequest();

const open = computed({ get: () => true, set: (next) => next || emit('close') });
const path = ref<string>(initialPath);
const kind = ref<UserWatchKind>('recursive');
const options = computed(() => MODES.map((value) => ({ value, label: t(`watches.modes.${value}`) })));
const problem = computed(() => findPathProblem(path.value) ?? undefined);

async function add(): Promise<void> {
  if (busy.value || problem.value !== undefined) return;
  await attempt(async () => {
    await watches.add(connectionId, path.value, kind.value);
    emit('close');
  });
}
</script>

<template>
  <Dialog v-model:open="open" persistent :title="t('watches.add.title')" :width="520">
    <form class="form" @submit.prevent="add">
      <FormField :label="t('common.path')" :problem="problem">
        <NodePathField keep :connection-id="connectionId" :path="path" :label="t('common.path')" @go="path = $event" />
      </FormField>
      <Select
        v-model="kind"
        :label="t('watches.columns.mode')"
        :options="options"
        :hint="t(`watches.modeHints.${kind}`)"
      />
      <ErrorNote v-if="failure" :failure="failure" :title="t('watches.addFailed')" />
    </form>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :busy="busy" :disabled="problem !== undefined" @click="add">{{
        t('watches.add.title')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.form {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
  min-height: 160px;
}
</style>
