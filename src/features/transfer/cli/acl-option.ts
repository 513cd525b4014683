/** Defines the syntax of `--acl`, which states the ACL of the znodes that a job creates. */

import { InvalidArgumentError, Option } from 'commander';
import { looksLikeTwoAclEntries, splitAclEntries } from '#core/model/acl-argument.ts';
import { dropAuthId, parseAcl, type Acl } from '#core/model/acl.ts';
import { isHashedDigestId } from '#core/model/digest-id.ts';

/** Commander would store the value together with that of `--no-acl`, and the later option would silently win. */
class NewAclOption extends Option {
  override attributeName(): string {
    return 'newAcl';
  }
}

export const createAclOption = (): Option =>
  new NewAclOption(
    '--acl <acl>',
    'give new znodes this ACL, such as world:anyone:r,auth::cdrw, and keep the ACLs of existing ones',
  ).conflicts(['acl', 'inheritAcl']);

/** The errors do not repeat the value, because it may have a password instead of a hash. */
export function parseAclOption(text: string): Acl[] {
  const { entries, explicit } = splitAclEntries(text);
  return entries.map((word, at) => {
    const entry = parseAcl(word);
    if (entry === null || (!explicit && looksLikeTwoAclEntries(entry)))
      throw new InvalidArgumentError(
        `--acl: entry ${at + 1} must have the form scheme:id:perms, as world:anyone:r does`,
      );

    const { scheme, id } = entry.id;
    if (scheme === 'username_password' || (scheme === 'digest' && !isHashedDigestId(id)))
      throw new InvalidArgumentError(
        `--acl: entry ${at + 1} needs the digest hash of its user, and not a password or x. For the job's own login, use auth::PERMS`,
      );
    return dropAuthId(entry);
  });
}
