/** Defines the form of the transfer dialog, and converts it to a job specification. */

import type { StoredComparisonSide } from '#app/compare/view/extensions.ts';
import type { ExportFileSummary } from '#app/jobs/contract/export-files.ts';
import { isInSubtree, joinPath, getZnodeName, describeInvalidPath } from '#core/model/znode-path.ts';
import {
  CONFIG_FORMATS,
  isConfigFormat,
  suggestConfigFormat,
  type ConfigFileChoice,
} from '#core/model/config-formats.ts';
import { getBaseName } from '#app/jobs/view/job-display.ts';
import type { TransferJobSpec } from '#app/jobs/view/stores/jobs.ts';
import type { TransferSelectionEntry } from '#app/shared/view/base/selection-choices.ts';

export type TransferFormKind = 'export' | 'import' | 'copy' | 'move' | 'compare';
export type DeletionJobSpec = Extract<TransferJobSpec, { kind: 'delete' | 'deleteMatches' }>;
export const EXPORT_COMPRESSIONS = ['gzip', 'zstd', 'none'] as const;
export const EXPORT_FORMATS = ['zooscope', 'dir', 'zkui', ...CONFIG_FORMATS] as const;

export interface TransferForm {
  file: string;
  /** The subtree to read, as a path from the export's root. It is undefined until the file has been inspected. */
  subpath: string | undefined;
  /** The ID of the second connection: the target of an import, copy or move, or the other side of a comparison. */
  otherId: string;
  /** The path on the second connection (`otherId`). It is not trimmed, because a znode name can end with whitespace. */
  otherPath: string;
  against: 'live' | 'file' | StoredComparisonSide;
  format: (typeof EXPORT_FORMATS)[number];
  /** Set if the file to read is a configuration file. */
  config: ConfigFileChoice | undefined;
  compression: (typeof EXPORT_COMPRESSIONS)[number];
  overwriteFile: boolean;
  removeExtra: boolean;
  /** Whether an export in the default format replaces its secrets. */
  redact: boolean;
  acl: boolean;
  ephemerals: boolean;
  keepNewest: string;
  includeInUse: boolean;
  rate: string;
  /** One pattern per line. */
  exclude: string;
}

/** The information from which the default target path is derived. */
export interface DefaultTargetPathInputs {
  readonly isSameEnsemble: boolean;
  /**
   * The target parent path that the previous transfer to this connection used, or null if there was no such transfer.
   */
  readonly lastFolder: string | null;
  /**
   * Whether several znodes are transferred. The target path is then their new parent, and each znode keeps its name.
   */
  readonly many: boolean;
}

/**
 * Returns the default target path of a transfer.
 *
 * For a transfer to another ensemble, the default is the source path. Within one ensemble, the znode goes under the
 * same parent as in the previous transfer. If there was no previous transfer, a copy gets the source path with the
 * suffix `-copy`, and a move gets the source path for the user to edit.
 */
export function getDefaultTransferTargetPath(
  kind: TransferFormKind,
  path: string,
  { isSameEnsemble, lastFolder, many }: DefaultTargetPathInputs,
): string {
  if (!isSameEnsemble || (kind !== 'copy' && kind !== 'move')) return path;
  const below = lastFolder === null ? path : many ? lastFolder : joinPath(lastFolder, getZnodeName(path));
  if (below !== path && !isInSubtree(below, path)) return below;
  return kind === 'copy' && !many ? `${path === '/' ? '' : path}-copy` : path;
}

/**
 * Suggests other target paths for a copy or a move. Each suggestion keeps the znode's name. Its parent is either the
 * path that the user entered or the parent that the previous transfer used.
 */
export function suggestTransferTargetPaths(
  path: string,
  enteredPath: string,
  lastFolder: string | null,
): readonly string[] {
  const name = getZnodeName(path);
  if (name === '' || describeInvalidPath(enteredPath) !== null) return [];
  const candidates = [
    ...(getZnodeName(enteredPath) === name || enteredPath === `${path}-copy` ? [] : [enteredPath]),
    ...(lastFolder === null ? [] : [lastFolder]),
  ].map((folder) => joinPath(folder, name));
  return [...new Set(candidates)].filter(
    (candidate) => candidate !== enteredPath && candidate !== path && !isInSubtree(candidate, path),
  );
}

/**
 * The suggested targets for the root znode of an imported file: its original path, or a path below the selected znode.
 */
