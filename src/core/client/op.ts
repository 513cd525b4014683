/** Factory functions for the operations of a `multi`, modelled on Apache's `Op` class. */

import type { MultiOp } from './api.ts';
import { checkOptionsArgument } from './argument-checks.ts';
import { OPEN_ACL, type Acl } from '../model/acl.ts';
import { CreateMode } from '../model/create-mode.ts';

interface CreateOpOptions {
  /** The create mode, which cannot be a container or TTL mode. Defaults to PERSISTENT. */
  readonly mode?: Exclude<CreateMode, 4 | 5 | 6>;
  readonly acl?: readonly Acl[];
}

export const Op = {
  create: (path: string, data: Uint8Array | null, options: CreateOpOptions = {}): MultiOp => {
    checkOptionsArgument(options);
    const { mode = CreateMode.PERSISTENT, acl = OPEN_ACL } = options;
    return { type: 1, request: { path, data, acl: [...acl], flags: mode } };
  },
  /** @param version The expected data version, or -1 to match any version. */
  delete: (path: string, version: number): MultiOp => ({ type: 2, request: { path, version } }),
  /** @param version The expected data version, or -1 to match any version. */
  setData: (path: string, data: Uint8Array | null, version: number): MultiOp => ({
    type: 5,
    request: { path, data, version },
  }),
  check: (path: string, version: number): MultiOp => ({ type: 13, request: { path, version } }),
} as const;
