/** Reads both versions of one znode in a comparison or preview, on demand. */

import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { TransferJob, TransferZnodeDetails, TransferSourceOrTarget } from '../contract/jobs.ts';
import type { CopiedSettings } from '../contract/review.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import { readNodeWithDataAndAcl, toZnodeDetails } from '../../shared/service/znodes/full-node.ts';
import type { ExportFileSystem } from '../../shared/service/ports.ts';
import type { OpenFileRegistry } from '../../sources/service/opened-files.ts';
import { asArrayBufferBytesOrNull } from '../../shared/service/util/plain-bytes.ts';
import { toSourcePath } from '#core/transfer/mapped-subtrees.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { addServerPaths } from '#core/transfer/server-paths.ts';
import type { Clock } from '#core/base/clock.ts';
import { TimeSlicer } from '#core/tasks/time-slicer.ts';
import { copyStoredSettings } from '#core/transfer/values/copy-settings.ts';
import type { FileZnodeReader } from './file-znode-reader.ts';
import type { OpenPlans } from './open-plans.ts';
import { predictPlannedData } from './review-plans.ts';

export interface ZnodeDiffDeps {
  readonly connections: ConnectionsService;
  readonly files: ExportFileSystem;
  readonly fileZnodes: FileZnodeReader;
  readonly opened: OpenFileRegistry;
  readonly clock: Clock;
  readonly plans: OpenPlans;
}

/**
 * Returns the source of a job as `a` and its destination as `b`. For a comparison, `a` and `b` are the two compared
 * subtrees.
 */
function getJobSides({ work }: TransferJob): {
  readonly a: TransferSourceOrTarget | null;
  readonly b: TransferSourceOrTarget | null;
} {
  if (work.kind === 'compare') return { a: work.a, b: work.b };
  const target: TransferSourceOrTarget = { kind: 'live', connectionId: work.connectionId, path: work.path };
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
export async function readZnodeFromBothJobSides(
  deps: ZnodeDiffDeps,
  job: TransferJob,
  path: string,
  signal: CancelSignal,
  copied?: CopiedSettings,
): Promise<{ a: TransferZnodeDetails | null; b: TransferZnodeDetails | null }> {
  const { a, b } = getJobSides(job);
  const sourcePath = toSourcePath('mappings' in job.work ? job.work.mappings : undefined, path);
  const [nodeA, nodeB] = await Promise.all([readSide(deps, a, sourcePath, signal), readSide(deps, b, path, signal)]);

  const { work } = job;
  if (a === null || b === null || nodeA === null || nodeB === null) return { a: nodeA, b: nodeB };

  const chroots = [a, b].map((side) =>
    side.kind === 'live' ? deps.connections.get(side.connectionId).client.chroot : '',
  );
  const paths = [a, b].map((side) => toAbsolutePath(side.kind === 'live' ? side.path : `/${side.below}`, path));
  const absolutePaths = addServerPaths(paths, chroots);
  if (work.kind === 'write' && work.plan !== undefined) {
    const change = {
      path,
      absolutePaths,
      a: { ...nodeB, path, changed: false },
      b: { ...nodeA, path, changed: false },
    };
    const data = await new TimeSlicer(deps.clock, signal).run(
      predictPlannedData(deps.plans.get(work.plan), work, change),
    );
    return { a: { ...nodeA, data: asArrayBufferBytesOrNull(data) }, b: nodeB };
  }

  const selected = copied ?? findSelectedSettings(job, path);
  if (selected === undefined) return { a: nodeA, b: nodeB };

  const [source, target] = selected.to === 'b' ? [nodeA, nodeB] : [nodeB, nodeA];
  const copying = copyStoredSettings({ source: source.data, target: target.data, ids: selected.ids, absolutePaths });
  const result = await new TimeSlicer(deps.clock, signal).run(copying);
  const wanted = 'data' in result ? { ...source, data: asArrayBufferBytesOrNull(result.data) } : source;
  return selected.to === 'b' ? { a: wanted, b: target } : { a: target, b: wanted };
}

function findSelectedSettings({ work }: TransferJob, path: string): CopiedSettings | undefined {
  const parts = work.kind === 'write' ? (work.parts ?? work.only) : null;
  const ids = parts?.find((each) => each.path === path)?.settings;
  return ids && { to: 'b', ids };
}

function readSide(
  deps: ZnodeDiffDeps,
  side: TransferSourceOrTarget | null,
  path: string,
  signal: CancelSignal,
): Promise<TransferZnodeDetails | null> {
  if (side === null) return Promise.resolve(null);
  if (side.kind === 'live') return readLive(deps, side.connectionId, toAbsolutePath(side.path, path), signal);
  if (side.at !== undefined)
    return deps.opened
      .pastTree(resolveEnteredPath(deps.files, side.file), side.at, signal)
      .then((past) => past.readNode(toAbsolutePath(`/${side.below}`, path)));
  return readFromFile(deps, side, side.below === '' ? path : path === '' ? side.below : `${side.below}/${path}`);
}

async function readLive(
  { connections }: ZnodeDiffDeps,
  connectionId: string,
  path: string,
  signal: CancelSignal,
): Promise<TransferZnodeDetails | null> {
  const node = await readNodeWithDataAndAcl(connections.get(connectionId).client.bulk, path, signal);
  return node === null ? null : toZnodeDetails(node);
}

async function readFromFile(
  { fileZnodes }: ZnodeDiffDeps,
  side: Extract<TransferSourceOrTarget, { kind: 'file' }>,
  path: string,
): Promise<TransferZnodeDetails | null> {
  const record = await fileZnodes.read(side, path);
  return record === undefined ? null : toZnodeDetails(record);
}
