/**
 * Detects whether the saved servers, limits or credentials of a profile differ from those of its open session. Display
 * settings are ignored.
 */

import type { ConnectionProfile } from '../contract/connections.ts';
import { isSameAuthUser, type AuthCredentials } from './profiles/credentials.ts';
import type { SessionSecrets } from './profiles/required-secrets.ts';
import type { SessionLogins } from './session-logins.ts';
import type { SessionSettings } from './session-settings.ts';

/**
 * Whether a new session would use different settings or credentials than the open one.
 *
 * @param secrets The current secrets. If null, because some are missing, only the settings are compared.
 */
export function haveSessionSettingsChanged(
  open: SessionSettings,
  { added, profileUsers }: SessionLogins,
  saved: ConnectionProfile,
  secrets: SessionSecrets | null,
): boolean {
  if (serializeSessionSettings(open.profile) !== serializeSessionSettings(saved)) return true;
  const users = [...open.profile.auth, ...added];
  const isUserRemoved = profileUsers.some((entry) => !saved.auth.some((other) => isSameAuthUser(entry, other)));
  if (isUserRemoved || saved.auth.some((entry) => !users.some((other) => isSameAuthUser(entry, other)))) return true;
  if (secrets === null) return false;
  const sessionCredentials = [...open.credentials, ...added];
  const isInSession = (entry: AuthCredentials): boolean =>
    sessionCredentials.some((other) => isSameAuthUser(entry, other) && entry.secret === other.secret);
  return (
    !secrets.credentials.every(isInSession) ||
    JSON.stringify(open.route.secrets) !== JSON.stringify(secrets.accessSecrets)
  );
}

function serializeSessionSettings(profile: ConnectionProfile): string {
  const { connectString, sessionTimeoutMs, connectTimeoutMs, canBeReadOnly, juteMaxBuffer, access } = profile;
  return JSON.stringify([connectString, sessionTimeoutMs, connectTimeoutMs, canBeReadOnly, juteMaxBuffer, access]);
}
