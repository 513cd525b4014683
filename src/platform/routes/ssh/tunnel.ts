/**
 * Defines the types that both kinds of SSH tunnel use. One kind logs in once for all streams. The other kind logs in
 * separately for each stream.
 */

import type { ServerAddress, ConnectProgressStep } from '#core/client/transport.ts';
import type { DialError } from '../dial.ts';
import type { SshPromptResponder } from './prompt-responder.ts';
import type { NodeExecutable } from './askpass-listener.ts';
import type { SshTemporaryFolder } from './private-folder.ts';
import type { SshDestination, SshProgram } from './ssh-command.ts';
import type { SshStreamProcessSpec } from './ssh-stream.ts';

export interface LocalSshEnvironment {
  readonly ssh: SshProgram;
  readonly node: NodeExecutable;
  /**
   * The directories in which the tunnel's private folder is created if the system's temporary directory is unusable.
   */
  readonly folders: readonly string[];
  /** Whether all streams can share one SSH login. This is true on every platform except Windows. */
  readonly shares: boolean;
}

export interface SshTunnelDeps extends Pick<LocalSshEnvironment, 'ssh' | 'node'> {
  readonly to: SshDestination;
  readonly folder: SshTemporaryFolder;
  readonly answers: SshPromptResponder;
  /**
   * Records a failed login and returns the same error.
   *
   * @param needsUserAction True if a retry is pointless until the user does something.
   */
  readonly recordLoginFailure: (error: DialError, needsUserAction: boolean) => DialError;
  /** Returns the failure of an earlier login if no login may be tried yet, or else null. */
  readonly getRefusal: () => DialError | null;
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
