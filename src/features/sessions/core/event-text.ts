/** Formats the events of a session's timeline as English text, for `zooscope sessions --follow` and the clipboard. */

import { formatCount, formatExactDuration } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import {
  isFailedOperation,
  isFailedRequest,
  type DisconnectReason,
  type GapReason,
  type RecordedOperation,
  type RecordedRequest,
  type SessionEnd,
  type SessionEndReason,
  type SessionEvent,
  type SessionWatch,
  type WatchKind,
} from '#core/model/session-timeline.ts';
import { formatHexId } from '#core/model/zxid.ts';

const WATCH_NAMES: Record<WatchKind, string> = {
  data: 'data watch',
  exists: 'existence watch',
  children: 'child watch',
  persistent: 'persistent watch',
  persistentRecursive: 'persistent recursive watch',
};

const DISCONNECT_TEXTS: Record<DisconnectReason, string> = {
  client: 'the client or the network closed the connection',
  forced: 'on request',
  idle: 'the client sent nothing within its session timeout',
  notServing: 'the server stopped serving',
  replaced: 'the client opened another connection',
  server: 'the server closed the connection',
  killed: 'the server was killed',
};

const END_TEXTS: Record<SessionEndReason, string> = {
  closed: 'session closed by its client',
  expired: 'session expired',
  forced: 'session expired on request',
  unknown: 'session ended',
};

const GAP_TEXTS: Record<GapReason, string> = {
  evicted: 'the server has dropped older events',
  serverDown: 'the server was killed or does not respond, so its last events may be missing',
  serverRestarted: 'the server has restarted, so its earlier events may be missing',
};

/** Returns one line, and one more for each operation, watch or ephemeral znode. A `!` marks a failure. */
export function formatSessionEvent(
  event: SessionEvent,
  showsSession: boolean,
  formatTime: (ms: number) => string,
): string {
  const session = event.session === null ? 'all sessions' : formatHexId(event.session);
  const time = formatTime(event.atMs);
  const prefix = [time, ...(showsSession ? [session.padEnd(17)] : []), `server ${event.server}`].join('  ');
  const [summary, ...details] = describeEvent(event);
  return [
    `${prefix} ${isFailedRequest(event) ? '!' : ' '} ${summary}`,
    ...details.map((detail) => `${' '.repeat(prefix.length)} ${detail}`),
  ].join('\n');
}

export const describeWatch = ({ kind, path }: SessionWatch): string =>
  `${WATCH_NAMES[kind]} on ${escapeForDisplay(path)}`;

const toDetail = (text: string, isFailure = false): string => `${isFailure ? '!' : ' '}   ${text}`;
const describeOmitted = (count = 0): string[] => (count === 0 ? [] : [toDetail(`(and ${formatCount(count)} more)`)]);

function describeEvent(event: SessionEvent): [summary: string, ...details: string[]] {
  switch (event.kind) {
    case 'request':
      return describeRequest(event);
    case 'watchFired': {
      const fired = `watch fired: ${event.type} ${escapeForDisplay(event.path)}`;
      return [event.isDenied === true ? `${fired} (not sent, because the client may not read the znode)` : fired];
    }
    case 'connected': {
      const timeout = formatExactDuration(event.timeoutMs);
      return [`${event.isReconnect ? 'reconnected' : 'connected'} from ${event.address}, session timeout ${timeout}`];
    }
    case 'disconnected':
      return [`disconnected: ${DISCONNECT_TEXTS[event.reason]}`];
    case 'rejected':
      return [`reconnect from ${event.address} rejected: SessionExpired`];
    case 'ended':
      return describeSessionEnd(event);
    case 'gap':
      return [`gap: ${GAP_TEXTS[event.reason]}`];
  }
}

function describeRequest(request: RecordedRequest): [string, ...string[]] {
  const { operations = [], watches = [], omitted, isReplyLost } = request;
  return [
    `${describeOperation(request)}${isReplyLost === true ? ' (the reply was lost with the connection)' : ''}`,
    ...operations.map((operation) => toDetail(describeOperation(operation), isFailedOperation(operation))),
    ...watches.map((watch) => toDetail(describeWatch(watch))),
    ...describeOmitted(omitted),
  ];
}

function describeOperation({ op, path, error, watch, mode, version }: RecordedOperation): string {
  const notes = [
    ...(mode === undefined || mode === 'PERSISTENT' ? [] : [mode]),
    ...(version === undefined ? [] : [`if version ${version}`]),
    ...(watch === undefined ? [] : [`${WATCH_NAMES[watch]} set`]),
  ];
  const target = path === undefined ? op : `${op} ${escapeForDisplay(path)}`;
  const outcome = error === undefined ? target : `${target}: ${error}`;
  return notes.length === 0 ? outcome : `${outcome} (${notes.join(', ')})`;
}

function describeSessionEnd({ reason, ephemerals, omitted }: SessionEnd): [string, ...string[]] {
  return [
    END_TEXTS[reason],
    ...ephemerals.map((path) => toDetail(`deleted ephemeral znode ${escapeForDisplay(path)}`)),
    ...describeOmitted(omitted),
  ];
}
