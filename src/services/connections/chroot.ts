/**
 * The chroot of a connection. Whether it is there shows in the answers to what is read anyway; it is made by a short
 * session without one, which ends with it. Must hold: nothing is asked only to find out, and only what is missing is made.
 */

import type { CancelSignal } from '../../base/signal.ts';
import type { RequestRecord, ZooKeeper } from '../../client/api.ts';
import { formatConnectString } from '../../client/connect-string.ts';
import { isThere } from '../../client/presence.ts';
import type { ConnectTarget } from '../../model/connect-string.ts';
import { ErrorCode } from '../../model/error-code.ts';
import { ConnectionLostError, KeeperError } from '../../model/errors.ts';
import { pathLineage } from '../../model/zpath.ts';
import { withTimeout } from '../../tasks/cancel.ts';
import type { Ports } from '../ports.ts';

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
  /** Opens a session like that of the connection, with another connect string. */
  readonly openSession: (connectString: string) => ZooKeeper;
  readonly log: (record: RequestRecord) => void;
}

/**
 * Makes the chroot of a connection, and what is missing above it, as plain nodes open to everybody.
 *
 * @throws KeeperError; ConnectionLostError when the servers take too long; CancelledError
 */
export async function makeChroot({ clock }: Pick<Ports, 'clock'>, { target, openSession, log }: MissingChroot, signal: CancelSignal): Promise<void> {
  const client = openSession(formatConnectString({ ...target, chroot: '' }));
  const stopLogging = client.requests.on(log);
  try {
    const done = await withTimeout(clock, TIMEOUT_MS, signal, (own) => makePath(client, target.chroot, own), false);
    if (!done) throw new ConnectionLostError(`no answer within ${TIMEOUT_MS} ms`, true);
  } finally {
    await client.close();
    stopLogging();
  }
}

async function makePath(client: ZooKeeper, chroot: string, signal: CancelSignal): Promise<true> {
  for (const path of pathLineage(chroot)) {
    if (path === '/' || (await isThere(client, path, { signal }))) continue;
    try {
      await client.create(path, null, { signal });
    } catch (error) {
      // Somebody else was quicker.
      if (!(error instanceof KeeperError) || error.number !== ErrorCode.NodeExists) throw error;
    }
  }
  return true;
}

