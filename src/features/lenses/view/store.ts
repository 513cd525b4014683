/**
 * Holds the products that were detected on each connection, such as Kafka, and their latest lens reports. A report is
 * read and kept current while a view shows it.
 */

import { defineStore } from 'pinia';
import { onScopeDispose, shallowReactive, watch } from 'vue';
import type { ZnodeExplanation, DetectedProduct, ProductDetectionResult } from '../contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import {
  EMPTY_REPORT_STATE,
  LENS_REPORT_STALE_AFTER_MS,
  ReportFollower,
  type FollowedZnodes,
  type LensReportState,
  type ProductRef,
} from './report-follower.ts';
import { SecretZnodes } from './secret-znodes.ts';

export interface ProductDetectionState {
  readonly products: readonly DetectedProduct[];
  readonly search: (ProductDetectionResult & { readonly below: string | null; readonly atMs: number }) | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
}

const EMPTY_DETECTION_STATE: ProductDetectionState = { products: [], search: null, failure: null, busy: false };

/**
 * Builds a tab ID from the name of a lens and the root path of the product. For example, the `kafka` lens with the root
 * path `/prod/kafka` gives `kafka/prod/kafka`.
 */
export const toProductTabId = ({ lens, root }: ProductRef): string => lens + root;
export const parseProductTabId = (subject: string): ProductRef => ({
  lens: subject.slice(0, subject.indexOf('/')),
  root: subject.slice(subject.indexOf('/')),
});

/**
 * Removes duplicates from a list of detected products. It also removes a product whose root path is below the root of
 * another product of the same kind.
 */
const dedupeProducts = (products: readonly DetectedProduct[]): DetectedProduct[] =>
  [...new Map(products.map((product) => [toProductTabId(product), product])).values()].filter(
    ({ lens, root }) =>
      !products.some(
        (other) => other.lens === lens && other.root !== '/' && other.root !== root && isInSubtree(root, other.root),
      ),
  );

const DETECTION_RETRY_MS = 30_000;
const wasWithheld = (search: ProductDetectionResult | null): boolean =>
  search?.incomplete.some(({ kind }) => kind === 'withheld') === true;

function createProductRegistry() {
  const secrets = new SecretZnodes();
  const all = shallowReactive(new Map<string, ProductDetectionState>());
  const of = (connectionId: string): ProductDetectionState => all.get(connectionId) ?? EMPTY_DETECTION_STATE;
  const update = (connectionId: string, patch: Partial<ProductDetectionState>): void =>
    void all.set(connectionId, { ...of(connectionId), ...patch });
  /** The display name of each lens. It is cached so that a tab keeps its title after its product disappears. */
  const names = new Map<string, string>();
  /**
   * The time at which each detected product was last read. Every read creates a new `DetectedProduct` object, so the
   * time of an existing entry never needs updating.
   */
  const seenTimes = new WeakMap<DetectedProduct, number>();
  const seenAtMs = (product: DetectedProduct): number => seenTimes.get(product) ?? 0;
  function add(connectionId: string, newProducts: readonly DetectedProduct[]): void {
    for (const product of newProducts) seenTimes.set(product, Date.now());
    for (const { lens, name } of newProducts) names.set(lens, name);
    update(connectionId, { products: dedupeProducts([...of(connectionId).products, ...newProducts]) });
  }
  const drop = (connectionId: string, removed: readonly ProductRef[]): void =>
    update(connectionId, {
      products: of(connectionId).products.filter((each) => !removed.map(toProductTabId).includes(toProductTabId(each))),
    });

  /**
   * Searches for products such as Kafka. It searches the subtree at `below`, or the products' default paths if `below`
   * is null. Products that were found by searching other paths stay in the list.
   */
  async function find(connectionId: string, below: string | null = null): Promise<void> {
    const { busy, search: before } = of(connectionId);
    if (busy && below === null) return;
    update(connectionId, { busy: true });
    try {
      // The search loads the custom lenses again, so their patterns are requested after it.
      const [search] = await Promise.all([
        getBackend().call('lenses.find', { connectionId, below }),
        secrets.loadPatterns(),
      ]);
      // Remove the products that the previous search found but this one did not. Skip this if the search is
      // incomplete, because a missing product may then still exist.
      if (before?.below === below && search.incomplete.length === 0)
        drop(
          connectionId,
          before.products.filter((old) => !search.products.map(toProductTabId).includes(toProductTabId(old))),
        );
      add(connectionId, search.products);
      update(connectionId, { search: { ...search, below, atMs: Date.now() }, failure: null, busy: false });
      // The budget may only be spent for now. What is withheld a second time needs a scan.
      if (wasWithheld(search) && !wasWithheld(before))
        setTimeout(() => all.has(connectionId) && void find(connectionId), DETECTION_RETRY_MS);
    } catch (thrown) {
      update(connectionId, { failure: isCallCancelledError(thrown) ? null : toUiFailure(thrown), busy: false });
    }
  }

  /** Calls `find`, unless the last search is recent. */
  function findIfStale(connectionId: string): void {
    if (Date.now() - (of(connectionId).search?.atMs ?? 0) > LENS_REPORT_STALE_AFTER_MS) void find(connectionId);
  }
  return { all, names, secrets, of, seenAtMs, add, drop, find, findIfStale };
}

interface ReportViewer {
  readonly connectionId: string;
  readonly wanted: FollowedZnodes;
  /** Returns the products that are on screen. */
  readonly list: () => readonly ProductRef[];
}