export interface ImportPathSuggestions {
  readonly original: string;
  readonly below: string;
}

/**
 * Returns the suggested target paths for an export file. A configuration file has no path to suggest.
 *
 * @param here The path of the selected znode.
 * @param chroot The chroot of the target connection.
 * @param connectionName The name of the target connection.
 */
export function suggestImportPaths(
  { format, source, root, file = '' }: Pick<ExportFileSummary, 'format' | 'source' | 'root'> & { file?: string },
  here: string,
  chroot: string,
  connectionName?: string,
): ImportPathSuggestions | null {
  // A folder stands for the subtree's root, so by default its content goes into the selected znode.
  if (format === 'dir') return { original: here, below: joinPath(here, getBaseName(file)) };
  if (isConfigFormat(format)) return null;
  // A ZooNavigator export does not record its original path. Import it below the selected znode, as ZooNavigator itself
  // does.
  if (format === 'zoonavigator') return { original: here, below: here };
  // Third-party formats other than ZooNavigator's store absolute paths. Importing such a file at `/` restores the
  // original locations.
  if (source === null || root === null) return { original: '/', below: here };
  // Extract the chroot from the export's `source` field, if there is one. The CLI stores a connect string in that
  // field, but the app stores only the connection name.
  const [, sourceChroot = ''] = /^[^/\s]+:\d+(\/.*)$/.exec(source) ?? [];
  const serverPath = `${sourceChroot}${root === '/' ? '' : root}` || '/';
  const isInsideChroot = chroot !== '' && (serverPath === chroot || serverPath.startsWith(`${chroot}/`));
  const hasSameChroot = source === connectionName || source.replace(/^[^/]*/, '') === chroot;
  const original = isInsideChroot && !hasSameChroot ? serverPath.slice(chroot.length) || '/' : root;
  const name = getZnodeName(serverPath);
  return { original, below: name === '' ? here : joinPath(here, name) };
}

/**
 * Creates the form with its default values.
 *
 * @param other The initial second connection and path.
 */
export function createTransferForm(other: Pick<TransferForm, 'otherId' | 'otherPath'>): TransferForm {
  return {
    file: '',
    subpath: undefined,
    ...other,
    against: 'live',
    format: 'zooscope',
    config: undefined,
    compression: 'gzip',
    overwriteFile: false,
    removeExtra: false,
    redact: false,
    acl: true,
    ephemerals: false,
    keepNewest: '',
    includeInUse: false,
    rate: '',
    exclude: '',
  };
}

const COMPRESSION_EXTENSIONS = { none: '', gzip: '.gz', zstd: '.zst' } as const;

/** Returns the compression that a file extension implies, or null for an unknown extension. */
export function inferCompressionFromFileName(file: string): TransferForm['compression'] | null {
  const [, extension] = /(\.gz|\.zst)$/i.exec(file.trim()) ?? [];
  if (extension !== undefined) return extension.toLowerCase() === '.gz' ? 'gzip' : 'zstd';
  return /\.(jsonl?|txt|ya?ml|properties)$/i.test(file.trim()) ? 'none' : null;
}

/** Returns the format that a file extension suggests, or null if it could be any format. */
export function suggestFormatFromFileName(file: string): TransferForm['format'] | null {
  const name = file.trim().replace(/\.(?:gz|zst)$/i, '');
  return /\.jsonl$/i.test(name) ? 'zooscope' : suggestConfigFormat(name, true);
}

/** Changes the extension of a `.jsonl` file name to match the compression. Other names are returned unchanged. */
export function matchFileExtensionToCompression(file: string, compression: TransferForm['compression']): string {
  return file.replace(
    /(\.jsonl)(\.gz|\.zst)?$/i,
    (_all, name: string) => `${name}${COMPRESSION_EXTENSIONS[compression]}`,
  );
}

const FORMAT_EXTENSIONS = {
  zooscope: '.jsonl.gz',
  dir: '',
  zkui: '.txt',
  yaml: '.yml',
  properties: '.properties',
  json: '.json',
} as const;

/**
 * Returns the file name with the default extension of the given export format. A custom extension is left unchanged.
 * The text formats get no compression, because users edit such files by hand.
 */
