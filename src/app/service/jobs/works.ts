/** Converts a job request from the UI into the input of the job engine: sessions, files and options. */

import type { AnyTransferWork, TransferSide, TransferWork } from '../../contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { ExportFiles } from '../ports.ts';
import type { JobOptions, LiveSide, Side, Work } from '../../../core/transfer/api.ts';
import { anew } from '../../../core/transfer/anew.ts';
import type { OpenedFiles } from '../sources/opened-files.ts';
import { endpointSourceOf, type SessionParts } from './job-sessions.ts';

export interface WorkParts extends SessionParts {
  readonly files: ExportFiles;
  readonly pastTree: OpenedFiles['pastTree'];
  /** @throws UsageError UnknownConnection if the connection is not open. */
  readonly connection: (connectionId: string) => OpenConnection;
}

/** Returns the ids of a job's source and target connections. An id is null if that side is not a connection. */
export function connectionsOf(work: AnyTransferWork): { readonly from: string | null; readonly to: string | null } {
  const idOf = (side: TransferSide): string | null => (side.kind === 'live' ? side.connectionId : null);
  switch (work.kind) {
    case 'export':
      return { from: work.from === undefined ? work.connectionId : null, to: null };
    case 'compare':
      return { from: idOf(work.a), to: idOf(work.b) };
    case 'write':
    case 'move':
      return { from: idOf(work.from), to: work.connectionId };
    case 'delete':
    case 'setAcl':
    case 'undo':
      return { from: null, to: work.connectionId };
  }
}

/** Returns the source and target files of a job. A name is null if that side is not a file. */
export function filesOf(work: AnyTransferWork): { readonly from: string | null; readonly to: string | null } {
  const fileOf = (side: TransferSide): string | null => (side.kind === 'file' ? side.file : null);
  if (work.kind === 'export') return { from: work.from?.file ?? null, to: work.file };
  if (work.kind === 'compare') return { from: fileOf(work.a), to: fileOf(work.b) };
  return { from: work.kind === 'write' ? fileOf(work.from) : null, to: null };
}

/** Returns the ids of the connections whose ensembles a job modifies. */
export function writtenBy(work: AnyTransferWork): readonly string[] {
  if (work.kind === 'export' || work.kind === 'compare') return [];
  if (work.kind === 'move') return [work.connectionId, work.from.connectionId];
  return [work.connectionId];
}

/**
 * Returns the same work with new connection ids. A resumed job needs this, because connection ids are not valid after
 * the app restarts.
 */
export function withConnections<W extends AnyTransferWork>(work: W, renamed: Readonly<Record<string, string>>): W {
  const rename = (id: string): string => renamed[id] ?? id;
  const side = <S extends TransferSide>(each: S): S =>
    each.kind === 'live' ? { ...each, connectionId: rename(each.connectionId) } : each;
  if (work.kind === 'compare') return { ...work, a: side(work.a), b: side(work.b) };
  const moved = { ...work, connectionId: rename(work.connectionId) };
  return moved.kind === 'write' || moved.kind === 'move' ? { ...moved, from: side(moved.from) } : moved;
}

/** Returns the engine options that apply to every kind of job. */
export function jobOptionsOf(work: TransferWork, dryRun: boolean, nodesPerSecondMax: number | null): JobOptions {
  return { dryRun, ephemerals: work.ephemerals, acl: work.kind === 'setAcl' || work.acl, nodesPerSecondMax };
}

/**
 * Converts a job request for the engine. No session is opened until the job runs.
 *
 * @param isResume Whether an interrupted job is being resumed. If so, its partial output file is continued instead of
 *   replaced.
 * @throws UsageError UnknownConnection or BadFileName.
 */
export async function engineWork(parts: WorkParts, work: TransferWork, goesOn: boolean): Promise<Work> {
  const live = async (connectionId: string, path: string): Promise<LiveSide> => ({
    kind: 'live',
    path,
    source: await endpointSourceOf(parts, parts.connection(connectionId)),
  });
  const past = async (each: TransferSide | undefined): Promise<LiveSide | null> => {
    if (each?.kind !== 'file' || each.at === undefined) return null;
    const tree = await parts.pastTree(absolute(parts.files, each.file), each.at);
    if (work.kind !== 'compare') tree.requireComplete();
    return tree.toJobSide(`/${each.below}`);
  };
  const side = async (each: TransferSide): Promise<Side> =>
    each.kind === 'live'
      ? live(each.connectionId, each.path)
      : ((await past(each)) ?? {
          kind: 'file',
          input: { ...parts.files.input(absolute(parts.files, each.file)), edited: each.edited === true },
          below: each.below,
        });
  switch (work.kind) {
    case 'export': {
      const file = absolute(parts.files, work.file);
      const output = parts.files.output({ file, compression: work.compression, overwrite: work.overwriteFile });
      return {
        kind: 'export',
        from: (await past(work.from)) ?? (await live(work.connectionId, work.path)),
        to: goesOn ? output : anew(output),
        format: work.format,
        only: work.only,
      };
    }
    case 'compare':
      return { kind: 'compare', a: await side(work.a), b: await side(work.b) };
    case 'write': {
      const { policy, removeExtra, only } = work;
      return {
        kind: 'write',
        from: await side(work.from),
        to: await live(work.connectionId, work.path),
        policy,
        removeExtra,
        only,
      };
    }
    case 'move': {
      const from = await live(work.from.connectionId, work.from.path);
      return { kind: 'move', from, to: await live(work.connectionId, work.path), policy: work.policy };
    }
    case 'delete':
      return { kind: 'delete', at: await live(work.connectionId, work.path) };
    case 'setAcl': {
      const { acl, mode, onlyIfAcl, excludePaths } = work;
      return { kind: 'setAcl', at: await live(work.connectionId, work.path), acl, mode, onlyIfAcl, excludePaths };
    }
  }
}

function absolute(files: ExportFiles, file: string): string {
  if (files.isAbsolute(file)) return file;
  throw new UsageError('BadFileName', `${file} is no absolute path: it has to begin at the root of the disk`);
}
