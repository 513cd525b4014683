/**
 * Reads the `profiles.json` of a data folder for an import. Its IDs are dropped, because an ID selects saved passwords,
 * and the file may come from another user.
 */

import * as v from 'valibot';
import { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { describeNewerProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import { connectionFileMessages } from '../core/messages.ts';
import {
  createBadConnectionFileError,
  describeSettingIssue,
  getProperty,
  getStringProperty,
  type ImportedConnection,
} from './import-helpers.ts';
import { toShareableAccessSettings } from './team-file.ts';

/**
 * Local ensembles are omitted, because they create their own connections.
 *
 * @returns null if the file has a different format.
 * @throws UsageError BadConnectionFile if the file is from a newer release.
 */
export function readSavedConnections(json: unknown): ImportedConnection[] | null {
  const version = getProperty(json, 'schema');
  const profiles = getProperty(json, 'profiles');
  if (typeof version !== 'number' || !Array.isArray(profiles)) return null;

  const newerFile = describeNewerProfiles(connectionFileMessages.thisFile(), version);
  if (newerFile !== null) throw createBadConnectionFileError(newerFile);

  return profiles.flatMap((entry: unknown) => {
    const parsed = v.safeParse(ConnectionProfile, entry);
    if (parsed.success) return parsed.output.labId === null ? toImportedConnection(parsed.output) : [];
    return { name: getStringProperty(entry, 'name'), settings: null, notes: [describeSettingIssue(parsed.issues[0])] };
  });
}

function toImportedConnection(profile: ConnectionProfile): ImportedConnection {
  const auth = profile.auth.map(({ scheme, user }) => ({ id: null, scheme, user }));
  const access = toShareableAccessSettings(profile.access, (path) => path);
  const hasPasswords = profile.keptSecrets.length > 0 || profile.auth.some(({ hasSecret }) => hasSecret);
  return {
    name: profile.name,
    settings: { ...profile, id: null, auth, access },
    notes: hasPasswords ? [connectionFileMessages.passwordsNotInFile()] : [],
  };
}
