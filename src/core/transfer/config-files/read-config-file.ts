/** Reads a configuration file as a tree of znodes. It states no ACLs, and no data for a znode that is only a parent. */

import { concatBytes } from '../../base/bytes.ts';
import { joinMessages, type KeyedMessage } from '../../base/keyed-message.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { configFileMessages } from '../../messages/config-file.ts';
import { exportFileMessages } from '../../messages/export-file.ts';
import { escapeForDisplay } from '../../model/display-escape.ts';
import { getInvalidPathText } from '../../model/znode-path.ts';
import { isSpringProfileKey } from '../../values/fields/item-names.ts';
import { decodePropertiesFile, decodeTextFile } from '../../values/text-file.ts';
import { createBadExportError, PARTIAL_EXPORT_COMMENT } from '../format/layout.ts';
import type { ExportInput, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { ExportFileMetadata } from '../source.ts';
import {
  createImpliedParentRecord,
  createThirdPartyZnodeRecord,
  ExportNodeSorter,
} from '../third-party/node-sorter.ts';
import type { ConfigFileChoice, ConfigFormat } from '../../model/config-formats.ts';
import { assertZnodeCount, MAX_CONFIG_FILE_BYTES, type ConfigKey } from './keys.ts';
import { findListNames, mergeDocuments } from './lists.ts';
import { readJsonKeys } from './read-json.ts';
import { readPropertiesDocuments } from './read-properties.ts';

const MAX_NAMED_DOCUMENTS = 20;
const CONDITION_KEY = /^spring\.config\.activate[.[]/i;
const LONE_SURROGATE = /\p{Surrogate}/u;

export interface ConfigDocument {
  /** The line of its first key. */
  readonly line: number;
  /** The Spring profiles for which it is active, if it names any. */
  readonly profile: string | null;
  /** Whether it applies only to some profiles or platforms. */
  readonly isConditional: boolean;
  readonly keys: readonly ConfigKey[];
}

export interface ParsedConfigFile {
  /** The documents that have keys. */
  readonly documents: readonly ConfigDocument[];
  readonly isPartial: boolean;
}

/** @throws UsageError BadExport with the line number and the reason, or FileFailed. */
export async function parseConfigFile(
  input: ExportInput,
  format: ConfigFormat,
  tools: TransferPlatformUtils,
): Promise<ParsedConfigFile> {
  const bytes = await readBytes(input);
  const { text: decoded, isLatin1 } =
    format === 'properties'
      ? decodePropertiesFile(bytes, input.name, 'BadExport')
      : { text: decodeTextFile(bytes, input.name, 'BadExport'), isLatin1: false };
  const text = decoded.replace(/\r\n?/g, '\n');

  const documents =
    format === 'yaml'
      ? (await tools.loadYamlReader())(text)
      : format === 'json'
        ? [readJsonKeys(text)]
        : readPropertiesDocuments({ text, isLatin1 });
  return {
    documents: documents.filter((keys) => keys.length > 0).map(toDocument),
    isPartial:
      format === 'json'
        ? text.includes(JSON.stringify(PARTIAL_EXPORT_COMMENT))
        : text.split('\n').includes(PARTIAL_EXPORT_COMMENT),
  };
}

async function readBytes(input: ExportInput): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of input.chunks()) {
    length += chunk.length;
    if (length > MAX_CONFIG_FILE_BYTES)
      throw createBadExportError(0, configFileMessages.tooLarge({ bytes: MAX_CONFIG_FILE_BYTES }));
    chunks.push(Uint8Array.from(chunk));
  }
  return concatBytes(chunks);
}

function toDocument(keys: readonly ConfigKey[]): ConfigDocument {
  const profiles = keys.flatMap(({ names, value }) => (value && isSpringProfileKey(names.join('.')) ? value : []));
  const isConditional = profiles.length > 0 || keys.some(({ names }) => CONDITION_KEY.test(names.join('.')));
  return { line: keys[0]?.line ?? 0, profile: profiles.join(', ') || null, isConditional, keys };
}

