<script setup lang="ts">
/**
 * Shows banners for an open znode when it changes on the server or when a read or save fails, with the available
 * actions.
 */
import { computed, defineAsyncComponent } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import {
  getCurrentNodeData,
  hasUnsavedData,
  useNodeStore,
  type NodeEditorState,
} from '../../znodes/view/stores/node.ts';
import Button from '../../shared/view/components/base/Button.vue';
import {
  describeFailure,
  isLostServerStop,
  mayCredentialsHelp,
} from '../../shared/view/components/base/failure-text.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { useSaslOffer } from '../../acl/view/use-sasl-offer.ts';
import AddCredentialsButton from '../../acl/view/AddCredentialsButton.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import { DEFAULT_JUTE_MAX_BUFFER } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';

const MergeOffer = defineAsyncComponent(() => import('./dialogs/MergeOffer.vue'));

const { doc } = defineProps<{
  doc: NodeEditorState;
  /** Whether the znode has changed on the server, and Auto-refresh is off. */
  awaitsRefresh: boolean;
}>();
const emit = defineEmits<{ refresh: [] }>();
const { t } = useText();
const { bytes, time } = useFormat();
const nodes = useNodeStore();
const saves = useSavesStore();
const edit = toEditRef('data', doc.connectionId, doc.path);
const saveFailure = computed(() => saves.getFailure(edit));

const dirty = computed(() => hasUnsavedData(doc));
const remoteChange = computed(() => (dirty.value && !doc.theirsSeen ? doc.theirs : null));
/** Whether the save may have exceeded jute.maxbuffer. A server then closes the connection without giving a reason. */
const mayBeTooLarge = computed(
  () =>
    dirty.value &&
    saveFailure.value?.code === 'ConnectionLoss' &&
    (getCurrentNodeData(doc)?.length ?? 0) >= DEFAULT_JUTE_MAX_BUFFER,
);
const failure = computed(() => saveFailure.value ?? doc.failure);
const failureTitle = computed(() => {
  if (saveFailure.value === null) return 'node.banner.readFailed';
  return saveFailure.value.retrySafe ? 'node.banner.saveFailed' : 'node.banner.saveUnconfirmed';
});
const saslOffer = useSaslOffer(() =>
  doc.base && failure.value?.code === 'NoAuth' && failure.value.denial?.schemes.includes('sasl') !== false
    ? { connectionId: doc.connectionId, path: doc.path }
    : null,
);
</script>

<template>
  <NoticeBar
    v-if="remoteChange"
    severity="warning"
    :text="
      t('node.banner.changed', { version: remoteChange.stat.version, time: time(Number(remoteChange.stat.mtime)) })
    "
  >
    <!-- With a custom format, only the comparison decodes the other client's value. -->
    <MergeOffer
      v-if="doc.base && doc.draft && !doc.draft.formatId && !doc.conflict && !saves.isSaving(edit)"
      button-only
      :path="doc.path"
      :sides="[doc.base.data, doc.draft.data, remoteChange.data]"
      :within="doc.draft.within"
      @merge="nodes.rebase(doc.connectionId, doc.path, $event)"
    />
    <Button size="small" @click="nodes.compare(doc.connectionId, doc.path)">{{ t('node.banner.compare') }}</Button>
    <Button size="small" @click="nodes.takeTheirs(doc.connectionId, doc.path)">{{
      t('node.conflict.takeTheirs')
    }}</Button>
    <Button size="small" @click="nodes.keepEditing(doc.connectionId, doc.path)">{{ t('node.banner.keepMine') }}</Button>
  </NoticeBar>
  <NoticeBar v-else-if="awaitsRefresh" severity="warning" :text="t('node.banner.stale')">
    <Button size="small" @click="emit('refresh')">{{ t('node.banner.showNow') }}</Button>
  </NoticeBar>
  <NoticeBar
    v-if="mayBeTooLarge"
    severity="warning"
    :text="t('node.banner.perhapsTooLarge', { size: bytes(getCurrentNodeData(doc)?.length ?? 0) })"
  />
  <NoticeBar
    v-if="doc.base && failure?.code === 'ReadWithheld'"
    severity="warning"
    :text="describeFailure(failure, t('error.ReadWithheld')).join(t('common.sentences'))"
  >
    <Button v-if="!isLostServerStop(failure)" size="small" @click="emit('refresh')">{{ t('node.readNow') }}</Button>
  </NoticeBar>
  <div v-else-if="failure && doc.base" class="failure">
    <ErrorNote :failure="saslOffer ? { ...failure, hint: 'hint.useSasl' } : failure" :title="t(failureTitle)">
      <Button v-if="saslOffer" size="small" @click="saslOffer.accept">{{ t('login.offerSasl') }}</Button>
      <AddCredentialsButton
        v-if="mayCredentialsHelp(failure)"
        small
        :connection-id="doc.connectionId"
        :path="doc.path"
      />
      <Button v-if="saveFailure" size="small" @click="saves.dismiss(edit)">{{ t('common.dismiss') }}</Button>
    </ErrorNote>
  </div>
</template>

<style scoped>
.failure {
  flex: none;
  padding: var(--s-2);
}
</style>
