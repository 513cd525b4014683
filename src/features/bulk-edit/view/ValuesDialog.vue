<script setup lang="ts">
/** Applies one edit to the values of many znodes: replaces text, sets a property or sets a JSON field. */
import { computed, reactive, ref, watch } from 'vue';
import { LAYERS } from '../../../core/values/layers.ts';
import { replacing, replacingMatches, settingField, settingProperty } from '../../../app/view/editor/value/value-edits.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import type { Sought } from '../../../app/view/stores/dialogs.ts';
import { useMany } from './store.ts';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import Switch from '../../../app/view/components/base/Switch.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { useNodeAccess } from '../../../app/view/components/node/use-node-access.ts';
import ManyDialog from './ManyDialog.vue';
import NoteBar from '../../../app/view/components/node/NoteBar.vue';
import { valueOpener, valuePreview } from './preview-rows.ts';

const WAYS = ['replace', 'property', 'field'] as const;

const {
  connectionId,
  paths,
  sought = undefined,
} = defineProps<{ connectionId: string; paths: readonly string[]; sought?: Sought | undefined }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const access = useNodeAccess(
  () => connectionId,
  () => '/',
);
const { state, writeValues } = useMany(connectionId, paths, 'value');
const way = ref<(typeof WAYS)[number]>('replace');
const forms = reactive({
  replace: { what: sought?.text ?? '', value: '', option: sought?.expression ?? false },
  property: { what: '', value: '', option: false },
  field: { what: '', value: '', option: false },
});
const form = computed(() => forms[way.value]);
/**
 * An empty replacement would delete the searched text. So the edit is not applied until the user types a replacement or
 * presses Delete.
 */
const answered = ref<boolean>(sought === undefined);
watch(
  () => forms.replace.value,
  () => (answered.value = true),
);
const waits = computed(() => way.value === 'replace' && !answered.value);

const edit = computed(() => {
  const { what, value, option } = form.value;
  if (what === '') return null;
  if (way.value === 'replace') return (option ? replacingMatches : replacing)(what, value);
  return (way.value === 'field' ? settingField : settingProperty)(what.trim(), value, option);
});
const problem = computed(() =>
  edit.value === null && form.value.what !== ''
    ? t(way.value === 'field' ? 'bulkEdit.noPath' : 'bulkEdit.noExpression')
    : undefined,
);
const open = valueOpener();
const layers = computed(
  () =>
    new Set(
      state.nodes.flatMap((node) =>
        node.kind === 'value' ? open(node).layers.map(({ name }) => LAYERS[name].label) : [],
      ),
    ),
);
const nodes = computed(() =>
  state.nodes.map((node) => valuePreview(node, waits.value ? null : edit.value, access.value.dataBytesMax, open)),
);
/** The znodes that might match, but whose values cannot be edited as text. */
const unreached = computed(() =>
  nodes.value.filter((node) => 'stays' in node && ['binary', 'packed', 'unwritable'].includes(node.stays ?? '')),
);
</script>

<template>
  <ManyDialog
    of="values"
    :connection-id="connectionId"
    :chosen="paths.length"
    :state="state"
    :nodes="nodes"
    :write="writeValues"
    @close="emit('close')"
  >
    <div class="way">
      <Switch
        v-model="way"
        :label="t('bulkEdit.way')"
        :options="WAYS.map((value) => ({ value, label: t(`bulkEdit.${value}.name`) }))"
      />
      <Checkbox v-model="form.option" :label="t(`bulkEdit.${way}.option`)" />
    </div>
    <div class="fields">
      <TextField v-model="form.what" mono :label="t(`bulkEdit.${way}.what`)" :problem="problem" />
      <TextField
        v-model="form.value"
        mono
        :label="t(`bulkEdit.${way}.value`)"
        :placeholder="waits ? t('bulkEdit.newText') : undefined"
        :data-first="sought ? '' : undefined"
        @keydown.delete="answered ||= waits"
      />
    </div>
    <p v-if="layers.size > 0" class="layers">{{ t('value.many', { layers: [...layers].join(', ') }) }}</p>
    <NoteBar v-if="unreached.length > 0" tone="warning" :text="count('value.unreached', unreached.length)" />
  </ManyDialog>
</template>

<style scoped>
.way {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

.fields {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-3);
  align-items: start;
}

.layers {
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
