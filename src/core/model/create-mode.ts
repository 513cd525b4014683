/** Defines the seven create modes of a znode and their wire flags (Apache's CreateMode). */

export const CreateMode = {
  PERSISTENT: 0,
  EPHEMERAL: 1,
  PERSISTENT_SEQUENTIAL: 2,
  EPHEMERAL_SEQUENTIAL: 3,
  CONTAINER: 4,
  PERSISTENT_WITH_TTL: 5,
  PERSISTENT_SEQUENTIAL_WITH_TTL: 6,
} as const;

export type CreateModeName = keyof typeof CreateMode;
export type CreateMode = (typeof CreateMode)[CreateModeName];

export function isCreateMode(flags: number): flags is CreateMode {
  return Number.isInteger(flags) && flags >= 0 && flags <= 6;
}

export function isSequentialMode(mode: CreateMode): boolean {
  return (
    mode === CreateMode.PERSISTENT_SEQUENTIAL ||
    mode === CreateMode.EPHEMERAL_SEQUENTIAL ||
    mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL
  );
}

export function isEphemeralMode(mode: CreateMode): boolean {
  return mode === CreateMode.EPHEMERAL || mode === CreateMode.EPHEMERAL_SEQUENTIAL;
}

export function isTtlMode(mode: CreateMode): boolean {
  return mode === CreateMode.PERSISTENT_WITH_TTL || mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL;
}

export function isContainerMode(mode: CreateMode): boolean {
  return mode === CreateMode.CONTAINER;
}

/** The maximum time to live: 2^40 - 1 ms (EphemeralType.TTL). */
export const MAX_TTL_MS = 0xff_ffff_ffffn;

/**
 * The `ephemeralOwner` that a server stores for a container znode, as a signed value
 * (EphemeralType.CONTAINER_EPHEMERAL_OWNER).
 */
export const CONTAINER_EPHEMERAL_OWNER = -0x8000_0000_0000_0000n;

const TTL_OWNER_PREFIX = 0xff00_0000_0000_0000n;

/**
 * Returns the `ephemeralOwner` that a server stores for a TTL znode, as a signed value.
 *
 * @param ttlMs A value from 1 to MAX_TTL_MS.
 */
export function encodeTtlOwner(ttlMs: bigint): bigint {
  return BigInt.asIntN(64, TTL_OWNER_PREFIX | ttlMs);
}

export type EphemeralOwnerKind = 'none' | 'session' | 'container' | 'ttl';

/**
 * Determines the kind of znode from its stored `ephemeralOwner`.
 *
 * @param extendedTypes Whether TTL znodes are enabled (zookeeper.extendedTypesEnabled).
 */
export function classifyEphemeralOwner(owner: bigint, extendedTypes: boolean): EphemeralOwnerKind {
  if (owner === 0n) return 'none';
  if (owner === CONTAINER_EPHEMERAL_OWNER) return 'container';
  if (extendedTypes && (BigInt.asUintN(64, owner) & TTL_OWNER_PREFIX) === TTL_OWNER_PREFIX) return 'ttl';
  return 'session';
}

/** Returns the time to live in milliseconds that is encoded in the `ephemeralOwner` of a TTL znode. */
export function decodeTtlFromOwner(owner: bigint): bigint {
  return owner & MAX_TTL_MS;
}
