<script setup lang="ts">
/**
 * Previews the edited ACL on a subtree, and applies it. The preview is computed from a scan of the subtree and the
 * current ACL entries, so it always matches what the Apply button does. The slot holds the ACL table.
 */
import { CircleCheck } from '@lucide/vue';
import { computed, onBeforeMount, ref, shallowReactive, watch } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import {
  buildAclPreview,
  buildSetAclJobSpec,
  sumZnodeCounts,
  type AclChange,
  type AclChangeGroup,
} from './stores/acl-preview.ts';
import { MAX_ACL_SCAN_GROUPS, MAX_ACL_SCAN_NODES, useAclScan } from './stores/acl-scan.ts';
import { useAclStore } from './stores/acl.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import AclApplyDialog from './AclApplyDialog.vue';
import AclExclusions from './AclExclusions.vue';
import AclPreviewTable from './AclPreviewTable.vue';
import AclWarnings from './AclWarnings.vue';
import AddCredentialsButton from './AddCredentialsButton.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import { useApplySubtreeAcl } from './use-apply-subtree-acl.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';

const { connectionId, path, access, change } = defineProps<{
  connectionId: string;
  path: string;
  access: ZnodeEditRestrictions;
  /** The ACL change to apply, or null while the ACL table has no valid entries. */
  change: AclChange | null;
}>();
const emit = defineEmits<{ cancel: []; refresh: [] }>();
const { t, count } = useText();
const { number } = useFormat();
const acls = useAclStore();
const activity = useActivityStore();
const { state: scan, start: startScan, stop: stopScan } = useAclScan(connectionId, path);
const { applying, failure: applyFailure, job, apply } = useApplySubtreeAcl();

const SCAN_LIMITS = { nodes: MAX_ACL_SCAN_NODES, groups: MAX_ACL_SCAN_GROUPS };

/**
 * The user's choice to include or exclude each group of znodes, by group key. The choices survive edits and rescans, so
 * that an exclusion is not silently lost.
 */
const includeOverrides = shallowReactive(new Map<string, boolean>());
const isIncluded = ({ key, denied }: AclChangeGroup): boolean => includeOverrides.get(key) ?? !denied;
const excludePaths = computed(() => acls.doc(connectionId, path)?.excludePaths ?? []);
/**
 * The text in the input field that adds an excluded path. The ACL change cannot be applied while this field contains
 * text, because the user may wrongly believe that the typed path is already excluded.
 */
const typedPath = ref<string>('');
const hasTypedPath = computed(() => typedPath.value.trim() !== '');
const confirming = ref<boolean>(false);

const preview = computed(() =>
  scan.result?.exceeded === null && change !== null ? buildAclPreview(scan.result, change) : null,
);
const included = computed(() => preview.value?.groups.filter(isIncluded) ?? []);
const total = computed(() => sumZnodeCounts(included.value));
const risksAdmin = computed(() => included.value.some(({ assessment }) => assessment.adminLoss !== 'none'));
const keepsAdmin = computed(() => !risksAdmin.value && !included.value.some(({ denied }) => denied));
const needsCredentials = computed(() => (scan.result?.masked.count ?? 0) + (scan.result?.unreadable.count ?? 0) > 0);
const isCurrent = computed(() => !scan.running && !scan.outdated && !hasTypedPath.value);
const hasUnusedExclusion = computed(() => scan.result?.excluded.subtrees.some((each) => each.count === 0) === true);
const canApply = computed(
  () => total.value > 0 && access.canSubmit && isCurrent.value && !applying.value && !hasUnusedExclusion.value,
);

const status = computed(() => {
  if (scan.running) return count('aclEditor.scanning', scan.scanned);
  if (scan.result === null) return scan.failure === null ? t('aclEditor.scanStopped') : '';
  if (change === null) return t('aclEditor.incompleteEntries');
  if (preview.value === null) return '';
  const { groups, unchanged, emptied, masked, unreadable } = preview.value;
  const counts = [
    ['changing', total.value],
    ['excluded', sumZnodeCounts(groups) - total.value + scan.result.excluded.count],
    ['skipped', sumZnodeCounts([emptied, masked, unreadable])],
    ['unchanged', unchanged.count],
  ] as const;
  const parts = counts
    .filter(([name, n]) => n > 0 || name === 'changing')
    .map(([name, n]) => count(`aclEditor.summary.${name}`, n));
  return count('aclEditor.summary.scanned', scan.result.scanned, { parts: parts.join(t('common.list')) });
});

function exclude(groups: readonly AclChangeGroup[]): void {
  for (const { key } of groups) includeOverrides.set(key, false);
}

/**
 * Adds or removes an excluded path, and scans the subtree again. A new scan is needed to update the counts, because a
 * scan result lists only the first few paths of each group of znodes.
 */
