/**
 * Maps the keys of a configuration file to znodes. Spring Cloud Zookeeper (ZookeeperPropertySource) names a property
 * after its znode's relative path, with a dot for each slash. A list item is therefore a znode such as `hosts[0]`.
 */

import { configFileMessages } from '../../messages/config-file.ts';
import { createBadExportError } from '../format/layout.ts';

/** A file is parsed in one step, which blocks the sessions of the same process. */
export const MAX_CONFIG_FILE_BYTES = 2 * 1024 * 1024;
/** Lists, aliases and dotted keys let a small file describe millions of znodes. */
export const MAX_CONFIG_ZNODES = 100_000;
/** This also limits the nesting. YAML allows 1,024 characters for a key, including its escapes. */
export const MAX_KEY_LENGTH = 500;

export interface ConfigKey {
  /** The znode names below the root. They have not been validated. */
  readonly names: readonly string[];
  readonly value: string | null;
  readonly line: number;
  /** Whether Spring reads another name or value from the file than the one that was typed. */
  readonly isConvertedBySpring?: boolean;
  /** Whether it is at or below the key 0 of a YAML map, which has the same name as the first item of a list. */
  readonly isInNumberedMap?: boolean;
  /** Whether the value is an unquoted `@name@`, which is valid YAML only after Maven has replaced it. */
  readonly isPlaceholder?: boolean;
}

export const toPropertyName = (relativePath: string): string => relativePath.replaceAll('/', '.');

/** As in Spring's YamlProcessor, a key in brackets extends the name of its parent. */
export function appendKey(names: readonly string[], key: string, line: number): string[] {
  const appended = key.startsWith('[') ? [...names.slice(0, -1), `${names.at(-1) ?? ''}${key}`] : [...names, key];
  assertKeyLength(appended, line);
  return appended;
}

export function assertKeyLength(names: readonly string[], line: number): void {
  if (names.reduce((sum, name) => sum + name.length + 1, -1) > MAX_KEY_LENGTH)
    throw createBadExportError(line, configFileMessages.keyTooLong({ limit: MAX_KEY_LENGTH }));
}

export function assertZnodeCount(count: number, line: number): void {
  if (count > MAX_CONFIG_ZNODES)
    throw createBadExportError(line, configFileMessages.tooManyZnodes({ limit: MAX_CONFIG_ZNODES }));
}

/** Splits a key of a properties file at the dots outside brackets. It stays whole if a name would be empty. */
export function splitPropertyName(key: string): string[] {
  const names: string[] = key.match(/(?:\[[^\]]*\]|[^.])+/g) ?? [];
  return key !== '' && names.join('.') === key ? names : [key];
}
