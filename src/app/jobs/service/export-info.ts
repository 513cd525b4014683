/** Reads the metadata of export files, and suggests and checks the names of new ones. */

import type { CancelSignal } from '#core/base/signal.ts';
import { MS_PER_DAY } from '#core/base/units.ts';
import { exportFileMessages } from '#core/messages/export-file.ts';
import type { ExportFileSummary } from '../contract/export-files.ts';
import type { TransferJobSpec } from '../contract/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import type { ExportFileSystem, TransferStorageAdapters } from '../../shared/service/ports.ts';
import type { ConfigFormat } from '#core/model/config-formats.ts';
import { parseConfigFile } from '#core/transfer/config-files/read-config-file.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { findSubtreeInExport, type LivePlace } from '#core/transfer/export-subtree.ts';
import type { ExportHeader } from '#core/transfer/format/layout.ts';
import type { ExportInput, TransferPlatformUtils } from '#core/transfer/ports.ts';
import { normalizeTextStream } from '#core/transfer/format/normalize-text.ts';
import { inferConfigFormat, validateExportFile } from '#core/transfer/format/open.ts';
import { ExportReader, readExport } from '#core/transfer/format/read.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

const MAX_NAME_ATTEMPTS = 1_000;
/** The maximum length of the descriptive part of a file name. File systems limit names to 255 bytes. */
const MAX_STEM_LENGTH = 60;

interface SubtreeSearch {
  readonly place: LivePlace;
  readonly signal: CancelSignal;
}

/**
 * Reads the metadata of an export file. For Zooscope's own format only the header is read, and the rest is validated
 * when a job reads the file.
 *
 * @param search A live znode. An export of one of its ancestors is read as far as that znode, to report `subpath`.
 * @throws UsageError BadFileName, FileFailed or BadExport.
 */
export async function readExportFileMetadata(
  { files, tools }: TransferStorageAdapters,
  entered: string,
  requested?: ConfigFormat | 'infer',
  search?: SubtreeSearch,
): Promise<ExportFileSummary> {
  const file = resolveEnteredPath(files, entered);
  const bytes = await files.bytes(file);
  const configFormat = requested === 'infer' ? await inferConfigFormat(files.input(file), true) : requested;
  if (configFormat) {
    const parsed = await parseConfigFile(files.input(file), configFormat, tools);
    const documents = parsed.documents.map(({ line, profile, isConditional }) => ({ line, profile, isConditional }));
    const sampleKey = parsed.documents[0]?.keys.find(({ names }) => names.length > 1)?.names.slice();
    return {
      file,
      bytes,
      format: configFormat,
      source: null,
      root: null,
      atMs: null,
      zxid: null,
      documents,
      ...(sampleKey && { sampleKey }),
    };
  }
  const input = { ...files.input(file), edited: true };
  // Accept a file that was modified after the export. The modification is reported later, when a job reads the file and
  // the user can confirm it.
  const reader = new ExportReader(tools, true);
  try {
    for await (const chunk of (await input.folder?.exists()) === true ? [] : normalizeTextStream(input.chunks())) {
      for (const part of reader.push(chunk)) {
        if (part.kind !== 'header') continue;
        const { source, root, atMs, zxid, consistent } = part.header;
        const subtree = search && (await findSubtree(input, tools, part.header, search));
        const optional = { ...(consistent && { consistent }), ...(subtree && { subpath: `/${subtree}` }) };
        return { file, bytes, format: 'zooscope', source, root, atMs, zxid, ...optional };
      }
    }
  } catch (error) {
    // The file is in another format or is damaged. The full check below determines which.
    if (!(error instanceof UsageError) || error.code !== 'BadExport') throw error;
  }
  const checked = await validateExportFile(input, tools, () => undefined);
  const { format, source, root, atMs, zxid } = checked.metadata;
  return { file, bytes: format === 'dir' ? checked.bytes : bytes, format, source, root, atMs, zxid };
}

function findSubtree(
  input: ExportInput,
  tools: TransferPlatformUtils,
  { source, root, options }: ExportHeader,
  { place, signal }: SubtreeSearch,
): Promise<string | null> {
  return findSubtreeInExport({ ...options, source, root }, place, async function* () {
    for await (const part of readExport(input, tools)) {
      throwIfCancelled(signal);
      if (part.kind === 'nodes') yield part.nodes;
    }
  });
}

/**
 * Returns an unused file name in the export folder.
 *
 * @param ensemble The display name of the ensemble.
 * @param path The path of the exported znode.
 */
export async function suggestExportFileName(
  files: ExportFileSystem,
  ensemble: string,
  path: string,
  wallMs: number,
  isRedacted = false,
): Promise<string> {
  const name = `${files.folder}/${formatExportFileStem(ensemble, path, wallMs)}${isRedacted ? '-redacted' : ''}`;
  for (let i = 1; i <= MAX_NAME_ATTEMPTS; i++) {
    const file = `${name}${i === 1 ? '' : `-${i}`}.jsonl.gz`;
    if (!(await files.exists(file))) return file;
  }
  throw new UsageError('FileExists', exportFileMessages.noFreeName({ name }));
}

/**
 * Refuses a name that is taken before the export becomes a job, so that its form can stay open. The job checks again.
 *
 * @throws UsageError FileExists
 */
export async function checkExportTarget(
  files: ExportFileSystem,
  { file: entered, format, compression, overwriteFile }: Extract<TransferJobSpec, { kind: 'export' }>,
): Promise<void> {
  if (overwriteFile) return;
  const file = resolveEnteredPath(files, entered);

  if (format === 'dir') await files.output({ file, format, compression, overwrite: false }).preview?.().begin(0);
  else if (await files.exists(file)) throw new UsageError('FileExists', exportFileMessages.exists({ file }));
}

/** Returns a file name without an extension that describes an export. */
export function formatExportFileStem(ensemble: string, path: string, wallMs: number): string {
  const stem = `${sanitizeFileName(ensemble)}${path === '/' ? '' : `-${sanitizeFileName(maskZnodeNames(path))}`}`;
  return `${stem.slice(0, MAX_STEM_LENGTH)}-${formatUtcDate(wallMs)}`;
}

/** Replaces the characters that some file systems do not allow in a name. */
function sanitizeFileName(text: string): string {
  return text.replace(/[^\p{L}\p{N}._-]+/gu, '-').replace(/^[-.]+|-+$/g, '') || 'export';
}

const DAYS_TO_EPOCH = 719_468;
const DAYS_PER_ERA = 146_097;

/**
 * Formats a time as a UTC date such as 2026-11-21, with the days-to-civil algorithm for the proleptic Gregorian
 * calendar.
 */
function formatUtcDate(wallMs: number): string {
  const days = Math.floor(wallMs / MS_PER_DAY) + DAYS_TO_EPOCH;
  const era = Math.floor(days / DAYS_PER_ERA);
  const dayOfEra = days - era * DAYS_PER_ERA;
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1460) + Math.floor(dayOfEra / 36_524) - Math.floor(dayOfEra / 146_096)) / 365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shifted = Math.floor((5 * dayOfYear + 2) / 153);
  const day = dayOfYear - Math.floor((153 * shifted + 2) / 5) + 1;
  const month = shifted < 10 ? shifted + 3 : shifted - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const padTwo = (value: number): string => String(value).padStart(2, '0');
  return `${year}-${padTwo(month)}-${padTwo(day)}`;
}
