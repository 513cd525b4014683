/** What the two kinds of tunnels have in common: one login for all streams, and one for each. */

import type { ServerAddress, WayStep } from '../../../core/client/transport.ts';
import type { DialError } from '../dial.ts';
import type { Answers } from './answers.ts';
import type { NodeProgram } from './ask-door.ts';
import type { PrivateFolder } from './private-folder.ts';
import type { Destination, SshProgram } from './ssh-command.ts';
import type { StreamProgram } from './ssh-stream.ts';

export interface SshHost {
  readonly ssh: SshProgram;
  readonly node: NodeProgram;
  /** Where a private folder may be made when the system's temporary one will not do. */
  readonly folders: readonly string[];
  /** Whether one login can serve all streams: everywhere but on Windows. */
  readonly shares: boolean;
}

export interface TunnelParts extends Pick<SshHost, 'ssh' | 'node'> {
  readonly to: Destination;
  readonly folder: PrivateFolder;
  readonly answers: Answers;
  /** Notes that a login failed. @param needsPerson there is no use in trying again without one @returns the error */
  readonly refuse: (error: DialError, needsPerson: boolean) => DialError;
}

/** How streams come to be. */
export interface Tunnel {
  /** @param end ends the ssh of this stream */
  stream(server: ServerAddress, onStep: (step: WayStep) => void, end: () => void): Promise<StreamProgram>;
  close(): void;
}
