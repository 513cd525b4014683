/** Whether a session would be another one by what is saved now: servers, limits, credentials, not how it looks. */

import type { Profile } from '../../contract/connections.ts';
import { sameUser, type Credentials } from '../profiles/credentials.ts';
import type { SessionSecrets } from '../profiles/needs.ts';
import type { SessionSettings } from './open-connection.ts';

/**
 * @param added credentials that the session was given since it was opened
 * @param secrets as they are known now; null while some have to be asked for: then only the settings count
 */
export function isOutdated(
  open: SessionSettings,
  added: readonly Credentials[],
  saved: Profile,
  secrets: SessionSecrets | null,
): boolean {
  if (settingsOf(open.profile) !== settingsOf(saved)) return true;
  const users = [...open.profile.auth, ...added];
  const isGone = open.profile.auth.some((entry) => !saved.auth.some((other) => sameUser(entry, other)));
  if (isGone || saved.auth.some((entry) => !users.some((other) => sameUser(entry, other)))) return true;
  if (secrets === null) return false;
  const held = [...open.credentials, ...added];
  const isHeld = (entry: Credentials): boolean =>
    held.some((other) => sameUser(entry, other) && entry.secret === other.secret);
  return (
    !secrets.credentials.every(isHeld) || JSON.stringify(open.way.secrets) !== JSON.stringify(secrets.accessSecrets)
  );
}

function settingsOf(profile: Profile): string {
  const { connectString, sessionTimeoutMs, connectTimeoutMs, canBeReadOnly, juteMaxBuffer, access } = profile;
  return JSON.stringify([connectString, sessionTimeoutMs, connectTimeoutMs, canBeReadOnly, juteMaxBuffer, access]);
}
