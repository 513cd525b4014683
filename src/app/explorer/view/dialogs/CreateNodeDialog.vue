<script setup lang="ts">
/** Creates a znode of any kind, with its data and ACL. The form keeps its input if the server rejects the request. */
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef, watch } from 'vue';
import { MS_PER_UNIT, type DurationUnit } from '#core/base/units.ts';
import type { Stat } from '#core/model/stat.ts';
import { countSecretMasks } from '#core/values/secrets.ts';
import { confirmSavingMask } from '#app/values/view/mask-questions.ts';
import EncodingStatus from '#app/values/view/EncodingStatus.vue';
import { confirmUnencoded } from '#app/values/view/confirm-unencoded.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import { encodeAndVerify } from '#app/znodes/view/stores/encode-draft.ts';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useSyntaxCheck } from '#app/values/view/use-syntax-check.ts';
import { toMonacoLanguage } from '#app/values/view/view-mode.ts';
import type { TextValueKind } from '#core/values/text-kind.ts';
import { encodeUtf8Text } from '#app/values/view/utf8-text.ts';
import { getMaxCreateDataBytes } from '#app/values/view/value-size.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore, getWriteUnlock, toWriteLabel } from '#app/connections/view/stores/connections.ts';
import { NODE_CREATE_MODES, useZnodeOperationsStore, type ZnodeCreateMode } from '#app/jobs/view/stores/node-jobs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import CreateNodeNotes from '#app/acl/view/CreateNodeNotes.vue';
import {
  isSequentialCreateMode,
  isTtlCreateMode,
  unescapePathInput,
  validateNewNodePath,
  getParentOfTypedPath,
  predictSequentialPath,
  MAX_TTL_DAYS,
  parseTtlMs,
  normalizeNewNodePath,
} from './new-node-form.ts';
import NewNodeAclFields from '#app/acl/view/NewNodeAclFields.vue';
import { useNewNodeAcl } from '#app/acl/view/use-new-node-acl.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import EncodeNameOffer from './EncodeNameOffer.vue';

const MonacoEditor = defineAsyncComponent(() => import('#app/values/view/editor/MonacoEditor.vue'));

