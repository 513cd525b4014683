<script setup lang="ts">
/** Creates a znode of any kind, with its data and ACL. The form keeps its input if the server rejects the request. */
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { jsonProblem } from '../../../../core/values/json-text.ts';
import { fromText } from '../../editor/value/text-form.ts';
import { createDataBytesMax } from '../../editor/value/value-size.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { usePathProblem } from '../../i18n/use-path-problem.ts';
import { useText } from '../../i18n/use-text.ts';
import { failureOf } from '../../stores/backend.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useNodeStore } from '../../stores/node.ts';
import { NODE_KINDS, useNodeJobsStore, type NodeKind } from '../../stores/node-jobs.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Button from '../base/Button.vue';
import Checkbox from '../base/Checkbox.vue';
import Dialog from '../base/Dialog.vue';
import DiscardQuestion from '../base/DiscardQuestion.vue';
import Select from '../base/Select.vue';
import TextField from '../base/TextField.vue';
import CreateNotes from './CreateNotes.vue';
import {
  isSequentialKind,
  isTtlKind,
  meantPath,
  newPathProblem,
  parentOfTyped,
  sequentialPath,
  TTL_DAYS_MAX,
  TTL_UNITS,
  ttlMsOf,
  typedPath,
  type TtlUnit,
} from './new-node.ts';
import NewNodeAcl from './NewNodeAcl.vue';
import { useNewNodeAcl } from './use-new-node-acl.ts';
import { useNodeAccess } from './use-node-access.ts';

const MonacoEditor = defineAsyncComponent(() => import('../../editor/MonacoEditor.vue'));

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
const whyBad = usePathProblem();
const { number } = useFormat();
const connections = useConnectionsStore();
const jobs = useNodeJobsStore();
const nodes = useNodeStore();
const toasts = useToastsStore();
const tree = useTreeStore();
const workbench = useWorkbenchStore();

const DATA_MODES = ['null', 'empty', 'text', 'json'] as const;

const path = ref<string>(visible(`${parent === '/' ? '' : parent}/${name}`));
const kind = ref<NodeKind>('persistent');
const ttl = ref<string>('1');
const ttlUnit = ref<TtlUnit>('h');
const dataMode = ref<(typeof DATA_MODES)[number]>('text');
const text = ref<string>('');
const parents = ref<boolean>(false);
const busy = ref<boolean>(false);
const failure = ref<Failure | null>(null);
/** The parent of the typed path, after the server has reported that it does not exist. */
const missingParent = ref<string | null>(null);
/**
 * The path of a sequential create whose outcome is unknown. A retry would not fail, but could create a second znode.
 */
const unconfirmedPath = ref<string | null>(null);
const expected = ref<string>('');
const touched = ref<boolean>(false);
const pathField = useTemplateRef<InstanceType<typeof TextField>>('pathField');
const editor = useTemplateRef<InstanceType<(typeof import('../../editor/MonacoEditor.vue'))['default']>>('editor');

const access = useNodeAccess(
  () => connectionId,
  () => typedPath(path.value, sequential.value),
);
const sequential = computed(() => isSequentialKind(kind.value));
const withTtl = computed(() => isTtlKind(kind.value));
const hasText = computed(() => dataMode.value === 'text' || dataMode.value === 'json');
const data = computed(() =>
  dataMode.value === 'null'
    ? null
    : hasText.value
      ? (fromText(text.value, false) as Uint8Array<ArrayBuffer>)
      : new Uint8Array(0),
);
const pathFault = computed(() => newPathProblem(path.value, parent, sequential.value));
const wanted = computed(() => typedPath(path.value, sequential.value));
const typedParent = computed(() => (pathFault.value === null ? parentOfTyped(visible(wanted.value)) : null));
const aclForm = useNewNodeAcl({
  connectionId,
  parent: () => (pathFault.value?.kind === 'unnamed' ? parent : typedParent.value),
  createsParents: () => parents.value,
});

const pathProblem = computed(() => {
  if (pathFault.value?.kind === 'bad') return t('node.create.problemPath', { why: whyBad(pathFault.value.path) ?? '' });
  if (missingParent.value !== null && !parents.value) return t('node.create.noParent', { path: missingParent.value });
  return touched.value && pathFault.value !== null ? t('node.create.needsName') : undefined;
});
const pathHint = computed(() => {
  if (pathFault.value !== null) return undefined;
  if (sequential.value) return t('node.create.preview', { path: expected.value || `${meantPath(path.value)}…` });
  return undefined;
});
const ttlMs = computed(() => (withTtl.value ? ttlMsOf(ttl.value, ttlUnit.value) : null));
const ttlProblem = computed(() =>
  withTtl.value && ttlMs.value === null ? t('node.create.ttlProblem', { max: number(TTL_DAYS_MAX) }) : undefined,
);
const over = computed(
  () =>
    (data.value?.length ?? 0) -
    createDataBytesMax(access.value.sentPath, aclForm.preview.value.acl ?? [], access.value.juteMaxBuffer),
);
const dataProblem = computed(() => {
  if (over.value > 0) return t('node.create.tooLarge', { over: number(over.value) });
  if (dataMode.value !== 'json') return undefined;
  const found = jsonProblem(text.value);
  if (found === null) return undefined;
  return t('node.create.jsonInvalid', {
    what: t('node.data.problemAt', {
      line: found.line,
      column: found.column,
      what: t(`node.data.jsonProblem.${found.fault}`),
    }),
  });
});
const mayDuplicate = computed(() => sequential.value && unconfirmedPath.value === wanted.value);
const ready = computed(
  () =>
    pathFault.value === null &&
    ttlProblem.value === undefined &&
    over.value <= 0 &&
    aclForm.ready.value &&
    access.value.canWrite &&
    !busy.value,
);

