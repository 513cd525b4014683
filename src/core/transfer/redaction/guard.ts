/** Ensures that a placeholder never replaces a real value. Every job that reads an export file passes through here. */

import { znodeExists } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { LiveSubtreeRef, SelectedTransferZnode } from '../api.ts';
import { isTargetEmpty } from '../jobs/validate-source.ts';
import type { WriteOptions } from '../options.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';

interface RedactedImport extends WriteOptions {
  readonly opened: OpenedSubtree;
  readonly to: LiveSubtreeRef;
  readonly only: readonly SelectedTransferZnode[] | null;
}

const isRedacted = ({ file }: OpenedSubtree): boolean => file?.metadata.isRedacted === true;

/** @throws UsageError BadOptions for a redacted export, whose placeholders would be offered as differences. */
export function assertComparable(side: OpenedSubtree): void {
  if (isRedacted(side)) throw new UsageError('BadOptions', jobMessages.redactedCompare());
}

/**
 * Returns the options with which a job may write its source. A redacted export only creates znodes, because another
 * client may create one of them after this check.
 *
 * @throws UsageError BadOptions if the source is a redacted export, and its target exists.
 */
export async function restrictRedactedImport<Spec extends RedactedImport>(
  run: TransferJobRun,
  spec: Spec,
): Promise<Spec> {
  const { opened, only } = spec;
  if (!isRedacted(opened)) return spec;

  // The start zxid tells a resumed job that it has passed this check, and has created the target itself.
  if (run.startZxid == null) {
    const path = await findExistingTarget(run, spec.to, only);
    if (path !== undefined) throw new UsageError('BadOptions', jobMessages.redactedTargetExists({ path }));

    const zxid = run.log.isEnabled ? await run.endpoint(spec.to).getSyncedZxid(spec.to.path) : null;
    if (zxid !== null) await run.log.recordStartZxid(zxid);
  }

  run.report.warnOnce('placeholders', spec.to.path);
  return { ...spec, policy: 'skip', removeExtra: false };
}

async function findExistingTarget(
  run: TransferJobRun,
  to: LiveSubtreeRef,
  only: readonly SelectedTransferZnode[] | null,
): Promise<string | undefined> {
  const endpoint = run.endpoint(to);
  const selected = only?.filter(({ ifMissing }) => ifMissing !== true).map(({ path }) => path) ?? [''];
  const paths = selected.map((path) => toAbsolutePath(to.path, path));

  // The root always exists, so an export of a whole ensemble needs only an empty one.
  const exists = await endpoint.scheduler.map(paths, undefined, async (path) =>
    path === '/' ? !(await isTargetEmpty(run, to)) : endpoint.read((client) => znodeExists(client, path)),
  );
  return paths[exists.indexOf(true)];
}
