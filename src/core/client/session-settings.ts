import type { Random } from '../base/random.ts';
import type { ServerAddress } from './transport.ts';

export interface SessionSettings {
  readonly servers: readonly ServerAddress[];
  readonly keepServerOrder: boolean;
  readonly sessionTimeoutMs: number;
  /** The connect timeout, or null to derive it from the session timeout. */
  readonly connectTimeoutMs: number | null;
  readonly canBeReadOnly: boolean;
  readonly prefersWritable?: boolean;
  readonly isZooscope?: boolean;
  /** Whether every connection starts with a SASL login. */
  readonly logsIn: boolean;
  /** The time that a login may take in addition to the connect timeout. */
  readonly loginExtraMs?: number;
  /** The existing session to resume, or null to create a new one. */
  readonly resume: { readonly id: bigint; readonly password: Uint8Array } | null;
  readonly random: Random;
}
