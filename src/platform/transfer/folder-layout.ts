/**
 * Defines how a subtree maps to a folder (docs/reference/export-format.md#folders). As in `solr zk cp`, a znode with
 * children is a folder, and any other znode is a file. Children that are not exported do not count, because git
 * drops an empty folder.
 */

import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeTextFile } from '../../core/values/text-file.ts';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import { isExcludePatternList } from '../../core/transfer/exclusions.ts';
import { findWindowsNameProblem } from '../files/windows-names.ts';

/** Holds the data of the znode whose folder contains it (Solr's ZkMaintenanceUtils). */
export const DATA_FILE_NAME = 'zknode.data';
export const METADATA_FILE_NAME = 'zknode.json';
/** An export is written to this subfolder, and moved into place when it is complete. */
export const STAGING_FOLDER_NAME = '.zooscope-part';
export const GIT_NAMES = ['.git', '.gitattributes', '.gitignore', '.gitmodules'];
export const PLACEHOLDER_NAME = '.gitkeep';
/** These entries are not znodes. An import skips them, and an export keeps them. */
export const IGNORED_NAMES = [...GIT_NAMES, PLACEHOLDER_NAME, '.DS_Store'];

/** Whether an export writes entries with this name. */
export const isContentName = (name: string): boolean => name !== STAGING_FOLDER_NAME && !IGNORED_NAMES.includes(name);
/** Whether an entry with this name stands for a znode. */
export const isZnodeName = (name: string): boolean =>
  isContentName(name) && name !== DATA_FILE_NAME && name !== METADATA_FILE_NAME;

export interface FolderMetadata {
  /** Maps file names to the names of their znodes, where the two differ. */
  readonly names?: Readonly<Record<string, string>>;
  /** Set in the top folder if znodes were not selected or not readable. */
  readonly partial?: boolean;
  /** Set with `partial` if the export omitted only the znodes that match these patterns. */
  readonly excluded?: readonly string[];
}

/** Returns null if the file is invalid. */
export function parseFolderMetadata(bytes: Uint8Array): FolderMetadata | null {
  try {
    const { names = {}, partial, excluded } = JSON.parse(decodeTextFile(bytes, null)) as FolderMetadata;
    const isValid = Object.values<unknown>(names).every((name) => typeof name === 'string' && /^[^/]+$/.test(name));
    return isValid && typeof names === 'object'
      ? { names, partial: partial === true, ...(isExcludePatternList(excluded) && { excluded }) }
      : null;
  } catch {
    return null;
  }
}

/** Treats a missing or invalid file as empty. */
export async function readFolderMetadata(folder: string): Promise<FolderMetadata> {
  const file = join(folder, METADATA_FILE_NAME);
  const bytes = (await stat(file).catch(() => null))?.isFile() === true ? await readFile(file).catch(() => null) : null;
  return (bytes && parseFolderMetadata(bytes)) ?? {};
}

const MAX_NAME_BYTES = 255;
const MAX_STEM_LENGTH = 60;
/** Windows may already use such a name as the short alias of another file. */
const SHORT_ALIAS_PATTERN = /^[^.]{1,6}~\d+(\.[^.]{0,3})?$/;
/** The file systems of macOS ignore or reject invisible and unassigned characters. */
const UNSAFE_CHARACTER_PATTERN = /[\\<>:"|?*\p{Cf}\p{Cn}]/u;

/** Names that give the same key refer to the same file on Windows or macOS. */
export const toCollisionKey = (name: string): string => name.toLowerCase().toUpperCase().normalize('NFD');

const RESERVED_KEYS = [DATA_FILE_NAME, METADATA_FILE_NAME, STAGING_FOLDER_NAME, ...IGNORED_NAMES].map(toCollisionKey);

const isPortable = (name: string): boolean =>
  !UNSAFE_CHARACTER_PATTERN.test(name) &&
  !SHORT_ALIAS_PATTERN.test(name) &&
  findWindowsNameProblem(name) === null &&
  name === name.normalize('NFC') &&
  encodeUtf8(name.normalize('NFD')).length <= MAX_NAME_BYTES;

/** Chooses the file names in one folder. They are the same on every system, so that the folder can be shared. */
export class FolderNamer {
  readonly #taken = new Set(RESERVED_KEYS);
  readonly renamed = new Map<string, string>();

  choose(znode: string): string {
    let file = znode;
    for (let attempt = 0; !isPortable(file) || this.#taken.has(toCollisionKey(file)); attempt++) {
      const hash = createHash('sha256').update(`${attempt}/${znode}`).digest('hex').slice(0, 8);
      file = `${znode.replace(/[^\w-]+/g, '_').slice(0, MAX_STEM_LENGTH)}-${hash}`;
    }
    this.#taken.add(toCollisionKey(file));
    if (file !== znode) this.renamed.set(file, znode);
    return file;
  }
}

/** HFS+ returns decomposed names. Git composes them in the same way (core.precomposeUnicode). */
export const toStoredName = (listed: string): string =>
  process.platform === 'darwin' ? listed.normalize('NFC') : listed;
