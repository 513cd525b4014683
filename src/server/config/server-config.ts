/**
 * Everything that zoo.cfg and -D properties say, read once, before anything starts: a value that is wrong, or that this
 * server cannot do, is refused here and nowhere later. In: zoo.cfg as parsed. Out: typed values.
 */

import type { Logger } from '../../core/base/logger.ts';
import { readAdminSettings, type AdminSettings } from './admin-settings.ts';
import { readClientPortSettings, type ClientPortSettings } from './client-port-settings.ts';
import { leftOutProperties, refuseMissingParts, unknownProperties } from './known-keys.ts';
import { readMemberSettings, type MemberSettings } from './member-settings.ts';
import { readQuorumSasl, type QuorumSaslSettings } from './quorum-sasl-settings.ts';
import { readSettings, type Settings } from './settings.ts';
import type { ZooCfg } from './zoo-cfg.ts';

/** What every server heeds. */
export interface ServerConfig extends ZooCfg {
  readonly settings: Settings;
  readonly admin: AdminSettings;
  readonly clientPorts: ClientPortSettings;
}

/** What a member of an ensemble heeds beside that. */
export interface PeerConfig extends ServerConfig {
  readonly member: MemberSettings;
  /** null: members prove nothing to each other. */
  readonly quorumSasl: QuorumSaslSettings | null;
}

/**
 * Reads what every server heeds, and tells the log of keys that none does.
 *
 * @throws ConfigError for a property that is wrong or not supported
 */
export function readServerConfig(cfg: ZooCfg, logger: Logger): ServerConfig {
  const { properties } = cfg;
  const settings = readSettings(properties);
  refuseMissingParts(properties);
  for (const leftOut of leftOutProperties(properties))
    logger.log('warn', 'a setting is left out: it is for something that this server does not have', { ...leftOut });
  for (const key of unknownProperties(properties))
    logger.log('warn', 'a key that no server knows is passed over', { key });
  return { ...cfg, settings, admin: readAdminSettings(properties), clientPorts: readClientPortSettings(cfg) };
}

/** As `readServerConfig`, for a member of an ensemble. @throws ConfigError */
export function readPeerConfig(cfg: ZooCfg, logger: Logger): PeerConfig {
  const config = readServerConfig(cfg, logger);
  return { ...config, member: readMemberSettings(cfg.properties), quorumSasl: readQuorumSasl(cfg.properties) };
}
