/**
 * Detects whether the saved servers, limits or credentials of a profile differ from those of its open session. Display
 * settings are ignored.
 */

import type { Profile } from '../../contract/connections.ts';
import { sameUser, type Credentials } from '../profiles/credentials.ts';
import type { SessionSecrets } from '../profiles/needs.ts';
import type { SessionSettings } from './open-connection.ts';

/**
 * Whether a new session would use different settings or credentials than the open one.
 *
 * @param added The credentials that were added to the session after it was opened.
 * @param secrets The current secrets. If null, because some are missing, only the settings are compared.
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