function selectKeys(documents: readonly ConfigDocument[], chosen: number | undefined): readonly ConfigKey[] {
  const n = documents.length;
  if (chosen === undefined && n > 1) {
    if (!documents.some(({ isConditional }) => isConditional)) return mergeDocuments(documents.map(({ keys }) => keys));
    const labels = documents.slice(0, MAX_NAMED_DOCUMENTS).map(({ line, profile }, index) => {
      const params = { number: index + 1, line };
      return profile === null
        ? configFileMessages.document(params)
        : configFileMessages.profileDocument({ ...params, profile });
    });
    throw createBadExportError(0, configFileMessages.severalDocuments({ n, list: joinMessages('list', labels) }));
  }
  if (chosen !== undefined && chosen > n)
    throw createBadExportError(0, configFileMessages.noSuchDocument({ n, number: chosen }));
  return documents[(chosen ?? 1) - 1]?.keys ?? [];
}

/** Returns the znodes of the chosen document in traversal order. */
export async function toConfigRecords(
  { documents, isPartial }: ParsedConfigFile,
  { format, document }: ConfigFileChoice,
  tools: TransferPlatformUtils,
): Promise<{
  readonly metadata: ExportFileMetadata;
  readonly records: readonly NodeRecord[];
  readonly lists: ReadonlySet<string>;
}> {
  // As in Spring, the last value of a property wins.
  const keys = new Map(selectKeys(documents, document).map((key) => [escapeSlashes(key.names.join('.')), key]));
  const paths = new Set<string>();
  const records = [...keys.values()].map((key): NodeRecord => {
    const { value, isConvertedBySpring } = key;
    const names = key.names.map(escapeSlashes);
    validateKey({ ...key, names });
    const keyProblem = findKeyProblem(key);
    // Spring Cloud Zookeeper ignores an empty znode that has children, so its would-be children become its siblings.
    const path = names.reduce((parent, name, index) => {
      const parentKey = keys.get(names.slice(0, index).join('.'));
      if (parentKey !== undefined && !parentKey.value) return `${parent}.${name}`;
      paths.add(parent);
      return `${parent}/${name}`;
    });
    assertZnodeCount(paths.add(path).size, key.line);
    const record = createThirdPartyZnodeRecord(path, value === null ? null : encodeUtf8(value));
    return { ...record, ...(isConvertedBySpring && { isConvertedBySpring }), ...(keyProblem && { keyProblem }) };
  });
  const metadata = { format, source: null, root: null, atMs: null, zxid: null, kinds: false, acls: false };
  // A partial export may lack items that its lists still have.
  const lists = new Set(isPartial ? [] : findListNames([...keys.values()]));
  return {
    metadata: { ...metadata, ...(isPartial && { isPartial }) },
    records: await addParents(records, tools),
    lists,
  };
}

/** Sorts the znodes of keys, and adds the root and their other parents. */
export function addParents(keys: readonly NodeRecord[], tools: TransferPlatformUtils): Promise<NodeRecord[]> {
  const sorter = new ExportNodeSorter(tools);
  for (const record of [createImpliedParentRecord(''), ...keys]) sorter.add({ record, line: 0 });
  return sorter.toSortedRecords();
}

/** Gives a key with a slash a path by which the user can exclude it. No znode is ever created there. */
const escapeSlashes = (name: string): string => name.replaceAll('/', '%2F');

function findKeyProblem({ names, line, isPlaceholder }: ConfigKey): KeyedMessage | null {
  const name = names.join('.');
  if (!isPlaceholder && !name.includes('/')) return null;
  const describe = isPlaceholder ? configFileMessages.mavenPlaceholder : configFileMessages.slashInKey;
  return exportFileMessages.atLine({ line, problem: describe({ key: escapeForDisplay(name) }) });
}

function validateKey({ names, value, line }: ConfigKey): void {
  const key = escapeForDisplay(names.join('.'));
  const problem = names.includes('') ? configFileMessages.emptyName() : getInvalidPathText(`/${names.join('/')}`);
  if (problem !== null) throw createBadExportError(line, configFileMessages.invalidKey({ key, problem }));
  if (LONE_SURROGATE.test(value ?? '')) throw createBadExportError(line, configFileMessages.loneSurrogate({ key }));
}
