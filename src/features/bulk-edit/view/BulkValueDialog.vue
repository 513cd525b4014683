<script setup lang="ts">
/** Applies one edit to the values of many znodes: replaces text or sets a field. */
import { computed, onScopeDispose, reactive, ref, shallowRef, watch } from 'vue';
import { VALUE_LAYER_CODECS } from '#core/values/layers.ts';
import { createTextReplaceEdit, createRegexReplaceEdit, type ValueEditFn } from '#app/values/view/value-edits.ts';
import { LatestOnlyTaskRunner, type TimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import { confirmUnencoded } from '#app/values/view/confirm-unencoded.ts';
import { confirmIntroducedMask } from '#app/values/view/confirm-introduced-mask.ts';
import { toServerPath } from '#app/values/view/hidden-secrets.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ZnodesSelectedFromSearch } from '#app/shared/view/stores/dialogs.ts';
import { useBulkEdit } from './store.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import BulkEditDialog from './BulkEditDialog.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { createSettingsLister } from '#app/compare/view/previewed-changes.ts';
import {
  addSettings,
  isPreviewOfChangedZnode,
  createCachingValueDecoder,
  previewValueEdit,
  type SkippedNodePreview,
  type ValueChangePreview,
} from './preview-rows.ts';
import { confirmNewSyntaxErrors } from './confirm-syntax.ts';
import { createSetFieldEdit } from './set-field-edit.ts';

const EDIT_MODES = ['replace', 'field'] as const;

const {
  connectionId,
  paths,
  found = undefined,
} = defineProps<{
  connectionId: string;
  paths: readonly string[];
  found?: ZnodesSelectedFromSearch | undefined;
}>();
const sought = found?.sought;
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const { state, writeValues } = useBulkEdit(connectionId, paths, 'value');
const mode = ref<(typeof EDIT_MODES)[number]>('replace');
const forms = reactive({
  replace: { what: sought?.text ?? '', value: '', option: sought?.expression ?? false },
  field: { what: '', value: '', option: false },
});
const form = computed(() => forms[mode.value]);
/** A search can turn on regular expressions, but `$` stays literal until the user chooses otherwise. */
const insertsGroups = ref<boolean>(false);
watch(
  () => forms.replace.option,
  (isExpression) => (insertsGroups.value = isExpression),
);
const setsOnlyMatches = ref<boolean>(true);
/**
 * When the dialog opens with a search text, the replacement field starts empty. Applying that edit would delete every
 * match. The edit therefore waits until the user types a replacement or presses Delete.
 */
const hasReplacement = ref<boolean>(sought === undefined);
watch(
  () => forms.replace.value,
  () => (hasReplacement.value = true),
);
const awaitsReplacement = computed(() => mode.value === 'replace' && !hasReplacement.value);

const edit = computed(() => {
  const { what, value, option } = form.value;
  if (what === '') return null;
  if (mode.value === 'field')
    return createSetFieldEdit(what.trim(), value, option, setsOnlyMatches.value ? found?.fieldFilter : undefined);
  if (!option) return createTextReplaceEdit(what, value);
  return createRegexReplaceEdit(what, insertsGroups.value ? value : value.replaceAll('$', () => '$$'));
});
const problem = computed(() =>
  edit.value === null && form.value.what !== ''
    ? t(mode.value === 'field' ? 'bulkEdit.noPath' : 'bulkEdit.noExpression')
    : undefined,
);
const decode = createCachingValueDecoder();
const layers = computed(
  () =>
    new Set(
      state.nodes.flatMap((node) =>
        node.kind === 'value' ? decode(node).layers.map(({ name }) => VALUE_LAYER_CODECS[name].label) : [],
      ),
    ),
);
const nodes = shallowRef<readonly (ValueChangePreview | SkippedNodePreview)[]>([]);
/** While this is set, `nodes` belongs to an earlier form, and must not be written. */
const isPreviewing = ref<boolean>(false);
const previewRunner = new LatestOnlyTaskRunner();
function* previewAll(current: ValueEditFn | null, bytesMax: number): TimeSlicedTask<typeof nodes.value> {
  const previews: (ValueChangePreview | SkippedNodePreview)[] = [];
  const lister = createSettingsLister();
  const listSettings: typeof lister = (path, now, after) => lister(toServerPath(connectionId, path), now, after);
  for (const node of state.nodes) {
    const preview = yield* previewValueEdit(node, current, bytesMax, decode);
    previews.push(isPreviewOfChangedZnode(preview) ? yield* addSettings(preview, listSettings) : preview);
    yield;
  }
  return previews;
}
watch(
  [() => (awaitsReplacement.value ? null : edit.value), () => access.value.maxDataBytes, () => state.nodes],
  ([current, bytesMax]) => {
    isPreviewing.value = true;
    void previewRunner.run(previewAll(current, bytesMax), (previews) => {
      nodes.value = previews;
      isPreviewing.value = false;
    });
  },
  { immediate: true },
);
const closing = new AbortController();
onScopeDispose(() => {
  previewRunner.stop();
  closing.abort();
});
/** The znodes that might match, but whose values cannot be edited as text. */
const uneditableNodes = computed(() =>
  nodes.value.filter((node) => 'stays' in node && ['binary', 'packed', 'unwritable'].includes(node.stays ?? '')),
);

async function write(previews: readonly ValueChangePreview[]): ReturnType<typeof writeValues> {
  const stored = new Map(state.nodes.map((node) => [node.path, node.kind === 'value' ? node.data : null]));
  const changes = previews.map(({ path, data }) => ({ path, before: stored.get(path) ?? null, after: data }));
  // Setting a field has checked its result already.
  const keepsSyntax = mode.value === 'field' || (await confirmNewSyntaxErrors(previews, closing.signal));
  const isConfirmed =
    keepsSyntax && (await confirmIntroducedMask(changes)) && (await confirmUnencoded(connectionId, previews));
  return isConfirmed ? writeValues(previews) : null;
}
</script>

<template>
  <BulkEditDialog
    of="values"
    :connection-id="connectionId"
    :found="found"
    :selected-count="paths.length"
    :state="isPreviewing ? { ...state, busy: state.busy ?? 'reading' } : state"
    :nodes="nodes"
    :write="write"
    @close="emit('close')"
  >
    <div class="operation">
      <SegmentedSwitch
        v-model="mode"
        :label="t('bulkEdit.operation')"
        :options="EDIT_MODES.map((value) => ({ value, label: t(`bulkEdit.${value}.name`) }))"
      />
      <div class="options">
        <Checkbox
          v-if="mode === 'replace' && form.option"
          v-model="insertsGroups"
          :label="t('bulkEdit.insertsGroups')"
        />
        <Checkbox
          v-if="mode === 'field' && found?.fieldFilter"
          v-model="setsOnlyMatches"
          :label="t('bulkEdit.onlyMatches')"
        />
        <Checkbox v-model="form.option" :label="t(`bulkEdit.${mode}.option`)" />
      </div>
    </div>
    <div class="fields">
      <TextField v-model="form.what" mono :label="t(`bulkEdit.${mode}.what`)" :problem="problem" />
      <TextField
        v-model="form.value"
        mono
        :label="t(`bulkEdit.${mode}.value`)"
        :placeholder="awaitsReplacement ? t('bulkEdit.newText') : undefined"
        :data-first="sought ? '' : undefined"
        @keydown.delete="hasReplacement ||= awaitsReplacement"
      />
    </div>
    <p v-if="layers.size > 0" class="text-note">{{ t('value.many', { layers: [...layers].join(', ') }) }}</p>
    <NoticeBar
      v-if="uneditableNodes.length > 0"
      severity="warning"
      :text="count('value.unreached', uneditableNodes.length)"
    />
  </BulkEditDialog>
</template>

<style scoped>
.operation {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

.options {
  display: flex;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: var(--s-1) var(--s-4);
}

.fields {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-3);
  align-items: start;
}
</style>
