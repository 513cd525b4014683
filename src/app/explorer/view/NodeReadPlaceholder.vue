<script setup lang="ts">
/**
 * Replaces the content of a znode that is still loading or could not be read. It gives the reason and offers next
 * steps.
 */
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import OpenNearestAncestorButton from '../../tree/view/OpenNearestAncestorButton.vue';
import AddCredentialsButton from '../../acl/view/AddCredentialsButton.vue';
import { useWrongPasswordHint } from '../../acl/view/use-wrong-password-hint.ts';

defineProps<{ connectionId: string; path: string; failure: Failure | null; readOnly: boolean; aclShown: boolean }>();
const emit = defineEmits<{ retry: []; showAcl: [] }>();
const { t } = useText();
const dialogs = useDialogsStore();
const connections = useConnectionsStore();
const getPasswordHint = useWrongPasswordHint();
</script>

<template>
  <EmptyState
    v-if="failure?.code === 'NoNode'"
    drawing="empty"
    :title="t('node.gone.title')"
    :text="t('node.gone.text', { path })"
  >
    <OpenNearestAncestorButton :connection-id="connectionId" :path="path" />
    <Button
      v-if="!readOnly && path !== '/'"
      @click="
        dialogs.open({ kind: 'createNode', connectionId, parent: getParentPath(path) ?? '/', name: getZnodeName(path) })
      "
    >
      {{ t('node.gone.create') }}
    </Button>
    <Button
      v-if="!connections.byId.get(connectionId)?.source"
      @click="dialogs.open({ kind: 'openFile', file: null })"
      >{{ t('file.recoverFromLogs') }}</Button
    >
    <Button @click="emit('retry')">{{ t('common.retry') }}</Button>
  </EmptyState>
  <EmptyState
    v-else-if="failure?.code === 'NoAuth'"
    drawing="denied"
    :title="t('node.denied.title')"
    :text="joinText(t(aclShown ? 'node.denied.text' : 'node.denied.textLocked'), getPasswordHint(connectionId))"
  >
    <AddCredentialsButton primary :connection-id="connectionId" :path="path" />
    <Button v-if="aclShown" @click="emit('showAcl')">{{ t('node.denied.showAcl') }}</Button>
    <Button @click="emit('retry')">{{ t('common.retry') }}</Button>
  </EmptyState>
  <div v-else-if="failure" class="failure">
    <ErrorNote :failure="failure" :title="t('node.failedTitle')">
      <Button size="small" @click="emit('retry')">{{ t('common.retry') }}</Button>
    </ErrorNote>
  </div>
  <LoadingIndicator v-else />
</template>

<style scoped>
.failure {
  padding: var(--s-4);
}
</style>
