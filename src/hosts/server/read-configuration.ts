/** Reads zoo.cfg and the files that it refers to, before the server does anything else. */

import { lookup } from 'node:dns/promises';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decodePropertiesFile } from '../../core/values/text-file.ts';
import type { Logger } from '../../core/base/logger.ts';
import { getErrorMessage } from '../../core/base/error-info.ts';
import { ConfigError } from '../../server/config/config-error.ts';
import { validateJaasSyntax } from '../../server/config/jaas-file.ts';
import { findUnescapedBackslashesInPaths } from '../../server/config/path-backslashes.ts';
import { parseJavaProperties } from '../../server/config/java-properties.ts';
import { findKeysWithTrailingComments, appendTrailingCommentHint } from '../../server/config/trailing-comments.ts';
import { parseZooCfg, type ZooCfg } from '../../server/config/zoo-cfg.ts';
import {
  isEnsembleKey,
  readEnsembleConfig,
  readMembershipFromConfig,
  parseMyId,
  applyServerLineClientPorts,
  type DynamicConfigFile,
  type EnsembleConfig,
} from '../../server/peer/ensemble-config.ts';
import type { EnsembleMembership } from '../../server/replication/quorum/membership.ts';
import { UsageError } from '../../core/model/errors.ts';
import { readPropertiesFile, readTextFile } from '../../platform/files/text-files.ts';
import type { ServerCommandLine } from './command-line.ts';
import { parseDynamicConfigVersion } from './dynamic-config-files.ts';
import { resolveNonAsciiDataDirs } from './non-ascii-data-dirs.ts';

export interface ServerStartupConfig {
  readonly file: string;
  readonly config: ZooCfg;
  readonly text: string;
  /** The ensemble's configuration, or null for a standalone server. */
  readonly ensemble: EnsembleConfig | null;
}

/**
 * Reads and validates the server's configuration.
 *
 * @throws UsageError with a one-line message that names the file and the problem.
 */
export async function readServerConfiguration(
  { configFile, defines }: ServerCommandLine,
  logger: Logger,
): Promise<ServerStartupConfig> {
  const bytes = await readFile(configFile).catch((error: unknown) => {
    throw createUnreadableError('the configuration file', error);
  });
  const { text } = decodePropertiesFile(bytes, configFile, 'ConfigFile');
  try {
    checkBackslashes(text, configFile, logger);
    const dynamic = await readDynamicConfig(text);
    const ensemble = readEnsembleConfig(text, dynamic);
    const parsed = await resolveNonAsciiDataDirs(
      parseZooCfg(text, defines, { elsewhere: isEnsembleKey, portElsewhere: true }),
      bytes,
      logger,
    );
    const config =
      ensemble === null ? await applySingleServerLine(parsed, readMembershipFromConfig(text, dynamic)) : parsed;
    if (dynamic?.text.trim() === '' && config.clientPort < 0 && config.secureClientPort < 0)
      throw new ConfigError('the file that dynamicConfigFile names is empty. Add the server.N lines of the ensemble');
    if (ensemble === null) checkClientPorts(config);
    for (const key of findKeysWithTrailingComments(text)) {
      logger.log(
        'warn',
        `${configFile}: the text after # is part of the value of ${key}. Put comments on separate lines`,
      );
    }
    return { file: configFile, config, text, ensemble };
  } catch (error) {
    throw error instanceof ConfigError
      ? new UsageError('Config', `${configFile}: ${appendTrailingCommentHint(error.message)}`)
      : error;
  }
}

const REQUIRED_PATHS = ['dataDir', 'dataLogDir', 'dynamicConfigFile'];

/**
 * Checks the paths in zoo.cfg for unescaped backslashes. For example, `dataDir=D:\zk\data` is parsed as `D:zkdata`, and
 * the server would create that directory. Such a path is rejected. If the parsed path already exists or the setting is
 * optional, only a warning is logged.
 */
function checkBackslashes(text: string, configFile: string, logger: Logger): void {
  for (const { key, value, isAbsolute, message } of findUnescapedBackslashesInPaths(text)) {
    if (value === null || (isAbsolute && REQUIRED_PATHS.includes(key) && !existsSync(value)))
      throw new ConfigError(message);
    logger.log('warn', `${configFile}: ${message}`);
  }
}

