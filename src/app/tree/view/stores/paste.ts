/** Copies, cuts, pastes and duplicates znodes. It never writes: it opens the review of a copy or move job. */

import { defineStore } from 'pinia';
import { getParentPath, joinPath } from '#core/model/znode-path.ts';
import type { ZnodeCommandTarget } from '#app/shared/view/base/commands.ts';
import { findPastePathProblem, findSubtreeRoots, planPaste, type PasteStep } from '../paste-plan.ts';
import { type PasteSource, znodeClipboard } from '#app/shared/view/base/znode-clipboard.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useReviewsStore, withAllDifferences } from '#app/jobs/view/stores/reviews.ts';
import { listSelectedPathsForTransfer } from '#app/shared/view/base/selection-choices.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from './tree.ts';
import { checkWhichZnodesMayExist } from './existence.ts';

/** Each job has its own review, so a user would not finish more of them. */
const MAX_STEPS = 20;
const COPY_SUFFIXES = Array.from({ length: 20 }, (_, at) => (at === 0 ? '-copy' : `-copy-${at + 1}`));

/** Returns the message that says why the znodes cannot go into `parent`, or null if they can. */
export function describePasteProblem(source: PasteSource, parent: ZnodeCommandTarget): string | null {
  const { t } = useText();
  const { byId } = useConnectionsStore();
  const from = byId.get(source.connectionId);
  const to = byId.get(parent.connectionId);
  if (from === undefined || to === undefined) return t('tree.paste.closed');
  const blocked = (source.kind === 'move' ? [to, from] : [to]).find(({ readOnly }) => readOnly);
  if (blocked !== undefined) return t('tree.paste.readOnly', { name: blocked.name });
  const problem = findPastePathProblem(source, parent);
  if (problem !== null) return t(`tree.paste.${problem}`);
  return useTreeStore().of(parent.connectionId).getNodeInfo(parent.path).ephemeral ? t('tree.paste.ephemeral') : null;
}

/** Expands the new parent, and removes the moved znodes from the clipboard. */
async function finishStep({ kind, connectionId, path, only, to }: PasteStep, jobId: string): Promise<void> {
  if ((await useJobsStore().waitForEnd(jobId))?.state !== 'done') return;
  const held = znodeClipboard.value;
  if (kind === 'move' && held?.connectionId === connectionId) {
    const paths = new Set(held.paths);
    for (const moved of only?.map((name) => joinPath(path, name)) ?? [path]) paths.delete(moved);
    znodeClipboard.value = paths.size === 0 ? null : { ...held, paths };
  }
  if (!useConnectionsStore().byId.has(to.connectionId)) return;
  const tree = useTreeStore().of(to.connectionId);
  const parent = tree.model.locate(only === undefined ? (getParentPath(to.path) ?? '/') : to.path);
  if (parent !== null && !tree.model.isExpanded(parent)) await tree.expand(parent);
}

function toJobSpec({ kind, connectionId, path, only, to }: PasteStep): ReviewableJobSpec {
  const from = { kind: 'live', connectionId, path } as const;
  const common = {
    from,
    connectionId: to.connectionId,
    path: to.path,
    policy: 'overwrite',
    acl: true,
    ephemerals: false,
  } as const;
  if (kind === 'move') return { kind, ...common, ...(only && { children: [...only] }) };
  return { kind: 'write', ...common, removeExtra: false, only: only ? listSelectedPathsForTransfer(only, true) : null };
}

/** Opens the reviews one after the other. Cancel also skips the remaining ones. */
function reviewStep(steps: readonly PasteStep[], at: number): void {
  const step = steps[at];
  if (step === undefined) return;
  const { kind: what, connectionId, path, only, to } = step;
  useReviewsStore().open({
    work: withAllDifferences(toJobSpec(step)),
    step: steps.length > 1 ? { at: at + 1, total: steps.length } : undefined,
    goBack: () => useDialogsStore().open({ kind: 'transfer', what, connectionId, path, only, initial: { to } }),
    onApplied(jobId) {
      void finishStep(step, jobId);
      reviewStep(steps, at + 1);
    },
  });
}

export const usePasteStore = defineStore('paste', () => {
  const { t } = useText();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();

  onConnectionClosed((connectionId) => {
    if (znodeClipboard.value?.connectionId === connectionId) znodeClipboard.value = null;
  });

  async function preview(connectionId: string, { steps, duplicates }: ReturnType<typeof planPaste>): Promise<void> {
    if (steps.length + duplicates.length > MAX_STEPS)
      return toasts.show(t('tree.paste.tooMany', { max: MAX_STEPS }), 'info');
    for (const path of duplicates) {
      const candidates = COPY_SUFFIXES.map((suffix) => path + suffix);
      const free = candidates[(await checkWhichZnodesMayExist(connectionId, candidates)).indexOf(false)];
      if (free === undefined) return toasts.show(t('tree.paste.noFreeName', { path }), 'info');
      steps.push({ kind: 'copy', connectionId, path, to: { connectionId, path: free } });
    }
    // The user may have opened another dialog while the names were checked.
    if (duplicates.length > 0 && dialogs.current !== null) return;
    reviewStep(steps, 0);
  }

  function setClipboard(kind: PasteSource['kind'], connectionId: string, paths: readonly string[]): void {
    znodeClipboard.value = { kind, connectionId, paths: findSubtreeRoots(paths) };
  }

  const duplicate = (connectionId: string, paths: Iterable<string>): Promise<void> =>
    preview(connectionId, { steps: [], duplicates: [...findSubtreeRoots(paths)] });

  async function drop(source: PasteSource, parent: ZnodeCommandTarget): Promise<void> {
    const problem = describePasteProblem(source, parent);
    if (problem === null) await preview(parent.connectionId, planPaste(source, parent));
    else toasts.show(problem, 'info');
  }

  /** Pastes into `parent`. Pasting a copy onto its original duplicates it. */
  async function paste(parent: ZnodeCommandTarget): Promise<void> {
    const source = znodeClipboard.value;
    if (source === null) return;
    const isOriginal = source.connectionId === parent.connectionId && source.paths.has(parent.path);
    await (isOriginal && source.kind === 'copy' ? duplicate(source.connectionId, source.paths) : drop(source, parent));
  }

  return { setClipboard, duplicate, drop, paste };
});
