/** Runs the job that applies an ACL change to a subtree, and reports how its result compares with the preview. */

import { computed, ref, watch } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from './stores/acl.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useJobsStore, type TransferJob, type TransferJobSpec } from '../../jobs/view/stores/jobs.ts';
import { useUndoToastAction } from '../../jobs/view/use-undo-toast-action.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { useNewPasswordsStore } from './stores/new-passwords.ts';
import { equalAcls } from '#core/model/acl.ts';

type SetAclJobSpec = Extract<TransferJobSpec, { kind: 'setAcl' }>;

/**
 * Waits until a job has an end time or is interrupted, and returns the job's final record. Waiting for the state `done`
 * is not enough, because the ID of the job's undo history operation arrives in a later update.
 */
function waitForFinalRecord(jobId: string): Promise<TransferJob | undefined> {
  const jobs = useJobsStore();
  const findJob = (): TransferJob | undefined => jobs.byId.get(jobId);
  const hasEnded = (): boolean => findJob()?.endedAtMs !== null || findJob()?.state === 'interrupted';
  return new Promise((resolve) => {
    if (hasEnded()) resolve(findJob());
    else watch(hasEnded, () => resolve(findJob()), { once: true });
  });
}

export function useApplySubtreeAcl() {
  const { t, count } = useText();
  const { number } = useFormat();
  const acls = useAclStore();
  const activity = useActivityStore();
  const toasts = useToastsStore();
  const jobs = useJobsStore();
  const undoAction = useUndoToastAction();

  const { busy: applying, failure, attempt } = useRequest();
  const jobId = ref<string | null>(null);
  const job = computed(() => (jobId.value === null ? undefined : jobs.byId.get(jobId.value)));

  function report({ connectionId, path, acl }: SetAclJobSpec, ended: TransferJob, expected: number): void {
    const { change, fail } = ended.counts;
    const showJob = { label: t('aclEditor.showJob'), run: () => activity.showJob(ended.jobId) };
    if (ended.state === 'done' && change === expected) {
      // Close the subtree editor only on full success. After any other result, the user can refresh the preview and
      // continue.
      const doc = acls.doc(connectionId, path);
      if (doc?.subtreeMode != null || equalAcls(doc?.draft ?? [], acl)) {
        acls.revert(connectionId, path);
        acls.setSubtreeMode(connectionId, path, null);
      }
      useNewPasswordsStore().forget(acl);
      const undo = ended.operationId === null ? undefined : undoAction(connectionId, path);
      toasts.show(count('aclEditor.applied', change), 'success', undo ?? showJob, connectionId);
      return;
    }
    const params = { changed: number(change), expected: number(expected), failed: number(fail) };
    const key = ended.state === 'done' ? 'aclEditor.appliedDifferently' : 'aclEditor.appliedPartly';
    toasts.showSticky(t(key, params), showJob, connectionId);
  }

  /**
   * Starts the ACL job, waits for it and reports the result.
   *
   * @param expected The number of znodes that should change according to the preview.
   */
  async function apply(spec: SetAclJobSpec, expected: number): Promise<void> {
    await attempt(async () => {
      jobId.value = (await jobs.startWriteJob(spec, null, null)).jobId;
      const ended = await waitForFinalRecord(jobId.value);
      if (ended !== undefined) report(spec, ended, expected);
    });
    jobId.value = null;
  }

  return { applying, failure, job, apply };
}
