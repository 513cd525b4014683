/** Turns the detected locks, services, queues and other usages into entries of the list of detected applications. */

import { Boxes, ListOrdered, Lock, Server, SlidersHorizontal } from '@lucide/vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getLowestConfidence } from '#core/model/confidence.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { getLockTableGroup } from '../../coordination/view/locks/lock-rows.ts';
import type { DetectedRecipe, RecipeReport } from '../../coordination/view/store.ts';
import type { DetectedProduct } from '../../lenses/contract.ts';
import type { DetectedApplication } from '../../lenses/view/extensions.ts';
import type { DetectedUsage, OverviewState } from './store.ts';
import { selectUnownedRecipes, selectUnownedUsages } from './unowned-usages.ts';
import { getDetectedUsageConfidence } from './usage-confidence.ts';
import { computeViewBadgeCounts, type ViewBadgeCounts } from './view-counts.ts';

/** Returns the paths of an entry, and how certain its detection is. Returns null if nothing was detected. */
function locate(usages: readonly DetectedUsage[], recipes: readonly DetectedRecipe[]) {
  const elsewhere = recipes.filter(({ path }) => !usages.some((usage) => isInSubtree(path, usage.path)));
  const paths = [...usages, ...elsewhere].map(({ path }) => path);
  const confidence = getLowestConfidence([
    ...usages.map(getDetectedUsageConfidence),
    ...elsewhere.map((recipe) => recipe.confidence),
  ]);
  return paths.length === 0 ? null : { paths, confidence, status: '' };
}

function describeLocks(usages: readonly DetectedUsage[], { held, waiting }: ViewBadgeCounts): string {
  const { t, count } = useText();
  const folders = usages.filter((usage) => usage.kind === 'locks');
  const [first] = folders.flatMap(({ locks }) => locks);
  const heldText =
    held === 1 && first !== undefined
      ? t('detected.heldBy', { holder: escapeForDisplay(first.holder.who) })
      : count('detected.held', held);
  const waitingText = waiting > 0 ? t('common.comma') + count('detected.waiting', waiting) : '';
  const leaders = usages.flatMap((usage) =>
    usage.kind === 'election'
      ? [
          count(usage.standby === 0 ? 'detected.leader' : 'detected.leaderWithStandby', usage.standby, {
            leader: escapeForDisplay(usage.leader.who),
          }),
        ]
      : [],
  );
  // A count of 0 means none or unknown, so "No locks held" needs a complete inspection of every folder.
  const isNoneHeld = folders.length > 0 && folders.every((folder) => folder.held === 0);
  const locks = held > 0 ? [heldText + waitingText] : isNoneHeld ? [t('detected.noneHeld')] : [];
  return [...locks, ...leaders].join(t('common.between')) || t('detected.locksUncounted');
}

function describeServices(usages: readonly DetectedUsage[], total: number): string {
  const { t, count } = useText();
  if (total === 0) return t('detected.servicesUncounted');
  const listed = usages.flatMap((usage) => (usage.kind === 'services' ? usage.services : []));
  const counted = listed.flatMap(({ instances }) => instances ?? []);
  const instances = counted.reduce((sum, each) => sum + each, 0);
  return [
    count('detected.services', total),
    ...(counted.length === total ? [count('detected.instances', instances)] : []),
  ].join(t('common.list'));
}

/** Returns the entry of a usage that has no view of its own, or nothing for other usages. */
function toZnodeEntries(usage: DetectedUsage): DetectedApplication[] {
  const { t, count } = useText();
  const entry = {
    id: `${usage.kind}:${usage.path}`,
    paths: [usage.path],
    confidence: getDetectedUsageConfidence(usage),
    status: '',
    tab: null,
    badge: {},
  };
  if (usage.kind === 'queue')
    return [
      { ...entry, name: t('detected.queue'), icon: ListOrdered, summary: count('detected.entries', usage.waiting) },
    ];
  if (usage.kind === 'config')
    return [
      {
        ...entry,
        name: t('detected.config'),
        icon: SlidersHorizontal,
        summary: count('detected.entries', usage.entries),
      },
    ];
  return usage.kind === 'product'
    ? [{ ...entry, name: usage.product, icon: Boxes, summary: t('detected.byName') }]
    : [];
}

/**
 * Returns at most one entry for all locks and elections, at most one for all services, and one for each other usage.
 *
 * @param report The last result of the Locks and Services views, which scan more paths than the Overview.
 */
export function listUsageApplications(
  state: OverviewState,
  report: Pick<RecipeReport, 'found' | 'more' | 'atMs'> | null,
  products: readonly Pick<DetectedProduct, 'lens' | 'root'>[],
): DetectedApplication[] {
  const { t } = useText();
  const usages = selectUnownedUsages(state.usages ?? [], products);
  const found = selectUnownedRecipes(report?.found ?? [], products);
  const counts = computeViewBadgeCounts({ ...state, usages }, report && { ...report, found });
  const entries: DetectedApplication[] = [];

  const locks = locate(
    usages.filter(({ kind }) => kind === 'locks' || kind === 'election'),
    // A queue that the Overview has found gets its own entry.
    found.filter(
      (recipe) =>
        getLockTableGroup(recipe) !== null &&
        !usages.some(({ kind, path }) => kind === 'queue' && isInSubtree(recipe.path, path)),
    ),
  );
  if (locks !== null) {
    const summary = describeLocks(usages, counts);
    const name = t('coordination.view.locks.name');
    const badge = { figure: counts.held, note: summary };
    entries.push({ ...locks, id: 'locks', tab: 'locks', name, icon: Lock, summary, badge });
  }
  const services = locate(
    usages.filter(({ kind }) => kind === 'services'),
    found.filter((recipe) => getLockTableGroup(recipe) === null),
  );
  if (services !== null) {
    const summary = describeServices(usages, counts.services);
    const name = t('coordination.view.services.name');
    const badge = { figure: counts.services, note: summary };
    entries.push({ ...services, id: 'services', tab: 'services', name, icon: Server, summary, badge });
  }
  return [...entries, ...usages.flatMap(toZnodeEntries)];
}
