/** A server's files for one command. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { DataDir } from '../core/data-dir.ts';
import { countAfter } from '../core/inspect.ts';
import { newestTree, treeAt, zxidAtTime } from '../core/moments.ts';
import type { PastTree } from '../core/past-tree.ts';
import type { ReadWatch } from '../core/ports.ts';
import { treeSide } from '../core/tree-session.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { nodeTransferTools } from '../../../platform/transfer/tools.ts';
import type { LiveSide } from '../../../core/transfer/api.ts';
import { appDataDisk } from '../node/app-data-disk.ts';
import { nodesText } from '../../../app/cli/text-format.ts';
import { formatSkippedFiles, formatSuspectLog } from './inspection-text.ts';
import { momentText } from './report-text.ts';
import type { TypedMoment } from '../../../app/cli/server-files/words.ts';

const PROGRESS_EVERY_MS = 5_000;

export interface FilesParts {
  /** The app's directory. */
  readonly dataDirectory: string;
  readonly stderr: (text: string) => void;
  readonly signal: CancelSignal;
  /** The caller reports skipped and suspect files itself. Otherwise they are named on standard error. */
  readonly listsSkipped?: boolean;
}

/** Opens them for some work, which says now and then how far it is. @throws UsageError BadDataDirectory, FileFailed; CancelledError */
export async function withFiles<T>(
  path: string,
  { dataDirectory, stderr, signal, listsSkipped = false }: FilesParts,
  work: (dir: DataDir, watch: ReadWatch) => Promise<T>,
): Promise<T> {
  let toldMs = nodeClock.monotonicMs();
  const tell = (text: string): void => {
    if (nodeClock.monotonicMs() - toldMs < PROGRESS_EVERY_MS) return;
    toldMs = nodeClock.monotonicMs();
    stderr(`${text}\n`);
  };
  const files = await appDataDisk(dataDirectory).open(path, signal);
  const watch: ReadWatch = {
    signal,
    onNodes: (nodes) => tell(`reading a snapshot: ${nodesText(nodes)}`),
    onPart: (part) => tell(`reading logs: ${Math.floor(part * 100)}%`),
  };
  const dir = await DataDir.open(files, signal);
  if (!listsSkipped && dir.skipped.length > 0) stderr(formatSkippedFiles(dir.skipped));
  if (!listsSkipped) for (const log of dir.suspectLogs) stderr(formatSuspectLog(log, 'reason'));
  return work(dir, watch).finally(() => files.close());
}

/** @throws UsageError NoSuchMoment */
export const zxidOfMoment = async (dir: DataDir, at: TypedMoment, watch: ReadWatch): Promise<bigint> =>
  'zxid' in at ? at.zxid : await zxidAtTime(dir, at.atMs, watch);

/** The tree of a moment, or the newest; says which it is, and what is doubtful of it. @throws as withFiles, treeAt */
export function readTree(path: string, at: TypedMoment | undefined, parts: FilesParts): Promise<PastTree> {
  return withFiles(path, parts, async (dir, watch) => {
    const past = await (at === undefined
      ? newestTree(dir, watch)
      : treeAt(dir, await zxidOfMoment(dir, at, watch), watch));
    const notes = {
      exact: '',
      about: '; approximate: the files do not confirm this tree',
      partial: '; only nodes that the logs name, since no snapshot leads there',
    };
    parts.stderr(`${visible(path)} as of ${momentText(past)}${notes[past.precision]}\n`);
    const suspect = past.findSuspectSource(dir);
    if (suspect !== undefined) parts.stderr(formatSuspectLog(suspect, 'tree'));
    if (at === undefined && (await countAfter(dir, past.zxid, watch)) > 0)
      parts.stderr('later transactions follow a gap or a damaged entry and were not applied: run zooscope inspect\n');
    return past;
  });
}

/** A subtree of it as jobs read it. */
export const sideOfTree = (name: string, past: PastTree, path: string): LiveSide =>
  treeSide(name, past, path, { clock: nodeClock, random: nodeRandom, breathe: nodeTransferTools.breathe });
