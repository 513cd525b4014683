<script setup lang="ts">
/**
 * The ACL tab of a znode. The user edits the ACL in a table, and then either saves it to this znode or applies it to
 * the whole subtree.
 */
import { computed, ref, watch } from 'vue';
import {
  assessAclChange,
  expandAuthSchemeAclEntries,
  risksLockout,
  type AclChangeMode,
} from '#core/model/acl-change.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import { equalIds, Perms, WORLD_ANYONE_ID, type Acl } from '#core/model/acl.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useSessionIdentities } from './stores/acl-identities.ts';
import { getCurrentAclEntries, hasBlockingAclProblem, isIncrementalAclMode, useAclStore } from './stores/acl.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import { useUndoToastAction } from '../../jobs/view/use-undo-toast-action.ts';
import AddCredentialsButton from './AddCredentialsButton.vue';
import AclForm from './AclForm.vue';
import AclReportOrigin from './AclReportOrigin.vue';
import AclSessionPermissions from './AclSessionPermissions.vue';
import AclSubtreeEditor from './AclSubtreeEditor.vue';
import AclTable from './AclTable.vue';
import AclWarnings from './AclWarnings.vue';
import { useNodeSaveAction } from '../../znodes/view/node-save-action.ts';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import NodeTabToolbar from '../../znodes/view/NodeTabToolbar.vue';
import AclReviewDialog from './AclReviewDialog.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';
import { runWhileOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import AclHolders from './AclHolders.vue';
import { isViewer } from '../../shared/view/base/viewer.ts';
import { mayCredentialsHelp } from '../../shared/view/components/base/failure-text.ts';
import AclDescendantsChoice from './AclDescendantsChoice.vue';
import NewPasswordNotes from './NewPasswordNotes.vue';
import { useNewPasswordsStore } from './stores/new-passwords.ts';
import { useLoginQuestionsStore } from './stores/login-questions.ts';
import { findLoginOffer, type LoginOffer } from './login-offer.ts';
import { useApplySubtreeAcl } from './use-apply-subtree-acl.ts';
import { getJobConfirmation } from '../../connections/view/stores/connections.ts';

const { connectionId, path, access, gone } = defineProps<{
  connectionId: string;
  path: string;
  access: ZnodeEditRestrictions;
  /** Whether the znode has been deleted. The node view already shows a banner for that. */
  gone: boolean;
}>();
const { t } = useText();
const acls = useAclStore();
const dialogs = useDialogsStore();
const toasts = useToastsStore();
const undoAction = useUndoToastAction();
const saves = useSavesStore();
const newPasswords = useNewPasswordsStore();
const loginQuestions = useLoginQuestionsStore();
const subtreeJob = useApplySubtreeAcl();
let isShown = false;
runWhileOnScreen(
  () => (isShown = true),
  () => (isShown = false),
);
const edit = toEditRef('acl', connectionId, path);
const isSaving = computed(() => saves.isSaving(edit) || subtreeJob.applying.value);
const saveFailure = computed(() => saves.getFailure(edit) ?? subtreeJob.failure.value);

const doc = computed(() => acls.doc(connectionId, path));
const base = computed(() => doc.value?.base ?? null);
/** The ACL that a save would replace. After a conflict, this is the ACL that the other client wrote. */
const current = computed(() => doc.value?.theirs ?? base.value);
const entries = computed({
  get: () => (doc.value === null ? [] : getCurrentAclEntries(doc.value)),
  set: (next: readonly Acl[]) => acls.edit(connectionId, path, next),
});
const subtreeMode = computed({
  get: () => doc.value?.subtreeMode ?? null,
  set: (mode: AclChangeMode | null) => acls.setSubtreeMode(connectionId, path, mode),
});
const isIncremental = computed(() => isIncrementalAclMode(subtreeMode.value));
const dirty = computed(() => doc.value?.draft != null);
const readOnly = computed(() => !access.canEdit || base.value?.masked === true);
const identities = computed(() => base.value?.identities ?? null);
const session = useSessionIdentities(connectionId, () => (access.capabilities.write ? current.value : null));
/** The entries to remove from a subtree may be stored anywhere in it. */
const storedEntries = computed(() => (subtreeMode.value === 'remove' ? entries.value : base.value?.acl));
const blocked = computed(
  () =>
    hasBlockingAclProblem(entries.value, identities.value, storedEntries.value) ||
    !loginQuestions.areAnswered(entries.value, session.value, isIncremental.value),
);
const form = computed(() => ({
  connectionId,
  path,
  identities: identities.value,
  session: session.value,
  isEdited: dirty.value || subtreeMode.value !== null,
  live: access.capabilities.write,
}));

const subtreeChange = computed(() => {
  if (subtreeMode.value === null || session.value === null || blocked.value) return null;
  const applied = entries.value.filter(({ perms }) => perms !== 0 || !isIncremental.value);
  return applied.length === 0 ? null : { entries: applied, mode: subtreeMode.value, identities: session.value };
});
const loginOffer = computed(() => {
  if (!dirty.value || blocked.value || current.value === null || session.value === null) return null;
  return findLoginOffer(current.value.acl, entries.value, session.value, newPasswords.findIn(entries.value));
});
/** The session's identities after the review's main action. */
const sessionAfterSave = computed(() => (loginOffer.value?.isRecommended ? loginOffer.value.session : session.value));
/**
 * The consequences of the edited ACL for this znode, such as wider access or a lockout of the user. Descendants are not
 * considered. The list is empty until the ACL has been edited and is valid.
 */
const changes = computed(() => {
  if (!dirty.value || blocked.value || current.value === null || sessionAfterSave.value === null) return [];
  const assessment = assessAclChange(current.value.acl, entries.value, sessionAfterSave.value);
  return [{ count: 1, paths: [path], assessment }];
});
const isRisky = computed(() =>
  changes.value.some(({ assessment }) => risksLockout(assessment) || assessment.losesLastAdmin),
);
const lost = computed(() => changes.value.flatMap(({ assessment }) => assessment.lost));
/** The number of children that keep their ACLs, if the change takes a permission away. */
const keptChildCount = computed(() => (lost.value.length > 0 ? (current.value?.stat.numChildren ?? 0) : 0));
/** Whether the znode becomes private, while its children may stay public or access depends on a password typed once. */
const hasRestrictionNotes = computed(
  () =>
    lost.value.some(({ id, perms }) => equalIds(id, WORLD_ANYONE_ID) && (perms & Perms.READ) !== 0) &&
    keptChildCount.value + newPasswords.findIn(entries.value).length > 0,
);
const needsReview = computed(
  () => access.production || access.readOnly || isRisky.value || hasRestrictionNotes.value || loginOffer.value !== null,
);
/** The number of descendants that the review includes, or null while they are being counted. */
const descendantCount = ref<number | null>(0);
const reviewedChanges = computed(() =>
  changes.value.map((change) => ({ ...change, count: 1 + (descendantCount.value ?? 0) })),
);
const canSave = computed(() => {
  const isWritable = !readOnly.value && access.canSubmit && !gone && doc.value?.gone === false;
  // A review must show the ACL that it replaces, which a running save is about to change.
  if (needsReview.value && isSaving.value) return false;
  return isWritable && subtreeMode.value === null && changes.value.length > 0;
});
const isReviewing = ref<boolean>(false);
let overwriting = false;
// A confirmation holds only for the ACL version that the user has reviewed.
watch([() => current.value?.stat.czxid, () => current.value?.stat.aversion], () => (isReviewing.value = false));

const resolved = computed(() =>
  session.value ? expandAuthSchemeAclEntries(entries.value, session.value) : entries.value,
);

/** The warnings above the permissions describe the edited ACL, so the permissions must describe it too. */
const permissions = computed(() => {
  if (changes.value.length > 0 && sessionAfterSave.value !== null)
    return {
      label: t('node.acl.rightsAfter'),
      rights: getEffectivePermissions(resolved.value, sessionAfterSave.value),
    };
  return base.value && { label: t(dirty.value ? 'node.acl.rightsNow' : 'node.acl.rights'), rights: base.value.rights };
});

/**
 * A warning for an ACL that has an `auth` entry. The server replaces that entry with one entry for each identity that
 * the session has added. The form asks about several logins of one user.
 */
const multipleLoginsWarning = computed(() => {
  const logins = (identities.value ?? []).filter((identity) => !/^(?:ip|world):/.test(identity));
  return logins.length > 1 &&
    session.value?.rivals === undefined &&
    entries.value.some(({ id }) => id.scheme === 'auth')
    ? t('node.acl.manyLogins', { logins: logins.join(t('common.list')) })
    : '';
});

const reload = (): void => void acls.refresh(connectionId, path);

function cancelSubtree(): void {
  acls.revert(connectionId, path);
  subtreeMode.value = null;
}

async function writeWithDescendants(count: number): Promise<void> {
  const acl = [...entries.value];
  const onlyIfAcl = [[...(current.value?.acl ?? [])]];
  const spec = { kind: 'setAcl', connectionId, path, acl, mode: 'replace', ephemerals: true, onlyIfAcl } as const;
  await subtreeJob.apply(spec, count + 1);
  reload();
}

/** @param login The login that the review has just added to the session. */
async function write(login: LoginOffer | null = null): Promise<void> {
  const includedCount = isReviewing.value ? descendantCount.value : 0;
  if (includedCount === null) return;

  isReviewing.value = false;
  subtreeJob.failure.value = null;
  if (includedCount > 0) return writeWithDescendants(includedCount);

  const saved = entries.value;
  const identitiesNow = login?.session ?? session.value;
  const offersUndo =
    identitiesNow === null || assessAclChange(current.value?.acl ?? [], saved, identitiesNow).adminLoss !== 'certain';
  if (!(await acls.save(connectionId, path, overwriting, () => isShown))) return;

  newPasswords.forget(saved);
  const undo = offersUndo ? undoAction(connectionId, path) : undefined;
  toasts.show(t('node.acl.saved', { path }), 'success', undo, connectionId);
}

function save(overwrite: boolean): void {
  if (isReviewing.value) return;
  // The store refuses this request and says why. It also withdraws an older save that has not been sent.
  if (!access.canSubmit) return void acls.save(connectionId, path, false, () => isShown);
  if (!canSave.value) return;
  overwriting = overwrite;
  descendantCount.value = 0;
  if (needsReview.value) isReviewing.value = true;
  else void write();
}

useCommandHandler('save', () => save(false));
useCommandHandler(
  'revertEdits',
  () => acls.revert(connectionId, path),
  () => dirty.value,
);
useNodeSaveAction({
  canSave: () => canSave.value,
  isSaving: () => isSaving.value,
  isWaiting: () => isReviewing.value || (access.canSubmit && current.value !== null && session.value === null),
  save: () => save(false),
});
</script>

<template>
  <div class="acl-tab">
    <AclReportOrigin :connection-id="connectionId" :path="path" />
    <template v-if="doc && base">
      <NodeTabToolbar>
        <Button v-if="dirty" size="small" data-command="revertEdits" @click="acls.revert(connectionId, path)">{{
          t('node.acl.revert')
        }}</Button>
        <Button
          v-else-if="!isViewer()"
          size="small"
          data-command="reportAccess"
          @click="dialogs.open({ kind: 'accessReport', connectionId, path })"
        >
          {{ t('command.reportAccess') }}
        </Button>
      </NodeTabToolbar>
      <NoticeBar v-if="doc.gone && !gone" severity="error" :text="t('node.acl.gone')" />
      <NoticeBar v-if="base.masked && !isViewer()" severity="warning" :text="t('node.acl.masked')">
        <AddCredentialsButton small :connection-id="connectionId" :path="path" />
      </NoticeBar>
      <NoticeBar v-if="multipleLoginsWarning" severity="warning" :text="multipleLoginsWarning" />
      <NoticeBar v-if="entries.length === 0 && !isIncremental" severity="error" :text="t('node.acl.empty')" />
      <AclSubtreeEditor
        v-if="subtreeMode !== null"
        v-slot="{ applying }"
        :connection-id="connectionId"
        :path="path"
        :access="access"
        :change="subtreeChange"
        @cancel="cancelSubtree"
        @refresh="reload"
      >
        <AclForm v-model="entries" v-model:subtree-mode="subtreeMode" v-bind="form" :read-only="readOnly || applying" />
      </AclSubtreeEditor>
      <div v-else class="body">
        <ErrorNote v-if="doc.failure" class="failure" :failure="doc.failure" :title="t('node.acl.failedTitle')" />
        <ErrorNote
          v-if="saveFailure"
          class="failure"
          :failure="saveFailure"
          :title="t(saveFailure.retrySafe ? 'node.acl.saveFailed' : 'aclEditor.saveUnconfirmed')"
        >
          <AddCredentialsButton
            v-if="mayCredentialsHelp(saveFailure)"
            small
            :connection-id="connectionId"
            :path="path"
          />
        </ErrorNote>
        <section v-if="doc.theirs && dirty" class="conflict">
          <NoticeBar severity="error" class="lead" :text="t('node.acl.conflict')" />
          <h3 class="part-title">{{ t('node.acl.theirs') }}</h3>
          <AclTable read-only :label="t('node.acl.theirs')" :model-value="doc.theirs.acl" />
          <div class="actions">
            <Button size="small" @click="acls.takeTheirs(connectionId, path)">{{
              t('node.conflict.takeTheirs')
            }}</Button>
            <Button size="small" :disabled="!canSave" :busy="isSaving" @click="save(true)">
              {{ t('node.acl.overwrite') }}
            </Button>
          </div>
          <h3 class="part-title">{{ t('node.acl.mine') }}</h3>
        </section>
        <AclForm v-model="entries" v-model:subtree-mode="subtreeMode" v-bind="form" :read-only="readOnly" />
        <AclHolders v-if="changes.length > 0" :acl="resolved" />
        <p v-if="loginOffer?.isRecommended" class="text-note break-anywhere">
          {{ t('aclEditor.login.planned', { user: loginOffer.user }) }}
        </p>
        <AclWarnings class="warnings" :changes="changes" />
        <AclSessionPermissions
          v-if="access.capabilities.write && permissions"
          v-bind="permissions"
          :identities="base.identities"
        />
      </div>
    </template>
    <EmptyState
      v-else-if="doc?.failure?.code === 'NoAuth'"
      drawing="denied"
      :title="t('node.acl.deniedTitle')"
      :text="t(isViewer() ? 'node.denied.textForViewer' : 'node.acl.deniedText')"
    >
      <AddCredentialsButton primary :connection-id="connectionId" :path="path" />
      <Button @click="reload">{{ t('common.retry') }}</Button>
    </EmptyState>
    <div v-else-if="doc?.failure" class="body">
      <ErrorNote :failure="doc.failure" :title="t('node.acl.failedTitle')">
        <Button size="small" @click="reload">{{ t('common.retry') }}</Button>
      </ErrorNote>
    </div>
    <LoadingIndicator v-else />
    <AclReviewDialog
      v-if="isReviewing"
      :connection-id="connectionId"
      :path="path"
      :before="current?.acl ?? []"
      :after="resolved"
      :is-risky="isRisky"
      :login="loginOffer"
      :disabled="descendantCount === null"
      :confirmation="descendantCount ? getJobConfirmation(connectionId, path, { changesAcl: true }) : undefined"
      @save="write"
      @back="isReviewing = false"
    >
      <template #problems><AclWarnings :changes="reviewedChanges" /></template>
      <AclHolders :acl="resolved" />
      <NewPasswordNotes :acl="resolved" />
      <AclDescendantsChoice
        v-if="keptChildCount > 0"
        :connection-id="connectionId"
        :path="path"
        :old-acl="current?.acl ?? []"
        :child-count="keptChildCount"
        @change="descendantCount = $event"
      />
    </AclReviewDialog>
  </div>
</template>

<style scoped>
.acl-tab {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
}

.body {
  /* Relative positioning makes the absolutely positioned screen-reader labels scroll with the body. */
  position: relative;
  max-width: var(--content-max);
  flex: 1;
  min-height: 0;
  padding: var(--s-4) var(--s-6);
  overflow: auto;
}

.failure {
  margin-bottom: var(--s-3);
}

.warnings {
  margin-top: var(--s-3);
}

.conflict {
  margin-bottom: var(--s-2);
}

.lead {
  border: 0;
  border-radius: var(--radius-m);
}

h3 {
  margin: var(--s-3) 0 var(--s-2);
}

.actions {
  display: flex;
  gap: var(--s-2);
  margin-top: var(--s-2);
}
</style>
