/** Answers the calls of `src/core/model/session-socket.ts`. */

import { UsageError } from '#core/model/errors.ts';
import {
  decodeSocketMessage,
  encodeSocketMessage,
  SESSION_SOCKET_VERSION,
  type ServerSessionState,
  type SessionSocketCalls,
} from '#core/model/session-socket.ts';
import { readEventPage } from './read-events.ts';
import type { SessionRecorder, SessionRecording } from './session-recorder.ts';

const MAX_LISTED_WATCHES = 10_000;

/**
 * Returns the reply to one request.
 *
 * @throws Error if the request is malformed or has another version.
 */
export function answerSessionSocketRequest(recorder: SessionRecorder, line: string): string {
  const { version, call, params } = decodeSocketMessage(line) as { version: number; call: string; params: never };
  const calls = createCalls(recorder);
  if (version !== SESSION_SOCKET_VERSION || !Object.hasOwn(calls, call))
    throw new UsageError('Unsupported', 'unsupported request');
  return encodeSocketMessage(calls[call as keyof SessionSocketCalls](params));
}

function createCalls(recorder: SessionRecorder): SessionSocketCalls {
  const { sessions, control } = recorder;
  const toState = ({ session, createdAtMs, connection, requests, failures, end }: SessionRecording) =>
    ({
      session,
      createdAtMs,
      connection,
      requests,
      failures,
      end: end && {
        atMs: end.atMs,
        reason: end.reason,
        zxid: end.zxid,
        ephemerals: end.ephemerals,
        omitted: end.omitted,
      },
      canExpire: end === null && control?.canExpire(session) === true,
    }) satisfies ServerSessionState;

  return {
    sessions({ session }) {
      const selected = session === null ? [...sessions.values()] : [sessions.get(session)];
      return { isServing: control !== null, sessions: selected.filter((each) => each !== undefined).map(toState) };
    },
    events: (params) => readEventPage(recorder, params),
    watches(params) {
      const watches = [];
      let omitted = 0;
      for (const watch of control?.listWatches(params) ?? []) {
        if (watches.length < MAX_LISTED_WATCHES) watches.push(watch);
        else omitted++;
      }
      return { watches, omitted };
    },
    expire({ session }) {
      const recording = sessions.get(session);
      if (recording?.end !== null) return { isStarted: false };
      recording.forcedAtMs = recorder.nowMs();
      if (control?.canExpire(session) !== true) return { isStarted: false };
      control.expire(session);
      return { isStarted: true };
    },
    disconnect: ({ session }) => ({ wasConnected: control?.disconnect(session) === true }),
  };
}
