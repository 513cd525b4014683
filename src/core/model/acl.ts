/** Defines ACL permissions (ZooDefs.Perms), identities and entries, and converts them to and from text. */

export const Perms = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16, ALL: 31 } as const;

/** One of the five permission bits. */
export type PermissionBit = 1 | 2 | 4 | 8 | 16;

export interface Id {
  /** The authentication scheme, such as world, auth, digest, ip, x509 or sasl. */
  readonly scheme: string;
  readonly id: string;
}

export interface Acl {
  /** A bit mask of `Perms` values. */
  readonly perms: number;
  readonly id: Id;
}

export const WORLD_ANYONE_ID: Id = { scheme: 'world', id: 'anyone' };
/** Represents all identities that the connection has authenticated as (ZooDefs.Ids.AUTH_IDS). */
export const AUTH_ID: Id = { scheme: 'auth', id: '' };
export const OPEN_ACL: readonly Acl[] = [{ perms: Perms.ALL, id: WORLD_ANYONE_ID }];
export const READ_ACL: readonly Acl[] = [{ perms: Perms.READ, id: WORLD_ANYONE_ID }];
export const CREATOR_ALL_ACL: readonly Acl[] = [{ perms: Perms.ALL, id: AUTH_ID }];

/**
 * Returns whether `addAuth` with this scheme always fails, so that the server closes the connection. `world` and `auth`
 * have no authentication provider. `sasl` requires its own handshake instead of `addAuth`
 * (SASLAuthenticationProvider.handleAuthentication).
 */
export const isSchemeRejectedByAddAuth = (scheme: string): boolean =>
  scheme === 'world' || scheme === 'auth' || scheme === 'sasl';

/** The names and bits of the permissions, in the order in which zkCli and every view show them. */
export const PERMISSIONS = [
  ['create', Perms.CREATE],
  ['delete', Perms.DELETE],
  ['read', Perms.READ],
  ['write', Perms.WRITE],
  ['admin', Perms.ADMIN],
] as const;

const PERMISSION_LETTERS = PERMISSIONS.map(([name, bit]) => [name.charAt(0), bit] as const);

/** Formats permissions as letters in zkCli's order, `cdrwa`. Returns an empty string if no bit is set. */
export function formatPerms(perms: number): string {
  return PERMISSION_LETTERS.filter(([, bit]) => (perms & bit) !== 0)
    .map(([letter]) => letter)
    .join('');
}

/**
 * Parses permission letters in any order.
 *
 * @returns Null if the text has a letter other than c, d, r, w or a.
 */
export function parsePerms(text: string): number | null {
  let perms = 0;
  for (const char of text) {
    const found = PERMISSION_LETTERS.find(([letter]) => letter === char);
    if (found === undefined) return null;
    perms |= found[1];
  }
  return perms;
}

/** Formats an entry as `scheme:id:perms`, as zkCli does. */
export function formatAcl(acl: Acl): string {
  return `${acl.id.scheme}:${acl.id.id}:${formatPerms(acl.perms)}`;
}

/**
 * Parses `scheme:id:perms`. The id may contain colons, as digests and IPv6 addresses do.
 *
 * @returns Null if the text does not have that form.
 */
export function parseAcl(text: string): Acl | null {
  const first = text.indexOf(':');
  const last = text.lastIndexOf(':');
  if (first <= 0 || last === first) return null;
  const perms = parsePerms(text.slice(last + 1));
  if (perms === null) return null;
  return { perms, id: { scheme: text.slice(0, first), id: text.slice(first + 1, last) } };
}

/** The server ignores the ID of an `auth` entry, where zkCli's users often type `user:password`. */
export const dropAuthId = (entry: Acl): Acl => (entry.id.scheme === 'auth' ? { ...entry, id: AUTH_ID } : entry);

export function equalIds(a: Id, b: Id): boolean {
  return a.scheme === b.scheme && a.id === b.id;
}

export function equalAcls(a: readonly Acl[], b: readonly Acl[]): boolean {
  return (
    a.length === b.length &&
    a.every((entry, i) => {
      const other = b[i] as Acl;
      return entry.perms === other.perms && equalIds(entry.id, other.id);
    })
  );
}

/**
 * Whether the server masked a digest id. A client without ADMIN permission receives `user:x` instead of `user:<hash>`
 * (FinalRequestProcessor). A real hash has at least 20 bytes, so it is never `x`.
 */
export function hasMaskedDigest(acl: readonly Acl[]): boolean {
  return acl.some(({ id }) => id.scheme === 'digest' && id.id.endsWith(':x'));
}

/** Names an identity without its digest hash, as in `digest:app`. */
export const formatUserName = ({ scheme, id }: Id): string =>
  `${scheme}:${scheme === 'digest' ? id.replace(/:.*/s, '') : id}`;
