<script setup lang="ts">
/**
 * The side panel for one setting. It shows the value editor, the value in the compared subtree, and the sessions that
 * watch the znode.
 */
import { computed, defineAsyncComponent, ref, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import HiddenSecretsNotice from '#app/values/view/HiddenSecretsNotice.vue';
import { useSecretMasking } from '#app/values/view/use-secret-masking.ts';
import { useSyntaxCheck } from '#app/values/view/use-syntax-check.ts';
import { isEditableLineEnding, encodeUtf8Text, decodeUtf8Text } from '#app/values/view/utf8-text.ts';
import { detectValueKind } from '#app/values/view/value-kind.ts';
import { toMonacoLanguage, resolveViewMode } from '#app/values/view/view-mode.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import { toConfigTableId } from './configuration-state.ts';
import { useConfigurationStore } from './store.ts';
import { isSameConfigData, toConfigZnodeDataAndStat, toSyntaxInput, type ConfigZnodeBytes } from './config-edits.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import ConfigEntryWatchers from './ConfigEntryWatchers.vue';
import { resolveConfigRowPath, type ConfigTableRow } from './config-rows.ts';

const MonacoEditor = defineAsyncComponent(() => import('#app/values/view/editor/MonacoEditor.vue'));

const { connectionId, root, row, hidden, besideName } = defineProps<{
  connectionId: string;
  root: string;
  row: ConfigTableRow;
  /** Whether the whole value is a secret that the user has not revealed. */
  hidden: boolean;
  besideName: string;
}>();
const emit = defineEmits<{ reveal: []; close: [] }>();
const { t } = useText();
const { bytes, dateTime, number } = useFormat();
const store = useConfigurationStore();
const tableId = toConfigTableId(connectionId, root);
const workbench = useWorkbenchStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => root,
);

const path = computed(() => resolveConfigRowPath(root, row.name));
const edit = computed(() => store.of(tableId).edits.get(path.value));
/** The znode state that the editor's text is based on. A live update does not replace it while there is an edit. */
const base = computed(() => edit.value?.before ?? (row.here && toConfigZnodeDataAndStat(row.here)));
const revision = ref<number>(0);
watch(
  () => base.value?.stat.mzxid,
  () => revision.value++,
);
const data = computed(() => (edit.value ?? base.value)?.data ?? null);
const before = computed(() => detectValueKind(base.value?.data ?? null));
/**
 * The znode's data, including any pending edit, decoded as text. An edit can be a value copied from another ensemble,
 * so its byte order mark and line endings may differ from those of the stored data.
 */
const form = computed(() => (data.value === null ? null : decodeUtf8Text(data.value)));
const language = computed(() =>
  toMonacoLanguage(resolveViewMode('auto', detectValueKind(data.value), data.value?.length ?? 0).mode),
);

/** The reason why the value cannot be edited here, or null if it can be edited. */
const notEditableReason = computed(() => {
  const kind = row.here?.value.kind ?? (row.isUnread.here ? 'unread' : 'missing');
  if (kind !== 'read' && edit.value === undefined) return t(`configuration.detail.${kind}`);
  const isBinary = data.value !== null && form.value === null;
  if (before.value.kind === 'binary' || isBinary) return t('configuration.detail.binary');
  return form.value === null || isEditableLineEnding(form.value.lineEnding)
    ? null
    : t('configuration.detail.lineEndings');
});
function setData(next: ConfigZnodeBytes): void {
  if (base.value !== null) store.edit(tableId, path.value, base.value, next);
}
const text = computed({
  get: () => form.value?.text ?? '',
  set(newText) {
    // Typing into a null value and deleting the text again is not an edit.
    if (newText === '' && base.value?.data === null) setData(null);
    else setData(encodeUtf8Text(newText, form.value?.bom === true) as Uint8Array<ArrayBuffer>);
  },
});
const { problem } = useSyntaxCheck(() => (edit.value === undefined ? null : toSyntaxInput(edit.value)));

