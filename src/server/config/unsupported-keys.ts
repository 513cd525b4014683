/** Finds configuration entries that this server does not apply: unsupported keys, ignored keys and typos. */

import { ConfigError } from './config-error.ts';
import type { ConfigKeyDefinition } from './keys/key-definition.ts';
import { isKnownSystemProperty, CONFIG_KEY_GROUPS } from './keys/key-registry.ts';
import { parseConfigBoolean } from './value-parsers.ts';
import { AUTH_PROVIDER_KEY_PATTERN, SUPPORTED_AUTH_PROVIDER_CLASSES } from './provider-classes.ts';
import type { JavaProperties } from './zoo-cfg.ts';

const PREFIX = 'zookeeper.';
/**
 * Patterns of zoo.cfg keys that must not be reported as unknown. Most match a family of keys with a common prefix.
 * `readonlymode.enabled` is accepted in zoo.cfg but has no effect there, as in Apache's server.
 */
const KNOWN_KEY_PATTERNS = [/^authProvider\./, /^superUser(\.|$)/, /^ssl\.x509\./, /^readonlymode\.enabled$/];
const REJECTED_KEYS: readonly ConfigKeyDefinition[] = CONFIG_KEY_GROUPS.flat().filter(
  ({ here, byPart }) => here === 'rejected' && byPart !== true,
);

/**
 * Rejects settings for unsupported features that an operator would rely on.
 *
 * @throws ConfigError with a message that names the key.
 */
export function rejectUnsupportedProperties(properties: JavaProperties): void {
  for (const { key, standard } of REJECTED_KEYS) {
    const text = properties.get(PREFIX + key)?.trim();
    if (text === undefined) continue;
    if (standard === null) throw new ConfigError(`${key}: not supported`);
    const isBoolean = standard === 'true' || standard === 'false';
    if ((isBoolean ? String(parseConfigBoolean(key, text)) : text) === standard) continue;
    throw new ConfigError(
      `${key}=${text}: not supported${isBoolean ? '' : `. The only supported value is ${standard}`}`,
    );
  }
}

/** A setting that this server ignores. The field `so` is a message that explains the consequence. */
export interface IgnoredSetting {
  readonly key: string;
  readonly value: string;
  readonly so: string;
}

/** Returns the settings for optional features that this server lacks. These settings do not prevent startup. */
export function findIgnoredSettings(properties: JavaProperties): IgnoredSetting[] {
  const rows = CONFIG_KEY_GROUPS.flat().flatMap(({ key, standard, warnsIfSet, does }): IgnoredSetting[] => {
    const value = properties.get(PREFIX + key)?.trim();
    return warnsIfSet !== true || value === undefined || value.toLowerCase() === standard
      ? []
      : [{ key, value, so: does }];
  });
  const providers = [...properties].flatMap(([name, value]): IgnoredSetting[] => {
    if (!AUTH_PROVIDER_KEY_PATTERN.test(name) || SUPPORTED_AUTH_PROVIDER_CLASSES.has(value.trim())) return [];
    return [
      {
        key: name.slice(PREFIX.length),
        value,
        so: 'Clients cannot authenticate with this provider’s scheme, and ACLs cannot use it.',
      },
    ];
  });
  return [...rows, ...providers];
}

/**
 * Returns the `zookeeper.` properties that are unknown, which are usually typos. Other Java properties are not checked.
 */
export function findUnknownProperties(properties: JavaProperties): string[] {
  const isKnown = (key: string): boolean =>
    isKnownSystemProperty(key) || KNOWN_KEY_PATTERNS.some((pattern) => pattern.test(key));
  return [...properties.keys()].filter((name) => name.startsWith(PREFIX) && !isKnown(name.slice(PREFIX.length)));
}
