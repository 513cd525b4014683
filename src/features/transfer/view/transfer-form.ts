/** What the transfer dialog asks, and the work that comes of it. */

import type { ExportFileInfo } from '../../../app/contract/jobs.ts';
import { isWithin, joinPath, nodeName, pathProblem } from '../../../core/model/zpath.ts';
import type { TransferSide, TransferWork } from '../../../app/view/stores/jobs.ts';
import type { TransferChoice } from '../../../app/view/base/selection-choices.ts';

export const TRANSFER_KINDS = ['export', 'import', 'copy', 'move', 'compare'] as const;
/** `delete` has no questions: it comes as a work that is whole. */
export type TransferKind = (typeof TRANSFER_KINDS)[number] | 'delete';
export const POLICIES = ['skip', 'unchanged', 'overwrite', 'stop'] as const;
export const COMPRESSIONS = ['gzip', 'zstd', 'none'] as const;
export const EXPORT_FORMATS = ['zooscope', 'zkui'] as const;

export interface TransferForm {
  file: string;
  /** The other end of a copy, a move or a comparison; the target of an import. */
  otherId: string;
  /** As it is meant, not as it was typed: a blank at its end belongs to the name. */
  otherPath: string;
  against: 'live' | 'file';
  format: (typeof EXPORT_FORMATS)[number];
  compression: (typeof COMPRESSIONS)[number];
  overwriteFile: boolean;
  acl: boolean;
  ephemerals: boolean;
  policy: (typeof POLICIES)[number];
  removeExtra: boolean;
  rate: string;
}

/** What is known of the other end before anybody says where it is. */
export interface OtherEnd {
  readonly isSameEnsemble: boolean;
  /** The node below which something was last put there. */
  readonly lastFolder: string | null;
  /** Several nodes go below the path, and keep their names. */
  readonly many: boolean;
}

/**
 * Where the other end is taken to be: under the same path in another ensemble. In the same one, below the node where
 * something was last put; else a copy stands beside its source, and a move begins with the path that it is to change.
 */
export function otherPath(kind: TransferKind, path: string, { isSameEnsemble, lastFolder, many }: OtherEnd): string {
  if (!isSameEnsemble || (kind !== 'copy' && kind !== 'move')) return path;
  const below = lastFolder === null ? path : many ? lastFolder : joinPath(lastFolder, nodeName(path));
  if (below !== path && !isWithin(below, path)) return below;
  return kind === 'copy' && !many ? `${path === '/' ? '' : path}-copy` : path;
}

/**
 * Other places that suggest themselves for a copy or a move: below the node that was typed, under its own name, and
 * where something was last put.
 */
export function otherPlaces(path: string, typed: string, lastFolder: string | null): readonly string[] {
  const name = nodeName(path);
  if (name === '' || pathProblem(typed) !== null) return [];
  const places = [
    ...(nodeName(typed) === name || typed === `${path}-copy` ? [] : [typed]),
    ...(lastFolder === null ? [] : [lastFolder]),
  ].map((folder) => joinPath(folder, name));
  return [...new Set(places)].filter((place) => place !== typed && place !== path && !isWithin(place, path));
}

/** Where the top node of a file can go: back to where it was, or below the node that was chosen. */
export interface ImportPlaces {
  readonly original: string;
  readonly below: string;
}

/**
 * The places for what a file holds.
 *
 * @param here the node that was chosen
 * @param chroot of the connection that is written to
 */
export function importPlaces(
  { format, source, root }: Pick<ExportFileInfo, 'format' | 'source' | 'root'>,
  here: string,
  chroot: string,
): ImportPlaces {
  // ZooNavigator takes what it exports out of its place, and puts it below the node that is chosen.
  if (format === 'zoonavigator') return { original: here, below: here };
  // The paths of the others are whole.
  if (source === null || root === null) return { original: '/', below: here };
  // The app writes down a connection's name, the command line a connect string, which may have a chroot.
  const [, sourceChroot = ''] = /^[^/\s]+:\d+(\/.*)$/.exec(source) ?? [];
  const whole = `${sourceChroot}${root === '/' ? '' : root}` || '/';
  const isSeen = chroot !== '' && (whole === chroot || whole.startsWith(`${chroot}/`));
  const original = isSeen ? whole.slice(chroot.length) || '/' : root;
  const name = nodeName(whole);
  return { original, below: name === '' ? here : joinPath(here, name) };
}

