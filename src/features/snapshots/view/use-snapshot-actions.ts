/** The user's actions on snapshots. Each shows its own failure. */

import { useActivityStore } from '#app/jobs/view/stores/activity.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { describeConsistency } from '#app/jobs/view/consistency-text.ts';
import { getBaseName } from '#app/jobs/view/job-display.ts';
import { countWrittenNodes, useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useZnodeOperationsStore } from '#app/jobs/view/stores/node-jobs.ts';
import { useJobOutcomeReporter, waitForQuickJob, notifyOfJobProblem } from '#app/jobs/view/use-job-outcome-reporter.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { listAcceptedHazards } from '#core/model/hazards.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { DEFAULT_LOCAL_ENSEMBLE_OPTIONS, useLocalEnsemblesStore } from '../../local-ensemble/view/store.ts';
import type { SubtreeSnapshot } from '../contract.ts';
import { buildRestoreJob, canRestoreAt, placeSnapshot, toSnapshotSide, type ExportSide } from './snapshot-jobs.ts';
import { startingSnapshots } from './running-snapshots.ts';
import { useSnapshotsStore } from './store.ts';

/** Locates the root of a snapshot in a connection. */
function locate(snapshot: SubtreeSnapshot, connectionId: string) {
  const chroot = useConnectionsStore().byId.get(connectionId)?.chroot ?? '';
  const placed = placeSnapshot(snapshot, chroot);
  return { below: placed.below, to: { connectionId, path: placed.path } };
}

function restore(snapshot: SubtreeSnapshot, connectionId: string): void {
  const { below, to } = locate(snapshot, connectionId);
  useReviewsStore().open({ work: buildRestoreJob(toSnapshotSide(snapshot, below), to) });
}

/** Lists the connection's own snapshots that have a path, newest first. */
async function listCovering(connectionId: string, path: string): Promise<SubtreeSnapshot[]> {
  const store = useSnapshotsStore();
  const [ids] = await Promise.all([store.listOwnIds(connectionId), store.reload()]);
  return store.all.filter((snapshot) => ids.has(snapshot.id) && canRestoreAt(snapshot, path));
}

async function listSides(connectionId: string, path: string) {
  return (await listCovering(connectionId, path)).map((snapshot) => {
    const side = toSnapshotSide(snapshot, toRelativePath(snapshot.path, path));
    return { id: snapshot.id, label: side.snapshot, side };
  });
}

/** A snapshot stays in the background. Its button shows the progress, and a notification gives its result. */
async function take(connectionId: string, path: string): Promise<void> {
  const { t, count } = useText();
  const jobs = useJobsStore();

  const jobId = useSnapshotsStore()
    .take(connectionId, path)
    .then(({ id }) => id);
  const starting = { connectionId, path, jobId };
  startingSnapshots.add(starting);
  const id = await jobId.finally(() => startingSnapshots.delete(starting));

  const job = await jobs.waitForEnd(id);
  if (job === undefined || job.state === 'cancelled') return;

  const unreadable = job.leftOut['unreadable'] ?? 0;
  const mayBeOutdated = job.warnings?.some(({ kind }) => kind === 'readOnlyServer') === true;
  if (job.state !== 'done' || job.counts.fail > 0) return notifyOfJobProblem(job);

  const taken = count('snapshots.taken', countWrittenNodes(job), { path });
  const gaps = [
    ...(unreadable > 0 ? [count('snapshots.unreadable', unreadable)] : []),
    ...(mayBeOutdated ? [t('snapshots.mayBeOutdated')] : []),
  ];
  if (gaps.length > 0) return notifyOfJobProblem(job, [taken, ...gaps].join(t('common.sentences')));

  const masked = job.warnings?.find(({ kind }) => kind === 'aclNotSaved')?.count ?? 0;
  const notes = [
    ...(masked > 0 ? [count('snapshots.aclsNotSaved', masked)] : []),
    ...(job.consistency?.consistent === false ? [describeConsistency(job.consistency)] : []),
  ];
  useToastsStore().show(
    [taken, ...notes].join(t('common.sentences')),
    notes.length > 0 ? 'info' : 'success',
    { label: t('snapshots.addName'), run: () => useDialogsStore().open({ kind: 'nameSnapshot', id, name: '' }) },
    connectionId,
  );
}

