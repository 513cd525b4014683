/** Restores a znode's previous ACL, if an overwrite has set the new ACL but cannot write the data. */

import type { Acl } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import { aclExposesData, matchesWrittenAcl } from './acl-rules.ts';
import type { NodeWriteOperation } from './perform-write.ts';

/** The ACL to restore, and the state in which the znode must still be. */
export interface AclRollback extends Pick<Stat, 'version' | 'aversion'> {
  readonly acl: readonly Acl[];
  readonly czxid: bigint | null;
}

/**
 * Returns null for an ACL that is only stricter. It stays, because another client may already rely on it.
 *
 * @param seen The znode's stat, if it has been read again.
 */
export function planAclRollback(act: NodeWriteOperation, czxid: bigint | null, seen?: Stat): AclRollback | null {
  if (act.kind !== 'change' || act.data === null || act.acl === null || act.previousAcl == null) return null;
  if (!aclExposesData(act.acl.value, act.previousAcl)) return null;
  const version = seen?.version ?? act.data.version;
  // After two writes, the job's data may have been the first, and the second may rely on the new ACL.
  if (version > act.data.version + 1) return null;
  return { acl: act.previousAcl, czxid, version, aversion: act.acl.aversion + 1 };
}

/**
 * Returns whether the znode is known to have its previous ACL again. The promise never rejects. It cannot detect a data
 * write between its read and its setACL, or, after a lost reply, that another client set an identical ACL.
 */
export function rollBackAcl(
  endpoint: TransferEnsembleConnection,
  path: string,
  { acl, czxid, version, aversion }: AclRollback,
): Promise<boolean> {
  // The check of the ACL's version makes it safe to repeat this after a connection loss.
  const restored = endpoint.read(async (client) => {
    const now = await client.getACL(path);
    if (czxid !== null && now.stat.czxid !== czxid) return false;
    if (now.stat.aversion !== aversion) return matchesWrittenAcl(now, acl);
    // A value that was written since the job last read the znode may rely on the new ACL.
    if (now.stat.version !== version) return false;
    await client.setACL(path, acl, aversion);
    return true;
  });
  return restored.catch(() => false);
}