/**
 * Holds the latest report for each detected product, such as Kafka. A report also updates the list of products: the
 * product is added, or removed if it no longer exists.
 */
function createReportCache({ add, drop }: Pick<ReturnType<typeof createProductRegistry>, 'add' | 'drop'>) {
  const followers = shallowReactive(new Map<string, ReportFollower>());
  const viewers = shallowReactive(new Set<ReportViewer>());
  const keyOf = (connectionId: string, product: ProductRef): string => `${connectionId} ${toProductTabId(product)}`;
  const findFollower = (connectionId: string, product: ProductRef) => followers.get(keyOf(connectionId, product));
  const listFollowers = (connectionId: string) => [...followers].filter(([key]) => key.startsWith(`${connectionId} `));
  const getReportState = (connectionId: string, product: ProductRef): LensReportState =>
    findFollower(connectionId, product)?.state.value ?? EMPTY_REPORT_STATE;

  function getFollower(connectionId: string, { lens, root }: ProductRef): ReportFollower {
    const key = keyOf(connectionId, { lens, root });
    const isWanted = (wanted: FollowedZnodes): boolean =>
      [...viewers].some(
        (viewer) => viewer.wanted === wanted && viewer.list().some((each) => keyOf(viewer.connectionId, each) === key),
      );
    const follower =
      followers.get(key) ??
      new ReportFollower({
        connectionId,
        lens,
        root,
        getWanted: () => (['all', 'decisive'] as const).find(isWanted) ?? null,
        onReport: (report) => (report ? add(connectionId, [report.product]) : drop(connectionId, [{ lens, root }])),
      });
    followers.set(key, follower);
    return follower;
  }

  /** Keeps the reports of the listed products current, until the calling effect scope ends. */
  function follow(viewer: ReportViewer): void {
    viewers.add(viewer);
    onScopeDispose(() => viewers.delete(viewer));
    watch(viewer.list, (products) => products.forEach((each) => getFollower(viewer.connectionId, each)), {
      immediate: true,
    });
  }

  getBackend().on('lenses.progress', ({ connectionId, requests, bytes, isSlowed, product, ...productRef }) => {
    const follower = findFollower(connectionId, productRef);
    if (follower?.state.value.running == null) return;
    follower.onProgress(requests, bytes, isSlowed);
    // The samples of a slow read have a newer summary.
    if (product !== null && !isSlowed) add(connectionId, [product]);
  });
  onConnectionClosed((connectionId) => {
    for (const [key, follower] of listFollowers(connectionId)) {
      follower.stop();
      followers.delete(key);
    }
  });

  return {
    findFollower,
    getReportState,
    follow,
    read: (connectionId: string, product: ProductRef, all?: boolean) => getFollower(connectionId, product).read(all),
    clearReports: (connectionId: string) => listFollowers(connectionId).forEach(([, follower]) => follower.clear()),
  };
}

export const useLensesStore = defineStore('lenses', () => {
  const { all: byConnection, names, secrets, of, seenAtMs, add, drop, find, findIfStale } = createProductRegistry();
  const { findFollower, getReportState, follow, read, clearReports } = createReportCache({ add, drop });

  onConnectionClosed((connectionId) => byConnection.delete(connectionId));

  const isSecret = (connectionId: string, path: string): boolean =>
    secrets.has(connectionId, path, of(connectionId).products);

  /**
   * Returns an explanation of what a znode means to its product, such as Kafka. Returns null if no lens recognizes the
   * znode. It also returns null on an error, because the znode's tab already shows that error.
   */
  async function explain(connectionId: string, path: string): Promise<ZnodeExplanation | null> {
    const known = of(connectionId).products.filter(({ root }) => isInSubtree(path, root));
    secrets.onExplaining(connectionId, path);
    const explanation = await getBackend()
      .call('lenses.explain', { connectionId, path, known })
      .catch(() => undefined);
    // After an error, a znode that could be a secret stays masked.
    if (explanation === undefined) return null;
    if (explanation !== null && !known.map(toProductTabId).includes(toProductTabId(explanation.product)))
      add(connectionId, [explanation.product]);
    secrets.onExplained(connectionId, path, explanation?.secret === true);
    return explanation;
  }

  /** Returns the errors and warnings from all loaded reports. */
  const getProblems = (connectionId: string) =>
    of(connectionId).products.flatMap((product) =>
      (getReportState(connectionId, product).report?.findings ?? [])
        .filter(({ severity }) => severity !== 'info')
        .map((finding) => ({ ...finding, product })),
    );

  /**
   * Returns the name of a detected product, such as Kafka. If the ensemble holds several installations of that product,
   * the root path is appended to tell them apart.
   */
  function getProductTitle(connectionId: string, { lens, root }: ProductRef): string {
    const same = of(connectionId).products.filter((each) => each.lens === lens);
    return `${names.get(lens) ?? lens}${same.length > 1 ? ` ${root}` : ''}`;
  }

  const show = (connectionId: string, productRef: ProductRef): void =>
    useWorkbenchStore().openView(connectionId, `products:${toProductTabId(productRef)}`);

  function showNode(connectionId: string, path: string): void {
    useWorkbenchStore().openNode(connectionId, path);
    void useTreeStore().of(connectionId).reveal(path);
  }

  return {
    of,
    seenAtMs,
    findFollower,
    getReportState,
    follow,
    find,
    findIfStale,
    read,
    clearReports,
    explain,
    getProblems,
    isSecret,
    getProductTitle,
    show,
    showNode,
  };
});