const {
  connectionId,
  parent,
  name = '',
} = defineProps<{
  connectionId: string;
  parent: string;
  /** The initial name of the new znode. */
  name?: string | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const getPathProblem = usePathValidator();
const { number } = useFormat();
const connections = useConnectionsStore();
const jobs = useZnodeOperationsStore();
const formats = useCustomFormatsStore();
const toasts = useToastsStore();
const tree = useTreeStore();
const workbench = useWorkbenchStore();

const DATA_MODES = ['null', 'empty', 'text', 'json', 'xml', 'yaml', 'properties'] as const;

const path = ref<string>(escapeForDisplay(`${parent === '/' ? '' : parent}/${name}`));
const kind = ref<ZnodeCreateMode>('persistent');
const ttl = ref<string>('1');
const ttlUnit = ref<DurationUnit>('h');
const dataMode = ref<(typeof DATA_MODES)[number]>('text');
const text = ref<string>('');
const createParents = ref<boolean>(false);
/** The parent of the typed path, after the server has reported that it does not exist. */
const missingParent = ref<string | null>(null);
/**
 * The path of the last create request if it is unknown whether that request succeeded, and otherwise null. If the znode
 * is sequential, a retry could create a second znode.
 */
const unconfirmedPath = ref<string | null>(null);
const { result: parentStat, load: loadParentStat, clear: clearParentStat } = useRequest<Stat | null>();
const touched = ref<boolean>(false);
const dialog = useTemplateRef<InstanceType<typeof FormDialog>>('dialog');
const pathField = useTemplateRef<InstanceType<typeof TextField>>('pathField');
const editor =
  useTemplateRef<InstanceType<(typeof import('#app/values/view/editor/MonacoEditor.vue'))['default']>>('editor');

const access = useZnodeEditRestrictions(
  () => connectionId,
  () => normalizeNewNodePath(path.value, sequential.value),
);
const sequential = computed(() => isSequentialCreateMode(kind.value));
const withTtl = computed(() => isTtlCreateMode(kind.value));
const hasText = computed(() => dataMode.value !== 'null' && dataMode.value !== 'empty');
const data = computed(() =>
  dataMode.value === 'null'
    ? null
    : hasText.value
      ? (encodeUtf8Text(text.value, false) as Uint8Array<ArrayBuffer>)
      : new Uint8Array(0),
);
const pathFault = computed(() => validateNewNodePath(path.value, parent, sequential.value));
const requestedPath = computed(() => normalizeNewNodePath(path.value, sequential.value));
const typedParent = computed(() =>
  pathFault.value === null ? getParentOfTypedPath(escapeForDisplay(requestedPath.value)) : null,
);
const aclForm = useNewNodeAcl({
  connectionId,
  parent: () => (pathFault.value?.kind === 'unnamed' ? parent : typedParent.value),
  createsParents: () => createParents.value,
});

const pathProblem = computed(() => {
  if (pathFault.value?.kind === 'bad')
    return t('node.create.problemPath', { why: getPathProblem(pathFault.value.path) ?? '' });
  if (missingParent.value !== null && !createParents.value)
    return t('node.create.noParent', { path: missingParent.value });
  return touched.value && pathFault.value !== null ? t('node.create.needsName') : undefined;
});
const pathHint = computed(() => {
  if (pathFault.value !== null || !sequential.value) return undefined;
  const prefix = unescapePathInput(path.value);
  return t('node.create.preview', {
    path: parentStat.value === null ? `${prefix}…` : predictSequentialPath(prefix, parentStat.value),
  });
});
const ttlMs = computed(() => (withTtl.value ? parseTtlMs(ttl.value, ttlUnit.value) : null));
const ttlProblem = computed(() =>
  withTtl.value && ttlMs.value === null ? t('node.create.ttlProblem', { max: number(MAX_TTL_DAYS) }) : undefined,
);
const excessBytes = computed(
  () =>
    (data.value?.length ?? 0) -
    getMaxCreateDataBytes(access.value.sentPath, aclForm.preview.value.acl ?? [], access.value.juteMaxBuffer),
);
const syntax = useSyntaxCheck(() => {
  const mode = dataMode.value;
  if (mode === 'null' || mode === 'empty') return null;
  return { text: text.value, previous: '', path: path.value, selected: mode === 'text' ? undefined : mode };
});
const isConfirmingProblem = ref<boolean>(false);
const dataProblem = computed(() =>
  excessBytes.value > 0 ? t('node.create.tooLarge', { over: number(excessBytes.value) }) : syntax.problem.value?.text,
);
/** The znode that selects the custom format. Any sequence number will do. */
const formatPath = computed(() => requestedPath.value + (sequential.value ? '0000000000' : ''));
const format = computed(() =>
  hasText.value && pathFault.value === null ? formats.find(connectionId, formatPath.value) : undefined,
);
const encodes = ref<boolean>(true);
const mayDuplicate = computed(() => sequential.value && unconfirmedPath.value === requestedPath.value);
const canCreate = computed(
  () =>
    pathFault.value === null &&
    ttlProblem.value === undefined &&
    excessBytes.value <= 0 &&
    aclForm.ready.value &&
    access.value.canSubmit,
);

// The dialog predicts the name of a sequential znode from its parent's stat. The prediction is wrong if another client
// creates a znode first.
watch([path, sequential, unconfirmedPath], () => {
  clearParentStat();
  missingParent.value = null;
  const sequenceParent = sequential.value ? getParentOfTypedPath(path.value) : null;
  // The name cannot be predicted for ClickHouse Keeper, because its stat does not reveal the next sequence number.
  if (sequenceParent === null || connections.byId.get(connectionId)?.product === 'keeper') return;
  void loadParentStat(() => jobs.tryReadStat(connectionId, sequenceParent));
});

/** The text that the user wants to store although it has a syntax error. */
let acceptedText: string | null = null;

function createDespiteProblem(): void {
  isConfirmingProblem.value = false;
  acceptedText = text.value;
  dialog.value?.submit();
}

/** Returns the bytes to store, or null if the user goes back. @throws ApiError if the custom format fails. */
async function toStoredData(closed: AbortSignal): Promise<{ stored: typeof data.value } | null> {
  const typed = data.value;
  const target = { connectionId, path: formatPath.value };
  const encoder = encodes.value && format.value?.encoder != null ? format.value : undefined;
  if (encoder === undefined || !typed?.length)
    return (await confirmUnencoded(connectionId, [{ ...target, data: typed }])) ? { stored: typed } : null;
  return encodeAndVerify(target, encoder, typed, closed);
}

async function create(closed: AbortSignal): Promise<boolean> {
  editor.value?.flush();
  isConfirmingProblem.value = (await syntax.checkNow()) !== null && text.value !== acceptedText;
  if (!canCreate.value || isConfirmingProblem.value || closed.aborted) return false;
  const sentPath = requestedPath.value;
  if (hasText.value && countSecretMasks(text.value) > 0 && !(await confirmSavingMask([sentPath]))) return false;
  const value = await toStoredData(closed);
  if (value === null) return false;
  try {
    const created = await jobs.create({
      connectionId,
      path: sentPath,
      kind: kind.value,
      data: value.stored,
      ttlMs: ttlMs.value,
      parents: createParents.value,
      ...aclForm.request.value,
    });
    workbench.openNode(connectionId, created.path, true);
    void tree.of(connectionId).showCreated(created.path);
    const message = t(created.recovered ? 'node.create.recovered' : 'node.create.created', { path: created.path });
    toasts.show(message, 'success', undefined, connectionId);
    if (value.stored?.length || closed.aborted) return true;

    // The editor asks for data, and keys that went to the tree instead would select another znode.
    emit('close');
    focusEditor();
  } catch (thrown) {
    const error = toUiFailure(thrown);
    if (!error.retrySafe) unconfirmedPath.value = sentPath;
    void aclForm.refresh();
    if (error.code !== 'NoNode' || createParents.value || closed.aborted) throw thrown;
    // The server reports NoNode with the new znode's path, although it is the parent that is missing.
    missingParent.value = getParentOfTypedPath(escapeForDisplay(sentPath));
  }
  return false;
}

// Move the caret to the end of the path field. Use a timer, because the dialog first focuses that field and selects its
// text.
onMounted(() => setTimeout(() => pathField.value?.focusEnd()));

function useEncodedPath(encoded: string): void {
  path.value = encoded;
  pathField.value?.focusEnd();
}

/** A path alone does not count, because it is quick to type again. */
function hasUnsavedInput(): boolean {
  editor.value?.flush();
  return text.value !== '' || aclForm.edited.value;
}
const toOptions = <V extends string>(values: readonly V[], label: (value: V) => string) =>
  values.map((value) => ({ value, label: label(value) }));

async function createAgain(closed: AbortSignal): Promise<unknown> {
  await getWriteUnlock(connectionId)?.run();
  return create(closed);
}
</script>

<template>
  <FormDialog
    ref="dialog"
    :title="t('node.create.title')"
    :width="620"
    :submit="mayDuplicate ? undefined : t('node.create.submit')"
    :cancel="t('common.cancel')"
    :unlock="getWriteUnlock(connectionId)"
    :action="create"
    :disabled="!canCreate"
    :failure-title="({ retrySafe }) => t(retrySafe ? 'node.create.failed' : 'node.create.unconfirmed')"
    :has-unsaved-input="hasUnsavedInput"
    @close="emit('close')"
  >
    <div class="stack gap-3" @keydown.ctrl.enter="dialog?.submit()">
      <TextField
        ref="pathField"
        v-model="path"
        mono
        :label="t('node.create.path')"
        :problem="pathProblem"
        :hint="pathHint"
        @blur="touched = true"
        @keydown.enter="touched = true"
      />
      <EncodeNameOffer :connection-id="connectionId" :path="path" @encode="useEncodedPath" />
      <div class="pair">
        <Select
          v-model="kind"
          class="grow"
          :label="t('node.create.kind')"
          :options="toOptions(NODE_CREATE_MODES, (value) => t(`node.create.kinds.${value}`))"
          :hint="kind === 'persistent' ? undefined : t(`node.create.kindTexts.${kind}`)"
        />
        <template v-if="withTtl">
          <TextField v-model="ttl" class="ttl" :label="t('node.create.ttl')" :problem="ttlProblem" />
          <Select
            v-model="ttlUnit"
            class="unit"
            :label="t('node.create.ttlUnit')"
            :options="toOptions(Object.keys(MS_PER_UNIT) as DurationUnit[], (value) => t(`node.create.units.${value}`))"
          />
        </template>
      </div>
      <Checkbox v-model="createParents" :label="t('node.create.parents')" :title="t('node.create.parentsHint')" />
      <Select
        v-model="dataMode"
        :label="t('node.create.data')"
        :options="toOptions(DATA_MODES, (value) => t(`node.create.dataModes.${value}`))"
        :problem="dataProblem"
      />
      <div v-if="hasText" class="frame">
        <MonacoEditor
          ref="editor"
          v-model="text"
          class="editor"
          :language="toMonacoLanguage(dataMode as TextValueKind)"
          :problem="syntax.problem.value"
          :label="t('node.create.data')"
        />
      </div>
      <Checkbox v-if="format?.encoder" v-model="encodes" :label="t('value.custom.encodeNew', { name: format.name })" />
      <NoticeBar
        v-else-if="format"
        severity="warning"
        :text="t('value.custom.cannotEncodeNew', { name: format.name })"
      />
      <EncodingStatus :connection-id="connectionId" />
      <NewNodeAclFields :form="aclForm" />
    </div>
    <template v-if="mayDuplicate || aclForm.hasWarnings.value" #confirm>
      <CreateNodeNotes :form="aclForm" :duplicate-below="mayDuplicate ? typedParent : null" />
    </template>
    <!-- If the previous create may have succeeded, the form has no main action, so that Enter cannot repeat it. -->
    <template v-if="mayDuplicate" #buttons="{ run, blocked }">
      <Button variant="primary" :busy="blocked" :disabled="!canCreate" @click="run(createAgain)">
        {{ toWriteLabel(connectionId, t('node.create.submitAnyway')) }}
      </Button>
    </template>
  </FormDialog>
  <ConfirmDialog
    v-model:open="isConfirmingProblem"
    :title="t('node.create.brokenTitle')"
    :text="t('review.problem', { problem: syntax.problem.value?.text ?? '' })"
    :confirm="t('node.create.brokenSubmit')"
    :cancel="t('review.back')"
    @confirm="createDespiteProblem"
  />
</template>

<style scoped>
.pair {
  display: flex;
  gap: var(--s-3);
}

.ttl {
  width: 96px;
}

.unit {
  width: 110px;
}

.frame {
  height: 148px;
  overflow: hidden;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-m);
}

.editor {
  height: 100%;
}
</style>
