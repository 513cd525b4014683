<script setup lang="ts">
/** Replaces the content of a znode that could not be read. It gives the reason and offers next steps. */
import { computed } from 'vue';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import { describeFailure, isLostServerStop } from '../../shared/view/components/base/failure-text.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import OpenNearestAncestorButton from '../../tree/view/OpenNearestAncestorButton.vue';
import AddCredentialsButton from '../../acl/view/AddCredentialsButton.vue';
import { useSaslOffer } from '../../acl/view/use-sasl-offer.ts';
import { useWrongPasswordHint } from '../../acl/view/use-wrong-password-hint.ts';
import { openHistory } from '../../compare/view/changes/open-history.ts';
import type { ZnodeTab } from './znode-tab.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { tab } = defineProps<{ tab: ZnodeTab }>();
const { t } = useText();
const dialogs = useDialogsStore();
const connections = useConnectionsStore();
const getPasswordHint = useWrongPasswordHint();
const connectionId = computed(() => tab.connectionId);
const path = computed(() => tab.path);
const failure = computed(() => tab.doc.failure);
const saslOffer = useSaslOffer(() =>
  failure.value?.code === 'NoAuth' ? { connectionId: connectionId.value, path: path.value } : null,
);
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
      v-if="tab.access.canEdit && path !== '/'"
      @click="
        dialogs.open({ kind: 'createNode', connectionId, parent: getParentPath(path) ?? '/', name: getZnodeName(path) })
      "
    >
      {{ t('node.gone.create') }}
    </Button>
    <Button
      v-if="!connections.byId.get(connectionId)?.source && !isViewer()"
      @click="openHistory(connectionId, path)"
      >{{ t('compare.showHistory') }}</Button
    >
    <Button @click="tab.refresh">{{ t('common.retry') }}</Button>
  </EmptyState>
  <EmptyState
    v-else-if="failure?.code === 'NoAuth'"
    drawing="denied"
    :title="t('node.denied.title')"
    :text="
      isViewer()
        ? t('node.denied.textForViewer')
        : joinText(
            t(tab.isAclReadable ? 'node.denied.text' : 'node.denied.textLocked'),
            saslOffer?.text ?? getPasswordHint(connectionId),
          )
    "
  >
    <Button v-if="saslOffer" variant="primary" @click="saslOffer.accept">{{ t('login.offerSasl') }}</Button>
    <AddCredentialsButton :primary="!saslOffer" :connection-id="connectionId" :path="path" />
    <Button v-if="tab.isAclReadable" @click="tab.selectTab('acl')">{{ t('node.denied.showAcl') }}</Button>
    <Button @click="tab.refresh">{{ t('common.retry') }}</Button>
  </EmptyState>
  <EmptyState
    v-else-if="failure?.code === 'ReadWithheld'"
    :title="t('error.ReadWithheld')"
    :text="describeFailure(failure, t('error.ReadWithheld')).at(-1)"
  >
    <Button v-if="!isLostServerStop(failure)" @click="tab.refresh">{{ t('node.readNow') }}</Button>
  </EmptyState>
  <div v-else-if="failure" class="failure">
    <ErrorNote :failure="failure" :title="t('node.failedTitle')">
      <Button size="small" @click="tab.refresh">{{ t('common.retry') }}</Button>
    </ErrorNote>
  </div>
</template>

<style scoped>
.failure {
  padding: var(--s-4);
}
</style>
