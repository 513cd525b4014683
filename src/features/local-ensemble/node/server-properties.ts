/** Turns the `-D` options of `zooscope ensemble` into arguments for its servers, on either engine. */

import { resolve } from 'node:path';
import { UsageError } from '#core/model/errors.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';
import { parseJavaProperties } from '#server/config/java-properties.ts';
import { CONFIG_KEY_GROUPS } from '#server/config/keys/key-registry.ts';
import type { OpenedEnsembleDirectory } from './directory.ts';
import { formatLocalZooCfg } from './layout.ts';

export type ServerProperties = readonly (readonly [name: string, value: string])[];

const PREFIX = 'zookeeper.';
/** Matches the properties that name a file, such as `zookeeper.ssl.keyStore.location`. */
const FILE_PROPERTY = /^java\.security\.(?:auth\.login\.config|krb5\.conf)$|Store\.(?:location|passwordPath)$/;
const URL_START = /^[a-z]{2,}:/;

const removePrefix = (name: string): string => (name.startsWith(PREFIX) ? name.slice(PREFIX.length) : name);

/** A server runs in its own directory, so the user's relative paths are made absolute. */
export function formatPropertyArguments(properties: ServerProperties): string[] {
  return properties.map(([name, value]) => {
    const isPath = FILE_PROPERTY.test(name) && value !== '' && !URL_START.test(value);
    return `-D${name}=${isPath ? resolve(value) : value}`;
  });
}

async function listConfiguredKeys({ layouts, fresh }: OpenedEnsembleDirectory): Promise<Set<string>> {
  const keys = new Set<string>();
  for (const layout of layouts) {
    const text = fresh ? formatLocalZooCfg(layout, layouts) : await readPropertiesFile(layout.configFile);
    for (const key of parseJavaProperties(text).keys()) keys.add(removePrefix(key));
  }
  return keys;
}

/** Returns why the servers would ignore a property, or null if they would not. */
function explainIgnoredProperty(name: string, configuredKeys: ReadonlySet<string>): string | null {
  const key = removePrefix(name);
  const editAdvice = "Create the ensemble with --dir, and edit each server's zoo.cfg";
  if (configuredKeys.has(key)) return `zoo.cfg sets ${key}, and takes precedence. ${editAdvice}`;

  const definition = CONFIG_KEY_GROUPS.flat().find((each) => each.key === key);
  if (definition === undefined || definition.named === 'both') return null;
  if (definition.named === 'in file') return `${key} can be set only in zoo.cfg. ${editAdvice}`;
  const expected = definition.named === 'alone' ? key : PREFIX + key;
  return name === expected ? null : `the property is named ${expected}`;
}

/** @throws UsageError BadOptions for the first property that would have no effect. */
export async function checkServerProperties(
  properties: ServerProperties,
  ensemble: OpenedEnsembleDirectory,
): Promise<void> {
  if (properties.length === 0) return;
  const configuredKeys = await listConfiguredKeys(ensemble);
  for (const [name] of properties) {
    const reason = explainIgnoredProperty(name, configuredKeys);
    if (reason !== null) throw new UsageError('BadOptions', `-D${name} would have no effect, because ${reason}`);
  }
}
