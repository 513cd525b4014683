/**
 * Standing in line with an ephemeral sequential node: a lock, an election, or a service's instance, which waits for
 * nobody. Must hold: whoever waits watches only the one before, so that an end wakes one client and not all.
 */

import { isAnswer } from '../../../../core/model/errors.ts';
import { decodeUtf8, encodeUtf8 } from '../../../../core/base/text.ts';
import type { ZooKeeper } from '../../../../core/client/api.ts';
import { CreateMode } from '../../../../core/model/create-mode.ts';
import { inSequence, joinPath, nodeName } from '../../../../core/model/zpath.ts';
import type { Standing } from './cast.ts';
import { inFolder, rest, untilGone, within, type Hand } from './hand.ts';

/** Whoever waits looks again after so long, whatever it heard. */
const LOOKS_AGAIN_MS = 60_000;
/** Of a folder: more than the sample tree puts there. */
const STAND_INS_MAX = 10;

/** Comes, waits for its turn, stays, goes, and is away for a while. @throws ZooError */
export async function standOnce(hand: Hand, who: Standing): Promise<void> {
  const { client, random, signal } = hand;
  const path = await takePlace(hand, who);
  if (!who.inTurn || (await isFirst(hand, who.folder, path))) {
    await untilGone(hand, path, within(random, who.stays));
    await client.delete(path, -1, { signal }).catch((error: unknown) => {
      // Somebody tries what happens when it goes.
      if (!isAnswer(error, 'NoNode')) throw error;
    });
  }
  await rest(hand, who.away);
}

async function findOwnZnode({ client, signal }: Hand, folder: string, prefix: string): Promise<string | undefined> {
  if ((await client.identifyServer()).features.getEphemerals === 'yes') {
    return (await client.getEphemerals(joinPath(folder, prefix), { signal }))[0];
  }
  if ((await client.exists(folder, { signal })).stat === null) return undefined;
  const { children } = await client.getChildren(folder, { signal });
  for (const path of children.filter((name) => name.startsWith(prefix)).map((name) => joinPath(folder, name))) {
    if ((await client.exists(path, { signal })).stat?.ephemeralOwner === client.sessionId) return path;
  }
  return undefined;
}

/** @returns the path of its node */
async function takePlace(hand: Hand, { folder, prefix, text }: Standing): Promise<string> {
  const { client, signal } = hand;
  const start = joinPath(folder, prefix);
  // The connection may have been lost with the answer to the last try: a second node would stand in its own way.
  const own = await findOwnZnode(hand, folder, prefix);
  if (own !== undefined) return own;
  const mode = CreateMode.EPHEMERAL_SEQUENTIAL;
  return (await inFolder(hand, folder, () => client.create(start, encodeUtf8(text), { mode, signal }))).path;
}

/** Waits until nobody stands before it. @returns false when its own node is gone */
async function isFirst(hand: Hand, folder: string, path: string): Promise<boolean> {
  for (;;) {
    const line = inSequence((await hand.client.getChildren(folder, { signal: hand.signal })).children);
    const before = line[line.indexOf(nodeName(path)) - 1];
    if (before === undefined) return line.includes(nodeName(path));
    await untilGone(hand, joinPath(folder, before), LOOKS_AGAIN_MS);
  }
}

/**
 * Takes away what the sample tree has in the place of these clients: lasting nodes that say the same, and that nobody
 * else would ever remove from the head of a line. Everything else stays.
 *
 * @throws ZooError
 */
export async function takeOver(client: ZooKeeper, all: readonly Standing[]): Promise<void> {
  for (const folder of new Set(all.map((who) => who.folder))) {
    const texts = all.filter((who) => who.folder === folder).map(({ text }) => text);
    for (const name of (await childrenOf(client, folder)).slice(0, STAND_INS_MAX)) {
      const path = joinPath(folder, name);
      try {
        const { data, stat } = await client.getData(path);
        const said = data === null ? '' : decodeUtf8(data);
        // Behind the name there may stand what it does: `worker-1 (holds it)`.
        const isStandIn =
          stat.ephemeralOwner === 0n && texts.some((text) => said === text || said.startsWith(`${text} (`));
        if (isStandIn) await client.delete(path, stat.version);
      } catch (error) {
        if (!isAnswer(error, 'NoNode', 'BadVersion', 'NotEmpty', 'NoAuth')) throw error;
      }
    }
  }
}

async function childrenOf(client: ZooKeeper, folder: string): Promise<readonly string[]> {
  try {
    return (await client.getChildren(folder)).children;
  } catch (error) {
    if (isAnswer(error, 'NoNode', 'NoAuth')) return [];
    throw error;
  }
}
