/** Resets a lab session to a healthy state, and prepares the znode under which walkthroughs write. */

import type { CancelSignal } from '#core/base/signal.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { labErrors } from '../core/messages.ts';
import { WALKTHROUGH_ROOT } from '../core/walkthroughs/walkthrough.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { ignoreNoNodeError, decodeZnodeDataForScript } from './lab-client.ts';
import { createLabStepError, type LabSession } from './lab-session.ts';

/**
 * The data that the Lab writes to the root znode of its walkthroughs. A znode with this data was created by the Lab, so
 * it is safe to delete.
 */
const WALKTHROUGH_MARKER =
  'A Lab walkthrough created this znode. It is deleted with all its children when the walkthrough ends.';
/** The stored data of a Lab ensemble can also have this marker. */
const LEGACY_WALKTHROUGH_MARKER = 'Made by a walkthrough of the lab, and deleted with all below it when that ends.';

async function deleteSubtree(session: ZooKeeper, path: string, signal: CancelSignal): Promise<void> {
  const listed = await session.getChildren(path, { signal }).catch(ignoreNoNodeError);
  for (const name of listed?.children ?? []) await deleteSubtree(session, joinPath(path, name), signal);
  await session.delete(path, -1, { signal }).catch(ignoreNoNodeError);
}

async function clearWalkthroughRoot(session: ZooKeeper, recreate: boolean, signal: CancelSignal): Promise<boolean> {
  try {
    const root = await session.getData(WALKTHROUGH_ROOT, { signal }).catch(ignoreNoNodeError);
    if (root !== null && [WALKTHROUGH_MARKER, LEGACY_WALKTHROUGH_MARKER].includes(decodeZnodeDataForScript(root.data)))
      await deleteSubtree(session, WALKTHROUGH_ROOT, signal);
    else if (root !== null && recreate) throw createLabStepError(labErrors.rootInUse({ path: WALKTHROUGH_ROOT }));
    if (recreate) await session.create(WALKTHROUGH_ROOT, encodeUtf8(WALKTHROUGH_MARKER), { signal });
    return true;
  } catch (error) {
    if (error instanceof ConnectionLostError) return false;
    throw error;
  }
}

/**
 * Heals all links, starts every server, and closes the Lab's clients.
 *
 * @param walkthrough Whether a walkthrough is about to start.
 * @throws ZooError if the ensemble does not recover.
 */
export async function resetLabSession(lab: LabSession, walkthrough: boolean, signal: CancelSignal): Promise<void> {
  const {
    links,
    observer,
    deps: { run },
  } = lab;
  if (links.faulty.length > 0) observer.recordEvent({ kind: 'action', verb: 'heal', parties: [] });
  links.heal();
  await lab.removeWalkthroughObserver();
  await Promise.all(
    observer.servers
      .filter(({ state }) => state !== 'running')
      .map(({ id }) => {
        observer.recordEvent({ kind: 'action', verb: 'start', parties: [String(id)] }, id);
        return run.startServer(id);
      }),
  );
  await lab.waitUntilStable(signal);
  await lab.removeActors();
  lab.names.clear();
  lab.beforeWalkthrough = walkthrough ? observer.servers.map(({ id }) => id) : null;
  await lab.withDirectSession((session) =>
    lab.waitUntil(
      () => clearWalkthroughRoot(session, walkthrough, signal),
      () => labErrors.notAllServing({ servers: lab.statusText }),
      signal,
    ),
  );
}
