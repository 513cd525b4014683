/**
 * Defines the file that carries a recording across the end of its server (test/vectors/stored/README.md). It is a
 * series of frames. Each has two lengths, a JSON text, and the records that its sessions have gained since the last
 * frame. A frame that a kill has cut off is ignored.
 */

import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { ConnectionSpan, ServerOutage } from '#core/model/connection-history.ts';
import { decodeSocketMessage, encodeSocketMessage, type SavedRecording } from '#core/model/session-socket.ts';
import type { EventStamp } from './record-store.ts';
import { SessionRecorder, type RecorderState } from './session-recorder.ts';
import { SessionRecording } from './session-recording.ts';

const FILE_VERSION = 1;
const FRAME_HEADER_BYTES = 8;
/** A reader may have seen events that were not saved, so a restored recording skips more numbers than those had. */
const SKIPPED_SEQS = 2 ** 24;

type SessionFields = Pick<
  SessionRecording,
  'createdAtMs' | 'isZooscope' | 'isWholeHistory' | 'requests' | 'failures' | 'end'
>;

interface SavedSession {
  readonly session: bigint;
  readonly fields: SessionFields;
  readonly evicted: EventStamp | null;
  /** It is absent if they have not changed. */
  readonly spans?: ConnectionSpan[];
  readonly recordBytes: number;
}

interface Frame {
  readonly version: number;
  readonly atMs: number;
  /** Whether the server saves each event at once, so that nothing is missing if this frame is the last. */
  readonly isComplete?: boolean;
  readonly state?: RecorderState;
  readonly outages?: readonly ServerOutage[];
  readonly sessions?: readonly SavedSession[];
  readonly forgotten?: readonly { readonly session: bigint }[];
  /** The session whose saved watches are outdated, until a later frame has its spans. */
  readonly outdated?: { readonly session: bigint };
}

function encodeFrame(frame: Omit<Frame, 'version'>, records: readonly Uint8Array[] = []): Uint8Array[] {
  const text = encodeUtf8(encodeSocketMessage({ version: FILE_VERSION, ...frame }));
  const header = new DataView(new ArrayBuffer(FRAME_HEADER_BYTES));
  header.setUint32(0, text.length, true);
  header.setUint32(4, countBytes(records), true);
  return [new Uint8Array(header.buffer), text, ...records];
}

export const countBytes = (chunks: readonly Uint8Array[]): number =>
  chunks.reduce((sum, { length }) => sum + length, 0);

export const encodeOutdatedWatches = ({ session }: SessionRecording, atMs: number): Uint8Array[] =>
  encodeFrame({ atMs, outdated: { session } });

export interface RecordingChanges {
  readonly sessions: Iterable<SessionRecording>;
  readonly forgotten: readonly bigint[];
  readonly isComplete: boolean;
  /** Whether the frame starts a new file, and so needs everything about its sessions. */
  readonly isFirst: boolean;
}

/** Returns a frame, and marks its sessions as saved. The chunks are valid until the next event. */
export function encodeChanges(recorder: SessionRecorder, changes: RecordingChanges): Uint8Array[] {
  const { isComplete, isFirst } = changes;
  const atMs = recorder.nowMs();
  const records: Uint8Array[] = [];
  const sessions = Array.from(changes.sessions, (recording): SavedSession => {
    recorder.captureWatches(recording);
    const { session, createdAtMs, isZooscope, isWholeHistory, requests, failures, end, spans } = recording;
    const chunks = recorder.store.sliceRecords(recording.records, isFirst ? 0 : recording.savedSeq);
    records.push(...chunks);
    const saved = {
      session,
      fields: { createdAtMs, isZooscope, isWholeHistory, requests, failures, end },
      evicted: recording.records.evicted,
      ...((isFirst || recording.hasUnsavedSpans) && { spans }),
      recordBytes: countBytes(chunks),
    };
    recording.isUnsaved = false;
    recording.hasUnsavedSpans = false;
    recording.savedSeq = recorder.state.seq;
    return saved;
  });

  const { state, outageLog } = recorder;
  const forgotten = changes.forgotten.map((session) => ({ session }));
  return encodeFrame({ atMs, isComplete, state, outages: outageLog.outages, sessions, forgotten }, records);
}

