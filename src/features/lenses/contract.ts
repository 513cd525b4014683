/** Products that keep their state in the tree, as lenses read them. A lens brings its own words, in both languages. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Finding } from '../../app/contract/finding.ts';
import { ConnectionRef, Count, Id64, ZPath } from '../../app/contract/shapes.ts';

/** A plain string is the same in every language. It may hold names and values of others. */
const Phrase = v.union([v.string(), v.object({ en: v.string(), zh: v.string() })]);
export type Phrase = v.InferOutput<typeof Phrase>;

const Product = v.object({
  lens: v.string(),
  name: v.string(),
  root: ZPath,
  /** False: the names fit, and no value confirms it. */
  certain: v.boolean(),
  /** What was seen of it while it was recognised. */
  brief: Phrase,
  /** Every ensemble has it: it needs no row above the tree. */
  ordinary: v.boolean(),
});
export type Product = v.InferOutput<typeof Product>;

const CopyState = v.picklist(['leader', 'inSync', 'behind', 'gone', 'unknown']);
export type CopyState = v.InferOutput<typeof CopyState>;

/** Null: not known, or it does not apply. */
const Cell = v.union([
  v.null(),
  v.number(),
  Phrase,
  v.object({ text: Phrase, tone: v.picklist(['wrong', 'risky', 'leads']) }),
  v.object({ copies: v.array(v.object({ name: v.string(), state: CopyState })) }),
]);
export type Cell = v.InferOutput<typeof Cell>;

/** `bar` is a number beside its share of the largest; `span` is in ms. */
const LensColumn = v.object({
  key: v.string(),
  label: Phrase,
  kind: v.picklist(['text', 'mono', 'number', 'bar', 'bytes', 'span', 'copies']),
});
export type LensColumn = v.InferOutput<typeof LensColumn>;

/** What a value says, field by field; secrets are masked. */
const Fields = v.array(v.tuple([v.string(), v.string()]));

const LensRow = v.object({
  path: v.nullable(ZPath),
  /** The owner of its ephemeral node. */
  session: v.nullable(Id64),
  cells: v.array(Cell),
  /** Keys of the table's subsets that it belongs to. */
  subsets: v.array(v.string()),
  fields: Fields,
});
export type LensRow = v.InferOutput<typeof LensRow>;

const LensTable = v.object({
  key: v.string(),
  title: Phrase,
  columns: v.array(LensColumn),
  /** Those with rows, the worst first. */
  subsets: v.array(v.object({ key: v.string(), label: Phrase, count: Count })),
  rows: v.array(LensRow),
});
export type LensTable = v.InferOutput<typeof LensTable>;

const LensFinding = v.object({
  ...v.pick(Finding, ['code', 'tone', 'confidence', 'paths']).entries,
  title: Phrase,
  text: Phrase,
  session: v.nullable(Id64),
  /** How to fix it with the product's own tools. Zooscope runs none of them. */
  steps: v.array(v.object({ text: Phrase, command: v.nullable(v.string()), destructive: v.boolean() })),
});
export type LensFinding = v.InferOutput<typeof LensFinding>;

const LensAnswer = v.object({ question: Phrase, answer: Phrase, path: v.nullable(ZPath) });
export type LensAnswer = v.InferOutput<typeof LensAnswer>;

const LensReport = v.object({
  product: Product,
  headline: Phrase,
  /** The worst first. */
  findings: v.array(LensFinding),
  answers: v.array(LensAnswer),
  tables: v.array(LensTable),
  requests: Count,
  /** At least so many more requests were wanted than the bound allows. */
  unread: Count,
  /** Whether everything that the lens wanted to know could be read. */
  whole: v.boolean(),
  /** When the nodes were so; ages count from here. Wall clock, ms. */
  atMs: v.number(),
});
export type LensReport = v.InferOutput<typeof LensReport>;

const NodeMeaning = v.object({ product: Product, text: Phrase, fields: Fields, secret: v.boolean() });
export type NodeMeaning = v.InferOutput<typeof NodeMeaning>;

const ProductSearch = v.object({
  products: v.array(Product),
  /** Whether the search met its bound, or nodes that it may not read. */
  more: v.boolean(),
  requests: Count,
  /** Where people's own lenses are, which were loaded, and why the others were not. */
  own: v.object({
    folder: v.string(),
    names: v.array(v.string()),
    problems: v.array(v.object({ file: v.string(), problem: v.string() })),
  }),
});
export type ProductSearch = v.InferOutput<typeof ProductSearch>;

export const lensCommands = {
  /** Looks where products usually are (`below` null), or level by level below a path. Both are bounded. */
  'lenses.find': command('read', v.object({ ...ConnectionRef.entries, below: v.nullable(ZPath) }), ProductSearch),
  /** Null: that product is not there. `all` lifts the first bound; progress by `lenses.progress`. Cancellable. */
  'lenses.read': command(
    'read',
    v.object({ ...ConnectionRef.entries, lens: v.string(), root: ZPath, all: v.boolean() }),
    v.nullable(LensReport),
  ),
  /** What a node is to its product. Outside of those `known`, nothing is read unless a name in the path gives one away. */
  'lenses.explain': command(
    'read',
    v.object({ ...ConnectionRef.entries, path: ZPath, known: v.array(Product) }),
    v.nullable(NodeMeaning),
  ),
};

export const lensEvents = {
  'lenses.progress': v.object({ ...ConnectionRef.entries, lens: v.string(), root: ZPath, requests: Count }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof lensCommands> {}
  interface Events extends Readonly<typeof lensEvents> {}
}
