/**
 * Reconstructs the stat of a newly created znode on a server that does not support create2. Such a server supports only
 * `create`, whose reply contains the path but no stat.
 */

import { isEphemeralMode, type CreateMode } from '../model/create-mode.ts';
import type { Stat } from '../model/stat.ts';
import type { CallOptions, ReplyInfo, ZooKeeper } from './api.ts';

export interface CreatedZnode {
  readonly path: string;
  readonly reply: ReplyInfo;
  readonly mode: CreateMode;
  readonly dataLength: number;
}

/**
 * Returns the stat that the znode had when it was created, even if another client has changed the znode since. The
 * creation time is read from the server, and most other fields are already known. If that read fails, the time of the
 * create reply is used. No error is thrown, because the create itself succeeded.
 */
export async function getStatAtCreation(client: ZooKeeper, znode: CreatedZnode, options: CallOptions): Promise<Stat> {
  const { path, reply, mode, dataLength } = znode;
  const current = await client.exists(path, { signal: options.signal }).then(
    ({ stat }) => stat,
    () => null,
  );
  const isSameZnode = current !== null && current.czxid <= reply.zxid;
  const czxid = isSameZnode ? current.czxid : reply.zxid;
  const ctime = isSameZnode ? current.ctime : BigInt(Math.round(reply.atMs));
  return {
    czxid,
    mzxid: czxid,
    ctime,
    mtime: ctime,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: isEphemeralMode(mode) ? client.sessionId : 0n,
    dataLength,
    numChildren: 0,
    pzxid: czxid,
  };
}
