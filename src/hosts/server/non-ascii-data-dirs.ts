/**
 * Finds the data directory if the dataDir path contains non-ASCII characters. Apache's server reads zoo.cfg as Latin-1
 * (Properties.load), so for the UTF-8 path `/data/zoë` it stores its data in `/data/zoÃ«`. If a user switches from
 * Apache's server to this server with the same zoo.cfg, this server must find that data instead of starting with an
 * empty tree.
 */

import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { decodeLatin1 } from '../../core/base/latin1.ts';
import type { Logger } from '../../core/base/logger.ts';
import { parseJavaProperties } from '../../server/config/java-properties.ts';
import type { ZooCfg } from '../../server/config/zoo-cfg.ts';
import { escapePathForJavaProperties } from '../../features/local-ensemble/node/layout.ts';

const DATA_FILE_PATTERN = /^(snapshot|log)\./;

/**
 * Returns the configuration with dataDir and dataLogDir set to the directories that actually contain the data.
 *
 * @param bytes The raw content of zoo.cfg.
 * @param logger Receives a warning for each path that Apache's server would decode differently from this server.
 */
export async function resolveNonAsciiDataDirs(config: ZooCfg, bytes: Uint8Array, logger: Logger): Promise<ZooCfg> {
  const javaProperties = parseJavaProperties(decodeLatin1(bytes));
  const resolveDirectory = (key: 'dataDir' | 'dataLogDir'): Promise<string> =>
    chooseDirectory(key, config[key], javaProperties.get(key)?.trim() ?? config[key], logger);
  const dataDir = await resolveDirectory('dataDir');
  return {
    ...config,
    dataDir,
    dataLogDir: config.dataLogDir === config.dataDir ? dataDir : await resolveDirectory('dataLogDir'),
  };
}

async function chooseDirectory(key: string, ownPath: string, apachePath: string, logger: Logger): Promise<string> {
  if (ownPath === apachePath) return ownPath;
  const warn = (detail: string, used: string): void => {
    logger.log(
      'warn',
      `${key} contains non-ASCII characters, which Apache ZooKeeper decodes differently. ${detail}. To make both the embedded server and Apache ZooKeeper use ${resolve(used)}, set ${key}=${escapePathForJavaProperties(used)}`,
    );
  };
  if (!(await containsDataFiles(apachePath))) {
    warn(`Apache ZooKeeper would start with an empty tree in ${resolve(apachePath)}`, ownPath);
    return ownPath;
  }
  if (await containsDataFiles(ownPath)) {
    warn(`Using the data in ${resolve(ownPath)}, although ${resolve(apachePath)} also contains data`, ownPath);
    return ownPath;
  }
  warn(`Using Apache ZooKeeper's data in ${resolve(apachePath)}`, apachePath);
  return apachePath;
}

async function containsDataFiles(directory: string): Promise<boolean> {
  const names = await readdir(join(directory, 'version-2')).catch(() => []);
  return names.some((name) => DATA_FILE_PATTERN.test(name));
}
