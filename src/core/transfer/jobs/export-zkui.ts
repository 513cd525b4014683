/**
 * Exports a live subtree in zkui's format. Znodes that the format cannot represent are skipped and reported. An
 * interrupted run starts over.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { LiveSubtreeRef, JobSpec } from '../api.ts';
import { formatZkuiLine } from '../third-party/zkui-line.ts';
import { ZKUI_PARTIAL_COMMENT } from '../third-party/zkui.ts';
import { toAbsolutePath, isInRelativeSubtree } from '../../model/relative-path.ts';
import type { ExportOutput } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { createSelectionWalkFilter, openSubtreeForReading } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry } from '../source.ts';
import { reportSkippedNode } from './report-skipped.ts';

export async function runZkuiExportJob(
  run: TransferJobRun,
  { from, to, only = null, consistency }: Extract<JobSpec, { kind: 'export' }>,
): Promise<void> {
  if (consistency === 'require') throw new UsageError('BadOptions', jobMessages.consistencyZkui());
  const { ephemerals, dryRun } = run.options;
  const write = (text: string): Promise<void> =>
    dryRun || text === '' ? Promise.resolve() : to.write(encodeUtf8(text));
  try {
    if (!dryRun) await to.begin(0);
    const { source, nodesTotal } = await openSubtreeForReading(run, from, {
      data: true,
      acl: false,
      ephemerals,
      needsRoot: true,
      within: createSelectionWalkFilter(only),
    });
    run.begin('running', only === null ? nodesTotal : null);
    // The header has no timestamp, so that a git diff of the file shows only changed znodes.
    await write(`# ${from.path} of ${from.source.name.replaceAll('\n', ' ')}, as path=name=value\n`);
    let last: NodeRecord | null = null;
    for await (const batch of source.read(null)) {
      let text = '';
      for (const entry of batch) {
        await run.step();
        if (isSkippedEntry(entry)) {
          reportSkippedNode(run, entry);
          continue;
        }
        if (last !== null) text += formatAndReportNode(run, from, last, isInRelativeSubtree(entry.path, last.path));
        run.cautions.recordExported(from.path, entry);
        last = entry;
      }
      await write(text);
    }
    if (last !== null) await write(formatAndReportNode(run, from, last, false));
    if (only !== null || run.options.exclude !== undefined || (run.report.leftOut['unreadable'] ?? 0) > 0)
      await write(`${ZKUI_PARTIAL_COMMENT}\n`);
    run.zxidAfter = await run.endpoint(from).getSyncedZxid(from.path);
    if (!dryRun) await finish(run, to);
  } finally {
    await to.close();
  }
}

async function finish({ meter }: TransferJobRun, to: ExportOutput): Promise<void> {
  await to.finish();
  meter.nodesTotal = meter.nodes;
}

/**
 * Returns the line for a znode in a zkui export file, and adds the znode's result to the job's report.
 *
 * @param isParent Whether the export also contains descendants of the znode. Their lines imply that the znode exists,
 *   so the znode gets its own line only if it has data.
 */
function formatAndReportNode(
  run: TransferJobRun,
  from: LiveSubtreeRef,
  { path, data, kind, changed }: NodeRecord,
  isParent: boolean,
): string {
  const absolute = toAbsolutePath(from.path, path);
  const dataLength = data?.length ?? 0;
  const needsLine = absolute === '/' ? dataLength > 0 : dataLength > 0 || !isParent;
  const result = !needsLine
    ? { line: '' }
    : absolute === '/'
      ? { unfit: 'noName' as const }
      : formatZkuiLine(absolute, data);
  const item = { path, differences: [], message: null, kind, dataLength };
  if (changed) run.report.changed++;
  if ('unfit' in result) {
    run.report.add({ ...item, action: 'leave', reason: result.unfit });
    run.count(path, 0);
    return '';
  }
  if (changed || run.options.dryRun) run.report.add({ ...item, action: 'create', reason: changed ? 'changed' : null });
  else run.report.count('create');
  run.count(path, dataLength);
  return result.line;
}
