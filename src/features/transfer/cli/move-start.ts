/**
 * Remembers where an unfinished move began. We advise completing it with `--policy overwrite` or `--restart`, which is
 * another job with a new log. That job would otherwise take the first run's znodes for existing ones, and leave their
 * sequence counters behind. It would also miss the copies whose source has been deleted since.
 */

import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { formatHexId, parseHexId } from '#core/model/zxid.ts';
import type { JobResult, MoveStartStore } from '#core/transfer/api.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { hashIdentity } from './job-folder.ts';
import type { TransferCommand } from './parsed-command.ts';

/** The longer ago the move stopped, the more likely it is that a newer znode in the target belongs to an application. */
const MAX_AGE_MS = 24 * 60 * 60 * 1000;
/** The zxid of the target, and optionally that of the source, as in `0x2a 0x1f`. */
const ZXIDS = /^0x[\da-f]+(?: 0x[\da-f]+)?$/;

export interface MoveStartFile extends MoveStartStore {
  /** Deletes the file, unless the job has left znodes that a later run may complete. */
  settle(result: JobResult): Promise<void>;
}

/** A file that cannot be read or written only costs counters, about which the move then warns. */
export async function openMoveStartFile(
  home: string,
  { task, settings, networks }: TransferCommand,
): Promise<MoveStartFile | undefined> {
  if (task.verb !== 'move') return undefined;

  const file = join(home, 'unfinished-moves', hashIdentity([task.from, task.to, networks]));
  const [zxid = null, sourceZxid = null] = await readRecentZxids(file).catch(() => []);

  async function save(target: bigint, source: bigint | null): Promise<void> {
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    await writeFile(file, (source === null ? [target] : [target, source]).map(formatHexId).join(' '), { mode: 0o600 });
    await deleteExpiredFiles(dirname(file));
  }

  async function settle({ state, progress }: JobResult): Promise<void> {
    const hasCreatedZnodes = zxid !== null || progress.counts.create > 0;
    if (settings.dryRun || (state !== 'done' && hasCreatedZnodes)) return;
    await rm(file, { force: true }).catch(() => undefined);
  }

  return { zxid, sourceZxid, save: (target, source) => save(target, source).catch(() => undefined), settle };
}

async function readRecentZxids(file: string): Promise<(bigint | null)[]> {
  if (await isExpired(file)) return [];

  const text = await readFile(file, 'utf8');
  return ZXIDS.test(text) ? text.split(' ').map(parseHexId) : [];
}

/** Nothing else deletes the file of a move that was abandoned or undone. */
async function deleteExpiredFiles(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    const file = join(folder, name);
    if (await isExpired(file)) await rm(file, { force: true });
  }
}

const isExpired = async (file: string): Promise<boolean> =>
  nodeJsClock.wallMs() - (await stat(file)).mtimeMs >= MAX_AGE_MS;
