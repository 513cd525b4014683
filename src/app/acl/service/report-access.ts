/** Scans a subtree for its access report, for the window and the command. It reads no data. */

import { getParentPath, isInSubtree } from '#core/model/znode-path.ts';
import { isSystemPath } from '#core/transfer/path-guards.ts';
import type { RedactionRules } from '#core/transfer/redaction/rules.ts';
import { scanSubtree, type ScanContext, type ScanSource } from '../../shared/service/znodes/scan-source.ts';
import type { AccessReport } from '../contract/access-report.ts';
import { AccessReportBuilder, type AccessReportScope } from '../core/access-report-builder.ts';

const ACL_FIELDS = { acl: true, data: false, within: null } as const;

async function readParent(source: ScanSource, chroot: string, path: string): Promise<AccessReportScope['parent']> {
  const parent = getParentPath(path);
  if (parent === null) return chroot === '' ? null : 'outside';

  const fields = { ...ACL_FIELDS, within: (relative: string) => relative === '', descends: () => false };
  for await (const [entry] of source.entries(parent, fields)) if (entry !== undefined) return entry;
  return 'outside';
}

/**
 * @param loadRules Loads the secrets of the custom lenses. They only add to a note, so an invalid lens is no failure.
 * @throws The errors of `scanSubtree`.
 */
export async function reportAccess(
  context: ScanContext,
  path: string,
  loadRules?: () => Promise<RedactionRules>,
): Promise<AccessReport> {
  const { source } = context;
  const client = await source.endpoint?.client();
  const chroot = client?.chroot ?? source.exportedRoot ?? '';
  const isSystem = (each: string): boolean =>
    client === undefined ? isInSubtree(chroot + each, '/zookeeper') : isSystemPath(client, each);

  const parent = await readParent(source, chroot, path);
  const scope = { path, parent, isPartial: source.isPartial === true, isSystem: isSystem(path) };
  const rules = await loadRules?.().catch(() => undefined);
  const builder = new AccessReportBuilder({ ...scope, chroot, isSecretZnode: rules?.isSecretZnode });
  await scanSubtree(context, path, ACL_FIELDS, (each, entry) => {
    // The exports of other tools may contain /zookeeper.
    if (scope.isSystem || !isSystem(each)) builder.add(each, entry);
  });

  if (source.lacksTransactions === true) builder.addMissing('transactions');
  return builder.finish();
}
