/** The health of a server's files: every byte is read, whatever an index says. Rules: FileTxnSnapLog.restore, QuorumPeer.loadDataBase. */

import type { FileProblem, Inspection } from '../contract/data-dir.ts';
import { beginsAsLog, LOG_HEADER_BYTES } from '../ensemble/log/log-format.ts';
import { UsageError } from '../model/errors.ts';
import { epochOf, formatId } from '../model/zxid.ts';
import { DataDir } from './data-dir.ts';
import { readRange } from './log/indexed-log.ts';
import { newestTree } from './moments.ts';
import type { PastTree } from './past-tree.ts';
import type { ReadWatch } from './ports.ts';
import { spansOf } from './summary.ts';

type Report = Pick<Inspection, 'files' | 'problems'>;

/** The same files, with no index taken on trust. */
export function unindexed({ files }: DataDir): DataDir {
  return new DataDir({
    ...files,
    files: files.files.map((file) => ({ ...file, keptIndex: () => Promise.resolve(null) })),
  });
}

/** @throws UsageError FileFailed; CancelledError */
export async function inspectFiles(dir: DataDir, watch: ReadWatch): Promise<Inspection> {
  const spans = await spansOf(dir, watch);
  const past = await newestTree(dir, { signal: watch.signal }).catch((error: unknown) => {
    if (error instanceof UsageError && error.code === 'BadDataDirectory') return null;
    throw error;
  });
  const base = past?.snapshot?.zxid ?? 0n;
  const report: Report = { files: [], problems: [] };
  const { problems } = report;
  await checkSnapshots(dir, past, report, watch);
  await checkLogs(dir, base, report, watch);
  for (const [at, { firstZxid }] of spans.entries()) {
    const before = spans[at - 1]?.lastZxid ?? past?.snapshot?.zxid;
    if (before === undefined || dir.adjoins(before, firstZxid)) continue;
    problems.push({
      code: 'gap',
      fatal: !dir.adjoins(base, firstZxid),
      file: '',
      detail: `${formatId(before)} … ${formatId(firstZxid)}`,
    });
  }
  if (past?.snapshot == null) problems.push({ code: 'noSnapshot', fatal: true, file: '', detail: '' });
  if (dir.logs.length === 0 && base > 0n) problems.push({ code: 'noLogs', fatal: false, file: '', detail: '' });
  if (past?.precision === 'about')
    problems.push({
      code: 'inexact',
      fatal: past.zxid < past.horizon,
      file: past.snapshot?.file.name ?? '',
      detail: '',
    });
  problems.push(...(await epochProblems(dir, past?.zxid ?? 0n)));
  problems.sort((a, b) => Number(b.fatal) - Number(a.fatal));
  const whole =
    past === null || past.precision === 'partial'
      ? null
      : { zxid: past.zxid, atMs: past.atMs, nodes: past.nodes, lost: await countAfter(dir, past.zxid, watch) };
  return { ...report, starts: !problems.some(({ fatal }) => fatal), whole };
}

async function checkSnapshots(
  dir: DataDir,
  past: PastTree | null,
  { files, problems }: Report,
  watch: ReadWatch,
): Promise<void> {
  for (const snapshot of dir.snapshots) {
    const {
      file: { name, bytes },
      zxid,
    } = snapshot;
    let count = 0;
    const detail = await dir.readSnapshot(snapshot, { addNode: () => void count++ }, watch);
    files.push({ name, kind: 'snapshot', bytes, sound: detail === null, firstZxid: zxid, lastZxid: null, count });
    if (detail !== null)
      problems.push({
        code: 'snapshotDamaged',
        fatal: zxid > (past?.zxid ?? 0n),
        file: name,
        detail: detail.replace(`${name} is damaged at `, ''),
      });
  }
}

async function checkLogs(
  dir: DataDir,
  base: bigint,
  { files, problems }: Report,
  { signal }: ReadWatch,
): Promise<void> {
  const firstNeeded = dir.logs.findLastIndex(({ zxid }) => zxid <= base);
  for (const [at, log] of dir.logs.entries()) {
    const { name, bytes } = log.file;
    const {
      blocks,
      damages: [damage],
    } = await log.index(signal);
    const isTorn = damage?.torn === true && damage.entriesAfter === 0;
    const isEmpty = damage === undefined && beginsAsLog(await readRange(log.file, 0, LOG_HEADER_BYTES)) !== true;
    const sound = !isEmpty && (damage === undefined || isTorn);
    files.push({
      name,
      kind: 'log',
      bytes,
      sound,
      firstZxid: log.zxid,
      lastZxid: blocks.at(-1)?.lastZxid ?? null,
      count: blocks.reduce((sum, { count }) => sum + count, 0),
    });
    const fatal = !sound && at >= firstNeeded;
    if (isEmpty) problems.push({ code: 'logEmpty', fatal, file: name, detail: '' });
    if (damage !== undefined)
      problems.push({
        code: isTorn ? 'logTorn' : 'logDamaged',
        fatal,
        file: name,
        detail: `byte ${damage.offset}: ${damage.what}`,
      });
  }
}

async function epochProblems(dir: DataDir, zxid: bigint): Promise<FileProblem[]> {
  let least = epochOf(zxid);
  for (const file of ['currentEpoch', 'acceptedEpoch']) {
    const text = await dir.note(file);
    if (text === null) continue;
    if (!/^\d+$/.test(text) || Number(text) < least)
      return [{ code: 'epoch', fatal: true, file, detail: `${JSON.stringify(text)} < ${least}` }];
    least = Number(text);
  }
  return [];
}

/** How many transactions after a zxid the logs have, damaged ones too. */
export async function countAfter(dir: DataDir, zxid: bigint, { signal }: ReadWatch): Promise<number> {
  let lost = 0;
  for (const log of dir.logs.slice(
    Math.max(
      0,
      dir.logs.findLastIndex((each) => each.zxid <= zxid),
    ),
  )) {
    const {
      blocks,
      damages: [damage],
    } = await log.index(signal);
    for (const { firstZxid, count } of blocks) if (firstZxid > zxid) lost += count;
    if (damage !== undefined && (blocks.at(-1)?.lastZxid ?? log.zxid) >= zxid)
      lost += damage.entriesAfter + (damage.torn ? 0 : 1);
  }
  return lost;
}
