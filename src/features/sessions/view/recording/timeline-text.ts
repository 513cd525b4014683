/** Describes the rows of a session's timeline. */

import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import {
  isFailedOperation,
  isFailedRequest,
  type RecordedOperation,
  type RecordedRequest,
  type SessionEvent,
  type WatchKind,
} from '#core/model/session-timeline.ts';
import type { TimelineRow } from './timeline-rows.ts';

export interface RowText {
  /** The operation, or the kind of event. */
  readonly name: string;
  readonly path?: string | undefined;
  /** A sentence that takes the place of the path and all the following columns. */
  readonly message?: string;
  readonly result?: string;
  /** The watch that was set. */
  readonly watch?: string | undefined;
  readonly detail?: string;
  readonly style?: 'failed' | 'fired' | 'connection' | 'gap' | undefined;
}

const describeWatch = (kind: WatchKind): string => useText().t(`sessions.recording.watchSet.${kind}`);

function describeOperation(operation: RecordedOperation): RowText {
  const { t } = useText();
  const { op, path, error, watch, mode, version } = operation;
  const details = [
    mode === 'PERSISTENT' ? undefined : mode,
    version === undefined ? undefined : t('sessions.recording.version', { n: String(version) }),
  ];
  return {
    name: op,
    path,
    result: error ?? t('sessions.recording.ok'),
    watch: watch && describeWatch(watch),
    detail: details.filter(Boolean).join(t('common.list')),
    style: isFailedOperation(operation) ? 'failed' : undefined,
  };
}

function describeRequest(request: RecordedRequest): RowText {
  const text = describeOperation(request);
  return {
    ...text,
    // The reply to a failed multi has no error of its own.
    ...(isFailedRequest(request) && {
      style: 'failed',
      result: request.error ?? request.operations?.find(isFailedOperation)?.error ?? '',
    }),
    ...(request.isReplyLost && { detail: useText().t('sessions.recording.replyLost') }),
  };
}

function describeConnect(event: Extract<SessionEvent, { kind: 'connected' }>, isMove: boolean): RowText {
  const { t } = useText();
  const { server, address, timeoutMs, isReconnect } = event;
  const kind = isReconnect ? 'reconnected' : 'connected';
  return {
    name: t(`sessions.recording.events.${isMove ? 'moved' : kind}`),
    message: t('sessions.recording.connectedTo', { server, address, timeout: useFormat().duration(timeoutMs) }),
    style: 'connection',
  };
}

function describeEvent(event: SessionEvent, isMove: boolean): RowText {
  const { t } = useText();
  if (event.kind === 'request') return describeRequest(event);
  if (event.kind === 'connected') return describeConnect(event, isMove);

  const name = t(`sessions.recording.events.${event.kind}`);
  switch (event.kind) {
    case 'watchFired':
      return event.isDenied
        ? { name, path: event.path, result: event.type, detail: t('sessions.recording.denied'), style: 'failed' }
        : { name, path: event.path, result: event.type, style: 'fired' };
    case 'disconnected':
      return { name, message: t(`sessions.recording.disconnects.${event.reason}`), style: 'connection' };
    case 'rejected':
      return { name, message: t('sessions.recording.rejected'), style: 'connection' };
    case 'ended':
      return { name, message: t(`sessions.recording.ends.${event.reason}`), style: 'connection' };
    case 'gap':
      return { name, message: t(`sessions.recording.gaps.${event.reason}`, { server: event.server }), style: 'gap' };
  }
}

export function describeRow(row: TimelineRow): RowText {
  const { t, count } = useText();
  switch (row.part) {
    case 'event':
      return describeEvent(row.event, row.isMove);
    case 'operation': {
      const text = describeOperation(row.operation);
      const isAborted = row.event.kind === 'request' && row.event.op === 'multi' && isFailedRequest(row.event);
      return isAborted && text.style !== 'failed' ? { ...text, result: t('sessions.recording.notApplied') } : text;
    }
    case 'watch':
      return { name: t('sessions.recording.restored'), path: row.watch.path, watch: describeWatch(row.watch.kind) };
    case 'ephemeral':
      return { name: t('sessions.recording.deleted'), path: row.path, detail: t('sessions.recording.ephemeral') };
    case 'omitted':
      return { name: '', message: count('common.andMore', row.count) };
  }
}

export function formatEventTime(atMs: number): string {
  return `${useFormat().time(atMs)}.${String(Math.floor(atMs) % 1_000).padStart(3, '0')}`;
}
