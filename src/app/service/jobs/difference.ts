/** Reads both versions of one znode in a comparison or preview, on demand. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { TransferJob, TransferNode, TransferSide } from '../../contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import { readWhole, type WholeNode } from '../nodes/whole-node.ts';
import type { ExportFiles } from '../ports.ts';
import type { OpenedFiles } from '../sources/opened-files.ts';
import { plainData } from '../util/plain-bytes.ts';
import { checkFile } from '../../../core/transfer/format/open.ts';
import { absolutePath } from '../../../core/transfer/order.ts';
import type { TransferTools } from '../../../core/transfer/ports.ts';
import type { NodeRecord } from '../../../core/transfer/record.ts';

export interface DifferenceParts {
  readonly connections: ConnectionsService;
  readonly files: ExportFiles;
  readonly tools: TransferTools;
  readonly opened: OpenedFiles;
}

/**
 * Returns the two sides of a job: `a` is the source and `b` is the target. For a comparison, they are its two sides.
 */
function sidesOf({ work }: TransferJob): { readonly a: TransferSide | null; readonly b: TransferSide | null } {
  if (work.kind === 'compare') return { a: work.a, b: work.b };
  const target: TransferSide = { kind: 'live', connectionId: work.connectionId, path: work.path };
  if (work.kind === 'write' || work.kind === 'move') return { a: work.from, b: target };
  return work.kind === 'export' ? { a: work.from ?? target, b: null } : { a: null, b: target };
}

/**
 * Reads a znode from both sides of a job.
 *
 * @param path The path relative to the job's root.
 * @returns Both versions. A version is null if the job has no such side or that side lacks the znode.
 * @throws UsageError UnknownConnection, BadExport or FileFailed, KeeperError NoAuth, or a transient error.
 */
export async function readDifference(
  parts: DifferenceParts,
  job: TransferJob,
  path: string,
  signal: CancelSignal,
): Promise<{ a: TransferNode | null; b: TransferNode | null }> {
  const { a, b } = sidesOf(job);
  const [nodeA, nodeB] = await Promise.all([readSide(parts, a, path, signal), readSide(parts, b, path, signal)]);
  return { a: nodeA, b: nodeB };
}

function readSide(
  parts: DifferenceParts,
  side: TransferSide | null,
  path: string,
  signal: CancelSignal,
): Promise<TransferNode | null> {
  if (side === null) return Promise.resolve(null);
  if (side.kind === 'live') return readLive(parts, side.connectionId, absolutePath(side.path, path), signal);
  if (side.at !== undefined)
    return parts.opened
      .pastTree(side.file, side.at, signal)
      .then((past) => past.readNode(absolutePath(`/${side.below}`, path)));
  return readFromFile(parts, side.file, side.below === '' ? path : path === '' ? side.below : `${side.below}/${path}`);
}

async function readLive(
  { connections }: DifferenceParts,
  connectionId: string,
  path: string,
  signal: CancelSignal,
): Promise<TransferNode | null> {
  const node = await readWhole(connections.get(connectionId).client, path, signal);
  return node === null ? null : nodeOf(node);
}

async function readFromFile(
  { files, tools }: DifferenceParts,
  file: string,
  path: string,
): Promise<TransferNode | null> {
  if (!files.isAbsolute(file)) throw new UsageError('BadFileName', `${file} is no absolute path`);
  // Allow an edited file, because the job has already accepted it.
  const checked = await checkFile({ ...files.input(file), edited: true }, tools, () => undefined);
  for await (const batch of checked.records()) {
    const found = batch.find((record) => record.path === path);
    if (found !== undefined) return nodeOf(found);
  }
  return null;
}

/** Copies a znode into the form that can be sent to a view. */
export function nodeOf({ data, acl, aclMasked, kind, ttlMs, stat }: WholeNode | NodeRecord): TransferNode {
  return {
    data: plainData(data),
    acl: acl === null ? null : acl.map(({ perms, id }) => ({ perms, id: { ...id } })),
    aclMasked,
    kind,
    ttlMs,
    stat,
  };
}
