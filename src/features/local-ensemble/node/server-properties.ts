/** Turns the `-D` options of `zooscope ensemble` into arguments for its servers, on either engine. */

import { resolve } from 'node:path';
import { UsageError } from '#core/model/errors.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';
import { parseJavaProperties } from '#server/config/java-properties.ts';
import { ConfigKeyReader } from '#server/config/keys/key-reader.ts';
import { CONFIG_KEY_GROUPS } from '#server/config/keys/key-registry.ts';
import type { LocalServerEngineName } from '../contract.ts';
import type { OpenedEnsembleDirectory } from './directory.ts';
import { formatLocalZooCfg } from './layout.ts';

export type ServerProperties = readonly (readonly [name: string, value: string])[];

type ConfiguredValues = ReadonlyMap<string, readonly string[]>;

const PREFIX = 'zookeeper.';
/** Apache reads these without the prefix (Leader, Learner). The embedded server needs neither. */
const UNPREFIXED_PROPERTIES = new Set(['leader.nodelay', 'follower.nodelay']);
const JUTE_MAX_BUFFER = 'jute.maxbuffer';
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

/** Returns the values that the servers' zoo.cfg files give each key. */
async function readConfiguredValues({ layouts, fresh }: OpenedEnsembleDirectory): Promise<ConfiguredValues> {
  const values = new Map<string, string[]>();
  for (const layout of layouts) {
    const text = fresh ? formatLocalZooCfg(layout, layouts) : await readPropertiesFile(layout.configFile);
    for (const [name, value] of parseJavaProperties(text))
      values.set(removePrefix(name), [...(values.get(removePrefix(name)) ?? []), value.trim()]);
  }
  return values;
}

/** Returns why the servers would not run with a property's value, or null if they would. */
function explainIgnoredProperty(name: string, value: string, configured: ConfiguredValues): string | null {
  const key = removePrefix(name);
  const editAdvice = "Create the ensemble with --dir, and edit each server's zoo.cfg";
  const values = configured.get(key);
  if (values?.every((each) => each === value.trim()) === true || UNPREFIXED_PROPERTIES.has(name)) return null;
  if (values !== undefined) return `zoo.cfg sets ${key}, and takes precedence. ${editAdvice}`;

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
  const configured = await readConfiguredValues(ensemble);
  for (const [name, value] of properties) {
    const reason = explainIgnoredProperty(name, value, configured);
    if (reason !== null) throw new UsageError('BadOptions', `-D${name} would have no effect, because ${reason}`);
  }
}

/** Names the properties that are probably mistakes. They are not refused, because Apache has more than we know. */
export function listPropertyWarnings(properties: ServerProperties): string[] {
  return properties.flatMap(([name]) => {
    if (name === PREFIX + JUTE_MAX_BUFFER) return [`Apache ZooKeeper ignores -D${name}. Use -D${JUTE_MAX_BUFFER}`];

    const key = removePrefix(name);
    const similar = CONFIG_KEY_GROUPS.flat().find((each) => each.key.toLowerCase() === key.toLowerCase());
    if (similar === undefined || similar.key === key || similar.named === 'in file') return [];
    const expected = similar.named === undefined ? PREFIX + similar.key : similar.key;
    return [`-D${name} has no effect, because the names are case-sensitive. Use -D${expected}`];
  });
}

/** Returns the limit of a request that the properties give the servers, or null if they keep the default. */
export function findJuteMaxBuffer(properties: ServerProperties, engine: LocalServerEngineName): number | null {
  const effective = properties.filter(([name]) => engine === 'embedded' || name === JUTE_MAX_BUFFER);
  const keys = new ConfigKeyReader(new Map(effective));
  return keys.rawValue(JUTE_MAX_BUFFER) === null ? null : keys.number(JUTE_MAX_BUFFER);
}
