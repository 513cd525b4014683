/**
 * Holds the detected applications of each connection and their latest lens reports. A report is loaded when the user
 * opens it.
 */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { LensReport, NodeMeaning, Product, ProductSearch } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { onConnectionClosed } from '../../../app/view/stores/connection-state.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';

type Place = Pick<Product, 'lens' | 'root'>;

export interface Products {
  readonly products: readonly Product[];
  readonly search: (ProductSearch & { readonly below: string | null; readonly atMs: number }) | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
}

export interface ProductReading {
  /** The latest report. It is undefined before the first read, and null if the application no longer exists. */
  readonly report: LensReport | null | undefined;
  readonly failure: Failure | null;
  /** Whether the report was read with the higher request limit. */
  readonly all: boolean;
  /** Aborts the running read. It is null if no read is running. */
  readonly running: AbortController | null;
  readonly requests: number;
}

/**
 * A report older than this is reloaded when the user returns to it, unless it was read with the higher request limit.
 */
export const STALE_MS = 60_000;

const NONE: Products = { products: [], search: null, failure: null, busy: false };
const UNREAD: ProductReading = { report: undefined, failure: null, all: false, running: null, requests: 0 };

/**
 * Encodes an application as a tab ID. For example, `kafka/prod/kafka` means the lens `kafka` at the path `/prod/kafka`.
 */
export const subjectOf = ({ lens, root }: Place): string => lens + root;
export const placeOf = (subject: string): Place => ({
  lens: subject.slice(0, subject.indexOf('/')),
  root: subject.slice(subject.indexOf('/')),
});

/** Removes duplicates, and applications that are nested inside another application of the same lens. */
const merged = (products: readonly Product[]): Product[] =>
  [...new Map(products.map((product) => [subjectOf(product), product])).values()].filter(
    ({ lens, root }) =>
      !products.some(
        (other) => other.lens === lens && other.root !== '/' && other.root !== root && isWithin(root, other.root),
      ),
  );

function createProducts() {
  const all = shallowReactive(new Map<string, Products>());
  const of = (connectionId: string): Products => all.get(connectionId) ?? NONE;
  const put = (connectionId: string, part: Partial<Products>): void =>
    void all.set(connectionId, { ...of(connectionId), ...part });
  /** The display name of each lens. It is cached so that a tab keeps its title after its application disappears. */
  const names = new Map<string, string>();
  /** The time at which each application's summary was read. Every search or read creates a new object as the key. */
  const seen = new WeakMap<Product, number>();
  const seenAtMs = (product: Product): number => seen.get(product) ?? 0;
  function add(connectionId: string, more: readonly Product[]): void {
    for (const product of more) seen.set(product, Date.now());
    for (const { lens, name } of more) names.set(lens, name);
    put(connectionId, { products: merged([...of(connectionId).products, ...more]) });
  }
  const drop = (connectionId: string, gone: readonly Place[]): void =>
    put(connectionId, {
      products: of(connectionId).products.filter((each) => !gone.map(subjectOf).includes(subjectOf(each))),
    });

  /**
   * Searches the default paths, or the subtree at `below`, for applications. Results of other searches are retained.
   */
  async function find(connectionId: string, below: string | null = null): Promise<void> {
    const { busy, search: before } = of(connectionId);
    if (busy && below === null) return;
    put(connectionId, { busy: true });
    try {
      const search = await backend().call('lenses.find', { connectionId, below });
      // An incomplete search does not prove that an application is gone. Reading its report will determine that.
      if (before?.below === below && !search.more)
        drop(
          connectionId,
          before.products.filter((old) => !search.products.map(subjectOf).includes(subjectOf(old))),
        );
      add(connectionId, search.products);
      put(connectionId, { search: { ...search, below, atMs: Date.now() }, failure: null, busy: false });
    } catch (thrown) {
      put(connectionId, { failure: isCancelled(thrown) ? null : failureOf(thrown), busy: false });
    }
  }

  /** Calls `find`, unless the last search is recent. */
  function glance(connectionId: string): void {
    if (Date.now() - (of(connectionId).search?.atMs ?? 0) > STALE_MS) void find(connectionId);
  }
  return { all, names, of, seenAtMs, add, drop, find, glance };
}

/**
 * Holds the latest report of each application. A read also adds the application to the list, or removes it if it is
 * gone.
 */
