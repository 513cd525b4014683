/**
 * Exports a subtree without its secrets. The exact export goes to a scratch file that nothing else can read, so it is
 * as consistent as any other, and the output never holds a secret. An interrupted run starts over.
 */

import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { JobSpec } from '../api.ts';
import { runExportJob } from '../jobs/export.ts';
import type { TransferJobRun } from '../run.ts';
import type { RedactedZnode, RedactionRules } from './rules.ts';

function reportZnode(run: TransferJobRun, znode: RedactedZnode): void {
  run.count(znode.path, znode.dataLength);
  if (znode.warnings.length > 0)
    run.report.list({ ...znode, action: 'create', differences: [], reason: null, message: null });
}

export async function runRedactedExportJob(
  run: TransferJobRun,
  spec: Extract<JobSpec, { kind: 'export' }>,
  rules: RedactionRules,
): Promise<void> {
  if (spec.format !== undefined) throw new UsageError('BadOptions', jobMessages.redactedFormat());
  if (run.options.dryRun) return runExportJob(run, spec, null);

  const { deps, control, report } = run;
  const { tools } = deps;
  const { redactExport, createScratchExport } = await tools.loadRedaction();
  const scratch = createScratchExport();

  try {
    await spec.to.begin(0);
    await runExportJob(run, { ...spec, to: scratch.output }, null);

    run.begin('running', report.counts.create);
    run.meter.bytes = 0;
    const onNode = (znode: RedactedZnode): void => reportZnode(run, znode);
    const { chroot } = await run.prepare(spec.from);
    await redactExport(scratch.input, spec.to, tools, { ...rules, chroot, signal: control.signal, report, onNode });
    await spec.to.finish(control.signal);
  } catch (error) {
    // Nothing can resume the partial file.
    await spec.to.begin(0).catch(() => undefined);
    throw error;
  } finally {
    await scratch.discard();
    await spec.to.close();
  }
}