/**
 * Reads an ensemble member's id from `myid`, and applies the client addresses from its `server.` line.
 *
 * @throws UsageError if `myid` is missing or unreadable. For a missing file, the message lists the valid ids.
 * @throws ConfigError if the id or the client ports are invalid.
 */
export async function readMyIdAndApplyServerLine(
  config: ZooCfg,
  { membership }: EnsembleConfig,
): Promise<{ readonly sid: bigint; readonly config: ZooCfg }> {
  const file = join(config.dataDir, 'myid');
  const myid = await readTextFile(file).catch((error: unknown) => {
    if (!isMissing(error)) throw createUnreadableError(file, error);
    throw new UsageError(
      'Config',
      `the myid file is missing. Create ${file} containing only this server's ID: ${formatServerIds(membership)}`,
    );
  });
  const sid = parseMyId(myid, membership);
  const memberConfig = await applyServerLineClientPorts(config, membership, sid, resolveAddress);
  // A `server.` line from a newer ZooKeeper version may have client addresses that this server cannot parse. Start
  // anyway, because the server can still vote.
  if (membership.members.get(sid)?.unreadClients == null) checkClientPorts(memberConfig);
  return { sid, config: memberConfig };
}

/**
 * Reads the JAAS configuration file.
 *
 * @returns Its text, or null if no file is configured.
 * @throws UsageError with the file name and line number if the file cannot be parsed.
 */
export async function readJaasConfig({ properties }: ZooCfg): Promise<string | null> {
  const name = 'java.security.auth.login.config';
  const file = properties.get(name);
  if (file === undefined) return null;
  const text = await readPropertiesFile(file).catch((error: unknown) => {
    throw createUnreadableError(name, error);
  });
  try {
    validateJaasSyntax(text);
    return text;
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError('Config', `${file}: ${error.message}`) : error;
  }
}

const MAX_LISTED_IDS = 9;

/** Lists the server ids with their addresses, for example `1 for zk1:2888, 2 for zk2:2888`. */
function formatServerIds({ members }: EnsembleMembership): string {
  const all = [...members.values()].map(
    ({ sid, addresses: [address] }) =>
      `${sid} for ${address === undefined ? `server.${sid}` : `${address.host}:${address.quorumPort}`}`,
  );
  return all.length > MAX_LISTED_IDS ? `${all.slice(0, MAX_LISTED_IDS).join(', ')} and so on` : all.join(', ');
}

/**
 * Handles a configuration with exactly one `server.` line, as in ZooKeeper's Docker image. The server runs standalone,
 * but takes its client address from that line.
 */
async function applySingleServerLine(config: ZooCfg, membership: EnsembleMembership | null): Promise<ZooCfg> {
  const [sid] = membership?.members.keys() ?? [];
  if (membership === null || sid === undefined) return config;
  const myid = await readTextFile(join(config.dataDir, 'myid')).catch(() => null);
  return myid?.trim() === sid.toString() || (myid === null && config.clientPort < 0)
    ? applyServerLineClientPorts(config, membership, sid, resolveAddress)
    : config;
}

function checkClientPorts({ clientPort, secureClientPort }: ZooCfg): void {
  if (clientPort < 0 && secureClientPort < 0) throw new ConfigError('clientPort is not set');
}

const resolveAddress = (host: string): Promise<string> =>
  lookup(host).then(
    ({ address }) => address,
    () => host,
  );

/** Reads the file that dynamicConfigFile refers to. Returns null if that setting is absent. */
async function readDynamicConfig(text: string): Promise<DynamicConfigFile | null> {
  const file = parseJavaProperties(text).get('dynamicConfigFile')?.trim();
  if (file === undefined) return null;
  const dynamic = await readPropertiesFile(file).catch((error: unknown) => {
    throw createUnreadableError('dynamicConfigFile', error);
  });
  return { text: dynamic, version: parseDynamicConfigVersion(file) };
}

const isMissing = (error: unknown): boolean => error instanceof Error && 'code' in error && error.code === 'ENOENT';

const createUnreadableError = (label: string, error: unknown): UsageError =>
  new UsageError(
    'ConfigFile',
    error instanceof UsageError ? error.message : `cannot read ${label}: ${getErrorMessage(error)}`,
  );
