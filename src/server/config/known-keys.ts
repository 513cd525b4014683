/** What a configuration sets that nobody heeds: keys that would do something and are refused, and slips of the pen. */

import { ConfigError } from './config-error.ts';
import type { KeyRow } from './keys/key-row.ts';
import { isPropertyKey, KEY_TABLES } from './keys/keys.ts';
import { parseFlag } from './values.ts';
import { AUTH_PROVIDER, PROVIDER_CLASSES } from './provider-classes.ts';
import type { Properties } from './zoo-cfg.ts';

const PREFIX = 'zookeeper.';
/** Keys of which there may be many, and one that means nothing in zoo.cfg, in Apache's server as here. */
const PATTERNS = [/^authProvider\./, /^superUser(\.|$)/, /^ssl\.x509\./, /^readonlymode\.enabled$/];
const REFUSED: readonly KeyRow[] = KEY_TABLES.flat().filter(
  ({ here, byPart }) => here === 'refused' && byPart !== true,
);

/**
 * Refuses what an operator would rely on and not get.
 *
 * @throws ConfigError naming the key
 */
export function refuseMissingParts(properties: Properties): void {
  for (const { key, standard } of REFUSED) {
    const text = properties.get(PREFIX + key)?.trim();
    if (text === undefined) continue;
    if (standard === null) throw new ConfigError(`${key}: not supported`);
    const isSwitch = standard === 'true' || standard === 'false';
    if ((isSwitch ? String(parseFlag(key, text)) : text) === standard) continue;
    throw new ConfigError(`${key}=${text}: not supported${isSwitch ? '' : `; there is only ${standard}`}`);
  }
}

/** A setting that is not heeded, and what follows from that. */
export interface LeftOut {
  readonly key: string;
  readonly value: string;
  readonly so: string;
}

/** What is set and not there, where a server can do without it: Apache's starts as well. */
export function leftOutProperties(properties: Properties): LeftOut[] {
  const rows = KEY_TABLES.flat().flatMap(({ key, standard, told, does }): LeftOut[] => {
    const value = properties.get(PREFIX + key)?.trim();
    return told !== true || value === undefined || value.toLowerCase() === standard ? [] : [{ key, value, so: does }];
  });
  const providers = [...properties].flatMap(([name, value]): LeftOut[] => {
    if (!AUTH_PROVIDER.test(name) || PROVIDER_CLASSES.has(value.trim())) return [];
    return [
      { key: name.slice(PREFIX.length), value, so: 'nobody has an identity of its scheme, and no ACL can name one' },
    ];
  });
  return [...rows, ...providers];
}

/** What the configuration sets and nothing here knows: most often a slip of the pen. Java's own properties are left alone. */
export function unknownProperties(properties: Properties): string[] {
  const isKnown = (key: string): boolean => isPropertyKey(key) || PATTERNS.some((pattern) => pattern.test(key));
  return [...properties.keys()].filter((name) => name.startsWith(PREFIX) && !isKnown(name.slice(PREFIX.length)));
}
