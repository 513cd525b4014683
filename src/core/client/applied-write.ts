/** Describes a write that the server has confirmed, so that the app can tell its own changes from those of others. */

import type { Stat } from '../model/stat.ts';
import { prependChroot } from '../model/znode-path.ts';
import { OpCode } from '../wire/op-code.ts';
import type { MultiResult } from '../wire/operations/multi.ts';
import type { AppliedWrite } from './api.ts';
import type { ClientCall } from './call.ts';

/** @param result What the call resolves with. */
export function describeAppliedWrite(call: ClientCall, zxid: bigint, result: unknown): AppliedWrite {
  switch (call.kind.code) {
    case OpCode.delete:
      return { zxid, deletedPaths: [call.serverPath] };
    case OpCode.setAcl:
      return { zxid, deletedPaths: [], acl: { path: call.serverPath, stat: (result as { stat: Stat }).stat } };
    case OpCode.multi: {
      const { results } = result as { results: readonly MultiResult[] };
      const deleted = (call.partPaths ?? []).filter((_, index) => results[index]?.type === OpCode.delete);
      return { zxid, deletedPaths: deleted.map((path) => prependChroot(call.chroot, path)) };
    }
    default:
      return { zxid, deletedPaths: [] };
  }
}
