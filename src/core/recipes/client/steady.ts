/**
 * Requests that survive lost connections. In: a session. Out: an answer that holds, or the end of the session.
 * Must hold: nothing is done twice. Of a write whose answer was lost it is found out first whether it took effect; `sync`
 * goes before the look, so that the server which answers has seen everything that was under way.
 */

import type { Logger } from '../../base/logger.ts';
import type { Random } from '../../base/random.ts';
import type { CancelSignal } from '../../base/signal.ts';
import type { MultiOp, ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import type { Acl } from '../../model/acl.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { ConnectionLostError, UsageError, isAnswer } from '../../model/errors.ts';
import { joinPath, parentPath } from '../../model/zpath.ts';

/** What recipes need of the world. */
export interface Parts {
  readonly client: ZooKeeper;
  readonly random: Random;
  /** Of all nodes that are made. Default: open to everybody, as everywhere in ZooKeeper. */
  readonly acl?: readonly Acl[] | undefined;
  /** Is told what listeners throw. */
  readonly logger?: Logger;
}

export const aclOf = ({ acl }: Parts): { acl?: readonly Acl[] } => (acl === undefined ? {} : { acl });

/** A part of a `multi` that makes an ephemeral node. */
export const makesEphemeral = (parts: Parts, path: string, data: Uint8Array | null): MultiOp =>
  Op.create(path, data, { mode: CreateMode.EPHEMERAL, ...aclOf(parts) });

/** Repeats what reads until it is answered. @throws what is no lost connection */
export async function reading<T>(
  { client }: Parts,
  signal: CancelSignal | undefined,
  read: () => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof ConnectionLostError)) throw error;
      await client.ready({ signal });
    }
  }
}

/**
 * Repeats what writes until it certainly took effect once.
 *
 * @param path what `sync` is asked for
 * @param find what it made, where it took effect although its answer was lost; null: it did not
 * @throws what is no lost connection
 */
export async function writing<T>(
  parts: Parts,
  path: string,
  signal: CancelSignal | undefined,
  write: () => Promise<T>,
  find: () => Promise<T | null>,
): Promise<T> {
  for (;;) {
    try {
      return await write();
    } catch (error) {
      if (!(error instanceof ConnectionLostError)) throw error;
      await parts.client.ready({ signal });
      if (error.retrySafe) continue;
      const found = await reading(parts, signal, async () => {
        await parts.client.sync(path, { signal });
        return find();
      });
      if (found !== null) return found;
    }
  }
}

/** An id made by chance, in the form of a UUID. */
export function newId(random: Random): string {
  const hex = Array.from({ length: 4 }, () => random.uint32().toString(16).padStart(8, '0')).join('');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}

export interface Made {
  readonly path: string;
  /** The transaction that made it: larger for each later one. */
  readonly czxid: bigint;
}

/**
 * Makes a node whose name begins with an id of its own, by which it is found again after a lost answer (Curator's
 * protection). Its parents are made where they are missing.
 *
 * @param stem what stands behind the id
 */
export async function makeOwn(
  parts: Parts,
  folder: string,
  id: string,
  stem: string,
  data: Uint8Array | null,
  mode: CreateMode,
  signal?: CancelSignal,
): Promise<Made> {
  const { client } = parts;
  const write = async (): Promise<Made> => {
    const { path, stat } = await client.create(joinPath(folder, `_c_${id}-${stem}`), data, {
      mode,
      signal,
      ...aclOf(parts),
    });
    return { path, czxid: stat.czxid };
  };
  for (;;) {
    try {
      return await writing(parts, folder, signal, write, () => findOwn(parts, folder, id, signal));
    } catch (error) {
      if (!isAnswer(error, 'NoNode')) throw error;
      await makeFolder(parts, folder, signal);
    }
  }
}

/** The node that begins with this id. */
export async function findOwn(
  { client }: Parts,
  folder: string,
  id: string,
  signal?: CancelSignal,
): Promise<Made | null> {
  try {
    const name = (await client.getChildren(folder, { signal })).children.find((each) => each.startsWith(`_c_${id}-`));
    if (name === undefined) return null;
    const path = joinPath(folder, name);
    const { stat } = await client.exists(path, { signal });
    return stat === null ? null : { path, czxid: stat.czxid };
  } catch (error) {
    if (isAnswer(error, 'NoNode')) return null;
    throw error;
  }
}

/**
 * Makes a node for others to stand below, and what is missing above it: containers, which go when they are empty. A chroot
 * is others' too, and is made to stay.
 *
 * @throws UsageError BadConnectString when the chroot has no parent, which lies beyond this session's reach
 */
export async function makeFolder(
  parts: Parts,
  path: string,
  signal?: CancelSignal,
  mode: CreateMode = CreateMode.CONTAINER,
): Promise<void> {
  const { client } = parts;
  const parent = parentPath(path);
  try {
    await reading(parts, signal, () =>
      client.create(path, null, { mode: parent === null ? CreateMode.PERSISTENT : mode, signal, ...aclOf(parts) }),
    );
  } catch (error) {
    if (isAnswer(error, 'NodeExists')) return;
    // Servers look at the parent's ACL before they look whether the node is there.
    if (
      isAnswer(error, 'NoAuth') &&
      (await reading(parts, signal, () => client.exists(path, { signal }))).stat !== null
    )
      return;
    // Servers before 3.5.3 have no containers.
    if (isAnswer(error, 'Unimplemented') && mode === CreateMode.CONTAINER)
      return makeFolder(parts, path, signal, CreateMode.PERSISTENT);
    if (!isAnswer(error, 'NoNode')) throw error;
    if (parent === null)
      throw new UsageError(
        'BadConnectString',
        `the chroot ${client.chroot} is not there, nor is its parent: create that in a session without the chroot`,
      );
    await makeFolder(parts, parent, signal, mode);
    await makeFolder(parts, path, signal, mode);
  }
}

/** Deletes a node that nobody else makes again. One that is gone is as good. */
export async function remove(parts: Parts, path: string, signal?: CancelSignal): Promise<void> {
  try {
    await reading(parts, signal, () => parts.client.delete(path, -1, { signal }));
  } catch (error) {
    if (!isAnswer(error, 'NoNode')) throw error;
  }
}

/** Deletes what a cancelled request may have made, behind the caller's back; with the session it goes by itself. */
export async function clearUp(parts: Parts, folder: string, id: string): Promise<void> {
  try {
    const left = await reading(parts, undefined, async () => {
      await parts.client.sync(folder);
      return findOwn(parts, folder, id);
    });
    if (left !== null) await remove(parts, left.path);
  } catch {
    // The session has ended, and with it the node.
  }
}