/** What the dialog begins with. @param other the other end */
export function newForm(other: Pick<TransferForm, 'otherId' | 'otherPath'>): TransferForm {
  return {
    file: '',
    ...other,
    against: 'live',
    format: 'zooscope',
    compression: 'gzip',
    overwriteFile: false,
    acl: true,
    ephemerals: false,
    policy: 'stop',
    removeExtra: false,
    rate: '',
  };
}

const ENDINGS = { none: '', gzip: '.gz', zstd: '.zst' } as const;

/** How a file of this name is packed; null where the name does not tell. */
export function compressionOf(file: string): TransferForm['compression'] | null {
  const [, packed] = /(\.gz|\.zst)$/i.exec(file.trim()) ?? [];
  if (packed !== undefined) return packed.toLowerCase() === '.gz' ? 'gzip' : 'zstd';
  return /\.(jsonl?|txt)$/i.test(file.trim()) ? 'none' : null;
}

/** The name with the ending of its compression; a name of another kind stays as it was typed. */
export function withEnding(file: string, compression: TransferForm['compression']): string {
  return file.replace(/(\.jsonl)(\.gz|\.zst)?$/i, (_all, name: string) => `${name}${ENDINGS[compression]}`);
}

/** The name for another format; one that a person made up stays. People edit in the one of zkui, and so it is not packed. */
export function withFormat(file: string, format: TransferForm['format']): string {
  return format === 'zkui' ? file.replace(/\.jsonl(\.gz|\.zst)?$/i, '.txt') : file.replace(/\.txt$/i, '.jsonl.gz');
}

/**
 * The work of a form; null while something is missing or wrong, or both ends are one.
 *
 * @param choices the selected znodes of an export or a copy; null for all
 */
export function workOf(
  kind: TransferKind,
  connectionId: string,
  path: string,
  form: TransferForm,
  choices: TransferChoice[] | null = null,
): TransferWork | null {
  const { acl, ephemerals, policy, removeExtra } = form;
  const here = { connectionId, path };
  const other = { connectionId: form.otherId, path: form.otherPath };
  const live: TransferSide = { kind: 'live', ...here };
  const file = form.file.trim();
  const isItself = kind !== 'import' && other.connectionId === connectionId && other.path === path;
  const otherFits = other.connectionId !== '' && pathProblem(other.path) === null && !isItself;
  switch (kind) {
    case 'export': {
      const format = form.format === 'zkui' ? { format: form.format } : {};
      return file === ''
        ? null
        : {
            kind: 'export',
            ...here,
            file,
            ...format,
            compression: form.compression,
            overwriteFile: form.overwriteFile,
            ...(choices === null ? {} : { only: choices }),
            acl,
            ephemerals,
          };
    }
    case 'import':
      return file === '' || !otherFits
        ? null
        : {
            kind: 'write',
            from: { kind: 'file', file, below: '' },
            ...other,
            policy,
            removeExtra,
            only: null,
            acl,
            ephemerals: false,
          };
    case 'copy':
      return otherFits
        ? { kind: 'write', from: live, ...other, policy, removeExtra, only: choices, acl, ephemerals: false }
        : null;
    case 'move':
      return otherFits
        ? {
            kind: 'move',
            from: live as Extract<TransferSide, { kind: 'live' }>,
            ...other,
            policy,
            acl,
            ephemerals: false,
          }
        : null;
    case 'compare': {
      if (form.against === 'file')
        return file === '' ? null : { kind: 'compare', a: live, b: { kind: 'file', file, below: '' }, acl, ephemerals };
      return otherFits ? { kind: 'compare', a: live, b: { kind: 'live', ...other }, acl, ephemerals } : null;
    }
    case 'delete':
      return { kind: 'delete', ...here, acl: true, ephemerals };
  }
}

/** Whether removing what only the target has makes sense with a policy. */
export const mayRemoveExtra = ({ policy }: TransferForm): boolean => policy === 'overwrite' || policy === 'unchanged';
