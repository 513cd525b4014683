/**
 * The types that both kinds of SSH tunnel share: the one with a single login for all streams, and the one with a login
 * for each stream.
 */

import type { ServerAddress, ConnectProgressStep } from '../../../core/client/transport.ts';
import type { DialError } from '../dial.ts';
import type { SshPromptResponder } from './prompt-responder.ts';
import type { NodeExecutable } from './askpass-listener.ts';
import type { SshPrivateFolder } from './private-folder.ts';
import type { SshDestination, SshProgram } from './ssh-command.ts';
import type { SshStreamProcessSpec } from './ssh-stream.ts';

export interface LocalSshEnvironment {
  readonly ssh: SshProgram;
  readonly node: NodeExecutable;
  /** The fallback parents for the private folder if the system's temporary directory is unusable. */
  readonly folders: readonly string[];
  /** Whether one login can serve all streams. This is true everywhere except on Windows. */
  readonly shares: boolean;
}

export interface SshTunnelDeps extends Pick<LocalSshEnvironment, 'ssh' | 'node'> {
  readonly to: SshDestination;
  readonly folder: SshPrivateFolder;
  readonly answers: SshPromptResponder;
  /**
   * Records a failed login and returns the same error.
   *
   * @param needsUserAction True if a retry is pointless until the user does something.
   */
  readonly recordLoginFailure: (error: DialError, needsUserAction: boolean) => DialError;
}

/** Opens streams to servers through an SSH host. */
export interface SshTunnel {
  /**
   * Prepares the ssh process for a stream to a server.
   *
   * @param stopSsh Stops the ssh process of this stream.
   */
  stream(
    server: ServerAddress,
    onStep: (step: ConnectProgressStep) => void,
    stopSsh: () => void,
  ): Promise<SshStreamProcessSpec>;
  close(): void;
}
