/**
 * Checks ACLs, normalizes them for storage, and authenticates auth packets (ZooKeeperServer.checkACL,
 * PrepRequestProcessor.fixupACL).
 */

import { equalIds, type Acl, type Id } from '../../../core/model/acl.ts';
import { digestProvider } from './digest-provider.ts';
import { inApacheOrder } from './identity-order.ts';
import { ipProvider } from './ip-provider.ts';
import type { MessageDigests } from '../../../core/base/message-digests.ts';
import type { AuthProvider, AuthProviders } from './provider.ts';

export interface AccessControlOptions {
  /** Whether all ACL checks are disabled (skipACL). */
  readonly skipAcl: boolean;
  readonly superDigest: string | null;
  readonly digestAlgorithm: string;
  readonly digestEnabled: boolean;
  /** The provider of the sasl scheme, if it is enabled. */
  readonly sasl?: AuthProvider | null;
  /** The provider of the x509 scheme, if it is enabled. */
  readonly x509?: AuthProvider | null;
}

const isAnyone = (id: Id): boolean => id.scheme === 'world' && id.id === 'anyone';

export class AccessControl {
  readonly #skip: boolean;
  readonly #providers: AuthProviders;

  constructor(options: AccessControlOptions, digests: MessageDigests) {
    this.#skip = options.skipAcl;
    const providers: AuthProvider[] = [ipProvider];
    if (options.digestEnabled) {
      providers.push(digestProvider({ algorithm: options.digestAlgorithm, superDigest: options.superDigest }, digests));
    }
    if (options.sasl != null) providers.push(options.sasl);
    if (options.x509 != null) providers.push(options.x509);
    this.#providers = new Map(providers.map((provider) => [provider.scheme, provider]));
  }

  /** Returns whether the server has a provider for the scheme. */
  knows(scheme: string): boolean {
    return this.#providers.has(scheme);
  }

  /** @param perm A bit mask of Perms. Any one of these permissions is sufficient. */
  allows(acl: readonly Acl[], perm: number, identities: readonly Id[]): boolean {
    if (this.#skip || acl.length === 0) return true;
    const first = acl[0] as Acl;
    // Fast path for the common case of an open znode. It avoids allocating the closures below.
    if ((first.perms & perm) !== 0 && isAnyone(first.id)) return true;
    if (identities.some((id) => id.scheme === 'super')) return true;
    return acl.some((entry) => (entry.perms & perm) !== 0 && this.#matches(entry.id, identities));
  }

  #matches(wanted: Id, identities: readonly Id[]): boolean {
    if (isAnyone(wanted)) return true;
    const provider = this.#providers.get(wanted.scheme);
    if (provider === undefined) return false;
    return identities.some((held) => held.scheme === wanted.scheme && provider.matches(held.id, wanted.id));
  }

  /**
   * Normalizes a requested ACL for storage. Duplicates are removed, and `auth` entries are replaced by the connection's
   * identities.
   *
   * @returns The ACL to store, or null if it is invalid (InvalidACL, -114).
   */
  fixup(acl: readonly Acl[] | null, identities: readonly Id[]): readonly Acl[] | null {
    if (acl === null || acl.length === 0) return null;
    const out: Acl[] = [];
    for (const entry of withoutDuplicates(acl)) {
      const { scheme, id } = entry.id;
      if (isAnyone(entry.id)) {
        out.push(entry);
      } else if (scheme === 'auth') {
        const own = identities.filter((held) => this.#providers.get(held.scheme)?.authenticates === true);
        if (own.length === 0) return null;
        for (const held of own) out.push({ perms: entry.perms, id: held });
      } else {
        if (this.#providers.get(scheme)?.isValid(id) !== true) return null;
        out.push(entry);
      }
    }
    return out;
  }

  /** Returns the connection's identities after an auth packet, or null if authentication fails (AuthFailed, -115). */
  authenticate(
    identities: readonly Id[],
    scheme: string,
    credential: Uint8Array | null,
    remoteAddress: string,
    certificateOwner: string | null = null,
  ): readonly Id[] | null {
    const proved = this.#providers.get(scheme)?.authenticate(credential, remoteAddress, certificateOwner) ?? null;
    if (proved === null) return null;
    return withIdentities(identities, proved);
  }

  /** Returns the user name that whoAmI reports for an identity. It is empty for `super`. */
  userName(id: Id): string {
    return this.#providers.get(id.scheme)?.userName(id.id) ?? '';
  }
}

/** Adds identities to those of a connection, without duplicates and in Apache's order. */
export function withIdentities(identities: readonly Id[], more: readonly Id[]): readonly Id[] {
  const added = more.filter((id) => !identities.some((held) => equalIds(held, id)));
  return added.length === 0 ? identities : inApacheOrder([...identities, ...added]);
}

function withoutDuplicates(acl: readonly Acl[]): readonly Acl[] {
  if (acl.length === 1) return acl;
  return acl.filter(
    (entry, at) => acl.findIndex((other) => other.perms === entry.perms && equalIds(other.id, entry.id)) === at,
  );
}
