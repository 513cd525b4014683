/**
 * Defines subscriptions to znode state. A read call that has the `subscription` parameter becomes a subscription: the
 * backend records which znodes the call has read, and emits an event when one of them changes. The UI then repeats the
 * call.
 */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { NodeDataSchema, NodePathSchema, ReadServerZxidAndTime, StatSchema } from '../../shared/contract/shapes.ts';

export const SubscriptionParam = v.optional(
  v.object({
    /** Chosen by the UI. Only one call with this ID may run at a time. */
    id: v.string(),
    /** Whether to read every znode again. Otherwise a repeated call reads only the znodes that have changed. */
    readsAll: v.boolean(),
    /** Whether the user did not ask for these reads. The call then waits for the budget, or fails with ReadWithheld. */
    isAutomatic: v.optional(v.boolean()),
    /** The znodes that the view has just written. They are read again, because no watch may have reported the write. */
    writtenPaths: v.optional(v.array(v.string())),
  }),
);
export type SubscriptionParam = v.InferOutput<typeof SubscriptionParam>;

export const MAX_READ_AHEAD_PATHS = 100;

export const CachedValue = v.object({
  path: NodePathSchema,
  data: NodeDataSchema,
  stat: StatSchema,
  read: ReadServerZxidAndTime,
});
export type CachedValue = v.InferOutput<typeof CachedValue>;

export const subscriptionCommands = {
  /**
   * Reads the small values of subscribed znodes, and emits them as `subscriptions.values`. `isLikely` means that the user
   * is about to open one of them. The znodes then need no subscription, and can be larger. A file is ignored.
   */
  'subscriptions.readAhead': defineCommand(
    'read',
    v.object({
      connectionId: v.string(),
      paths: v.pipe(v.array(NodePathSchema), v.maxLength(MAX_READ_AHEAD_PATHS)),
      isLikely: v.boolean(),
    }),
    v.null(),
  ),
  /** Ends a subscription, with its watches and polls. An unknown subscription or connection is ignored. */
  'subscriptions.end': defineCommand('read', v.object({ connectionId: v.string(), id: v.string() }), v.null()),
};

const OutdatedCause = v.picklist(['change', 'ownWrite', 'session']);
/** `session` stands for a reconnect, new credentials or a lost watch. */
export type OutdatedCause = v.InferOutput<typeof OutdatedCause>;

const PollingState = v.picklist(['timely', 'delayed', 'stalled']);
/** `delayed` means that there are too many znodes to poll in time, and `stalled` that the server does not reply. */
export type PollingState = v.InferOutput<typeof PollingState>;

export const subscriptionEvents = {
  /** Emitted when the state changes. A subscription starts as `timely`. */
  'subscriptions.polling': v.object({ id: v.string(), state: PollingState }),
  /** The result of the subscription's latest call, which may not have arrived yet, is outdated. */
  'subscriptions.outdated': v.object({ id: v.string(), cause: OutdatedCause }),
  /** Values for the UI's cache, which were polled or read ahead. */
  'subscriptions.values': v.object({ connectionId: v.string(), values: v.array(CachedValue) }),
  /** The cached values of a subtree must be dropped, because of a write by the app or a change of the session. */
  'subscriptions.invalidated': v.object({
    connectionId: v.string(),
    root: v.string(),
    /** Set if the session has other credentials now, so that it may see other znodes. */
    isNewIdentity: v.optional(v.literal(true)),
  }),
};