async function compare(snapshot: SubtreeSnapshot, connectionId: string): Promise<void> {
  const { below, to } = locate(snapshot, connectionId);
  const sides = { a: toSnapshotSide(snapshot, below), b: { kind: 'live', ...to } } as const;
  const job = await useJobsStore().startReadJob({ kind: 'compare', ...sides, acl: true, ephemerals: false }, false);
  useActivityStore().showJob(job.jobId);
}

async function save({ id, file: own }: SubtreeSnapshot): Promise<void> {
  const jobs = useJobsStore();
  const store = useSnapshotsStore();
  if (useAppStore().info?.host === 'web') return jobs.download((await store.save(id, null, false)).file);
  const { file, replace = false } = await jobs.chooseFile('save', `${(await jobs.files()).folder}/${getBaseName(own)}`);
  if (file === null) return;
  const { t } = useText();
  const { file: saved, trash } = await store.save(id, file, replace);
  const notes = trash === null ? [] : [t('jobs.localFiles.trash', { folder: trash })];
  useToastsStore().show([t('snapshots.saved', { file: saved }), ...notes].join(t('common.sentences')));
}

/** Starts an empty local ensemble, and restores an export at `path`, which it had on its servers. */
async function openInLocalEnsemble(from: ExportSide, path: string): Promise<void> {
  const toasts = useToastsStore();
  const toastId = toasts.showSticky(useText().t('snapshots.startingEnsemble'));
  const { profileId } = await useLocalEnsemblesStore()
    .create({ ...DEFAULT_LOCAL_ENSEMBLE_OPTIONS, sampleTree: false })
    .finally(() => toasts.dismiss(toastId));

  const { connectionId } = await useConnectionsStore().open(profileId, true);
  useWorkbenchStore().show(connectionId);

  const parent = getParentPath(path) ?? '/';
  const empty = { kind: 'persistent', data: new Uint8Array(0), acl: null, ttlMs: null } as const;
  if (parent !== '/') await useZnodeOperationsStore().create({ connectionId, path: parent, ...empty, parents: true });

  const work = buildRestoreJob(from, { connectionId, path });
  // The ensemble is new and local, so the snapshot's ACLs open nothing that was protected.
  const accepts = listAcceptedHazards(['--accept-acl']);
  const job = await waitForQuickJob(await useJobsStore().startWriteJob(work, null, null, { accepts }));
  if (job.state === 'done') await useTreeStore().goTo(connectionId, path);
  await useJobOutcomeReporter()(job, true);
}

export function useSnapshotActions() {
  const { t } = useText();
  const guard =
    <Args extends unknown[]>(action: (...args: Args) => Promise<unknown>, title = t('snapshots.actionFailed')) =>
    (...args: Args): void =>
      void action(...args).catch((thrown: unknown) => useToastsStore().showError(title, thrown));
  return {
    restore,
    listSides,
    take: guard(take, t('snapshots.takeFailed')),
    compare: guard(compare),
    save: guard(save),
    offerLocalEnsemble: (snapshot: SubtreeSnapshot) =>
      useDialogsStore().open({ kind: 'openSnapshotLocally', snapshot }),
    openInLocalEnsemble: guard(openInLocalEnsemble),
    remove: guard(({ id }: SubtreeSnapshot) => useSnapshotsStore().remove(id)),
    offerRemoval: (snapshot: SubtreeSnapshot) => useDialogsStore().open({ kind: 'deleteSnapshot', snapshot }),
    browse: ({ file, path: root }: SubtreeSnapshot, path?: string) =>
      useDialogsStore().open({ kind: 'openFile', file, ...(path && { path: `/${toRelativePath(root, path)}` }) }),
    rename: ({ id, name }: SubtreeSnapshot) => useDialogsStore().open({ kind: 'nameSnapshot', id, name }),
  };
}
