/**
 * Defines the calls that read what the servers of a local ensemble have recorded about their clients, and that disturb a
 * session. They use the servers' private sockets, so they send nothing over the connection. Paths are as the servers see
 * them, with any chroot.
 */

import * as v from 'valibot';
import { defineCommand } from '#app/shared/contract/define.ts';
import { ConnectionRefSchema, CountSchema, Int64Schema, NodePathSchema } from '#app/shared/contract/shapes.ts';
import { WATCH_KINDS, type RecordedSession, type SessionEvent } from '#core/model/session-timeline.ts';
import type { Failover } from '#core/model/failover.ts';

/** `who` is a name that was seen or inferred while the session was alive. It is set only after the session's end. */
export type NamedRecordedSession = RecordedSession & { readonly who: string | null };

const SessionSchema = v.custom<NamedRecordedSession>((value) => v.is(v.object({ session: Int64Schema }), value));
const EventSchema = v.custom<SessionEvent>((value) => v.is(v.object({ kind: v.string() }), value));
const FailoverSchema = v.custom<Failover>((value) => v.is(v.object({ id: v.string() }), value));
const SessionRefSchema = v.object({ connectionId: v.string(), session: Int64Schema });

const RecordingSchema = v.object({
  /** The live and the recently ended sessions, oldest first. */
  sessions: v.array(SessionSchema),
  /** The IDs of the servers that may have more than the result shows. A stopped one has not. */
  downServers: v.array(CountSchema),
  /** The chroot of the connection, or an empty string. */
  chroot: v.string(),
});
export type SessionRecording = v.InferOutput<typeof RecordingSchema>;

const WatchListSchema = v.object({
  watches: v.array(
    v.object({ session: Int64Schema, server: CountSchema, kind: v.picklist(WATCH_KINDS), path: v.string() }),
  ),
  omitted: CountSchema,
  downServers: v.array(CountSchema),
});
export type CurrentWatchList = v.InferOutput<typeof WatchListSchema>;
export type CurrentWatch = CurrentWatchList['watches'][number];

export const recordingCommands = {
  /** Returns null unless the connection is to a local ensemble on the embedded engine. */
  'sessions.recording': defineCommand('read', ConnectionRefSchema, v.nullable(RecordingSchema)),
  /** Returns the events after `cursor`, or the oldest retained ones. With `hasMore`, the next call need not wait. */
  'sessions.timeline': defineCommand(
    'read',
    v.object({ ...SessionRefSchema.entries, cursor: v.nullable(v.string()) }),
    v.object({ events: v.array(EventSchema), cursor: v.string(), hasMore: v.boolean() }),
  ),
  /** Returns the reports of the recent failovers, the latest first, or null where `sessions.recording` does. */
  'sessions.failovers': defineCommand('read', ConnectionRefSchema, v.nullable(v.array(FailoverSchema))),
  /** Returns the ended sessions that have used a path that contains the text. */
  'sessions.findEnded': defineCommand(
    'read',
    v.object({ connectionId: v.string(), text: v.pipe(v.string(), v.maxLength(4_096)) }),
    v.array(Int64Schema),
  ),
  'sessions.currentWatches': defineCommand('read', SessionRefSchema, WatchListSchema),
  /** Includes the recursive watches of the znode's ancestors. Returns null where `sessions.recording` does. */
  'sessions.znodeWatches': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema }),
    v.nullable(WatchListSchema),
  ),
  /** Expires a session, and resolves when its ephemeral znodes are gone. */
  'sessions.expire': defineCommand('write', SessionRefSchema, v.null()),
  /** Closes the connection of a session, which stays alive. */
  'sessions.disconnect': defineCommand('write', SessionRefSchema, v.null()),
};
