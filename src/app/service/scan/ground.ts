/**
 * Provides the znodes that a search or a space measurement scans, from a live ensemble or from a file, at the rate that
 * the user sets.
 */

import type { WalkCounts } from '../../contract/scan.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError, UsageError } from '../../../core/model/errors.ts';
import { throwIfCancelled } from '../../../core/tasks/cancel.ts';
import type { Control } from '../../../core/transfer/control.ts';
import type { Endpoint } from '../../../core/transfer/endpoint.ts';
import { checkFile } from '../../../core/transfer/format/open.ts';
import { absolutePath, relativePath } from '../../../core/transfer/order.ts';
import type { ExportInput, TransferTools } from '../../../core/transfer/ports.ts';
import { partOf } from '../../../core/transfer/read-side.ts';
import { isLeft, type SourceEntry } from '../../../core/transfer/source.ts';
import { LiveWalk, type WalkOptions } from '../../../core/transfer/walk/live-walk.ts';

const UNREADABLE_NAMED_MAX = 20;

/** The data that a scan needs of each znode. A file always provides everything that it has. */
type Needs = Pick<WalkOptions, 'acl' | 'data' | 'within'>;

export interface Ground {
  /** The connection to the live ensemble, or null for a file. */
  readonly endpoint: Endpoint | null;
  /** Whether the source can distinguish container and TTL znodes from persistent ones. */
  readonly kinds: boolean;
  readonly acls: boolean;
  entries(root: string, needs: Needs): AsyncIterable<readonly SourceEntry[]>;
}

export interface Walking {
  readonly ground: Ground;
  readonly control: Control;
  /** The counters, which the scan updates as it runs. */
  readonly counts: WalkCounts;
  /** Called after every few znodes. The scan awaits it, so that a slow consumer slows the scan down. */
  readonly onStep: () => void | Promise<void>;
}

/**
 * Connects the endpoint and returns a scan source for the live ensemble.
 *
 * @throws The endpoint's error if it cannot connect.
 */
export async function liveGround(endpoint: Endpoint): Promise<Ground> {
  await endpoint.prepare();
  return {
    endpoint,
    kinds: false,
    acls: true,
    entries: (root, needs) =>
      new LiveWalk(endpoint, root, { ...needs, ephemerals: true, kinds: null, since: null }).read(null),
  };
}

/**
 * Validates an export file and returns a scan source for it.
 *
 * @throws UsageError (BadExport, FileFailed) or CancelledError.
 */
export async function fileGround(input: ExportInput, tools: TransferTools, { signal }: Control): Promise<Ground> {
  const checked = await checkFile(input, tools, () => throwIfCancelled(signal));
  return {
    endpoint: null,
    kinds: checked.facts.kinds,
    acls: checked.facts.acls,
    async *entries(root) {
      try {
        for await (const batch of partOf(checked.records(), relativePath('/', root), null)) {
          yield batch;
          await tools.breathe();
        }
      } catch (error) {
        if (!(error instanceof UsageError) || error.code !== 'NotInFile' || (checked.facts.root ?? '/') === '/')
          throw error;
        throw new UsageError(
          'NotInFile',
          `${root}: the file has no such node; what was ${checked.facts.root} is its /`,
        );
      }
    },
  };
}

/**
 * Visits `root` and all its descendants, parents before children. `/zookeeper` is included only if `root` is inside it.
 *
 * @throws KeeperError (NoNode) if `root` does not exist, or any read error of the source.
 */
export async function visitAll(
  { ground, control, counts, onStep }: Walking,
  root: string,
  needs: Needs,
  visit: (path: string, entry: SourceEntry) => void,
): Promise<void> {
  for await (const batch of ground.entries(root, needs)) {
    for (let at = 0; at < batch.length;) {
      for (const end = at + (await control.grant(batch.length - at)); at < end; at++) {
        const entry = batch[at] as SourceEntry;
        if (isLeft(entry) && entry.left !== 'unreadable') {
          if (entry.path === '') throw new KeeperError(ErrorCode.NoNode, root);
          continue;
        }
        counts.nodes++;
        visit(absolutePath(root, entry.path), entry);
      }
      await onStep();
    }
  }
}

export function noteUnreadable(counts: WalkCounts, path: string): void {
  if (counts.unreadable++ < UNREADABLE_NAMED_MAX) counts.unreadablePaths.push(path);
}
