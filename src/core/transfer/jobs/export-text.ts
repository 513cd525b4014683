/**
 * Exports a live subtree in zkui's format or as a configuration file. Znodes that the format cannot represent are
 * skipped and reported. An interrupted run starts over.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { JobSpec } from '../api.ts';
import { ConfigFileWriter } from '../config-files/config-writer.ts';
import { isConfigFormat } from '../../model/config-formats.ts';
import { PARTIAL_EXPORT_COMMENT } from '../format/layout.ts';
import type { TextExportWriter } from '../format/text-writer.ts';
import { formatZkuiLine } from '../third-party/zkui-line.ts';
import { toAbsolutePath, isInRelativeSubtree } from '../../model/relative-path.ts';
import type { ExportOutput } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { createSelectionWalkFilter, openSubtreeForReading } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry } from '../source.ts';
import { SubtreeWatch } from '../consistent/subtree-watch.ts';
import { mayMixStates, triesConsistency } from './export.ts';
import { reportBackupGaps, reportSkippedNode } from './report-skipped.ts';

type ExportSpec = Extract<JobSpec, { kind: 'export' }>;

export async function runTextExportJob(run: TransferJobRun, spec: ExportSpec): Promise<void> {
  const { from, to, only = null, consistency } = spec;
  if (consistency === 'require') throw new UsageError('BadOptions', jobMessages.consistencyText());
  const { ephemerals, dryRun } = run.options;
  const write = (text: string): Promise<void> =>
    dryRun || text === '' ? Promise.resolve() : to.write(encodeUtf8(text));
  const within = createSelectionWalkFilter(only);
  let watch: SubtreeWatch | null = null;
  try {
    if (!dryRun) await to.begin(0);
    // The watch only tells whether an exported znode has changed.
    if (!dryRun && triesConsistency(spec)) watch = await SubtreeWatch.start(run, from, within);
    const opened = await openSubtreeForReading(run, from, {
      data: true,
      acl: false,
      ephemerals,
      needsRoot: true,
      within,
      nodesTotal: watch?.nodesTotal,
      syncedZxid: watch?.syncedZxid,
    });
    run.begin('running', only === null ? opened.nodesTotal : null);
    reportBackupGaps(run, opened, within);
    const writer = createWriter(run, spec);
    await write(writer.header);
    let last: NodeRecord | null = null;
    for await (const batch of opened.source.read(null)) {
      let text = '';
      for (const entry of batch) {
        await run.step();
        watch?.observe(entry);
        if (isSkippedEntry(entry)) {
          reportSkippedNode(run, entry);
          continue;
        }
        if (last !== null) text += formatAndReportNode(run, writer, last, isInRelativeSubtree(entry.path, last.path));
        run.cautions.recordExported(from.path, entry);
        last = entry;
      }
      await write(text);
    }
    if (last !== null) await write(formatAndReportNode(run, writer, last, false));
    const hasUnreadable = (run.report.leftOut['unreadable'] ?? 0) > 0;
    await write(writer.end(only !== null || run.options.exclude !== undefined || hasUnreadable));
    run.zxidAfter = await run.endpoint(from).getSyncedZxid(from.path);
    run.mayMixStates = watch !== null && (await mayMixStates(run, watch));
    if (!dryRun) await finish(run, to);
  } finally {
    watch?.stop();
    await to.close();
  }
}

async function finish({ meter }: TransferJobRun, to: ExportOutput): Promise<void> {
  await to.finish();
  meter.nodesTotal = meter.nodes;
}

function createWriter(run: TransferJobRun, { from, to, format }: ExportSpec): TextExportWriter {
  if (isConfigFormat(format))
    return new ConfigFileWriter(format, to.prefersAscii === true, (kind, path) =>
      run.report.warn(kind, toAbsolutePath(from.path, path)),
    );
  return {
    // The header has no timestamp, so that a git diff of the file shows only changed znodes.
    header: `# ${from.path} of ${from.source.name.replaceAll('\n', ' ')}, as path=name=value\n`,
    add({ path, data }, isParent) {
      const absolute = toAbsolutePath(from.path, path);
      // The lines of its descendants imply that a parent exists.
      if (!data?.length && (isParent || absolute === '/')) return { line: '' };
      return absolute === '/' ? { unfit: 'noName' } : formatZkuiLine(absolute, data);
    },
    end: (isPartial) => (isPartial ? `${PARTIAL_EXPORT_COMMENT}\n` : ''),
  };
}

/** Returns the text for a znode, and adds the znode's result to the job's report. */
function formatAndReportNode(
  run: TransferJobRun,
  writer: TextExportWriter,
  record: NodeRecord,
  isParent: boolean,
): string {
  const { path, data, kind, changed } = record;
  const dataLength = data?.length ?? 0;
  const result = writer.add(record, isParent);
  const item = { path, differences: [], message: null, kind, dataLength };
  if (changed) run.report.changed++;
  if ('unfit' in result) {
    run.report.add({ ...item, action: 'leave', reason: result.unfit, message: result.message ?? null });
    run.count(path, 0);
    return '';
  }
  if (changed || run.options.dryRun) run.report.add({ ...item, action: 'create', reason: changed ? 'changed' : null });
  else run.report.count('create');
  run.count(path, dataLength);
  return result.line;
}
