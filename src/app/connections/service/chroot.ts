/**
 * Detects and creates a missing chroot znode. Detection only examines the replies to the connection's normal requests.
 * To create the chroot, a temporary session without a chroot creates the missing znodes.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { CompletedRequestRecord, ZooKeeper } from '#core/client/api.ts';
import { formatConnectString } from '#core/client/connect-string.ts';
import { networkMessages } from '#core/messages/network.ts';
import type { ParsedConnectString } from '#core/model/connect-string.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, isKeeperError } from '#core/model/errors.ts';
import { inheritAcl } from '#core/model/inherited-acl.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import { listDigestIds } from './own-digests.ts';
import {
  readNearestAncestor,
  createUnknownAclError,
  type NearestAncestor,
} from '../../shared/service/znodes/ancestors.ts';
import { createZnodeWithoutRetry, type ZnodeCreationDeps } from '../../shared/service/znodes/create-once.ts';
import { createWithParents, type NodeAndParentAcls } from '../../shared/service/znodes/create-with-parents.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { AuthCredentials } from './profiles/credentials.ts';

const TIMEOUT_MS = 15_000;

/**
 * Whether the result of a request shows that the chroot znode is missing.
 *
 * @returns null if the request says nothing about the chroot.
 */
export function indicatesMissingChroot({ path, err }: Pick<CompletedRequestRecord, 'path' | 'err'>): boolean | null {
  if (path !== '/') return null;
  return err === ErrorCode.NoNode ? true : err === 0 ? false : null;
}

export interface CreateChrootOptions {
  readonly target: ParsedConnectString;
  readonly credentials: readonly AuthCredentials[];
  /** Opens a session with the connection's settings but a different connect string. */
  readonly openSession: (connectString: string) => ZooKeeper;
  readonly log: (record: CompletedRequestRecord) => void;
}

/**
 * Creates the chroot of a connection and its missing parents, with the ACL of their nearest existing ancestor.
 *
 * @throws UsageError MaskedAcl if that ACL is masked or unreadable.
 * @throws ConnectionLostError on a timeout, KeeperError if the server rejects a request, or CancelledError.
 */
export async function createChrootZnode(
  { clock, hash }: Pick<PlatformAdapters, 'clock' | 'hash'>,
  { target, credentials, openSession, log }: CreateChrootOptions,
  signal: CancelSignal,
): Promise<void> {
  const identities = await listDigestIds(hash, credentials);
  const client = openSession(formatConnectString({ ...target, chroot: '' }));
  const stopLogging = client.requests.on(log);
  try {
    const create = (timeoutSignal: CancelSignal) =>
      createPath({ client, clock, identities, signal: timeoutSignal }, target.chroot);
    const done = await withTimeout(clock, TIMEOUT_MS, signal, create, false);
    if (!done) throw new ConnectionLostError(networkMessages.noResponse({ ms: TIMEOUT_MS }), true);
  } finally {
    await client.close();
    stopLogging();
  }
}

async function createPath(session: ZnodeCreationDeps, path: string): Promise<true> {
  const chooseAcls = (ancestor: NearestAncestor): NodeAndParentAcls => {
    const inherited = inheritAcl(ancestor.acl, session.identities);
    if (inherited.kind !== 'known') throw createUnknownAclError(ancestor.path);
    return { acl: inherited.acl, parentAcl: inherited.acl };
  };
  const { missing, ...nearest } = await readNearestAncestor(session.client, path, session.signal);
  if (missing.length === 0) return true;
  const ancestor = { ...nearest, missing: missing.slice(0, -1) };
  const znode = { path, data: null, mode: CreateMode.PERSISTENT };
  try {
    await createWithParents(session, { znode, ancestor, acls: chooseAcls(ancestor), chooseAcls }, (request, parent) =>
      createZnodeWithoutRetry(session, request, parent),
    );
  } catch (error) {
    // NodeExists is not an error here. It means that another client created the chroot first.
    if (!isKeeperError(error, 'NodeExists')) throw error;
  }
  return true;
}
