/** Selects the products that the Overview checks by itself, and turns their reports into its findings. */

import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { describeIncomplete } from '#core/model/completeness.ts';
import type { DetectedProduct } from '../../lenses/contract.ts';
import { findPossibleRestart } from '../../lenses/core/kit/restarts.ts';
import { localizeLensText } from '../../lenses/view/lens-text.ts';
import { describeSampleOrigin, describeWithheldReport } from '../../lenses/view/report-offer.ts';
import { toProductTabId, useLensesStore } from '../../lenses/view/store.ts';
import type { OverviewFinding } from './finding.ts';

/** Each followed product has its own watches and its own request budget. */
export const MAX_FOLLOWED_PRODUCTS = 12;

const listProducts = (connectionId: string): DetectedProduct[] =>
  useLensesStore()
    .of(connectionId)
    .products.filter(({ ordinary }) => !ordinary);

export const listFollowedProducts = (connectionId: string): DetectedProduct[] =>
  listProducts(connectionId).slice(0, MAX_FOLLOWED_PRODUCTS);

/** Returns the names of the products without a current report, whose problems may be missing from the findings. */
export function listUncheckedProducts(connectionId: string): string[] {
  const lenses = useLensesStore();
  return listProducts(connectionId)
    .filter((product) => {
      const follower = lenses.findFollower(connectionId, product);
      return follower?.state.value.report == null || !follower.isCurrent.value;
    })
    .map((product) => localizeLensText(lenses.getProductTitle(connectionId, product)));
}

/**
 * Returns each product's errors, or else its first warning, or else a server that may be restarting. It also says which
 * product was not checked completely.
 */
export function listProductFindings(connectionId: string): OverviewFinding[] {
  const { t, translateBackend } = useText();
  const { time } = useFormat();
  const lenses = useLensesStore();
  // Without a connection, every report fails for the same reason, which is not a problem of any product.
  const isConnected = useConnectionsStore().liveSessions.has(connectionId);
  return lenses.of(connectionId).products.flatMap((product) => {
    const state = lenses.getReportState(connectionId, product);
    const { report, lastRead, failure, hasChanged, withheld } = state;
    const name = localizeLensText(lenses.getProductTitle(connectionId, product));

    const create = (code: string, finding: Omit<OverviewFinding, 'key' | 'actionLabel' | 'run'>): OverviewFinding => ({
      ...finding,
      key: `${toProductTabId(product)} ${code}`,
      actionLabel: t('overview.openApplication', { name: product.name }),
      run: () => lenses.show(connectionId, product),
    });

    const problems = report?.findings.filter(({ severity }) => severity !== 'info') ?? [];
    const restart = findPossibleRestart(report?.findings ?? []);
    const findings = [...problems, ...(restart ? [restart] : [])]
      .filter(({ severity }, index) => index === 0 || severity === 'error')
      .map(({ code, severity, confidence, title }) => {
        const text =
          describeSampleOrigin(state, code) ??
          t(hasChanged ? 'lenses.changedSince' : 'overview.checkedAt', { time: time(report?.atMs ?? 0) });
        return create(code, { severity, confidence, title: localizeLensText(title), text });
      });

    // A sample of large values may prove no more than that the number of nodes has changed.
    const [before, now] = [lastRead, report].map((each) => localizeLensText(each?.product.brief ?? ''));
    if (lastRead && before && now && before !== now && findings.length === 0) {
      const text = t('lenses.summaryBefore', { before, time: time(lastRead.atMs) });
      findings.push(create('changed', { severity: 'info', title: t('lenses.summaryNow', { name, now }), text }));
    }

    const notice = describeIncomplete(report?.incomplete ?? []);
    if (failure !== null && isConnected) {
      const text = translateBackend(failure.messageKeyed ?? failure.message);
      findings.push(create('failed', { severity: 'warning', title: t('lenses.failed', { name }), text }));
    } else if (withheld !== null) {
      const { title, text } = describeWithheldReport(name, withheld, report?.unread === 0);
      findings.push(create('withheld', { severity: 'info', title, text }));
    } else if (notice !== null) {
      const title = t('overview.checkedInPart', { name });
      findings.push(create('incomplete', { severity: 'info', title, text: translateBackend(notice) }));
    }
    return findings;
  });
}