export function matchFileExtensionToFormat(
  file: string,
  format: TransferForm['format'],
  previous?: TransferForm['format'],
): string {
  if (suggestFormatFromFileName(file) === format) return file;

  const suffix = isConfigFormat(previous) ? FORMAT_EXTENSIONS[previous] : null;
  const stem =
    suffix !== null && file.endsWith(suffix)
      ? file.slice(0, -suffix.length)
      : file.replace(/\.(jsonl(\.gz|\.zst)?|txt)$/i, '');
  const isDefaultName = stem !== file || (previous === 'dir' && /[^\\/]$/.test(file));
  return isDefaultName ? stem + FORMAT_EXTENSIONS[format] : file;
}

/**
 * Converts the form to a job specification. Returns null if a field is missing or invalid, or if the source and the
 * target are the same.
 *
 * @param choices The selected znodes, or null for all. A move accepts only children of `path`.
 */
export function buildTransferJobSpec(
  kind: TransferFormKind,
  connectionId: string,
  path: string,
  form: TransferForm,
  choices: TransferSelectionEntry[] | null = null,
): TransferJobSpec | null {
  const exclude = form.exclude.split('\n').flatMap((line) => line.trim() || []);
  const exclusions = exclude.length > 0 && { exclude };
  const scope = { acl: form.acl, ephemerals: form.ephemerals, ...exclusions };

  const here = { connectionId, path };
  const other = { connectionId: form.otherId, path: form.otherPath };
  const live = { kind: 'live', ...here } as const;
  const write = { ...other, policy: 'overwrite', acl: true, ephemerals: false } as const;
  const file = form.file.trim();
  const { subpath = '/' } = form;
  const isFileValid = file !== '' && describeInvalidPath(subpath) === null;
  const below = subpath.slice(1);
  const fileSide = { kind: 'file', file, below, ...(form.config && { config: { ...form.config } }) } as const;

  const isItself = kind !== 'import' && other.connectionId === connectionId && other.path === path;
  const isOtherValid = other.connectionId !== '' && describeInvalidPath(other.path) === null && !isItself;

  switch (kind) {
    case 'export': {
      const format = form.format === 'zooscope' ? {} : { format: form.format };
      return file === ''
        ? null
        : {
            kind: 'export',
            ...here,
            file,
            ...format,
            compression: form.format === 'dir' ? 'none' : form.compression,
            overwriteFile: form.overwriteFile,
            ...(form.format === 'dir' && { removeExtra: form.overwriteFile && form.removeExtra }),
            ...(choices === null ? {} : { only: choices }),
            ...scope,
            ...(form.redact && { redact: true, acl: false }),
          };
    }
    case 'import':
      return !isFileValid || !isOtherValid
        ? null
        : { kind: 'write', from: fileSide, ...write, ...exclusions, removeExtra: false, only: null };
    case 'copy':
      return isOtherValid
        ? { kind: 'write', from: live, ...write, ...exclusions, removeExtra: false, only: choices }
        : null;
    case 'move': {
      const selection = choices === null ? {} : { children: choices.map((choice) => choice.path) };
      return isOtherValid ? { kind: 'move', from: live, ...write, ...selection } : null;
    }
    case 'compare': {
      if (typeof form.against === 'object') return { kind: 'compare', a: { ...form.against.side }, b: live, ...scope };
      if (form.against === 'file') return isFileValid ? { kind: 'compare', a: live, b: fileSide, ...scope } : null;
      return isOtherValid ? { kind: 'compare', a: live, b: { kind: 'live', ...other }, ...scope } : null;
    }
  }
}

/** Parses the number of matches to keep. An empty field means none, and 0 or an invalid number gives null. */
export const parseKeepNewest = (text: string): number | null =>
  /^(?!0+$)\d{0,9}$/.test(text.trim()) ? Number(text) : null;

/** Converts the form to a job that deletes the matches of a filter. Returns null if a field is invalid. */
export function buildDeleteMatchesSpec(
  target: { readonly connectionId: string; readonly path: string; readonly filter: string },
  form: TransferForm,
): DeletionJobSpec | null {
  const keepNewest = parseKeepNewest(form.keepNewest);
  if (keepNewest === null) return null;
  const { ephemerals, includeInUse } = form;
  const zoneMinutes = -new Date().getTimezoneOffset();
  return {
    kind: 'deleteMatches',
    ...target,
    acl: true,
    ephemerals,
    keepNewest,
    includeInUse,
    zoneMinutes,
    baseline: null,
  };
}
