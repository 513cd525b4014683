/** Chooses the ACL of a new znode for which the user has stated none. */

import { znodeExists } from '#core/client/znode-existence.ts';
import { widensAccess } from '#core/model/acl-comparison.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import { inheritAcl } from '#core/model/inherited-acl.ts';
import { isProtectedParent } from '#core/model/public-access.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { readNearestAncestor, type NearestAncestor } from '#app/shared/service/znodes/ancestors.ts';
import { ConsoleError, createCommandError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';
import { getConsoleIdentities } from './recorded-writes.ts';

/** Stands for a parent that this session cannot see yet. */
export const UNSEEN_PARENT: NearestAncestor = { path: '/', acl: OPEN_ACL, stat: null, missing: [] };

/** A sequential znode's path may end with a slash, so this appends a digit first, as the server will. */
export const getParentOfNewZnode = (path: string): string => getParentPath(`${path}0`) ?? '/';

/** Reads the parent of a new znode, or its nearest ancestor that exists. */
export async function readAncestor(call: CommandInvocation, parent: string): Promise<NearestAncestor> {
  try {
    return await readNearestAncestor(call.client, parent, call.signal);
  } catch (error) {
    if (!isKeeperError(error, 'NoNode')) throw error;
    // Not even the root exists, so the chroot znode is missing. The only create that can succeed is `create /`, which
    // creates the chroot znode.
    return UNSEEN_PARENT;
  }
}

/**
 * A script that tolerates NodeExists must get that error, although the ACL for a new znode would be unknown.
 *
 * @throws KeeperError NodeExists if the znode exists and `error` is the refusal of `chooseDefaultAcl`.
 */
export async function throwIfRefusedZnodeExists(call: CommandInvocation, path: string, error: unknown): Promise<void> {
  const isRefusal = error instanceof ConsoleError && error.key === 'aclHidden';
  if (isRefusal && (await znodeExists(call.client, path, call.readOptions)))
    throw new KeeperError(ErrorCode.NodeExists, path);
}

/**
 * Returns zkCli's open ACL unless the ancestor is protected. The znode then inherits, as it does in the window.
 *
 * @throws ConsoleError if the ACL to inherit is unreadable or has masked digests.
 */
export function chooseDefaultAcl(
  call: CommandInvocation,
  path: string,
  ancestor: Pick<NearestAncestor, 'path' | 'acl'>,
): readonly Acl[] {
  const params = { path, parent: escapeForDisplay(ancestor.path) };
  if (ancestor.acl !== null && !isProtectedParent(ancestor.acl)) {
    if (widensAccess(ancestor.acl, OPEN_ACL)) call.warn('openUnderProtected', params);
    return OPEN_ACL;
  }

  const identities = getConsoleIdentities(call);
  const inherited = inheritAcl(ancestor.acl, identities.own);
  if (inherited.kind !== 'known') {
    // No stated ACL would help a session that may not create the znode. The server's NoAuth says who may.
    const isDenied = ancestor.acl !== null && getEffectivePermissions(ancestor.acl, identities).create === false;
    if (isDenied && inherited.fallback !== null) return inherited.fallback;
    throw createCommandError('aclHidden', params);
  }

  if (call.output.canAsk || call.scope.flags.dryRun) call.note('inheritsAcl', params);
  return inherited.acl;
}
