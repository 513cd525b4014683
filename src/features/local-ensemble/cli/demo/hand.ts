/** What each of the small clients works with, and the little that all of them do. */

import type { Clock } from '../../../../core/base/clock.ts';
import { below, type Random } from '../../../../core/base/random.ts';
import type { CancelSignal } from '../../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../../core/client/api.ts';
import { isAnswer } from '../../../../core/model/errors.ts';
import { inheritAcl } from '../../../../core/model/inherited-acl.ts';
import { pathLineage } from '../../../../core/model/zpath.ts';
import { unknownAclError } from '../../../../app/service/nodes/ancestors.ts';
import { createCancel, pause, throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import type { Span } from './cast.ts';

export interface Hand {
  readonly client: ZooKeeper;
  readonly clock: Clock;
  readonly random: Random;
  /** Comes with the end of the session, and with the end of all. */
  readonly signal: CancelSignal;
}

/** A number of a span, by chance. */
export const within = (random: Random, [least, end]: Span): number => least + below(random, end - least);

/** @throws CancelledError */
export const rest = ({ clock, random, signal }: Hand, span: Span): Promise<void> =>
  pause(clock, within(random, span), signal);

/** Waits until a node is gone, for so long at most. It is read again only when something happened to it. @throws ZooError */
export async function untilGone({ client, clock, signal }: Hand, path: string, withinMs: number): Promise<void> {
  const deadlineMs = clock.monotonicMs() + withinMs;
  for (;;) {
    const event = createCancel(signal);
    try {
      // Not `exists`: on a node that is gone it would leave a watch behind.
      await client.getData(path, { watch: () => event.cancel(), signal });
      await pause(clock, deadlineMs - clock.monotonicMs(), event.signal);
      return;
    } catch (error) {
      if (isAnswer(error, 'NoNode')) return;
      throwIfCancelled(signal);
      if (!event.signal.aborted) throw error;
    } finally {
      event.release();
    }
  }
}

/** Does it, after making the folder where there is none: somebody may have deleted it. @throws ZooError */
export async function inFolder<T>(hand: Hand, folder: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isAnswer(error, 'NoNode')) throw error;
  }
  await createFolder(hand, folder);
  return work();
}

/** Creates the missing part of `folder` with the ACL of its nearest existing ancestor. Requests are pipelined. */
async function createFolder({ client, signal }: Hand, folder: string): Promise<void> {
  const lineage = pathLineage(folder);
  const readAcl = (path: string) =>
    client.getACL(path, { signal }).then(
      ({ acl }) => acl,
      (error: unknown) => {
        if (!isAnswer(error, 'NoNode', 'NoAuth')) throw error;
        return error.code === 'NoNode' ? undefined : null;
      },
    );
  const acls = await Promise.all(lineage.map(readAcl));
  const nearest = acls.findLastIndex((acl) => acl !== undefined);
  const inherited = inheritAcl(acls[nearest] ?? null, []);
  if (inherited.kind !== 'known') throw unknownAclError(lineage[nearest] ?? '/');
  const create = (path: string) =>
    client.create(path, null, { acl: inherited.acl, signal }).catch((error: unknown) => {
      if (!isAnswer(error, 'NodeExists')) throw error;
    });
  await Promise.all(lineage.slice(nearest + 1).map(create));
}
