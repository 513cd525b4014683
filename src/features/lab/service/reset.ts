/** Resets a lab session to a healthy state, and prepares the znode under which walkthroughs write. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { encodeUtf8 } from '../../../core/base/text.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { WALKTHROUGH_ROOT } from '../core/walkthroughs/walkthrough.ts';
import { ConnectionLostError } from '../../../core/model/errors.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { unlessMissing, valueText } from './stage-client.ts';
import { stepFailed, type Stage } from './stage.ts';

/** This value marks the root znode as created by the Lab, so that it is safe to delete. */
const MARK = 'Made by a walkthrough of the lab, and deleted with all below it when that ends.';

async function deleteAll(session: ZooKeeper, path: string, signal: CancelSignal): Promise<void> {
  const listed = await session.getChildren(path, { signal }).catch(unlessMissing);
  for (const name of listed?.children ?? []) await deleteAll(session, joinPath(path, name), signal);
  await session.delete(path, -1, { signal }).catch(unlessMissing);
}

async function clearRoot(session: ZooKeeper, anew: boolean, signal: CancelSignal): Promise<boolean> {
  try {
    const root = await session.getData(WALKTHROUGH_ROOT, { signal }).catch(unlessMissing);
    if (root !== null && valueText(root.data) === MARK) await deleteAll(session, WALKTHROUGH_ROOT, signal);
    else if (root !== null && anew)
      throw stepFailed(
        `walkthroughs write below ${WALKTHROUGH_ROOT}, and somebody else has made that node: rename it, or use another ensemble`,
      );
    if (anew) await session.create(WALKTHROUGH_ROOT, encodeUtf8(MARK), { signal });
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
export async function resetStage(stage: Stage, walkthrough: boolean, signal: CancelSignal): Promise<void> {
  const {
    lines,
    seen,
    parts: { run },
  } = stage;
  if (lines.faulty.length > 0) seen.note({ kind: 'action', verb: 'heal', parties: [] });
  lines.heal();
  await stage.dismissGuest();
  await Promise.all(
    seen.servers
      .filter(({ state }) => state !== 'running')
      .map(({ id }) => {
        seen.note({ kind: 'action', verb: 'start', parties: [String(id)] }, id);
        return run.startServer(id);
      }),
  );
  await stage.settled(signal);
  await stage.dismiss();
  stage.names.clear();
  stage.beforeWalkthrough = walkthrough ? seen.servers.map(({ id }) => id) : null;
  await stage.withSession((session) =>
    stage.until(
      () => clearRoot(session, walkthrough, signal),
      () => `not all serve: ${stage.standing}`,
      signal,
    ),
  );
}
