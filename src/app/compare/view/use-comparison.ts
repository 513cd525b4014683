/** The state of a Compare tab: the editable sides, the job that compared them, and whether its result is outdated. */

import { computed, ref, shallowRef, watch } from 'vue';
import { describeInvalidPath, isInSubtree } from '#core/model/znode-path.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useHistoryStore } from '../../history/view/stores/history.ts';
import { isJobActive, useJobsStore, type TransferSourceOrTarget } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { describeComparisonSides, type CompareJobSpec } from './compare-sides.ts';

/** After one of the app's own writes, a comparison of at most this many znodes runs again by itself. */
const MAX_NODES_FOR_AUTO_REFRESH = 2_000;

const toKey = (value: unknown): string =>
  JSON.stringify(value, (_key, field: unknown) => (typeof field === 'bigint' ? String(field) : field));
const toSpecKey = ({ a, b, acl, ephemerals, counters = false }: CompareJobSpec): string =>
  toKey([toSideKey(a), toSideKey(b), acl, ephemerals, counters]);
const toSideKey = (side: TransferSourceOrTarget): string =>
  toKey(side.kind === 'live' ? [side.connectionId, side.path] : [side.file, side.below, side.at]);

function createInitialSpec(connectionId: string): CompareJobSpec {
  const openIds = useConnectionsStore().list.map((each) => each.connectionId);
  const otherId = [...useWorkbenchStore().visibleIds, ...openIds].find((id) => id !== connectionId);
  const side = (id: string): TransferSourceOrTarget => ({ kind: 'live', connectionId: id, path: '/' });
  return { kind: 'compare', a: side(connectionId), b: side(otherId ?? connectionId), acl: true, ephemerals: false };
}

/** @param subject The subject of the tab. Without one, the tab starts with no result. */
export function useComparison(connectionId: string | undefined, subject: string | undefined) {
  const jobs = useJobsStore();
  const activity = useActivityStore();
  const connections = useConnectionsStore();
  const history = useHistoryStore();
  const onScreen = useIsOnScreen();
  const { busy, failure, attempt } = useRequest();

  const ownJobId = ref<string>('');
  const jobId = computed(() =>
    subject === undefined ? ownJobId.value : (activity.comparisons.get(subject) ?? subject),
  );
  const job = computed(() => jobs.byId.get(jobId.value));
  const spec = computed(() => (job.value?.work.kind === 'compare' ? job.value.work : null));
  const sides = computed(() => (spec.value && job.value ? describeComparisonSides(spec.value, job.value) : null));
  const draft = shallowRef<CompareJobSpec>(spec.value ?? createInitialSpec(connectionId ?? ''));
  const isRunning = computed(() => job.value !== undefined && isJobActive(job.value));
  /** Whether the fields no longer describe the result. */
  const isEdited = computed(() => spec.value === null || toSpecKey(spec.value) !== toSpecKey(draft.value));
  const isOutdated = ref<boolean>(false);
  const isValidSide = (side: TransferSourceOrTarget): boolean =>
    side.kind === 'file'
      ? describeInvalidPath(`/${side.below}`) === null
      : connections.byId.has(side.connectionId) && describeInvalidPath(side.path) === null;
  const canRun = computed(() => {
    const { a, b } = draft.value;
    return !isRunning.value && !busy.value && isValidSide(a) && isValidSide(b) && toSideKey(a) !== toSideKey(b);
  });

  async function run(): Promise<void> {
    if (!canRun.value) return;
    const replacedId = isEdited.value ? null : jobId.value;
    isOutdated.value = false;
    await attempt(async () => {
      const started = await jobs.startReadJob(draft.value, false);
      if (started.work.kind === 'compare') draft.value = started.work;
      if (subject === undefined) ownJobId.value = started.jobId;
      else activity.comparisons.set(subject, started.jobId);
      // A refreshed comparison appears once in Activity.
      if (replacedId !== null) await jobs.control(replacedId, 'forget').catch(() => undefined);
    });
  }

  watch(jobId, () => (draft.value = spec.value ?? draft.value));
  watch(
    () => history.newest,
    (operation) => {
      if (operation === null || operation.nodes === 0) return;
      const isAffected = ({ source }: { source: TransferSourceOrTarget }): boolean =>
        source.kind === 'live' &&
        connections.byId.get(source.connectionId)?.profileId === operation.profileId &&
        (isInSubtree(operation.path, source.path) || isInSubtree(source.path, operation.path));
      if (sides.value?.some(isAffected) === true) isOutdated.value = true;
    },
  );
  const isSmall = computed(() => job.value?.state === 'done' && job.value.nodes <= MAX_NODES_FOR_AUTO_REFRESH);
  watch(
    () => isOutdated.value && onScreen.value && isSmall.value && canRun.value && !isEdited.value && jobs.running === 0,
    (shouldRefresh) => void (shouldRefresh && run()),
  );

  /** Identifies the compared subtrees. It stays the same after a refresh, and with or without ACLs. */
  const resultKey = computed(() => (spec.value === null ? '' : toSpecKey({ ...spec.value, acl: true })));
  return { job, spec, sides, draft, resultKey, isRunning, isEdited, isOutdated, canRun, failure, run };
}
