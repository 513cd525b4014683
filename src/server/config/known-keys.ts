/** Finds configuration entries that this server does not apply: unsupported keys, ignored keys and typos. */

import { ConfigError } from './config-error.ts';
import type { KeyRow } from './keys/key-row.ts';
import { isPropertyKey, KEY_TABLES } from './keys/keys.ts';
import { parseFlag } from './values.ts';
import { AUTH_PROVIDER, PROVIDER_CLASSES } from './provider-classes.ts';
import type { Properties } from './zoo-cfg.ts';

const PREFIX = 'zookeeper.';
/** These match keys with arbitrary suffixes, and one key that has no effect in zoo.cfg, here as in Apache's server. */
const PATTERNS = [/^authProvider\./, /^superUser(\.|$)/, /^ssl\.x509\./, /^readonlymode\.enabled$/];
const REFUSED: readonly KeyRow[] = KEY_TABLES.flat().filter(
  ({ here, byPart }) => here === 'refused' && byPart !== true,
);

/**
 * Rejects settings for unsupported features that an operator would rely on.
 *
 * @throws ConfigError with a message that names the key.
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

/** A setting that this server ignores. `so` describes the consequence. */
export interface LeftOut {
  readonly key: string;
  readonly value: string;
  readonly so: string;
}

/**
 * Returns the settings for optional features that this server lacks. They do not prevent startup, here as in Apache's
 * server.
 */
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

/**
 * Returns the `zookeeper.` properties that are unknown, which are usually typos. Other Java properties are not checked.
 */
export function unknownProperties(properties: Properties): string[] {
  const isKnown = (key: string): boolean => isPropertyKey(key) || PATTERNS.some((pattern) => pattern.test(key));
  return [...properties.keys()].filter((name) => name.startsWith(PREFIX) && !isKnown(name.slice(PREFIX.length)));
}
