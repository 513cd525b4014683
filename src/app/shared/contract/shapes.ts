/** Defines the schemas of the values that many commands and events share. */

import * as v from 'valibot';
import { dropAuthId } from '#core/model/acl.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { describeInvalidCreatePath, describeInvalidPath } from '#core/model/znode-path.ts';

/**
 * A 64-bit value such as a zxid or session ID. Both transports preserve bigint values: Electron IPC, and MessagePack
 * over the WebSocket.
 */
export const Int64Schema = v.bigint();

export const BytesSchema = v.instance(Uint8Array);

/** A znode's data. ZooKeeper distinguishes null data from empty data. */
export const NodeDataSchema = v.nullable(BytesSchema);

export const NodePathSchema = v.pipe(
  v.string(),
  v.check((path) => describeInvalidPath(path) === null, 'invalid znode path'),
);

/**
 * The path of a znode to create. A sequential znode's path may end in a slash, because the server appends the sequence
 * number.
 */
export const CreatePathSchema = v.pipe(
  v.string(),
  v.check(
    (path) => describeInvalidPath(path) === null || describeInvalidCreatePath(path, true) === null,
    'invalid znode path',
  ),
);

export const CountSchema = v.pipe(v.number(), v.integer(), v.minValue(0));
export const NodeVersionSchema = v.pipe(v.number(), v.integer(), v.minValue(-1));

export const StatSchema = v.object({
  czxid: Int64Schema,
  mzxid: Int64Schema,
  ctime: Int64Schema,
  mtime: Int64Schema,
  version: v.number(),
  cversion: v.number(),
  aversion: v.number(),
  ephemeralOwner: Int64Schema,
  dataLength: v.number(),
  numChildren: v.number(),
  pzxid: Int64Schema,
});

export const AclSchema = v.pipe(
  v.object({
    perms: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(31)),
    id: v.object({ scheme: v.string(), id: v.string() }),
  }),
  v.transform(dropAuthId),
);

/** The server, zxid and time at which a value was read. */
export const ReadServerZxidAndTime = v.object({
  server: v.string(),
  zxid: Int64Schema,
  /** The time of the read, in Unix ms. */
  atMs: v.number(),
});
export type ReadServerZxidAndTime = v.InferOutput<typeof ReadServerZxidAndTime>;

/** Identifies an open connection. */
export const ConnectionRefSchema = v.object({ connectionId: v.string() });

/** The layer in which a failure occurred. The layers are listed in the order in which a request passes through them. */
export const FailureLayer = v.picklist([
  'tunnel',
  'kubernetes',
  'proxy',
  'name',
  'socket',
  'tls',
  'session',
  'auth',
  'permission',
  'node',
  'request',
  'app',
]);
export type FailureLayer = v.InferOutput<typeof FailureLayer>;

/** A message that the UI can translate. A field `NAMEKeyed` of this type accompanies the English text in `NAME`. */
export const KeyedMessageSchema: v.GenericSchema<KeyedMessage> = v.object({
  key: v.string(),
  params: v.record(v.string(), v.union([v.string(), v.number(), v.lazy(() => KeyedMessageSchema)])),
  text: v.string(),
});

export const LanguageTagSchema = v.pipe(v.string(), v.regex(/^[a-z]{2,3}(?:-[A-Z][a-z]{3})?(?:-(?:[A-Z]{2}|\d{3}))?$/));

export const TranslationSchema = v.object({ language: LanguageTagSchema, templates: v.record(v.string(), v.string()) });

/** An error, serialized with all its details for the UI. */
export const FailureSchema = v.object({
  /** The error's category, `denied` for a call that the dispatcher rejected, or `bug`. */
  kind: v.picklist(['server', 'usage', 'transient', 'cancelled', 'denied', 'bug']),
  /** The error code, such as NoNode, BadVersion, ConnectionLoss, ReadOnlyConnection or InvalidParams. */
  code: v.string(),
  message: v.string(),
  messageKeyed: v.optional(KeyedMessageSchema),
  layer: FailureLayer,
  /** The key of a UI message (`hint.<name>`) that suggests what to try next, or null. */
  hint: v.nullable(v.string()),
  path: v.nullable(v.string()),
  retrySafe: v.boolean(),
  /** Why an ACL has denied a write. It is shown instead of the hint. */
  denial: v.optional(v.object({ text: KeyedMessageSchema, schemes: v.array(v.string()) })),
  /**
   * The translatable form of `message`: the key of a UI message (`reason.<name>`) and its parameters. Most failures
   * have none.
   */
  reason: v.optional(v.object({ key: v.string(), params: v.record(v.string(), v.union([v.string(), v.number()])) })),
});
export type Failure = v.InferOutput<typeof FailureSchema>;
