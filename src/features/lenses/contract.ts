/**
 * Defines the calls for lenses, which interpret the znodes of products such as Kafka. Each lens supplies its own
 * English and Chinese text.
 */

import * as v from 'valibot';
import { defineCommand } from '../../app/contract/define.ts';
import { Finding } from '../../app/contract/finding.ts';
import { ConnectionRefSchema, CountSchema, Int64Schema, NodePathSchema } from '../../app/contract/shapes.ts';

/**
 * Text in both languages, or a plain string that needs no translation. It may contain untrusted znode names and values.
 */
const LocalizedText = v.union([v.string(), v.object({ en: v.string(), zh: v.string() })]);
export type LocalizedText = v.InferOutput<typeof LocalizedText>;

const DetectedProduct = v.object({
  lens: v.string(),
  name: v.string(),
  root: NodePathSchema,
  /** Whether a znode's value confirms the product. False if only the znode names match. */
  certain: v.boolean(),
  /** A short summary of what was read while the product was being detected. */
  brief: LocalizedText,
  /** Whether every ensemble has this product, in which case the UI does not list it above the tree. */
  ordinary: v.boolean(),
});
export type DetectedProduct = v.InferOutput<typeof DetectedProduct>;

const ReplicaSyncState = v.picklist(['leader', 'inSync', 'behind', 'gone', 'unknown']);
export type ReplicaSyncState = v.InferOutput<typeof ReplicaSyncState>;

/** A cell of a lens table. Null means unknown or not applicable. */
const LensCell = v.union([
  v.null(),
  v.number(),
  LocalizedText,
  v.object({ text: LocalizedText, tone: v.picklist(['wrong', 'risky', 'leads']) }),
  v.object({ copies: v.array(v.object({ name: v.string(), state: ReplicaSyncState })) }),
]);
export type LensCell = v.InferOutput<typeof LensCell>;

/**
 * A column of a lens table. A `bar` column draws each number relative to the largest, and a `span` column holds
 * durations in ms.
 */
const LensColumn = v.object({
  key: v.string(),
  label: LocalizedText,
  kind: v.picklist(['text', 'mono', 'number', 'bar', 'bytes', 'span', 'copies']),
});
export type LensColumn = v.InferOutput<typeof LensColumn>;

/** The name and value of each field in a znode's data, with secrets masked. */
const FieldListSchema = v.array(v.tuple([v.string(), v.string()]));

const LensRow = v.object({
  path: v.nullable(NodePathSchema),
  /** The session that owns the row's znode, if it is ephemeral. */
  session: v.nullable(Int64Schema),
  cells: v.array(LensCell),
  /** The keys of the table's subsets that contain this row. */
  subsets: v.array(v.string()),
  fields: FieldListSchema,
});
export type LensRow = v.InferOutput<typeof LensRow>;

const LensTable = v.object({
  key: v.string(),
  title: LocalizedText,
  columns: v.array(LensColumn),
  /** The non-empty subsets of rows, most severe first. */
  subsets: v.array(v.object({ key: v.string(), label: LocalizedText, count: CountSchema })),
  rows: v.array(LensRow),
});
export type LensTable = v.InferOutput<typeof LensTable>;

const LensFinding = v.object({
  ...v.pick(Finding, ['code', 'tone', 'confidence', 'paths']).entries,
  title: LocalizedText,
  text: LocalizedText,
  session: v.nullable(Int64Schema),
  /** The steps that fix the problem with the product's own tools. Zooscope never runs them. */
  steps: v.array(v.object({ text: LocalizedText, command: v.nullable(v.string()), destructive: v.boolean() })),
});
export type LensFinding = v.InferOutput<typeof LensFinding>;

const LensAnswer = v.object({ question: LocalizedText, answer: LocalizedText, path: v.nullable(NodePathSchema) });
export type LensAnswer = v.InferOutput<typeof LensAnswer>;

const LensReport = v.object({
  product: DetectedProduct,
  headline: LocalizedText,
  /** The findings, most severe first. */
  findings: v.array(LensFinding),
  answers: v.array(LensAnswer),
  tables: v.array(LensTable),
  requests: CountSchema,
  /** A lower bound on the number of requests that were skipped because the request budget ran out. */
  unread: CountSchema,
  /** Whether the lens could read everything that it needed. */
  whole: v.boolean(),
  /** The time of the state that was read, in Unix ms. Ages are relative to this time. */
  atMs: v.number(),
});
export type LensReport = v.InferOutput<typeof LensReport>;

const NodeExplanation = v.object({
  product: DetectedProduct,
  text: LocalizedText,
  fields: FieldListSchema,
  secret: v.boolean(),
});
export type NodeExplanation = v.InferOutput<typeof NodeExplanation>;

const ProductSearchResult = v.object({
  products: v.array(DetectedProduct),
  /** Whether the search is incomplete, because the request budget ran out or some znodes were unreadable. */
  more: v.boolean(),
  requests: CountSchema,
  /**
   * The user's custom lenses: their folder, the names of the loaded lenses, and the errors of the files that failed to
   * load.
   */
  own: v.object({
    folder: v.string(),
    names: v.array(v.string()),
    problems: v.array(v.object({ file: v.string(), problem: v.string() })),
  }),
});
export type ProductSearchResult = v.InferOutput<typeof ProductSearchResult>;

export const lensesCommands = {
  /**
   * Searches for products at their usual paths, or breadth-first below `below` if it is set. Both searches have a
   * request budget.
   */
  'lenses.find': defineCommand(
    'read',
    v.object({ ...ConnectionRefSchema.entries, below: v.nullable(NodePathSchema) }),
    ProductSearchResult,
  ),
  /**
   * Reads a product's report, or returns null if the product is not at `root`. `all` raises the request budget. Emits
   * `lenses.progress` and can be cancelled.
   */
  'lenses.read': defineCommand(
    'read',
    v.object({ ...ConnectionRefSchema.entries, lens: v.string(), root: NodePathSchema, all: v.boolean() }),
    v.nullable(LensReport),
  ),
  /**
   * Explains a znode's role in its product. If the path is outside the `known` products, znodes are read only if a name
   * in the path suggests a product.
   */
  'lenses.explain': defineCommand(
    'read',
    v.object({ ...ConnectionRefSchema.entries, path: NodePathSchema, known: v.array(DetectedProduct) }),
    v.nullable(NodeExplanation),
  ),
};

export const lensesEvents = {
  'lenses.progress': v.object({
    ...ConnectionRefSchema.entries,
    lens: v.string(),
    root: NodePathSchema,
    requests: CountSchema,
  }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof lensesCommands> {}
  interface Events extends Readonly<typeof lensesEvents> {}
}
