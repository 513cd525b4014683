/** Answers the calls of `src/core/model/session-socket.ts`. */

import type { ConnectionSpan, ServerHistory } from '#core/model/connection-history.ts';
import { UsageError } from '#core/model/errors.ts';
import {
  decodeSocketMessage,
  encodeSocketMessage,
  SESSION_SOCKET_VERSION,
  type ServerSessionState,
  type SessionSocketCalls,
} from '#core/model/session-socket.ts';
import { findEndedSessionsByPath, readEventPage } from './read-events.ts';
import type { SessionRecorder } from './session-recorder.ts';
import type { SessionRecording } from './session-recording.ts';
import { MAX_LISTED_WATCHES } from './watch-lists.ts';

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

const toEnd = ({ end }: SessionRecording): ServerSessionState['end'] =>
  end && { atMs: end.atMs, reason: end.reason, zxid: end.zxid, ephemerals: end.ephemerals, omitted: end.omitted };

function readHistory(recorder: SessionRecorder, detailed: ReadonlySet<bigint>): ServerHistory {
  // This may be the first sign that a pause has ended.
  recorder.nowMs();
  const { outages } = recorder.outageLog;
  const listSpans = ({ session, spans, live }: SessionRecording): ConnectionSpan[] =>
    spans.map((span) => {
      if (!detailed.has(session)) return { ...span, watches: null, spentPaths: null };
      return span === live?.span ? { ...span, ...live.readLists() } : span;
    });
  return {
    isServing: recorder.control !== null,
    outages,
    sessions: Array.from(recorder.sessions.values(), (recording) => ({
      session: recording.session,
      isZooscope: recording.isZooscope,
      end: toEnd(recording),
      spans: listSpans(recording),
    })),
    forgottenUntilMs: recorder.state.forgottenUntilMs,
  };
}

function createCalls(recorder: SessionRecorder): SessionSocketCalls {
  const { sessions, control } = recorder;
  const toState = (recording: SessionRecording): ServerSessionState => {
    const { session, isZooscope, createdAtMs, connection, requests, failures, end } = recording;
    const canExpire = end === null && control?.canExpire(session) === true;
    return { session, isZooscope, createdAtMs, connection, requests, failures, end: toEnd(recording), canExpire };
  };

  return {
    sessions({ session }) {
      const selected = session === null ? [...sessions.values()] : [sessions.get(session)];
      return { isServing: control !== null, sessions: selected.filter((each) => each !== undefined).map(toState) };
    },
    events: (params) => readEventPage(recorder, params),
    history: ({ detailed }) => readHistory(recorder, new Set(detailed.map(({ session }) => session))),
    findEnded: ({ text }) => ({ sessions: findEndedSessionsByPath(recorder, text).map((session) => ({ session })) }),
    prepareForSignal() {
      recorder.observer?.prepareForSignal();
      return {};
    },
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
