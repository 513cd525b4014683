/** What a console remembers from one command to the next. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Watcher } from '../../../core/client/api.ts';
import type { Id } from '../../../core/model/acl.ts';
import { jsonText } from '../../../core/model/report-json.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { eventName } from '../../../core/model/watch.ts';
import { withTimeout } from '../../../core/tasks/cancel.ts';
import type { PlannedNode } from '../../../app/service/nodes/delete-preview.ts';
import { RecentMap } from '../../../app/service/util/recent-map.ts';
import { ConsoleError } from './console-error.ts';
import { pathPart } from './formats.ts';
import type { ConsoleHost, ConsoleOutput, ConsoleSession } from './ports.ts';
import type { QuotingMode } from './quoting.ts';
import type { ConsoleLanguage, TextKey } from './texts/texts.ts';
import type { TypedHistory } from './typed-history.ts';

/** How long a command waits for a session that has lost its server. */
const CONNECTED_WITHIN_MS = 10_000;
const SEEN_MAX = 10_000;

export interface CreatedNode extends PlannedNode {
  /** Of the value that it was made with, where that is known. */
  readonly print?: string;
}

/** One command that wrote, as `undo` takes it back. */
export interface OwnWrite {
  readonly profileId: string;
  readonly command: string;
  /** Of History, which has what was overwritten or deleted. */
  readonly operationId: string | null;
  /** Parents before children. */
  readonly created: readonly CreatedNode[];
}

/** A watch that stays until it is stopped, and how often it fired for each path. */
export interface StandingWatch {
  readonly watcher: Watcher;
  readonly counts: RecentMap<string, number>;
}

export class ShellState {
  readonly host: ConsoleHost;
  readonly output: ConsoleOutput;
  readonly history: TypedHistory;
  language: ConsoleLanguage = 'en';
  /** Of the whole console; a command may have them for itself. */
  flags = { json: false, yes: false, dryRun: false };
  quoting: QuotingMode = 'default';
  /** Whether the current command was cleared to write. Only then can a lost reply hide a write. */
  writeStarted = false;
  directory = '/';
  previousDirectory = '/';
  printWatches = true;
  /** `quit` was typed. */
  ended = false;
  /** The nodes whose values were shown, as they were then. */
  readonly seen = new RecentMap<string, Stat>(SEEN_MAX);
  readonly writes: OwnWrite[] = [];
  readonly standing = new Map<string, StandingWatch>();
  /** Of `addauth digest`. */
  readonly identities: Id[] = [];
  /** Notes that are said once. */
  readonly said = new Set<TextKey>();
  #hosts: string | null = null;
  #session: Promise<ConsoleSession> | 'closed' | null = null;

  constructor(host: ConsoleHost, output: ConsoleOutput, history: TypedHistory) {
    this.host = host;
    this.output = output;
    this.history = history;
  }

  /** The one watcher of `-w` and `addWatch`, so that an event is printed once, as zkCli prints it. */
  readonly watcher: Watcher = ({ type, path, zxid }) => {
    if (!this.printWatches || path === null) return;
    const event = eventName(type);
    const parts = this.flags.json
      ? [{ text: jsonText({ event, path, zxid }) }]
      : [{ text: `WatchedEvent state:SyncConnected type:${event} path:` }, pathPart(path)];
    this.output.line({ kind: 'event', parts });
  };

  /** The session, opened with the first command that needs one. It need not stand: servers can be asked without. */
  session(signal: CancelSignal): Promise<ConsoleSession> {
    if (this.#session === 'closed') return Promise.reject(new ConsoleError('unreached', 'notConnected'));
    this.#session ??= this.host.open(this.#hosts, signal).catch((error: unknown) => {
      this.#session = null;
      throw error;
    });
    return this.#session;
  }

  /** Waits a while for a session's server. @throws ConsoleError, CancelledError */
  async awaitConnected({ client, name, trouble }: ConsoleSession, signal: CancelSignal): Promise<void> {
    if (client.state === 'connected' || client.state === 'connectedReadOnly') return;
    const known = trouble?.() ?? null;
    if (known !== null)
      throw new ConsoleError('unreached', client.state === 'authFailed' ? 'loginFailed' : 'unreachable', {
        name,
        reason: known,
      });
    if (client.state !== 'connecting')
      throw new ConsoleError('unreached', 'sessionOver', { reason: client.failure?.message ?? client.state });
    const stands = await withTimeout(
      this.host.clock,
      CONNECTED_WITHIN_MS,
      signal,
      (own) => client.ready({ signal: own }).then(() => true),
      false,
    );
    if (!stands) throw new ConsoleError('unreached', 'noServer', { name });
  }

  /** A new session. The present one stays when that fails. @param hosts left out: the same as before */
  async connect(hosts: string | undefined, signal: CancelSignal): Promise<ConsoleSession> {
    const session = await this.host.open(hosts ?? this.#hosts, signal);
    await this.awaitConnected(session, signal).catch(async (error: unknown) => {
      await session.close();
      throw error;
    });
    await this.close();
    this.#session = Promise.resolve(session);
    if (hosts !== undefined) {
      this.#hosts = hosts;
      this.directory = '/';
    }
    return session;
  }

  /** After `quit` in a console that stays on screen: the next command gets a new session. */
  async restart(): Promise<void> {
    await this.close();
    this.#session = null;
    this.#hosts = null;
    this.directory = '/';
    this.ended = false;
    this.quoting = 'default';
    this.output.clear();
  }

  /** Ends the session, and with it its ephemerals, watches and credentials. */
  async close(): Promise<void> {
    const session = this.#session;
    this.#session = 'closed';
    this.seen.clear();
    this.standing.clear();
    this.identities.length = 0;
    if (session !== 'closed')
      await session?.then(
        (open) => open.close(),
        () => undefined,
      );
  }
}
