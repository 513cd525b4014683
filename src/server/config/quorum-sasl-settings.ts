/**
 * SASL between the members of an ensemble (QuorumAuth, QuorumPeerConfig): the keys under `quorum.auth.`,
 * read and checked.
 */

import { ConfigError } from './config-error.ts';
import { KeyReader } from './keys/key-reader.ts';
import type { Properties } from './zoo-cfg.ts';

export interface QuorumSaslSettings {
  /** learnerRequireSasl: this server proves who it is wherever it calls. */
  readonly callerProves: boolean;
  /** serverRequireSasl: who calls this server and proves nothing is sent away. */
  readonly demanded: boolean;
  /** Sections of the JAAS file: whom to believe, and who this server is. */
  readonly serverSection: string;
  readonly learnerSection: string;
}

const PREFIX = 'quorum.auth.';

/**
 * Reads the keys.
 *
 * @returns null without `quorum.auth.enableSasl`
 * @throws ConfigError naming the key, also where one is of no use without another
 */
export function readQuorumSasl(properties: Properties): QuorumSaslSettings | null {
  const keys = new KeyReader(properties, { blankIsUnset: true });
  const text = (name: string): string => keys.text(PREFIX + name)?.trim() ?? '';
  const flag = (name: string): boolean => keys.flag(PREFIX + name);
  const enabled = flag('enableSasl');
  const callerProves = flag('learnerRequireSasl');
  const demanded = flag('serverRequireSasl');
  const needs = (key: string, other: string): never => {
    throw new ConfigError(`${PREFIX}${key}=true: ${PREFIX}${other} must be true as well`);
  };
  if (demanded && !enabled) needs('serverRequireSasl', 'enableSasl');
  if (callerProves && !enabled) needs('learnerRequireSasl', 'enableSasl');
  // Members that demand what they do not do themselves could never call each other.
  if (demanded && !callerProves) needs('serverRequireSasl', 'learnerRequireSasl');
  const principal = text('kerberos.servicePrincipal');
  if (principal !== '')
    throw new ConfigError(
      `${PREFIX}kerberos.servicePrincipal=${principal}: not supported; members prove who they are by DIGEST-MD5`,
    );
  const settings = {
    callerProves,
    demanded,
    serverSection: text('server.saslLoginContext'),
    learnerSection: text('learner.saslLoginContext'),
  };
  return enabled ? settings : null;
}
