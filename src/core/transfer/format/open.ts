/**
 * Opens an export in any supported format. The format is detected from the first bytes, and the whole file is validated
 * before it is used.
 */

import { configFileMessages } from '../../messages/config-file.ts';
import { exportFileMessages } from '../../messages/export-file.ts';
import { fileMessages } from '../../messages/files.ts';
import { concatBytes, EMPTY_BYTES } from '../../base/bytes.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import { explainFileConversion, UNMARKED_UTF16_START } from '../../values/file-conversion.ts';
import { detectTextKind } from '../../values/text-kind.ts';
import { UsageError } from '../../model/errors.ts';
import { ChangeArchiveSorter } from '../archive/archive-sorter.ts';
import { isConfigFormat, suggestConfigFormat, type ConfigFormat } from '../../model/config-formats.ts';
import { parseConfigFile, toConfigRecords } from '../config-files/read-config-file.ts';
import { enforceStreamSizeLimit } from '../third-party/bytes.ts';
import { readThirdPartyExport } from '../third-party/third-party-export.ts';
import type { ExportInput, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { DetectedExportFormat, ValidatedExportFile, ExportFileValidator, ExportFileMetadata } from '../source.ts';
import { readExportFolder } from './folder.ts';
import { InvalidExportTextError, nameInvalidText } from './invalid-text.ts';
import { normalizeTextStream } from './normalize-text.ts';
import { createBadExportError, type ExportHeader, type ExportTrailer } from './layout.ts';
import { ExportReader, readExport } from './read.ts';
import { isExportOrderError, readUnsortedExport } from './unordered.ts';

/** The number of bytes used to detect the format, including leading whitespace. */
const SNIFFED_BYTES = 4096;
/** The number of znodes per batch for an export that is held in memory. */
const BATCH_SIZE = 500;
/** Matches the header of a Zooscope export, or a znode's line that was cut out of one. */
const EXPORT_LINE_FIELD = /"zooscope-export"|^\{\s*"path"/;
/** Matches an export that a tool such as jq has indented. */
const PRETTY_PRINTED_EXPORT = /^\{\n[^]*"zooscope-export"/;
/** Matches an object whose content begins on the line of its brace. */
const JSON_LINE_START = /^\{(?![ \t]*[\r\n])/;
/** Matches a comment, an entry such as `/app=name=value`, or a deletion such as `-/app`. */
const ZKUI_FIRST_LINE = /^(#|\/[^\n]*=|-\/)/;
/** Matches any line that starts with a path, or the comment that describes the format. */
const ZKUI_ENTRY_OR_HEADER = /^-?\/|, as path=name=value$/m;
const PATH_OR_END_AFTER_COMMENTS = /^(?:#.*[\r\n]\s*)*(?:#.*$|-?\/|$)/;

/** Detects a file's format and validates the whole file. See ExportFileValidator. */
export const validateExportFile: ExportFileValidator = (input, tools, onNodes) =>
  nameInvalidText(input.name, validateInAnyFormat(input, tools, onNodes));

const validateInAnyFormat: ExportFileValidator = async (input, tools, onNodes) => {
  if (input.config !== undefined) {
    const parsed = await parseConfigFile(input, input.config.format, tools);
    return toValidatedExportFile(await toConfigRecords(parsed, input.config, tools));
  }
  const format = await detectExportFormat(input);
  if (format === 'zooscope') {
    try {
      return await validateZooscopeExport(input, tools, onNodes);
    } catch (error) {
      if (!isExportOrderError(input, error)) throw error;
    }
  }
  const loaded = await loadExportIntoMemory(input, tools, format, onNodes);
  onNodes(loaded.records.length);
  return toValidatedExportFile(loaded);
};

type LoadedExport = Pick<ValidatedExportFile, 'metadata' | 'strays' | 'lists'> & {
  readonly records: readonly NodeRecord[];
};

export function toValidatedExportFile({ metadata, records, strays, lists }: LoadedExport): ValidatedExportFile {
  const bytes = records.reduce((sum, { data }) => sum + (data?.length ?? 0), 0);
  return { metadata, nodes: records.length, bytes, strays, lists, records: () => toBatches(records) };
}

/**
 * Reads an export whose znodes may be in any order, and sorts them. Errors from `onNodes` are rethrown.
 *
 * @throws UsageError BadExport if the file is invalid, or FileFailed if it cannot be read.
 */
export async function loadExportIntoMemory(
  input: ExportInput,
  tools: TransferPlatformUtils,
  format: DetectedExportFormat,
  onNodes: (nodes: number) => void,
): Promise<LoadedExport> {
  if (format === 'dir') return readExportFolder(input, tools, onNodes);
  if (format !== 'zooscope') return readThirdPartyExport(normalizeTextStream(input.chunks()), tools, format, onNodes);
  if (await isChangeArchive(input, tools)) {
    const limited = {
      name: input.name,
      edited: input.edited === true,
      chunks: () => enforceStreamSizeLimit(input.chunks()),
    };
    const archive = await validateZooscopeExport(limited, tools, onNodes);
    const batches: (readonly NodeRecord[])[] = [];
    for await (const batch of archive.records()) batches.push(batch);
    return { metadata: archive.metadata, records: batches.flat() };
  }
  const { header, trailer, records } = await readUnsortedExport(input, tools, onNodes);
  return { metadata: toExportFileInfo(header, trailer), records };
}

/** Reads the header of a file in Zooscope's format. */
async function isChangeArchive(input: ExportInput, tools: TransferPlatformUtils): Promise<boolean> {
  const reader = new ExportReader(tools, input.edited, () => undefined);
  for await (const chunk of normalizeTextStream(input.chunks())) {
    reader.push(chunk);
    if (reader.header !== null) break;
  }
  return reader.header?.options.changes !== undefined;
}

/** Extracts the file's metadata from the header of a Zooscope export. */
export function toExportFileInfo(
  { source, server, root, atMs, zxid, consistent, options }: ExportHeader,
  trailer: ExportTrailer | null = null,
): ExportFileMetadata<'zooscope'> {
  const { deletion, selection, excluded } = options;
  const hasUnreadable = (trailer?.left.unreadable ?? 0) > 0;
  const isPartial = deletion ?? selection ?? hasUnreadable;
  return {
    format: 'zooscope',
    source,
    root,
    atMs,
    zxid,
    // The trailer of an edited file has no zxid.
    ...(consistent && trailer?.zxid !== null && { consistent }),
    ...(trailer?.mayBeOutdated && { mayBeOutdated: true }),
    kinds: options.kinds === 'data-directory',
    acls: options.acl,
    ephemerals: options.ephemerals,
    ...((trailer?.left.ephemeral ?? 0) > 0 && { skippedEphemerals: true }),
    ...(isPartial && { isPartial }),
    ...(excluded !== undefined && { excluded }),
    ...(hasUnreadable &&
      !deletion &&
      (!selection || excluded !== undefined) && { lacksUnreadable: true, endZxid: trailer?.zxid ?? undefined }),
    ...(server !== null && { server }),
    ...(deletion && { deletion }),
    ...(options.redacted && { isRedacted: true }),
    ...(options.changes !== undefined && { changes: options.changes }),
    ...(options.targets !== undefined && { targets: options.targets }),
  };
}

/**
 * Detects which tool wrote a file, from its first bytes.
 *
 * @throws UsageError BadExport if the format is unknown, or FileFailed if the file cannot be read.
 */
export async function detectExportFormat(input: ExportInput): Promise<DetectedExportFormat> {
  const format = await nameInvalidText(input.name, detectFormat(input));
  if (isConfigFormat(format)) throw createBadExportError(1, configFileMessages.formatNotChosen({ format }));
  return format;
}

/** Returns the format that the file's name suggests, unless it is a folder or an export, even a damaged one. */
export async function inferConfigFormat(input: ExportInput, includesJson = false): Promise<ConfigFormat | null> {
  const named = suggestConfigFormat(input.name, includesJson);
  try {
    return named !== null && (await detectFormat(input)) === named ? named : null;
  } catch (error) {
    // Whatever reads the file next reports the same error.
    if (error instanceof UsageError) return null;
    throw error;
  }
}

async function detectFormat(input: ExportInput): Promise<DetectedExportFormat | ConfigFormat> {
  if ((await input.folder?.exists()) === true) return 'dir';

  const { normalized, raw } = await readFirstBytes(input);
  const named = suggestConfigFormat(input.name);
  if (normalized.length === 0)
    throw createBadExportError(0, named === null ? exportFileMessages.empty() : configFileMessages.noKeys());
  const text = decodeUtf8(normalized).trimStart();
  if (UNMARKED_UTF16_START.test(text)) throw new InvalidExportTextError(0, fileMessages.hasNul());

  const thirdPartyFormat = detectThirdPartyJson(text);
  if (thirdPartyFormat !== null) return thirdPartyFormat;
  if (PRETTY_PRINTED_EXPORT.test(text)) throw createBadExportError(1, exportFileMessages.prettyPrinted());

  const kind = named ?? detectTextKind(text);
  const mayBeConfigFile = named !== null || kind === 'json';
  if (JSON_LINE_START.test(text) && (!mayBeConfigFile || EXPORT_LINE_FIELD.test(text))) return 'zooscope';
  if (isZkuiExport(text, named)) return 'zkui';

  // The normalised text no longer shows how the file was encoded.
  const conversion = explainFileConversion(raw);
  if (conversion !== null) throw createBadExportError(0, conversion);

  if (isConfigFormat(kind) && !text.startsWith('[') && !text.includes('{"zooscope-export"')) return kind;
  throw createBadExportError(1, exportFileMessages.unknownFormat());
}

/** Returns the start of a file, both as normalised text and as it is stored. */
async function readFirstBytes(input: ExportInput): Promise<{ normalized: Uint8Array; raw: Uint8Array }> {
  let raw = EMPTY_BYTES;
  async function* readChunks(): AsyncGenerator<Uint8Array> {
    for await (const chunk of input.chunks()) {
      if (raw.length === 0) raw = Uint8Array.from(chunk.subarray(0, SNIFFED_BYTES));
      yield chunk;
    }
  }

  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of normalizeTextStream(readChunks())) {
    parts.push(chunk.slice(0, SNIFFED_BYTES));
    length += chunk.length;
    if (length >= SNIFFED_BYTES) break;
  }
  return { normalized: concatBytes(parts), raw };
}

function detectThirdPartyJson(text: string): DetectedExportFormat | null {
  // zk_shell writes an object whose first key is a path. The header of a Zooscope export starts with a different key.
  if (/^\{\s*("\/|\}?$|\})/.test(text)) return 'zk_shell';
  // ZooNavigator writes a list of trees, which may be empty.
  if (/^\[\s*(\{\s*("[ht]"|$)|\]|$)/.test(text)) return 'zoonavigator';
  // zk-migrator writes a list whose first item names the ensemble.
  if (/^\[\s*\{[^{}]*"connectString"/.test(text)) return 'zk-migrator';
  return null;
}

/** @param named The format that the file's name suggests. */
function isZkuiExport(text: string, named: ConfigFormat | null): boolean {
  // Many other formats also start with comments, and a licence can fill all the bytes that were read.
  if (named !== null && !ZKUI_ENTRY_OR_HEADER.test(text)) return false;
  return ZKUI_FIRST_LINE.test(text) && PATH_OR_END_AFTER_COMMENTS.test(text);
}

async function validateZooscopeExport(
  input: ExportInput,
  tools: TransferPlatformUtils,
  onNodes: (nodes: number) => void,
): Promise<ValidatedExportFile> {
  let header: ExportHeader | null = null;
  let trailer: ExportTrailer | null = null;
  let sorter: ChangeArchiveSorter | null = null;
  let nodes = 0;
  let children = 0;
  for await (const part of readExport(input, tools)) {
    if (part.kind === 'nodes') {
      nodes += part.nodes.length;
      for (const { stat } of part.nodes) children += stat?.numChildren ?? 0;
      sorter?.observe(part.nodes);
      onNodes(nodes);
    } else if (part.kind === 'header') {
      header = part.header;
      if (header.options.changes !== undefined) sorter = new ChangeArchiveSorter(tools);
    } else {
      trailer = part.trailer;
    }
  }
  if (header === null || trailer === null) throw createBadExportError(0, exportFileMessages.empty());
  // Removing lines from an export is a supported way to delete their znodes.
  const isPartial = input.edited !== true && isUnmarkedSelection(header, trailer, children);
  return {
    metadata: {
      ...toExportFileInfo(header, trailer),
      ...(isPartial && { isPartial }),
      ...(trailer.kept && { kept: trailer.kept }),
      ...(sorter?.createdParents.length && { createdParents: sorter.createdParents }),
    },
    nodes,
    bytes: trailer.bytes,
    records(includesCreated = false) {
      const readLines = () => readZooscopeRecords(input, tools);
      return sorter?.sort(readLines, includesCreated) ?? readLines();
    },
  };
}

/**
 * Detects the export of a selection whose header has no `selection`: its stats count more children than it has
 * exported or skipped. A concurrent delete can have the same effect, so the zxid must not have advanced.
 */
function isUnmarkedSelection(header: ExportHeader, { zxid, nodes, left }: ExportTrailer, children: number): boolean {
  const skipped = left.ephemeral + left.system + left.unreadable + left.vanished;
  return zxid !== null && zxid === header.zxid && children > nodes - 1 + skipped;
}

/**
 * Streams the znodes of a Zooscope export. The file is validated again while it is read, because it may have changed
 * since the first validation.
 */
async function* readZooscopeRecords(
  input: ExportInput,
  tools: TransferPlatformUtils,
): AsyncGenerator<readonly NodeRecord[]> {
  for await (const part of readExport(input, tools)) if (part.kind === 'nodes') yield part.nodes;
}

async function* toBatches(records: readonly NodeRecord[]): AsyncGenerator<readonly NodeRecord[]> {
  for (let at = 0; at < records.length; at += BATCH_SIZE) yield records.slice(at, at + BATCH_SIZE);
}
