/** Answers the calls of a server that does not respond, from the recording that it has saved. */

import type { Clock } from '#core/base/clock.ts';
import type { RunningServer, SessionSockets } from '#core/model/session-socket.ts';
import { restoreRecorder } from '#server/clients/recording/recording-file.ts';
import type { SessionRecorder } from '#server/clients/recording/session-recorder.ts';
import { answerSessionSocketRequest } from '#server/clients/recording/session-socket-calls.ts';

export interface SavedReply {
  readonly reply: string;
  /** Whether the server's process exists, so that it may have more than it has saved. */
  readonly isRunning: boolean;
}

export class SavedRecordings {
  readonly #sockets: SessionSockets;
  readonly #clock: Clock;
  readonly #restored = new Map<
    number,
    { readonly stamp: string; readonly recorder: Promise<SessionRecorder | null> }
  >();

  constructor(sockets: SessionSockets, clock: Clock) {
    this.#sockets = sockets;
    this.#clock = clock;
  }

  /** Returns null if the server has saved nothing that can be read. */
  async answer(server: RunningServer, request: string): Promise<SavedReply | null> {
    const isRunning = await this.#sockets.isRunning(server);
    const fileStamp = await this.#sockets.stampSaved(server);
    if (fileStamp === null) return null;

    const stamp = `${fileStamp} ${isRunning}`;
    let entry = this.#restored.get(server.id);
    if (entry?.stamp !== stamp) {
      const read = this.#sockets.readSaved(server);
      entry = { stamp, recorder: read.then((saved) => saved && restoreRecorder(this.#clock, saved, isRunning)) };
      this.#restored.set(server.id, entry);
    }
    const recorder = await entry.recorder;
    return recorder && { reply: answerSessionSocketRequest(recorder, request), isRunning };
  }

  /** Frees the memory for a server that responds again. */
  release({ id }: RunningServer): void {
    this.#restored.delete(id);
  }
}
