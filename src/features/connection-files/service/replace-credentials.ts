/** Plans `connections import --replace`, which changes only the credentials that the file contains. */

import * as v from 'valibot';
import { ProfileDraft, type ConnectionProfile } from '#app/connections/contract/connections.ts';
import { isSameAuthUser } from '#app/connections/service/profiles/credentials.ts';
import type { HomeFolderFiles } from '#app/shared/service/access-ports.ts';
import { toIdentityKey } from './import-plan.ts';

/**
 * Returns the saved connection that an imported one stands for, with the imported passwords. It must have the same
 * servers and route, so that no password goes to other servers, and either the same name or the same users.
 *
 * @returns Null if there is no such connection, or if the imported one has no password.
 */
export function planCredentialReplacement(
  imported: ProfileDraft,
  saved: readonly ConnectionProfile[],
  home: HomeFolderFiles | undefined,
): ProfileDraft | null {
  const logins = imported.auth.filter(({ secret }) => typeof secret === 'string');
  // In a draft, null would delete the saved password.
  const passwords = Object.entries(imported.accessSecrets ?? {}).filter(([, secret]) => typeof secret === 'string');
  if (logins.length + passwords.length === 0) return null;

  const toRouteKey = (draft: ProfileDraft): string => toIdentityKey({ ...draft, auth: [] }, home);
  const candidates = saved.filter((each) => each.labId === null && toRouteKey(each) === toRouteKey(imported));
  const sameUsers = candidates.filter((each) => toIdentityKey(each, home) === toIdentityKey(imported, home));
  const target = [...sameUsers, ...candidates].find(({ name }) => name === imported.name) ?? sameUsers.at(-1);
  if (target === undefined) return null;

  const draft = v.parse(ProfileDraft, target);
  const auth = [...draft.auth];
  const replaced = new Set<number>();
  for (const login of logins) {
    const index = draft.auth.findIndex((entry, at) => !replaced.has(at) && isSameAuthUser(entry, login));
    replaced.add(index);
    if (index === -1) auth.push(login);
    else auth[index] = { ...login, id: draft.auth[index]?.id ?? null };
  }
  return { ...draft, auth, accessSecrets: Object.fromEntries(passwords) };
}
