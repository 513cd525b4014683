/**
 * Provides the Undo button for the toast that follows a save or a delete. It undoes a single znode immediately, and
 * asks for confirmation for several znodes, on production or on a read-only connection.
 */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useHistoryStore } from '../../history/view/stores/history.ts';
import { useToastsStore, type Toast } from '../../shared/view/stores/toasts.ts';
import { useJobsStore, type TransferJob } from './stores/jobs.ts';
import { useJobOutcomeReporter, waitForQuickJob } from './use-job-outcome-reporter.ts';
import { trackTyping } from '../../workbench/view/editor-focus.ts';

const hasOnlySkipped = ({ counts: { create, change, remove, fail, leave } }: TransferJob): boolean =>
  leave > 0 && create + change + remove + fail === 0;

/**
 * Returns a function that builds the toast's Undo action for the latest operation on a znode. That function returns
 * undefined if the history has no such operation. `isSmall` marks a copy, move or rename in one transaction, which is
 * undone immediately like a single znode. If that undo can write nothing without a decision, the preview opens.
 */
export function useUndoToastAction(): (connectionId: string, path: string, isSmall?: boolean) => Toast['action'] {
  const { t } = useText();
  const dialogs = useDialogsStore();
  const history = useHistoryStore();
  const connections = useConnectionsStore();
  const jobs = useJobsStore();
  const toasts = useToastsStore();
  const reportJobOutcome = useJobOutcomeReporter();
  return (connectionId, path, isSmall = false) => {
    const operation = history.newest;
    // Compare the profile as well as the path, because the newest operation may have changed the same path on another
    // connection.
    if (
      operation === null ||
      operation.path !== path ||
      operation.profileId !== connections.byId.get(connectionId)?.profileId
    )
      return undefined;
    const openPreview = (): void => dialogs.open({ kind: 'undo', connectionId, operation, indexes: null });
    const needsReview = (): boolean => {
      const connection = connections.byId.get(connectionId);
      return (
        (operation.nodes > 1 && !isSmall) || connection?.environment === 'production' || connection?.readOnly === true
      );
    };
    if (needsReview()) return { label: t('history.undoAsks'), run: openPreview };

    const undo = async (): Promise<void> => {
      // The connection may have become read-only since the notification appeared.
      if (needsReview()) return openPreview();

      // A preview that opened later would be answered by the user’s next keys.
      const hasTyped = trackTyping();
      const request = { connectionId, operationId: operation.operationId, indexes: null, conflicts: 'leave' } as const;
      const job = await waitForQuickJob(await history.undo({ ...request, isStrict: true }));
      const needsDecision = (each: TransferJob | undefined): boolean =>
        ['TooManyCounterSteps', 'NotConfirmed'].includes(each?.failure?.code ?? '') ||
        ((operation.nodes > 1 || operation.kind === 'delete') && each?.state === 'done' && hasOnlySkipped(each));
      if (needsDecision(job) && !hasTyped()) {
        openPreview();
        return jobs.control(job.jobId, 'forget');
      }
      await reportJobOutcome(job, true);
      if (needsDecision(await jobs.waitForEnd(job.jobId)) && !hasTyped()) openPreview();
    };
    return {
      label: t('history.undo'),
      run: () => void undo().catch((thrown: unknown) => toasts.showError(t('history.undoFailed'), thrown)),
    };
  };
}
