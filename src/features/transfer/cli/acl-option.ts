/** Defines the syntax of `--acl`, which states the ACL of the znodes that a job creates. */

import { InvalidArgumentError, Option } from 'commander';
import { parseStatedAcl } from '#core/model/acl-argument.ts';
import type { Acl } from '#core/model/acl.ts';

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

const PROBLEMS = {
  syntax: 'must have the form scheme:id:perms, as world:anyone:r does',
  needsHash: "needs the digest hash of its user, and not a password or x. For the job's own login, use auth::PERMS",
};

export function parseAclOption(text: string): Acl[] {
  const parsed = parseStatedAcl(text);
  if ('problem' in parsed) throw new InvalidArgumentError(`--acl: entry ${parsed.entry} ${PROBLEMS[parsed.problem]}`);
  return parsed;
}
