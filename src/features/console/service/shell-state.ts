/** The state that a console keeps between commands. */

import { NO_TRANSLATION, type Translation } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { Watcher } from '#core/client/api.ts';
import type { Id } from '#core/model/acl.ts';
import { formatJsonLine } from '#core/model/report-json.ts';
import type { Stat } from '#core/model/stat.ts';
import { getWatchEventName } from '#core/model/watch.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import type { NodeToDelete } from '#app/writes/service/change.ts';
import { LruMap } from '#app/shared/service/util/lru-map.ts';
import { ConsoleError } from './console-error.ts';
import { toZnodeLinkSegment } from './formats.ts';
import type { ConsolePlatformDeps, ConsoleOutput, ConsoleSession } from './ports.ts';
import type { QuotingMode } from './quoting.ts';
import type { ConsoleTextKey } from './texts/texts.ts';
import type { CommandHistory } from './command-history.ts';

/** How long a command waits for a disconnected session to reconnect. */
const CONNECT_TIMEOUT_MS = 10_000;
const MAX_SEEN_NODES = 10_000;

/** The information that `undo` needs about one write command. */
export interface ConsoleUndoRecord {
  readonly profileId: string;
  readonly command: string;
  /**
   * The id of the undo journal operation that holds the previous state of the znodes, or null if the write was not
   * recorded.
   */
  readonly operationId: string | null;
  /** The znodes that the command created, parents before children. */
  readonly created: readonly NodeToDelete[];
}

/** A watch that stays active until the user stops it, with the number of events for each path. */
export interface ActiveConsoleWatch {
  readonly watcher: Watcher;
  readonly counts: LruMap<string, number>;
}

export class ConsoleShellState {
  readonly host: ConsolePlatformDeps;
  readonly output: ConsoleOutput;
  readonly history: CommandHistory;
  translation: Translation = NO_TRANSLATION;
  /**
   * The flags that are enabled for all commands of this console. A command line can also enable a flag for just that
   * command.
   */
  flags = { json: false, yes: false, dryRun: false };
  /** Whether the console runs a command such as `zooscope undo`, which has its own exit codes. */
  isSingleCommand = false;
  quoting: QuotingMode = 'default';
  /**
   * Whether the current command may have sent a write. If so, a lost connection leaves the outcome of the command
   * unknown.
   */
  writeStarted = false;
  /** Whether a command has used a tree that was rebuilt from damaged or missing transaction logs. */
  hasReadIncompleteTree = false;
  directory = '/';
  previousDirectory = '/';
  printWatches = true;
  /** Whether the user has run `quit`. */
  ended = false;
  /** The stat of each znode at the time its value was last printed, used to detect later changes by other clients. */
  readonly seen = new LruMap<string, Stat>(MAX_SEEN_NODES);
  readonly writes: ConsoleUndoRecord[] = [];
  readonly activeWatches = new Map<string, ActiveConsoleWatch>();
  /** The identities that were added with `addauth digest`. */
  readonly identities: Id[] = [];
  /** The hints that have been printed already and are not repeated. */
  readonly shownHints = new Set<ConsoleTextKey>();
  #hosts: string | null = null;
  #session: Promise<ConsoleSession> | 'closed' | null = null;

  constructor(host: ConsolePlatformDeps, output: ConsoleOutput, history: CommandHistory) {
    this.host = host;
    this.output = output;
    this.history = history;
  }

  /** The single watcher shared by `-w` and `addWatch`, so that each event is printed once, in zkCli's format. */
  readonly watcher: Watcher = ({ type, path, zxid }) => {
    if (!this.printWatches || path === null) return;
    const event = getWatchEventName(type);
    const parts = this.flags.json
      ? [{ text: formatJsonLine({ event, path, zxid }) }]
      : [{ text: `WatchedEvent state:SyncConnected type:${event} path:` }, toZnodeLinkSegment(path)];
    this.output.line({ kind: 'event', parts });
  };

  /**
   * Returns the session, and opens it on first use. The method does not wait until the session is connected, because
   * four-letter commands need no connected session.
   */
  session(signal: CancelSignal): Promise<ConsoleSession> {
    if (this.#session === 'closed') return Promise.reject(new ConsoleError('unreached', 'notConnected'));
    this.#session ??= this.host.open(this.#hosts, signal).catch((error: unknown) => {
      this.#session = null;
      throw error;
    });
    return this.#session;
  }

  /**
   * Ends the session if its connection now logs in differently, so that the next one gets the new login.
   *
   * @returns Whether it has ended the session.
   */
  async endOutdatedSession(): Promise<boolean> {
    const session = this.#session === 'closed' ? null : await this.#session?.catch(() => null);
    if (session?.hasOutdatedLogin?.() !== true) return false;

    await this.close();
    this.#session = null;
    return true;
  }

  /**
   * Waits up to CONNECT_TIMEOUT_MS for the session to be connected.
   *
   * @throws ConsoleError if the session does not connect, or CancelledError.
   */
  async awaitConnected({ client, name, getConnectError }: ConsoleSession, signal: CancelSignal): Promise<void> {
    if (client.state === 'connected' || client.state === 'connectedReadOnly') return;
    const connectError = getConnectError?.() ?? null;
    if (connectError !== null)
      throw new ConsoleError('unreached', client.state === 'authFailed' ? 'loginFailed' : 'unreachable', {
        name,
        reason: connectError,
      });
    if (client.state !== 'connecting')
      throw new ConsoleError('unreached', 'sessionOver', { reason: client.failure?.text ?? client.state });
    const isConnected = await withTimeout(
      this.host.clock,
      CONNECT_TIMEOUT_MS,
      signal,
      (timeoutSignal) => client.ready({ signal: timeoutSignal }).then(() => true),
      false,
    );
    if (!isConnected) throw new ConsoleError('unreached', 'noServer', { name });
  }

  /**
   * Replaces the session with a new one. The current session stays open if the new one fails to connect.
   *
   * @param hosts A connect string, or undefined for the same hosts as before.
   */
  async connect(hosts: string | undefined, signal: CancelSignal): Promise<ConsoleSession> {
    const session = await this.host.open(hosts ?? this.#hosts, signal);
    await this.awaitConnected(session, signal).catch(async (error: unknown) => {
      await session.close();
      throw error;
    });
    await this.close();
    this.#session = Promise.resolve(session);
    this.history.chroot = session.client.chroot;
    if (hosts !== undefined) {
      this.#hosts = hosts;
      this.directory = '/';
    }
    return session;
  }

  /** Resets the console after `quit`, for hosts in which it stays on screen. The next command opens a new session. */
  async restart(): Promise<void> {
    await this.close();
    this.#session = null;
    this.#hosts = null;
    this.directory = '/';
    this.ended = false;
    this.quoting = 'default';
    this.output.clear();
  }

  /** Closes the session, which removes its ephemeral znodes, watches and credentials. */
  async close(): Promise<void> {
    const session = this.#session;
    this.#session = 'closed';
    this.seen.clear();
    this.activeWatches.clear();
    this.identities.length = 0;
    if (session !== 'closed')
      await session?.then(
        (open) => open.close(),
        () => undefined,
      );
  }
}