/**
 * Identifies the latest lookup of the next sequence number. That number is only a prediction, because another client
 * may create a znode first.
 */
let asked = 0;
watch([path, sequential, unconfirmedPath], async () => {
  const mine = ++asked;
  expected.value = '';
  missingParent.value = null;
  const above = sequential.value ? parentOfTyped(path.value) : null;
  // Keeper does not reveal its sequence counter.
  if (above === null || connections.byId.get(connectionId)?.product === 'keeper') return;
  const stat = await jobs.statOf(connectionId, above);
  if (mine === asked && stat !== null) expected.value = sequentialPath(meantPath(path.value), stat);
});

/** Enter does not repeat a create that may have succeeded. The user must click the relabelled button for that. */
function submit(): void {
  if (!mayDuplicate.value) void create();
}

async function create(): Promise<void> {
  editor.value?.flush();
  touched.value = true;
  if (!ready.value) return;
  busy.value = true;
  failure.value = null;
  const sentPath = wanted.value;
  try {
    const made = await jobs.create({
      connectionId,
      path: sentPath,
      kind: kind.value,
      data: data.value,
      ttlMs: ttlMs.value,
      parents: parents.value,
      ...aclForm.request.value,
    });
    for (const added of [...made.createdParents, made.path]) tree.nodeChanged(connectionId, added);
    workbench.openNode(connectionId, made.path, true);
    // The path may already be open in a tab that shows the znode as missing, so read it again.
    void nodes.read(connectionId, made.path);
    void tree.of(connectionId).showCreated(made.path);
    const message = t(made.recovered ? 'node.create.recovered' : 'node.create.created', { path: made.path });
    toasts.say(message, 'success', undefined, connectionId);
    emit('close');
  } catch (thrown) {
    const found = failureOf(thrown);
    // The server reports NoNode with the new znode's path, although it is the parent that is missing.
    if (found.code === 'NoNode' && !parents.value) missingParent.value = parentOfTyped(visible(sentPath));
    else failure.value = found;
    if (!found.retrySafe) {
      unconfirmedPath.value = sentPath;
      // The user is asked to check the parent's children, so the tree must list them again.
      tree.nodeChanged(connectionId, sequential.value ? `${sentPath}0` : sentPath);
    }
    void aclForm.refresh();
  } finally {
    busy.value = false;
  }
}

// The timer makes this run after the dialog has focused its first control and selected the text.
onMounted(() => setTimeout(() => pathField.value?.focusEnd()));

const asking = ref<boolean>(false);
/** Asks for confirmation only if a value or an ACL would be lost. A path is quick to type again. */
function close(): void {
  editor.value?.flush();
  if (text.value === '' && !aclForm.edited.value) emit('close');
  else asking.value = true;
}
const open = computed({ get: () => true, set: (next) => next || close() });
const optionsOf = <V extends string>(values: readonly V[], label: (value: V) => string) =>
  values.map((value) => ({ value, label: label(value) }));
</script>

<template>
  <Dialog v-model:open="open" persistent :title="t('node.create.title')" :width="620">
    <form id="create-node" class="form" @submit.prevent="submit" @keydown.ctrl.enter="submit">
      <TextField
        ref="pathField"
        v-model="path"
        mono
        :label="t('node.create.path')"
        :problem="pathProblem"
        :hint="pathHint"
        @blur="touched = true"
      />
      <div class="pair">
        <Select
          v-model="kind"
          class="wide"
          :label="t('node.create.kind')"
          :options="optionsOf(NODE_KINDS, (value) => t(`node.create.kinds.${value}`))"
          :hint="t(`node.create.kindTexts.${kind}`)"
        />
        <template v-if="withTtl">
          <TextField v-model="ttl" class="ttl" :label="t('node.create.ttl')" :problem="ttlProblem" />
          <Select
            v-model="ttlUnit"
            class="unit"
            :label="t('node.create.ttlUnit')"
            :options="optionsOf(Object.keys(TTL_UNITS) as TtlUnit[], (value) => t(`node.create.units.${value}`))"
          />
        </template>
      </div>
      <Checkbox v-model="parents" :label="t('node.create.parents')" :hint="t('node.create.parentsHint')" />
      <Select
        v-model="dataMode"
        :label="t('node.create.data')"
        :options="optionsOf(DATA_MODES, (value) => t(`node.create.dataModes.${value}`))"
        :problem="dataProblem"
      />
      <div v-if="hasText" class="frame">
        <MonacoEditor
          ref="editor"
          v-model="text"
          class="editor"
          :language="dataMode === 'json' ? 'json' : 'plaintext'"
          :label="t('node.create.data')"
        />
      </div>
      <NewNodeAcl :form="aclForm" />
    </form>
    <template v-if="failure || mayDuplicate || aclForm.hasWarnings.value" #confirm>
      <CreateNotes :form="aclForm" :failure="failure" :duplicate-below="mayDuplicate ? typedParent : null" />
    </template>
    <template #footer>
      <Button @click="close">{{ t('common.cancel') }}</Button>
      <button type="submit" form="create-node" hidden />
      <Button variant="primary" :busy="busy" :disabled="!ready" @click="create">
        {{ t(mayDuplicate ? 'node.create.submitAnyway' : 'node.create.submit') }}
      </Button>
    </template>
  </Dialog>
  <DiscardQuestion v-model:open="asking" @discard="emit('close')" />
</template>

<style scoped>
.form {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
}

.pair {
  display: flex;
  gap: var(--s-3);
}

.wide {
  flex: 1;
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
