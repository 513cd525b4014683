/**
 * Defines the calls for lenses, which interpret the znodes of products such as Kafka. Each lens supplies its own
 * English and Chinese text.
 */

import * as v from 'valibot';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { Finding } from '../../app/shared/contract/finding.ts';
import {
  ConnectionRefSchema,
  CountSchema,
  Int64Schema,
  KeyedMessageSchema,
  NodePathSchema,
} from '../../app/shared/contract/shapes.ts';
import { SubscriptionParam } from '../../app/subscriptions/contract/subscriptions.ts';

/**
 * A keyed message, or a plain string that needs no translation. It may contain untrusted znode names and values.
 */
const LocalizedText = v.union([
  v.string(),
  v.intersect([
    KeyedMessageSchema,
    v.object({
      /** The translated templates of a custom lens, by language without region. */
      translations: v.optional(v.record(v.string(), v.string())),
    }),
  ]),
]);
export type LocalizedText = v.InferOutput<typeof LocalizedText>;

const DetectedProduct = v.object({
  lens: v.string(),
  name: v.string(),
  root: NodePathSchema,
  /** Whether a znode's value confirms the product. False if only the znode names match. */
  certain: v.boolean(),
  /** A short summary of what was read while the product was being detected. */
  brief: LocalizedText,
  /**
   * True if this product is present in every ensemble. The UI then leaves it out of the list of detected products above
   * the tree.
   */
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
  v.object({ text: LocalizedText, highlight: v.picklist(['error', 'warning', 'leader']) }),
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
  /** The keys of the row groups (`LensTable.subsets`) to which this row belongs. */
  subsets: v.array(v.string()),
  fields: FieldListSchema,
});
export type LensRow = v.InferOutput<typeof LensRow>;

const LensTable = v.object({
  key: v.string(),
  title: LocalizedText,
  columns: v.array(LensColumn),
  /**
   * Named groups of rows, such as the rows with a particular problem. Empty groups are omitted, and the most severe
   * group comes first.
   */
  subsets: v.array(v.object({ key: v.string(), label: LocalizedText, count: CountSchema })),
  rows: v.array(LensRow),
});
export type LensTable = v.InferOutput<typeof LensTable>;

const LensFinding = v.object({
  ...v.pick(Finding, ['code', 'severity', 'confidence', 'paths']).entries,
  title: LocalizedText,
  text: LocalizedText,
  session: v.nullable(Int64Schema),
  /** The steps that fix the problem with the product's own tools. Zooscope never runs them. */
  steps: v.array(v.object({ text: LocalizedText, command: v.nullable(v.string()), destructive: v.boolean() })),
});
export type LensFinding = v.InferOutput<typeof LensFinding>;

const LensQuestionAndAnswer = v.object({
  question: LocalizedText,
  answer: LocalizedText,
  path: v.nullable(NodePathSchema),
});
export type LensQuestionAndAnswer = v.InferOutput<typeof LensQuestionAndAnswer>;

export const MAX_DECISIVE_ZNODES = 40;
export const LENS_SAMPLE_REQUESTS = 300;

/**
 * A znode that identifies a product or shows which of its processes run, such as Kafka's list of brokers. `revision`
 * changes when the znode or one of its children is created or deleted.
 */
const DecisiveZnode = v.object({ path: NodePathSchema, revision: v.string() });
export type DecisiveZnode = v.InferOutput<typeof DecisiveZnode>;

const LensReport = v.object({
  product: DetectedProduct,
  headline: LocalizedText,
  /** The findings, most severe first. */
  findings: v.array(LensFinding),
  answers: v.array(LensQuestionAndAnswer),
  tables: v.array(LensTable),
  requests: CountSchema,
  /** The requests that count against the limit. A value and the stat that gives its size count as one. */
  reads: CountSchema,
  /** The number of znodes that were not read because of a limit. The real number may be higher. */
  unread: CountSchema,
  /** Whether the lens could read everything that it needed. */
  whole: v.boolean(),
  /** The limits and missing permissions that have cut the report short. */
  incomplete: IncompleteSchema,
  decisive: v.array(DecisiveZnode),
  /** The point in time that the report describes, in Unix ms. All ages in the report are relative to this time. */
  atMs: v.number(),
});
export type LensReport = v.InferOutput<typeof LensReport>;

/** Why a report is not read without the user's consent, and what it would cost. */
const WithheldReport = v.object({
  /** Zero if unknown. */
  bytes: CountSchema,
  isLowerBound: v.boolean(),
  /** Set while the report is paused, because this server was lost during large reads. */
  lostServer: v.nullable(v.string()),
  /** When to ask again, or null if the report is too large. */
  retryAfterMs: v.nullable(v.number()),
});
export type WithheldReport = v.InferOutput<typeof WithheldReport>;

