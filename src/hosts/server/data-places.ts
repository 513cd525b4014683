/**
 * Finds the data if dataDir contains non-ASCII characters. Apache's server reads zoo.cfg as Latin-1 (Properties.load),
 * so it sees the UTF-8 path `/data/zoë` as `/data/zoÃ«`. A user who switches from that server to this one with the same
 * zoo.cfg must not get an empty tree.
 */

import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { decodeLatin1 } from '../../core/base/text-file.ts';
import type { Logger } from '../../core/base/logger.ts';
import { parseProperties } from '../../server/config/properties.ts';
import type { ZooCfg } from '../../server/config/zoo-cfg.ts';
import { propertyValue } from '../../features/local-ensemble/node/layout.ts';

const DATA = /^(snapshot|log)\./;

/**
 * Returns the configuration with dataDir and dataLogDir set to the directories that actually contain the data.
 *
 * @param bytes The raw content of zoo.cfg.
 * @param logger Receives a warning for each path that the two servers interpret differently.
 */
export async function withDataPlaces(config: ZooCfg, bytes: Uint8Array, logger: Logger): Promise<ZooCfg> {
  const inJava = parseProperties(decodeLatin1(bytes));
  const placeOf = (key: 'dataDir' | 'dataLogDir'): Promise<string> =>
    settle(key, config[key], inJava.get(key)?.trim() ?? config[key], logger);
  const dataDir = await placeOf('dataDir');
  return {
    ...config,
    dataDir,
    dataLogDir: config.dataLogDir === config.dataDir ? dataDir : await placeOf('dataLogDir'),
  };
}

async function settle(key: string, own: string, theirs: string, logger: Logger): Promise<string> {
  if (own === theirs) return own;
  const warn = (what: string, used: string): void => {
    logger.log(
      'warn',
      `${key}: Apache's server reads its letters beyond ASCII otherwise. ${what}. Both servers mean ${resolve(used)} with this line: ${key}=${propertyValue(used)}`,
    );
  };
  if (!(await holdsData(theirs))) {
    warn(`It would begin an empty tree in ${resolve(theirs)}`, own);
    return own;
  }
  if (await holdsData(own)) {
    warn(`There are data in ${resolve(own)}, which are used, and others in ${resolve(theirs)}`, own);
    return own;
  }
  warn(`Its data in ${resolve(theirs)} are used`, theirs);
  return theirs;
}

async function holdsData(directory: string): Promise<boolean> {
  const names = await readdir(join(directory, 'version-2')).catch(() => []);
  return names.some((name) => DATA.test(name));
}
