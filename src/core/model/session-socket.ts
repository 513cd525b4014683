/**
 * Defines the protocol with which a process reads and controls the sessions of a local server. It runs over the
 * owner-only socket of the server's data directory, with one line of JSON for a request and one for its reply.
 */

import type { ServerHistory } from './connection-history.ts';
import { formatJsonLine } from './report-json.ts';
import type { RecordedConnection, RecordedSession, SessionEventBody, SessionWatch } from './session-timeline.ts';
import { parseHexId } from './zxid.ts';

/** A server can outlive an update of the app, so it ignores requests of any other version. */
export const SESSION_SOCKET_VERSION = 1;

/** A position in a server's recording. `run` is the time at which the recording began, so a lost file changes it. */
export interface RecordingPosition {
  readonly run: number;
  readonly seq: number;
}

export type NumberedSessionEvent = SessionEventBody & {
  readonly seq: number;
  readonly atMs: number;
  readonly session: bigint | null;
};

export interface SessionEventPage {
  readonly events: readonly NumberedSessionEvent[];
  readonly hasMore: boolean;
  /** The position of the latest event of any session. */
  readonly latest: RecordingPosition;
  readonly nowMs: number;
  /** When the server saw the requested session begin or, for all sessions, the first one. It is null if it did not. */
  readonly createdAtMs: number | null;
  /** Whether the requested session has only ever had one connection, to this server, so that no other has its events. */
  readonly isWholeHistory: boolean;
}

/** What one server knows about a session. */
export interface ServerSessionState extends Omit<RecordedSession, 'connection'> {
  readonly connection: RecordedConnection | null;
  /** Whether this server decides when the session expires. */
  readonly canExpire: boolean;
}

/** The parameters and the result of each call. A `session` of null selects all sessions. */
export interface SessionSocketCalls {
  sessions: (params: { readonly session: bigint | null }) => {
    readonly isServing: boolean;
    readonly sessions: readonly ServerSessionState[];
  };
  events: (params: { readonly session: bigint | null; readonly after: RecordingPosition | null }) => SessionEventPage;
  watches: (params: { readonly session: bigint } | { readonly path: string }) => {
    readonly watches: readonly (SessionWatch & { readonly session: bigint })[];
    readonly omitted: number;
  };
  /** Only the `detailed` sessions have their lists of watches. */
  history: (params: { readonly detailed: readonly { readonly session: bigint }[] }) => ServerHistory;
  /** Returns the ended sessions that have used a path that contains the text. */
  findEnded: (params: { readonly text: string }) => { readonly sessions: readonly { readonly session: bigint }[] };
  /** Announces a kill or a pause, so that the server's file misses nothing. */
  prepareForSignal: (params: object) => object;
  /** A server that cannot expire the session only notes that its next expiry is forced. */
  expire: (params: { readonly session: bigint }) => { readonly isStarted: boolean };
  disconnect: (params: { readonly session: bigint }) => { readonly wasConnected: boolean };
}

export const encodeSocketMessage = formatJsonLine;

/** @throws SyntaxError if the line is not JSON. */
export const decodeSocketMessage = (line: string): unknown =>
  JSON.parse(line, (key, value: unknown) =>
    (key === 'session' || key === 'zxid') && typeof value === 'string' ? parseHexId(value) : value,
  );

export interface RunningServer {
  readonly id: number;
  readonly clientPort: number;
  readonly dataDir: string;
}

/** A local ensemble that has been started, on either engine. Its servers may have stopped since. */
export interface RunningEnsemble {
  readonly directory: string;
  readonly servers: readonly RunningServer[];
}

/** The file in which a server keeps its recording. `append` and `replace` throw if the disk fails. */
export interface RecordingFile {
  append(chunks: readonly Uint8Array[]): void;
  /** Replaces the file atomically. */
  replace(chunks: readonly Uint8Array[]): void;
  remove(): void;
}

export interface SavedRecording {
  readonly bytes: Uint8Array;
  /** When a parent process last saw the server crash or being killed. That may have been an earlier process. */
  readonly exitedAtMs: number | null;
}

/** Gives access to this user's local ensembles. */
export interface SessionSockets {
  listEnsembles(): Promise<RunningEnsemble[]>;
  /** Returns the reply, or null if the server is not running, does not record, or does not respond in time. */
  send(server: RunningServer, request: string): Promise<string | null>;
  /** Whether the server's process exists. A paused one does, although it does not respond. */
  isRunning(server: RunningServer): Promise<boolean>;
  /** Returns a text that changes with the server's saved recording, or null if it has none. */
  stampSaved(server: RunningServer): Promise<string | null>;
  readSaved(server: RunningServer): Promise<SavedRecording | null>;
}
