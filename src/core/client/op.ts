/** Factory functions for the operations of a `multi`, modelled on Apache's `Op` class. */

import type { MultiOp } from './api.ts';
import { checkOptionsArgument } from './argument-checks.ts';
import { OPEN_ACL, type Acl } from '../model/acl.ts';
import { CreateMode } from '../model/create-mode.ts';
import { OpCode } from '../wire/op-code.ts';

interface CreateOpOptions {
  /** The create mode, which cannot be a container or TTL mode. Defaults to PERSISTENT. */
  readonly mode?: (typeof CreateMode)['PERSISTENT' | 'EPHEMERAL' | 'PERSISTENT_SEQUENTIAL' | 'EPHEMERAL_SEQUENTIAL'];
  readonly acl?: readonly Acl[];
}

export const Op = {
  create: (path: string, data: Uint8Array | null, options: CreateOpOptions = {}): MultiOp => {
    checkOptionsArgument(options);
    const { mode = CreateMode.PERSISTENT, acl = OPEN_ACL } = options;
    return { type: OpCode.create, request: { path, data, acl: [...acl], flags: mode } };
  },
  /** @param version The expected data version, or -1 to match any version. */
  delete: (path: string, version: number): MultiOp => ({ type: OpCode.delete, request: { path, version } }),
  /** @param version The expected data version, or -1 to match any version. */
  setData: (path: string, data: Uint8Array | null, version: number): MultiOp => ({
    type: OpCode.setData,
    request: { path, data, version },
  }),
  check: (path: string, version: number): MultiOp => ({ type: OpCode.check, request: { path, version } }),
} as const;