function* decodeFrames(bytes: Uint8Array): Generator<{ readonly frame: Frame; readonly records: Uint8Array }> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at + FRAME_HEADER_BYTES <= bytes.length;) {
    const textAt = at + FRAME_HEADER_BYTES;
    const recordsAt = textAt + view.getUint32(at, true);
    const end = recordsAt + view.getUint32(at + 4, true);
    if (end > bytes.length) return;
    const frame = decodeSocketMessage(decodeUtf8(bytes.subarray(textAt, recordsAt))) as Frame;
    if (frame.version !== FILE_VERSION) return;
    yield { frame, records: bytes.subarray(recordsAt, end) };
    at = end;
  }
}

/** Returns the last frame, or null if the file has none. */
function replayFrames(recorder: SessionRecorder, bytes: Uint8Array): Frame | null {
  const { store, outageLog } = recorder;
  const sessions = new Map<bigint, SessionRecording>();
  let last: Frame | null = null;
  for (const { frame, records } of decodeFrames(bytes)) {
    last = frame;
    recorder.state = frame.state ?? recorder.state;
    outageLog.outages = frame.outages ?? outageLog.outages;
    for (const { session } of frame.forgotten ?? []) {
      const recording = sessions.get(session);
      if (recording !== undefined) store.release(recording.records);
      sessions.delete(session);
    }

    let at = 0;
    for (const { session, fields, evicted, spans, recordBytes } of frame.sessions ?? []) {
      const recording = sessions.get(session) ?? new SessionRecording(session);
      sessions.set(session, Object.assign(recording, fields, spans && { spans }));
      store.restoreRecords(recording.records, records.subarray(at, at + recordBytes), evicted);
      at += recordBytes;
    }

    const outdated = frame.outdated && sessions.get(frame.outdated.session)?.openSpan;
    if (outdated != null) outdated.watches = null;
  }

  for (const recording of [...sessions.values()].sort((a, b) => (a.end?.seq ?? 0) - (b.end?.seq ?? 0)))
    recorder.adopt(recording);
  return last;
}

/** Records the end of a process that could not record it itself. */
function closeKilledRecording(recorder: SessionRecorder, last: Frame, exitedAtMs: number | null): void {
  const { atMs, isComplete = false } = last;
  const isExitNoted = !isComplete && exitedAtMs !== null && exitedAtMs >= Math.floor(atMs);
  const killedAtMs = isExitNoted ? Math.max(atMs, exitedAtMs) : atMs;
  recorder.onOutage('killed', killedAtMs, isComplete || isExitNoted ? 'exact' : 'unknown');

  recorder.state.seq += SKIPPED_SEQS;
  for (const recording of recorder.sessions.values()) {
    if (isComplete) recorder.onDisconnected(recording.session, 'killed', atMs);
    else recorder.onEventsLost(recording, atMs, killedAtMs);
  }
}

/**
 * Returns the recording that a file holds, or null if the file is damaged or has another version.
 *
 * @param isRunning Whether the process that wrote the file still exists, although it does not respond.
 */
export function restoreRecorder(
  clock: ConstructorParameters<typeof SessionRecorder>[0],
  { bytes, exitedAtMs }: SavedRecording,
  isRunning: boolean,
): SessionRecorder | null {
  const recorder = new SessionRecorder(clock);
  try {
    const last = replayFrames(recorder, bytes);
    if (last === null) return null;
    if (isRunning) recorder.onOutage('paused', last.atMs, last.isComplete === true ? 'exact' : 'unknown');
    else closeKilledRecording(recorder, last, exitedAtMs);
    return recorder;
  } catch {
    // The file is never synced, so a power failure can leave anything in it. It must not keep a server from starting.
    return null;
  }
}
