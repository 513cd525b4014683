/**
 * Converts the parsed zoo.cfg and the -D properties to typed settings. This happens once before startup, so an invalid
 * or unsupported value is always rejected here and never later.
 */

import type { Logger } from '../../core/base/logger.ts';
import { readAdminSettings, type AdminSettings } from './admin-settings.ts';
import { readClientPortSettings, type ClientPortSettings } from './client-port-settings.ts';
import { findIgnoredSettings, rejectUnsupportedProperties, findUnknownProperties } from './unsupported-keys.ts';
import { readMemberSettings, type MemberSettings } from './member-settings.ts';
import { readQuorumSaslSettings, type QuorumSaslSettings } from './quorum-sasl-settings.ts';
import { readServerSettings, type ServerSettings } from './server-settings.ts';
import type { ZooCfg } from './zoo-cfg.ts';

/** The configuration that every server uses. */
export interface ServerConfig extends ZooCfg {
  readonly settings: ServerSettings;
  readonly admin: AdminSettings;
  readonly clientPorts: ClientPortSettings;
}

/** The configuration of an ensemble member, which extends that of a standalone server. */
export interface PeerConfig extends ServerConfig {
  readonly member: MemberSettings;
  /** The quorum SASL settings, or null if members do not authenticate each other. */
  readonly quorumSasl: QuorumSaslSettings | null;
}

/**
 * Reads the settings that every server uses, and logs a warning for each ignored or unknown key.
 *
 * @throws ConfigError if a property is invalid or unsupported.
 */
export function readServerConfig(cfg: ZooCfg, logger: Logger): ServerConfig {
  const { properties } = cfg;
  const settings = readServerSettings(properties);
  rejectUnsupportedProperties(properties);
  for (const ignored of findIgnoredSettings(properties))
    logger.log('warn', 'ignoring a setting for a feature that the embedded server does not support', { ...ignored });
  for (const key of findUnknownProperties(properties))
    logger.log('warn', 'ignoring an unknown configuration key', { key });
  return { ...cfg, settings, admin: readAdminSettings(properties), clientPorts: readClientPortSettings(cfg) };
}

/**
 * Reads the same settings as `readServerConfig`, plus the settings that only ensemble members use.
 *
 * @throws ConfigError if a property is invalid or unsupported.
 */
export function readPeerConfig(cfg: ZooCfg, logger: Logger): PeerConfig {
  const config = readServerConfig(cfg, logger);
  return { ...config, member: readMemberSettings(cfg.properties), quorumSasl: readQuorumSaslSettings(cfg.properties) };
}