function createReadings({ add, drop }: Pick<ReturnType<typeof createProducts>, 'add' | 'drop'>) {
  const readings = shallowReactive(new Map<string, ProductReading>());
  const keyOf = (connectionId: string, place: Place): string => `${connectionId} ${subjectOf(place)}`;
  const readingOf = (connectionId: string, place: Place): ProductReading =>
    readings.get(keyOf(connectionId, place)) ?? UNREAD;
  const put = (connectionId: string, place: Place, part: Partial<ProductReading>): void =>
    void readings.set(keyOf(connectionId, place), { ...readingOf(connectionId, place), ...part });

  function forgetReadings(connectionId: string): void {
    for (const [key, { running }] of [...readings].filter(([each]) => each.startsWith(`${connectionId} `))) {
      running?.abort();
      readings.delete(key);
    }
  }
  backend().on('lenses.progress', ({ connectionId, requests, ...place }) => put(connectionId, place, { requests }));

  /** Loads a report. The previous report stays visible until the new one arrives. */
  async function read(connectionId: string, place: Place, all = readingOf(connectionId, place).all): Promise<void> {
    readingOf(connectionId, place).running?.abort();
    const running = new AbortController();
    put(connectionId, place, { running, requests: 0 });
    const outcome: Partial<ProductReading> = await backend()
      .call('lenses.read', { connectionId, lens: place.lens, root: place.root, all }, { signal: running.signal })
      .then(
        (report) => ({ report, all, failure: null }),
        (thrown: unknown) => ({ failure: isCancelled(thrown) ? null : failureOf(thrown) }),
      );
    if (readingOf(connectionId, place).running !== running) return;
    put(connectionId, place, { ...outcome, running: null });
    if (outcome.report === null) drop(connectionId, [place]);
    if (outcome.report) add(connectionId, [outcome.report.product]);
  }

  return { readingOf, read, forgetReadings };
}

export const useLensesStore = defineStore('lenses', () => {
  const { all: byConnection, names, of, seenAtMs, add, drop, find, glance } = createProducts();
  const { readingOf, read, forgetReadings } = createReadings({ add, drop });

  onConnectionClosed((connectionId) => {
    forgetReadings(connectionId);
    byConnection.delete(connectionId);
  });

  /** The opened znodes that their lens has marked as secret. */
  const secrets = shallowReactive(new Set<string>());
  const isSecret = (connectionId: string, path: string): boolean => secrets.has(connectionId + path);

  /**
   * Returns the lens's explanation of a znode, or null if there is none. Errors also give null, because the znode view
   * reports them.
   */
  async function explain(connectionId: string, path: string): Promise<NodeMeaning | null> {
    const known = of(connectionId).products.filter(({ root }) => isWithin(path, root));
    const meaning = await backend()
      .call('lenses.explain', { connectionId, path, known })
      .catch(() => null);
    if (meaning !== null && !known.map(subjectOf).includes(subjectOf(meaning.product)))
      add(connectionId, [meaning.product]);
    if (meaning?.secret === true) secrets.add(connectionId + path);
    return meaning;
  }

  /** Returns the errors and warnings from all loaded reports. */
  const troubles = (connectionId: string) =>
    of(connectionId).products.flatMap((product) =>
      (readingOf(connectionId, product).report?.findings ?? [])
        .filter(({ tone }) => tone !== 'note')
        .map((finding) => ({ ...finding, product })),
    );

  /** Returns the application's name, followed by its path if the same lens has matched more than once. */
  function titleOf(connectionId: string, { lens, root }: Place): string {
    const same = of(connectionId).products.filter((each) => each.lens === lens);
    return `${names.get(lens) ?? lens}${same.length > 1 ? ` ${root}` : ''}`;
  }

  const show = (connectionId: string, place: Place): void =>
    useWorkbenchStore().openView(connectionId, `products:${subjectOf(place)}`);

  function showNode(connectionId: string, path: string): void {
    useWorkbenchStore().openNode(connectionId, path);
    void useTreeStore().of(connectionId).reveal(path);
  }

  return {
    of,
    seenAtMs,
    readingOf,
    find,
    glance,
    read,
    forgetReadings,
    explain,
    troubles,
    isSecret,
    titleOf,
    show,
    showNode,
  };
});
