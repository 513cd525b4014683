/** Defines a command that runs on another machine, through ssh or `kubectl exec`. */

import type { Readable, Writable } from 'node:stream';
import type { DialError } from './dial.ts';

export interface RemoteProcess {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /**
   * Resolves when the process has ended. The value is an error if the connection failed. If the remote command ended by
   * itself, the value is the end of its standard error.
   */
  readonly ended: Promise<DialError | string>;
  /** Whether the login is in progress. It has its own deadline, which is suspended while it waits for the user. */
  isLoggingIn?(): boolean;
  stop(): void;
}

export interface RemoteProcessStarter {
  /**
   * Starts a command. It must end when its standard input closes, because nothing else stops it if this process is
   * killed.
   *
   * @param command The program and its arguments. They must not need quotes, because ssh passes them to a shell.
   * @throws DialError if the connection cannot be attempted.
   */
  start(command: readonly string[]): Promise<RemoteProcess>;
  /** Releases what the processes share. The caller stops the processes themselves. */
  close(): void;
}
