/** Those that change lasting nodes: one who tunes a setting, one who puts jobs into a queue, one who takes them out. */

import { isAnswer } from '../../../../core/model/errors.ts';
import { below } from '../../../../core/base/random.ts';
import { decodeUtf8, encodeUtf8 } from '../../../../core/base/text.ts';
import { CreateMode } from '../../../../core/model/create-mode.ts';
import { inSequence, joinPath, parentPath } from '../../../../core/model/zpath.ts';
import { QUEUE, SETTING } from './cast.ts';
import { inFolder, rest, within, type Hand } from './hand.ts';

/** Of a queue that others fill too. */
const LOOKED_AT_MAX = 5;

/** @throws ZooError */
export async function tuneOnce(hand: Hand): Promise<void> {
  const { client, random, signal } = hand;
  const { path, form, lowest, highest, every } = SETTING;
  await rest(hand, every);
  const next = encodeUtf8(`${within(random, [lowest, highest])} requests per second`);
  try {
    const { data, stat } = await client.getData(path, { signal });
    if (data !== null && form.test(decodeUtf8(data))) await client.setData(path, next, stat.version, { signal });
  } catch (error) {
    if (!isAnswer(error, 'NoNode')) throw error;
    await inFolder(hand, parentPath(path) as string, () => client.create(path, next, { signal }));
  }
}

/** @throws ZooError */
export async function produceOnce(hand: Hand): Promise<void> {
  const { client, random, signal } = hand;
  const { folder, prefix, jobs, atMost, every } = QUEUE;
  await rest(hand, every);
  const { stat } = await client.exists(folder, { signal });
  if ((stat?.numChildren ?? 0) >= atMost) return;
  const job = encodeUtf8(jobs[below(random, jobs.length)] as string);
  await inFolder(hand, folder, () =>
    client.create(joinPath(folder, prefix), job, { mode: CreateMode.PERSISTENT_SEQUENTIAL, signal }),
  );
}

/** Takes out the first job of the kind that is put in here. @throws ZooError */
export async function consumeOnce(hand: Hand): Promise<void> {
  const { client, signal } = hand;
  const { folder, jobs, atLeast, every } = QUEUE;
  await rest(hand, every);
  const { stat } = await client.exists(folder, { signal });
  const count = stat?.numChildren ?? 0;
  // A wide node is somebody's.
  if (count <= atLeast || count > QUEUE.atMost * 10) return;
  const line = inSequence((await client.getChildren(folder, { signal })).children);
  for (const name of line.slice(0, LOOKED_AT_MAX)) {
    const path = joinPath(folder, name);
    const job = await client.getData(path, { signal });
    if (job.data !== null && jobs.includes(decodeUtf8(job.data)))
      return client.delete(path, job.stat.version, { signal });
  }
}
