/**
 * The ClickHouse Keeper releases that the fake Keeper imitates. Their properties are taken from Keeper's source
 * code.
 */

import { OpCode } from '#core/wire/op-code.ts';

export interface KeeperRelease {
  readonly version: string;
  /** The numbers of the enabled feature flags. */
  readonly flags: readonly number[];
  /** The opcodes that the release accepts. Any other opcode closes the connection. */
  readonly operations: ReadonlySet<number>;
  /** Whether `srvr` prints the zxid in hexadecimal. */
  readonly hexZxid: boolean;
  /** Whether this release stores an ACL entry that gives world:anyone only some of the permissions. */
  readonly storesRestrictedWorld: boolean;
}

const COMMON_OPERATIONS = [
  ...[
    OpCode.create,
    OpCode.delete,
    OpCode.exists,
    OpCode.getData,
    OpCode.setData,
    OpCode.getAcl,
    OpCode.setAcl,
    OpCode.getChildren,
    OpCode.getChildren2,
  ],
  ...[OpCode.sync, OpCode.ping, OpCode.check, OpCode.multi, OpCode.multiRead, OpCode.auth, OpCode.closeSession],
];

export const KEEPER_RELEASES = {
  old: {
    version: '23.8.16.40',
    flags: [0, 1],
    operations: new Set(COMMON_OPERATIONS),
    hexZxid: false,
    storesRestrictedWorld: false,
  },
  new: {
    version: '26.2.4.23',
    flags: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
    operations: new Set([
      ...COMMON_OPERATIONS,
      OpCode.create2,
      OpCode.addWatch,
      OpCode.checkWatches,
      OpCode.removeWatches,
    ]),
    hexZxid: true,
    storesRestrictedWorld: true,
  },
  withContainers: {
    version: '26.12.1.1',
    flags: [0, 1, 8, 13],
    operations: new Set([...COMMON_OPERATIONS, OpCode.create2, OpCode.createContainer]),
    hexZxid: true,
    storesRestrictedWorld: true,
  },
} as const satisfies Record<string, KeeperRelease>;

export type KeeperReleaseName = keyof typeof KEEPER_RELEASES;

/** Encodes feature flags as the value of `/keeper/feature_flags`. */
export function encodeKeeperFeatureFlags(flags: readonly number[]): Uint8Array {
  const bytes = new Uint8Array((Math.max(...flags) >> 3) + 1);
  for (const flag of flags) bytes[flag >> 3]! |= 0x80 >> (flag & 7);
  return bytes;
}
