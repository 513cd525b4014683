/** The products of each connection, and what their lenses read last. A product is read when somebody looks at it. */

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
  /** Undefined: not read yet. Null: it is not there. */
  readonly report: LensReport | null | undefined;
  readonly failure: Failure | null;
  /** Whether that report was read with the wider bound. */
  readonly all: boolean;
  /** While it is read. */
  readonly running: AbortController | null;
  readonly requests: number;
}

/** Whoever comes back to what is older gets it anew, unless it was costly. */
export const STALE_MS = 60_000;

const NONE: Products = { products: [], search: null, failure: null, busy: false };
const UNREAD: ProductReading = { report: undefined, failure: null, all: false, running: null, requests: 0 };

/** A product as the subject of a tab: `kafka/prod/kafka` is the lens `kafka` at `/prod/kafka`. */
export const subjectOf = ({ lens, root }: Place): string => lens + root;
export const placeOf = (subject: string): Place => ({
  lens: subject.slice(0, subject.indexOf('/')),
  root: subject.slice(subject.indexOf('/')),
});

/** Without those that one of the same lens further up has in it. */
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
  /** Of lenses: a tab keeps its name when its product is gone. */
  const names = new Map<string, string>();
  /** When each product's summary was read. A new search or read brings a new object. */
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

  /** Looks where products usually are, or below a path. What was found in other ways stays. */
  async function find(connectionId: string, below: string | null = null): Promise<void> {
    const { busy, search: before } = of(connectionId);
    if (busy && below === null) return;
    put(connectionId, { busy: true });
    try {
      const search = await backend().call('lenses.find', { connectionId, below });
      // An incomplete search does not show that a product is gone. Reading that product will show it.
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

  /** As `find`, unless that was done lately. */
  function glance(connectionId: string): void {
    if (Date.now() - (of(connectionId).search?.atMs ?? 0) > STALE_MS) void find(connectionId);
  }
  return { all, names, of, seenAtMs, add, drop, find, glance };
}

/** Holds the latest report of each product. A read also updates the product list: it adds or drops the product. */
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

  /** The report before stays until there is a new one. */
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

  /** Nodes that were opened, and that their lens calls secret. */
  const secrets = shallowReactive(new Set<string>());
  const isSecret = (connectionId: string, path: string): boolean => secrets.has(connectionId + path);

  /** Null also where it fails: the node's own view tells of that. */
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

  /** What is wrong or risky in the products that were read. */
  const troubles = (connectionId: string) =>
    of(connectionId).products.flatMap((product) =>
      (readingOf(connectionId, product).report?.findings ?? [])
        .filter(({ tone }) => tone !== 'note')
        .map((finding) => ({ ...finding, product })),
    );

  /** Its name, with its path where there are several of its kind. */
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
