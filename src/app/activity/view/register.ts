/** Registers the Activity view, whose jobs open as tabs, and the Compare view. */

import { GitCompare, History, LoaderCircle } from '@lucide/vue';
import { computed, defineAsyncComponent } from 'vue';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { registerView } from '../../shared/view/base/views.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { OPERATION_SUBJECT_PREFIX, useActivityStore } from '../../jobs/view/stores/activity.ts';
import { isJobActive, useJobsStore } from '../../jobs/view/stores/jobs.ts';
import { formatOperationName } from '../../history/view/operation-text.ts';
import { getJobKind } from '../../jobs/view/job-display.ts';
import { formatReviewTitle } from '../../compare/view/review/review-text.ts';
import { useReviewsStore } from '../../jobs/view/stores/reviews.ts';
import { viewListBadgeProviders } from '../../workbench/view/extensions.ts';

const { t, count } = useText();
const formatName = (path: string): string => formatZnodeLabel(getZnodeName(path) || '/');

function formatItemTitle(subject: string): string {
  const job = useJobsStore().byId.get(subject);
  if (job !== undefined && job.work.kind !== 'compare')
    return `${t(`jobs.kinds.${getJobKind(job)}`)} ${formatName(job.work.path)}`;
  const operation = useActivityListStore().operations.get(subject.slice(OPERATION_SUBJECT_PREFIX.length));
  return operation === undefined
    ? t('view.activity.name')
    : `${formatOperationName(operation)} ${formatName(operation.path)}`;
}

/** Returns the connections of a comparison, unless both sides are on the tab's own connection. */
function listComparedConnections(connectionId: string, subject: string): string[] {
  const work = useJobsStore().byId.get(useActivityStore().comparisons.get(subject) ?? subject)?.work;
  const sides = work?.kind === 'compare' ? [work.a, work.b] : [];
  const ids = [...new Set(sides.flatMap((side) => (side.kind === 'live' ? [side.connectionId] : [])))];
  return ids.every((id) => id === connectionId) ? [] : ids;
}

registerView('activity', {
  title: 'view.activity.name',
  commandTitle: 'view.activity.show',
  keywords: ['undo', 'rollback', 'revert', 'history', 'jobs', '撤销', '回滚', '历史', '任务'],
  order: 80,
  icon: History,
  location: 'tab',
  worksDisconnected: true,
  component: defineAsyncComponent(() => import('./ActivityView.vue')),
  each: {
    component: defineAsyncComponent(() => import('./ActivityItemTab.vue')),
    title: (_connectionId, subject) => formatItemTitle(subject),
    isTransient: true,
  },
});

registerView('compare', {
  title: 'view.compare.name',
  order: 85,
  icon: GitCompare,
  location: 'tab',
  sidebar: 'none',
  component: defineAsyncComponent(() => import('../../compare/view/CompareView.vue')),
  each: {
    component: defineAsyncComponent(() => import('../../compare/view/CompareItemTab.vue')),
    title(_connectionId, subject) {
      const review = useReviewsStore().bySubject.get(subject);
      return review === undefined ? t('view.compare.name') : formatReviewTitle(review.work, (path) => path);
    },
    connections: listComparedConnections,
    isTransient: true,
  },
});

viewListBadgeProviders.add((connection) => {
  const jobs = useJobsStore();
  return computed(() => {
    const { profileId } = connection();
    const figure = jobs.list.filter(
      (job) => isJobActive(job) && Object.values(job.profiles ?? {}).includes(profileId),
    ).length;
    return figure === 0 ? {} : { activity: { figure, icon: LoaderCircle, note: count('jobs.running', figure) } };
  });
});
