/** Parses and formats an ACL as a single argument of a console command. */

import { dropAuthId, formatAcl, parseAcl, type Acl } from './acl.ts';
import { isHashedDigestId } from './digest-id.ts';

/**
 * Splits an ACL argument into its entries. They are separated by commas (zkCli) or spaces (zk_shell), or listed as a
 * JSON array of strings. An id may contain commas and spaces too, as the name in a certificate does.
 *
 * @returns The entries, and whether they were given as a JSON array.
 */
export function splitAclEntries(text: string): { readonly entries: string[]; readonly explicit: boolean } {
  const listed = parseStringArray(text);
  if (listed !== null) return { entries: listed, explicit: true };
  return { entries: text.trim().split(/(?<=:[cdrwa]*)[,\s]+(?=\w+:)/), explicit: false };
}

/**
 * Whether a parsed ACL entry seems to contain a second entry inside its id. `splitAclEntries` fails to separate two
 * entries if the permissions of the first are missing or invalid.
 */
export function looksLikeTwoAclEntries({ id }: Acl): boolean {
  return id.scheme !== 'x509' && /,\w+:/.test(id.id);
}

/** It names the entry by its number, because its text may have a password instead of a hash. */
export interface StatedAclProblem {
  readonly problem: 'syntax' | 'needsHash';
  readonly entry: number;
}

/** Parses the ACL that a user states for the znodes that a job creates. */
export function parseStatedAcl(text: string): Acl[] | StatedAclProblem {
  const { entries, explicit } = splitAclEntries(text);
  const acl: Acl[] = [];

  for (const [at, word] of entries.entries()) {
    const entry = parseAcl(word);
    if (entry === null || (!explicit && looksLikeTwoAclEntries(entry))) return { problem: 'syntax', entry: at + 1 };

    const { scheme, id } = entry.id;
    if (scheme === 'username_password' || (scheme === 'digest' && !isHashedDigestId(id)))
      return { problem: 'needsHash', entry: at + 1 };
    acl.push(dropAuthId(entry));
  }
  return acl;
}

/**
 * Formats an ACL as one argument that `splitAclEntries` can split into the same entries again. The entries are joined
 * with commas, as in zkCli. If that would be ambiguous, they are written as a JSON array.
 */
export function joinAclEntries(acl: readonly Acl[]): string {
  const entries = acl.map(formatAcl);
  const joined = entries.join(',');
  const listed = JSON.stringify(entries);
  const isUnambiguous = JSON.stringify(splitAclEntries(joined).entries) === listed && !acl.some(looksLikeTwoAclEntries);
  return isUnambiguous ? joined : listed;
}

function parseStringArray(text: string): string[] | null {
  if (!text.startsWith('[')) return null;
  try {
    const items = JSON.parse(text) as unknown[];
    return items.length > 0 && items.every((item) => typeof item === 'string') ? items : null;
  } catch {
    return null;
  }
}
