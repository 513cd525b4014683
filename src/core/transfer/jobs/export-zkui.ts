/**
 * Exports a live subtree in zkui's format. Znodes that the format cannot represent are skipped and reported. An
 * interrupted run starts over.
 */

import { encodeUtf8 } from '../../base/text.ts';
import type { LiveSide, Work } from '../api.ts';
import { zkuiLine } from '../foreign/zkui-line.ts';
import { absolutePath, isAtOrBelow } from '../order.ts';
import type { ExportOutput } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { leadsTo, openSide } from '../read-side.ts';
import type { JobRun } from '../run.ts';
import { isLeft } from '../source.ts';
import { noteLeft } from './export-notes.ts';

export async function runZkuiExport(
  run: JobRun,
  { from, to, only = null }: Extract<Work, { kind: 'export' }>,
): Promise<void> {
  const { ephemerals, dryRun } = run.options;
  const write = (text: string): Promise<void> =>
    dryRun || text === '' ? Promise.resolve() : to.write(encodeUtf8(text));
  try {
    if (!dryRun) await to.begin(0);
    const { source, nodesTotal } = await openSide(run, from, {
      data: true,
      acl: false,
      ephemerals,
      needsRoot: true,
      within: leadsTo(only),
    });
    run.begin('running', only === null ? nodesTotal : null);
    // The header has no timestamp, so that a git diff of the file shows only changed znodes.
    await write(`# ${from.path} of ${from.source.name.replaceAll('\n', ' ')}, as path=name=value\n`);
    let last: NodeRecord | null = null;
    for await (const batch of source.read(null)) {
      let text = '';
      for (const entry of batch) {
        await run.step();
        if (isLeft(entry)) {
          noteLeft(run, entry);
          continue;
        }
        if (last !== null) text += lineOf(run, from, last, isAtOrBelow(entry.path, last.path));
        run.cautions.exported(from.path, entry);
        last = entry;
      }
      await write(text);
    }
    if (last !== null) await write(lineOf(run, from, last, false));
    run.zxidAfter = await run.endpoint(from).syncedZxid(from.path);
    if (!dryRun) await finish(run, to);
  } finally {
    await to.close();
  }
}

async function finish({ meter }: JobRun, to: ExportOutput): Promise<void> {
  await to.finish();
  meter.nodesTotal = meter.nodes;
}

/**
 * @param isParent Whether the znode has descendants in the file. If so, it needs its own line only when it has a value.
 */
function lineOf(run: JobRun, from: LiveSide, { path, data, kind, changed }: NodeRecord, isParent: boolean): string {
  const absolute = absolutePath(from.path, path);
  const dataLength = data?.length ?? 0;
  const needsLine = absolute === '/' ? dataLength > 0 : dataLength > 0 || !isParent;
  const found = !needsLine ? { line: '' } : absolute === '/' ? { unfit: 'noName' as const } : zkuiLine(absolute, data);
  const item = { path, differences: [], message: null, kind, dataLength };
  if (changed) run.report.changed++;
  if ('unfit' in found) {
    run.report.add({ ...item, action: 'leave', reason: found.unfit });
    run.count(path, 0);
    return '';
  }
  if (changed || run.options.dryRun) run.report.add({ ...item, action: 'create', reason: changed ? 'changed' : null });
  else run.report.count('create');
  run.count(path, dataLength);
  return found.line;
}