const comparedData = computed(() => (row.there?.value.kind === 'read' ? row.there.value.data : null));
const secrets = useSecretMasking(
  () => path.value,
  () => [
    before.value.form?.text ?? '',
    text.value,
    (comparedData.value && decodeUtf8Text(comparedData.value))?.text ?? '',
  ],
  () => false,
);
// After "Show value", the user need not ask a second time.
watch(
  () => hidden,
  () => (secrets.revealed.value = !hidden),
);
const comparedText = computed(() => {
  if (row.there === null) return t(row.isUnread.there ? 'configuration.line.unread' : 'configuration.detail.missing');
  if (row.there.value.kind !== 'read') return t(`configuration.line.${row.there.value.kind}`);
  const { kind, form } = detectValueKind(comparedData.value);
  return kind === 'binary'
    ? t('configuration.line.binary')
    : form === null || form.text === ''
      ? t(comparedData.value === null ? 'configuration.line.null' : 'configuration.line.empty')
      : escapeForDisplay(secrets.mask(form.text));
});
const canUseComparedValue = computed(
  () =>
    access.value.canEdit &&
    row.here?.value.kind === 'read' &&
    row.there?.value.kind === 'read' &&
    !isSameConfigData(data.value, comparedData.value),
);
/**
 * Whether the znode exists only in the compared subtree and can be copied here. A copy job creates it and shows its own
 * preview.
 */
const canCopy = computed(() => access.value.canSubmit && row.here === null && !row.isUnread.here && row.there !== null);
function copyFromCompared(): void {
  const from = store.of(tableId).beside;
  if (from === null || row.there === null) return;
  useReviewsStore().open({
    work: {
      kind: 'write',
      from: { kind: 'live', connectionId: from.connectionId, path: row.there.path },
      connectionId,
      path: path.value,
      ephemerals: false,
      acl: false,
      policy: 'skip',
      removeExtra: false,
      only: null,
    },
  });
}

const metadata = computed(() => {
  const stat = row.here?.stat;
  return stat == null
    ? []
    : [
        { label: t('configuration.detail.size'), text: bytes(stat.dataLength) },
        { label: t('configuration.detail.changed'), text: dateTime(Number(stat.mtime)) },
        { label: t('configuration.detail.version'), text: number(stat.version) },
      ];
});
</script>

<template>
  <DetailPane
    :title="formatZnodeLabel(getZnodeName(path)) || '/'"
    :address="formatZnodePath(path)"
    @close="emit('close')"
  >
    <template v-if="row.here" #address>
      <button type="button" class="link open" @click="workbench.openNode(connectionId, path)">
        {{ t('common.openNode') }}
      </button>
    </template>
    <DetailSection :title="t('configuration.detail.value')" :note="edit ? t('configuration.edited') : undefined">
      <p v-if="notEditableReason" class="muted">{{ notEditableReason }}</p>
      <template v-else-if="hidden">
        <p class="muted">{{ t('configuration.detail.hidden') }}</p>
        <Button size="small" @click="emit('reveal')">{{ t('configuration.detail.show') }}</Button>
      </template>
      <MonacoEditor
        v-else
        v-model="text"
        class="editor"
        wrap
        :hidden-secrets="secrets.forEditor.value"
        :revision="revision"
        :language="language"
        :problem="edit && problem"
        :read-only="!access.canEdit"
        :read-only-reason="access.readOnlyReason"
        :label="t('configuration.detail.label', { path })"
      />
      <HiddenSecretsNotice v-if="!hidden" :secrets="secrets" />
      <p v-if="edit?.theirs !== undefined" class="text-warning" role="status">
        {{ t(edit.theirs ? 'configuration.detail.conflict' : 'edits.all.gone') }}
      </p>
      <p v-if="edit && problem" class="text-warning" role="status">{{ problem.text }}</p>
      <Button v-if="edit" size="small" @click="store.discardEdit(tableId, path)">{{ t('node.data.revert') }}</Button>
    </DetailSection>
    <DetailSection v-if="besideName" :title="t('configuration.detail.there', { name: besideName })">
      <pre v-if="!hidden && row.there" class="mono selectable there" tabindex="0">{{ comparedText }}</pre>
      <p v-else class="muted">{{ row.there ? t('configuration.line.hidden') : comparedText }}</p>
      <Button v-if="canUseComparedValue" size="small" @click="setData(comparedData)">{{
        t('configuration.detail.takeOver')
      }}</Button>
      <Button v-if="canCopy" size="small" @click="copyFromCompared">{{ t('configuration.detail.copyNode') }}</Button>
    </DetailSection>
    <DetailSection v-if="metadata.length > 0" :fields="metadata" />
    <ConfigEntryWatchers v-if="row.here && access.capabilities.servers" :connection-id="connectionId" :path="path" />
  </DetailPane>
</template>

<style scoped>
.open {
  flex: none;
}

p,
.note-bar {
  margin-bottom: var(--s-2);
}

.editor {
  height: clamp(88px, 28vh, 320px);
  margin-bottom: var(--s-2);
  overflow: hidden;
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
}

.there {
  max-height: 200px;
  margin: 0 0 var(--s-2);
  padding: var(--s-2);
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
