/** What a server is started with: zoo.cfg with all that it names, read before anything else is done. */

import { lookup } from 'node:dns/promises';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeTextFile } from '../../core/base/text-file.ts';
import type { Logger } from '../../core/base/logger.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import { ConfigError } from '../../server/config/config-error.ts';
import { checkJaas } from '../../server/config/jaas-file.ts';
import { findBackslashProblems } from '../../server/config/path-backslashes.ts';
import { parseProperties } from '../../server/config/properties.ts';
import { keysWithComments, withWordOnComments } from '../../server/config/trailing-comments.ts';
import { parseZooCfg, type ZooCfg } from '../../server/config/zoo-cfg.ts';
import {
  isEnsembleKey,
  readEnsembleConfig,
  readMembership,
  readMyId,
  withClientOfLine,
  type DynamicConfig,
  type EnsembleConfig,
} from '../../server/peer/ensemble-config.ts';
import type { Membership } from '../../server/replication/quorum/membership.ts';
import { UsageError } from '../../core/model/errors.ts';
import { readTextFile } from '../../platform/files/text-files.ts';
import type { ServerCommandLine } from './command-line.ts';
import { versionOfDynamicFile } from './config-files.ts';
import { withDataPlaces } from './data-places.ts';

export interface Configuration {
  readonly file: string;
  readonly config: ZooCfg;
  readonly text: string;
  /** null: the server stands alone. */
  readonly ensemble: EnsembleConfig | null;
}

/** @throws UsageError one line, naming the file and what is wrong */
export async function readConfiguration(
  { configFile, defines }: ServerCommandLine,
  logger: Logger,
): Promise<Configuration> {
  const bytes = await readFile(configFile).catch((error: unknown) => {
    throw unreadable('the configuration', error);
  });
  const { text } = decodeTextFile(bytes);
  try {
    checkBackslashes(text, configFile, logger);
    const dynamic = await readDynamic(text);
    const ensemble = readEnsembleConfig(text, dynamic);
    const read = await withDataPlaces(
      parseZooCfg(text, defines, { elsewhere: isEnsembleKey, portElsewhere: true }),
      bytes,
      logger,
    );
    const config = ensemble === null ? await withOnlyLine(read, readMembership(text, dynamic)) : read;
    if (ensemble === null) checkClientPorts(config);
    for (const key of keysWithComments(text)) {
      logger.log(
        'warn',
        `${configFile}: what stands behind the # belongs to the value of ${key}: comments have lines of their own`,
      );
    }
    return { file: configFile, config, text, ensemble };
  } catch (error) {
    throw error instanceof ConfigError
      ? new UsageError('Config', `${configFile}: ${withWordOnComments(error.message)}`)
      : error;
  }
}

const REQUIRED_PATHS = ['dataDir', 'dataLogDir', 'dynamicConfigFile'];

/**
 * Refuses to create `D:zkdata` for `dataDir=D:\zk\data`. If a server has already created it, or the setting may be
 * unused, the configuration keeps working with a warning.
 */
function checkBackslashes(text: string, configFile: string, logger: Logger): void {
  for (const { key, value, isAbsolute, message } of findBackslashProblems(text)) {
    if (value === null || (isAbsolute && REQUIRED_PATHS.includes(key) && !existsSync(value)))
      throw new ConfigError(message);
    logger.log('warn', `${configFile}: ${message}`);
  }
}

/**
 * Who a member of an ensemble is, and where its clients come.
 *
 * @throws UsageError naming what myid has to hold; ConfigError
 */
export async function readMember(
  config: ZooCfg,
  { membership }: EnsembleConfig,
): Promise<{ readonly sid: bigint; readonly config: ZooCfg }> {
  const file = join(config.dataDir, 'myid');
  const myid = await readTextFile(file).catch((error: unknown) => {
    if (!isMissing(error)) throw unreadable(file, error);
    throw new UsageError(
      'Config',
      `${file} is not there: it has to hold the number of this server and nothing else, ${numbersOf(membership)}`,
    );
  });
  const sid = readMyId(myid, membership);
  const own = await withClientOfLine(config, membership, sid, addressOf);
  // A line of a version to come may have taken its clients' addresses out of reach: its vote counts without clients, too.
  if (membership.members.get(sid)?.unreadClients == null) checkClientPorts(own);
  return { sid, config: own };
}

/** @returns null when no file is named @throws UsageError with file and line where it cannot be understood */
export async function readJaas({ properties }: ZooCfg): Promise<string | null> {
  const name = 'java.security.auth.login.config';
  const file = properties.get(name);
  if (file === undefined) return null;
  const text = await readTextFile(file).catch((error: unknown) => {
    throw unreadable(name, error);
  });
  try {
    checkJaas(text);
    return text;
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError('Config', `${file}: ${error.message}`) : error;
  }
}

const NUMBERS_SHOWN = 9;

/** `1 for zk1:2888, 2 for zk2:2888` */
function numbersOf({ members }: Membership): string {
  const all = [...members.values()].map(
    ({ sid, addresses: [address] }) =>
      `${sid} for ${address === undefined ? `server.${sid}` : `${address.host}:${address.quorumPort}`}`,
  );
  return all.length > NUMBERS_SHOWN ? `${all.slice(0, NUMBERS_SHOWN).join(', ')} and so on` : all.join(', ');
}

/** One server line makes no ensemble, but it may say where clients come, as in the configuration of ZooKeeper's Docker image. */
async function withOnlyLine(config: ZooCfg, membership: Membership | null): Promise<ZooCfg> {
  const [sid] = membership?.members.keys() ?? [];
  if (membership === null || sid === undefined) return config;
  const myid = await readTextFile(join(config.dataDir, 'myid')).catch(() => null);
  return myid?.trim() === sid.toString() || (myid === null && config.clientPort < 0)
    ? withClientOfLine(config, membership, sid, addressOf)
    : config;
}

function checkClientPorts({ clientPort, secureClientPort }: ZooCfg): void {
  if (clientPort < 0 && secureClientPort < 0) throw new ConfigError('clientPort is not set');
}

const addressOf = (host: string): Promise<string> =>
  lookup(host).then(
    ({ address }) => address,
    () => host,
  );

/** The file that dynamicConfigFile names; null when none is named. */
async function readDynamic(text: string): Promise<DynamicConfig | null> {
  const file = parseProperties(text).get('dynamicConfigFile')?.trim();
  if (file === undefined) return null;
  const dynamic = await readTextFile(file).catch((error: unknown) => {
    throw unreadable('dynamicConfigFile', error);
  });
  return { text: dynamic, version: versionOfDynamicFile(file) };
}

const isMissing = (error: unknown): boolean => error instanceof Error && 'code' in error && error.code === 'ENOENT';

const unreadable = (what: string, error: unknown): UsageError =>
  new UsageError('ConfigFile', `${what} cannot be read: ${errorMessage(error)}`);
