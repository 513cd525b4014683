/**
 * The chroot of a connection. Whether it is there shows in the answers to what is read anyway; it is made by a short
 * session without one, which ends with it. Must hold: nothing is asked only to find out, and only what is missing is made.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { RequestRecord, ZooKeeper } from '../../../core/client/api.ts';
import { formatConnectString } from '../../../core/client/connect-string.ts';
import type { ConnectTarget } from '../../../core/model/connect-string.ts';
import { CreateMode } from '../../../core/model/create-mode.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { ConnectionLostError, isAnswer } from '../../../core/model/errors.ts';
import { inheritAcl } from '../../../core/model/inherited-acl.ts';
import { withTimeout } from '../../../core/tasks/cancel.ts';
import { listDigestIds } from './own-digests.ts';
import { readNearestAncestor, unknownAclError, type NearestAncestor } from '../nodes/ancestors.ts';
import type { CreateSession } from '../nodes/create-once.ts';
import { createWithParents, type ChosenAcls } from '../nodes/create-with-parents.ts';
import type { Ports } from '../ports.ts';
import type { Credentials } from '../profiles/credentials.ts';

const TIMEOUT_MS = 15_000;

/**
 * Whether a request shows that the chroot is missing.
 *
 * @returns null where it tells nothing of it
 */
export function showsMissing({ path, err }: Pick<RequestRecord, 'path' | 'err'>): boolean | null {
  if (path !== '/') return null;
  return err === ErrorCode.NoNode ? true : err === 0 ? false : null;
}

export interface MissingChroot {
  readonly target: ConnectTarget;
  readonly credentials: readonly Credentials[];
  /** Opens a session like that of the connection, with another connect string. */
  readonly openSession: (connectString: string) => ZooKeeper;
  readonly log: (record: RequestRecord) => void;
}

/**
 * Creates the chroot of a connection and its missing parents, with the ACL of their nearest existing ancestor.
 *
 * @throws UsageError MaskedAcl if that ACL is masked or unreadable; KeeperError; ConnectionLostError when the servers
 *   take too long; CancelledError
 */
export async function makeChroot(
  { clock, hash }: Pick<Ports, 'clock' | 'hash'>,
  { target, credentials, openSession, log }: MissingChroot,
  signal: CancelSignal,
): Promise<void> {
  const identities = await listDigestIds(hash, credentials);
  const client = openSession(formatConnectString({ ...target, chroot: '' }));
  const stopLogging = client.requests.on(log);
  try {
    const create = (own: CancelSignal) => createPath({ client, clock, identities, signal: own }, target.chroot);
    const done = await withTimeout(clock, TIMEOUT_MS, signal, create, false);
    if (!done) throw new ConnectionLostError(`no answer within ${TIMEOUT_MS} ms`, true);
  } finally {
    await client.close();
    stopLogging();
  }
}

async function createPath(session: CreateSession, path: string): Promise<true> {
  const chooseAcls = (ancestor: NearestAncestor): ChosenAcls => {
    const inherited = inheritAcl(ancestor.acl, session.identities);
    if (inherited.kind !== 'known') throw unknownAclError(ancestor.path);
    return { acl: inherited.acl, parentAcl: inherited.acl };
  };
  const { missing, ...nearest } = await readNearestAncestor(session.client, path, session.signal);
  if (missing.length === 0) return true;
  const ancestor = { ...nearest, missing: missing.slice(0, -1) };
  const znode = { path, data: null, mode: CreateMode.PERSISTENT };
  try {
    await createWithParents({ ...session, chooseAcls }, znode, ancestor, chooseAcls(ancestor));
  } catch (error) {
    // Another client created it first.
    if (!isAnswer(error, 'NodeExists')) throw error;
  }
  return true;
}