const LensReadOutcome = v.object({
  /** Null if the product is not found. For a withheld report, it is absent or covers only the first levels. */
  report: v.optional(v.nullable(LensReport)),
  /** After a read with consent, it is set if another read would need consent again. */
  withheld: v.nullable(WithheldReport),
  /** Whether the report has too many bytes for a subscription. */
  isLarge: v.optional(v.boolean()),
});
export type LensReadOutcome = v.InferOutput<typeof LensReadOutcome>;

const ZnodeExplanation = v.object({
  product: DetectedProduct,
  text: LocalizedText,
  fields: FieldListSchema,
  secret: v.boolean(),
  /** Why the value was not read for `fields`. */
  incomplete: v.optional(IncompleteSchema),
});
export type ZnodeExplanation = v.InferOutput<typeof ZnodeExplanation>;

const ProductDetectionResult = v.object({
  products: v.array(DetectedProduct),
  incomplete: IncompleteSchema,
  requests: CountSchema,
  /**
   * The user's custom lenses: their folder, the names of the loaded lenses, and the errors of the files that failed to
   * load.
   */
  own: v.object({
    folder: v.string(),
    names: v.array(v.string()),
    problems: v.array(
      v.object({ file: v.string(), problem: v.string(), problemKeyed: v.optional(KeyedMessageSchema) }),
    ),
  }),
});
export type ProductDetectionResult = v.InferOutput<typeof ProductDetectionResult>;

export const lensesCommands = {
  /**
   * Searches for products that use ZooKeeper, such as Kafka. If `below` is null, only their usual paths are checked.
   * Otherwise the subtree at `below` is searched breadth-first. In both cases, the number of requests is limited.
   */
  'lenses.find': defineCommand(
    'read',
    v.object({ ...ConnectionRefSchema.entries, below: v.nullable(NodePathSchema) }),
    ProductDetectionResult,
  ),
  /**
   * Reads the znodes of one product, such as Kafka, and returns its report. `all` is the user's consent to one read
   * with higher limits, outside the budget for automatic reads. The call emits `lenses.progress` events and can be
   * cancelled. `sessionsMaxAgeMs` is how old the servers' lists of their clients may be.
   *
   * @throws KeeperError NoAuth if the session may not read the znodes that identify the product.
   */
  'lenses.read': defineCommand(
    'read',
    v.object({
      ...ConnectionRefSchema.entries,
      lens: v.string(),
      root: NodePathSchema,
      all: v.boolean(),
      /** Whether no click has caused this read, so that it keeps to the budget. Otherwise it is a Refresh. */
      isPaced: v.optional(v.boolean()),
      sessionsMaxAgeMs: v.optional(v.number()),
      subscription: SubscriptionParam,
    }),
    LensReadOutcome,
  ),
  /** Reads the decisive znodes of a product, and a sample of the others. Returns null if those do not identify it. */
  'lenses.readSample': defineCommand(
    'read',
    v.object({ ...ConnectionRefSchema.entries, lens: v.string(), root: NodePathSchema, sessionsMaxAgeMs: v.number() }),
    v.nullable(LensReport),
  ),
  /** Returns the patterns of the znodes that hold secrets, by lens ID and relative to a product's root. */
  'lenses.listSecretPatterns': defineCommand('read', v.object({}), v.record(v.string(), v.array(v.string()))),
  /** Returns the current revisions of a report's decisive znodes. */
  'lenses.readRevisions': defineCommand(
    'read',
    v.object({
      ...ConnectionRefSchema.entries,
      paths: v.pipe(v.array(NodePathSchema), v.maxLength(MAX_DECISIVE_ZNODES)),
      subscription: SubscriptionParam,
    }),
    v.array(DecisiveZnode),
  ),
  /**
   * Explains what a product, such as Kafka, uses a znode for. `known` lists the products that were already detected. If
   * the path belongs to none of them, the call reads znodes only if the path is typical of some product.
   */
  'lenses.explain': defineCommand(
    'read',
    v.object({ ...ConnectionRefSchema.entries, path: NodePathSchema, known: v.array(DetectedProduct) }),
    v.nullable(ZnodeExplanation),
  ),
};

export const lensesEvents = {
  'lenses.progress': v.object({
    ...ConnectionRefSchema.entries,
    lens: v.string(),
    root: NodePathSchema,
    requests: CountSchema,
    /** What has been read. With consent, it includes the protocol's overhead, as the offered size does. */
    bytes: CountSchema,
    /** Whether the read has had to wait for the budget. */
    isSlowed: v.boolean(),
    /** The product with its current summary, which is known long before the report of a large one. */
    product: v.nullable(DetectedProduct),
  }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof lensesCommands> {}
  interface Events extends Readonly<typeof lensesEvents> {}
}