function setPathExcluded(target: string, excluded: boolean): void {
  const others = excludePaths.value.filter((other) => other !== target);
  acls.setExcludePaths(connectionId, path, excluded ? [...others, target] : others);
  void startScan(excludePaths.value, { keepResult: true });
}

function refresh(): void {
  emit('refresh');
  void startScan(excludePaths.value);
}

function confirm(): void {
  confirming.value = false;
  if (change === null || !canApply.value) return;
  void apply(buildSetAclJobSpec({ connectionId, path }, change, included.value, excludePaths.value), total.value);
}

// Close the confirmation dialog when the preview changes, because the user confirms one specific preview.
watch([preview, canApply], () => (confirming.value = false));
onBeforeMount(() => void startScan(excludePaths.value));
</script>

<template>
  <div class="subtree-editor">
    <div class="scroller">
      <div class="content">
        <slot :applying="applying" />
        <header>
          <h3>{{ t('aclEditor.preview') }}</h3>
          <Spinner v-if="scan.running" />
          <p role="status">{{ status }}</p>
          <AddCredentialsButton
            v-if="needsCredentials"
            small
            :connection-id="connectionId"
            :path="path"
            @added="refresh"
          />
          <Button v-if="scan.running" size="small" @click="stopScan">{{ t('aclEditor.stopScan') }}</Button>
          <Button v-else size="small" :disabled="applying" @click="refresh">{{ t('aclEditor.rescan') }}</Button>
        </header>
        <AclExclusions
          v-model:typed="typedPath"
          :root="path"
          :paths="excludePaths"
          :scan="scan"
          :disabled="applying"
          @add="setPathExcluded($event, true)"
          @remove="setPathExcluded($event, false)"
        />
        <ErrorNote v-if="scan.failure" :failure="scan.failure" :title="t('aclEditor.scanFailed', { path })" />
        <ErrorNote v-if="applyFailure" :failure="applyFailure" :title="t('aclEditor.applyFailed')" />
        <NoticeBar
          v-if="scan.result?.exceeded"
          severity="error"
          :text="t(`aclEditor.exceeded.${scan.result.exceeded}`, { limit: number(SCAN_LIMITS[scan.result.exceeded]) })"
        />
        <template v-if="preview">
          <NoticeBar v-if="scan.outdated && !applying" severity="warning" :text="t('aclEditor.outdated')" />
          <AclWarnings :changes="included" :excludable="!applying" @exclude="exclude" />
          <AclPreviewTable
            :root="path"
            :preview="preview"
            :is-included="isIncluded"
            :disabled="applying"
            @include="(group, checked) => includeOverrides.set(group.key, checked)"
            @exclude-path="setPathExcluded($event, true)"
          />
        </template>
      </div>
    </div>
    <footer>
      <p v-if="job" role="status">
        {{ count('aclEditor.applying', job.counts.change) }}
        <button type="button" class="link" @click="activity.showJob(job.jobId)">{{ t('aclEditor.showJob') }}</button>
      </p>
      <p v-else-if="hasTypedPath" class="muted">{{ t('aclEditor.exclusions.pending') }}</p>
      <p v-else-if="total > 0">
        <template v-if="keepsAdmin">
          <CircleCheck :size="14" aria-hidden="true" />
          {{ count('aclEditor.keepsAdmin', total) }}
        </template>
        <span class="muted">{{ t(risksAdmin ? 'aclEditor.notUndoable' : 'aclEditor.undoable') }}</span>
      </p>
      <div class="actions">
        <Button :disabled="applying" @click="emit('cancel')">{{ t('common.cancel') }}</Button>
        <Button
          variant="primary"
          :disabled="!canApply"
          :busy="applying"
          :title="access.readOnlyReason"
          @click="confirming = true"
        >
          {{ count('aclEditor.apply', total) }}
        </Button>
      </div>
    </footer>
    <AclApplyDialog
      v-if="confirming"
      :connection-id="connectionId"
      :path="path"
      :access="access"
      :changes="included"
      :entries="change?.entries ?? []"
      @confirm="confirm"
      @close="confirming = false"
    />
  </div>
</template>

<style scoped>
.subtree-editor {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}

.scroller {
  position: relative;
  flex: 1;
  min-height: 0;
  overflow: auto;
}

.content {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-2);
  max-width: var(--content-max);
  padding: var(--s-4) var(--s-6);
}

header,
footer,
footer p,
.actions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-2);
}

header {
  padding-top: var(--s-2);
  border-top: 1px solid var(--line);
}

h3 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

header p {
  flex: 1;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

footer {
  padding: var(--s-2) var(--s-6);
  padding-inline-end: max(var(--s-6), 100% - var(--content-max) + var(--s-6));
  border-top: 1px solid var(--line);
  font-size: var(--text-sm);
}

footer svg {
  color: var(--success);
}

.actions {
  margin-inline-start: auto;
}
</style>
