/** Ensures that a placeholder never replaces a real value. Every job that reads an export file passes through here. */

import { znodeExists } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { hasRedactedName } from '../../values/redaction/placeholder.ts';
import type { LiveSubtreeRef, SelectedTransferZnode, SubtreeRef } from '../api.ts';
import { isTargetEmpty } from '../jobs/validate-source.ts';
import type { WriteOptions } from '../options.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { changesValue, skipZnode, type WriteRule } from '../write/step.ts';

interface RedactedImport extends WriteOptions {
  readonly opened: OpenedSubtree;
  readonly from: SubtreeRef;
  readonly to: LiveSubtreeRef;
  readonly only: readonly SelectedTransferZnode[] | null;
}

const isRedacted = ({ file }: OpenedSubtree): boolean => file?.metadata.isRedacted === true;

/** Returns the test for unknown values, if the job restores selected znodes from a redacted earlier state. */
function findPlaceholderTest({ opened, from, only }: Pick<RedactedImport, 'opened' | 'from' | 'only'>) {
  return isRedacted(opened) && from.kind === 'file' && only !== null ? from.mayLackSecrets : undefined;
}

/** Such a restore writes no placeholder. It deletes nothing either, because the file has renamed some znodes. */
export function keepRedactedZnodes(pass: Pick<RedactedImport, 'opened' | 'from' | 'only'>): WriteRule | undefined {
  const mayLackSecrets = findPlaceholderTest(pass);
  if (mayLackSecrets === undefined) return undefined;

  return (step) => {
    const { action, want, path } = step;
    const isUnknown = want === null || hasRedactedName(path) || mayLackSecrets(want.data);
    return changesValue(action, step) && isUnknown ? skipZnode(step, 'placeholder', null, action === 'create') : step;
  };
}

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
  if (!isRedacted(opened) || findPlaceholderTest(spec) !== undefined) return spec;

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
