/** Keeps the file of a recording current. It has a timer only while there is something to save. */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import type { Logger } from '#core/base/logger.ts';
import type { RecordingFile } from '#core/model/session-socket.ts';
import { countBytes, encodeChanges, encodeOutdatedWatches } from './recording-file.ts';
import type { RecordingObserver, SessionRecorder } from './session-recorder.ts';
import type { SessionRecording } from './session-recording.ts';

const MIN_SAVE_DELAY_MS = 100;
const MAX_SAVE_DELAY_MS = 900;
/** The delay is this many times the duration of the last save, which limits the share of the CPU time. */
const SAVE_DELAY_FACTOR = 30;
/** After this many appended bytes, the file is replaced by one that has only what is still in memory. */
const MAX_APPENDED_BYTES = 16 * 1024 * 1024;
/** An announced signal is expected for this long. */
const SIGNAL_WINDOW_MS = 1_000;

export interface RecordingSaverDeps {
  readonly file: RecordingFile;
  readonly clock: Clock;
  readonly logger: Logger;
}

export class RecordingSaver implements RecordingObserver {
  readonly #recorder: SessionRecorder;
  readonly #deps: RecordingSaverDeps;
  readonly #unsaved = new Set<SessionRecording>();
  readonly #forgotten: bigint[] = [];
  #appendedBytes = Infinity;
  #delayMs = MIN_SAVE_DELAY_MS;
  #cancelSave: CancelTimerFn | null = null;
  /** It is set while a signal is expected. Each event is then saved at once. */
  #cancelSignalWindow: CancelTimerFn | null = null;
  #isClosed = false;

  constructor(recorder: SessionRecorder, deps: RecordingSaverDeps) {
    this.#recorder = recorder;
    this.#deps = deps;
    recorder.observer = this;
    this.#saveAll();
  }

  onChanged(recording: SessionRecording): void {
    this.#unsaved.add(recording);
    this.#requestSave();
  }

  /** A report must not miss a client, however soon after its connect the server is killed. */
  onConnected(recording: SessionRecording): void {
    this.#unsaved.delete(recording);
    this.#save([recording]);
  }

  /** Without this mark, the saved watches of every session would be in doubt after a kill. */
  onWatchesChanged(recording: SessionRecording): void {
    if (this.#cancelSignalWindow !== null) return this.#save([recording]);
    this.#write(() => this.#append(encodeOutdatedWatches(recording, this.#recorder.nowMs())));
  }

  onForgotten(recording: SessionRecording): void {
    this.#unsaved.delete(recording);
    this.#forgotten.push(recording.session);
  }

  onOutagesChanged(): void {
    this.#requestSave();
  }

  prepareForSignal(): void {
    const { clock } = this.#deps;
    const { outageLog } = this.#recorder;
    this.#cancelSignalWindow?.();
    this.#cancelSignalWindow = clock.after(SIGNAL_WINDOW_MS, () => {
      this.#cancelSignalWindow = null;
      this.#saveAll();
      outageLog.expectSignal(Infinity);
    });
    this.#saveAll();
    outageLog.expectSignal(clock.monotonicMs() + SIGNAL_WINDOW_MS);
  }

  /** Saves the last events. Call it before the process exits. */
  close(): void {
    this.prepareForSignal();
    this.#cancelSignalWindow?.();
    this.#isClosed = true;
  }

  #requestSave(): void {
    if (this.#isClosed) return;
    if (this.#cancelSignalWindow !== null) this.#saveAll();
    else this.#cancelSave ??= this.#deps.clock.after(this.#delayMs, () => this.#saveAll());
  }

  #saveAll(): void {
    const { clock } = this.#deps;
    const startMs = clock.monotonicMs();
    this.#cancelSave?.();
    this.#cancelSave = null;
    const unsaved = [...this.#unsaved];
    this.#unsaved.clear();
    this.#save(unsaved);

    const delayMs = (clock.monotonicMs() - startMs) * SAVE_DELAY_FACTOR;
    this.#delayMs = Math.min(Math.max(delayMs, MIN_SAVE_DELAY_MS), MAX_SAVE_DELAY_MS);
  }

  #save(changed: readonly SessionRecording[]): void {
    const recorder = this.#recorder;
    const isFirst = this.#appendedBytes > MAX_APPENDED_BYTES;
    const forgotten = this.#forgotten.splice(0);
    const sessions = isFirst ? recorder.sessions.values() : changed;
    this.#write(() => {
      const frame = encodeChanges(recorder, {
        sessions,
        forgotten,
        isFirst,
        isComplete: this.#cancelSignalWindow !== null,
      });
      if (!isFirst) return this.#append(frame);
      this.#deps.file.replace(frame);
      this.#appendedBytes = 0;
    });
  }

  #append(frame: readonly Uint8Array[]): void {
    this.#deps.file.append(frame);
    this.#appendedBytes += countBytes(frame);
  }

  /** The server keeps serving if the disk refuses. The file is deleted, because it would pass for the whole recording. */
  #write(write: () => void): void {
    if (this.#isClosed) return;
    try {
      write();
    } catch (error) {
      this.#isClosed = true;
      this.#recorder.observer = null;
      this.#deps.file.remove();
      this.#deps.logger.log('warn', 'cannot save the timeline of the sessions, so it ends with this server', { error });
    }
  }
}
