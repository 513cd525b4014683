/** Reconstructs the stat of a new znode on a server without create2. The reply to `create` contains only the path. */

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
 * Returns the stat as of the znode's creation, even if another client has changed the znode since. Only the creation
 * time has to be read. If that read fails, the time of the reply is used instead, because the create itself succeeded.
 */
export async function readCreationStat(client: ZooKeeper, znode: CreatedZnode, options: CallOptions): Promise<Stat> {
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
