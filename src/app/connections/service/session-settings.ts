/** Collects what a saved connection needs to open a session. */

import { ZooError } from '#core/model/errors.ts';
import type { ConnectionProfile } from '../contract/connections.ts';
import type { PlatformAdapters, RouteSettings } from '../../shared/service/ports.ts';
import type { AuthCredentials } from './profiles/credentials.ts';
import { findLocalEnsembleDirectory } from './profiles/local-ensemble-directory.ts';
import type { ProfilesService } from './profiles/profiles-service.ts';
import type { ConnectionSecretsProvider } from './profiles/required-secrets.ts';
import type { RoutePromptService } from './prompt-service.ts';
import { createRoutePromptCallbacks } from './route.ts';

/** The profile, credentials and route settings with which a session is opened. */
export interface SessionSettings {
  readonly profile: ConnectionProfile;
  readonly credentials: readonly AuthCredentials[];
  readonly route: RouteSettings;
}

export interface SessionSettingsDeps {
  readonly ports: PlatformAdapters;
  readonly profiles: ProfilesService;
  readonly needs: ConnectionSecretsProvider;
  readonly questions: RoutePromptService;
  /** Starts the profile's local server, if it has one, before a session opens. @returns The updated profile. */
  readonly beforeOpen: (profile: ConnectionProfile) => Promise<ConnectionProfile>;
}

export interface PreparedSession {
  readonly settings: SessionSettings;
  /** The credentials whose secrets the user chose not to enter. */
  readonly skippedCredentials: readonly string[];
}

/** Loads the profile and its secrets, and starts its local server. @throws UsageError SecretsMissing. */
export async function prepareSession(deps: SessionSettingsDeps, profileId: string): Promise<PreparedSession> {
  const saved = await deps.profiles.get(profileId);
  // Check the secrets first, so that a missing secret does not leave a local server running.
  const { credentials, accessSecrets: secrets, leftOut: skippedCredentials } = await deps.needs.secrets(saved);
  const profile = await deps.beforeOpen(saved);
  const { id, name } = profile;
  const pinned = await deps.ports.kubernetes?.pinContext(profile.access).catch((error: unknown) => {
    // The route fails for the same reason, and reports it.
    if (!(error instanceof ZooError)) throw error;
  });
  const access = pinned ?? profile.access;
  const localEnsembleDirectory = await findLocalEnsembleDirectory(deps.ports.openStore, profile);
  const route = { name, access, secrets, localEnsembleDirectory, ...createRoutePromptCallbacks(deps, id, name) };
  return { settings: { profile, credentials, route }, skippedCredentials };
}

/** Whether two sessions log in alike. The access settings include the SASL login and the client certificate. */
export function haveSameIdentity(a: SessionSettings, b: SessionSettings): boolean {
  // The SSH password is no login to ZooKeeper, and a prompt may save it while a session runs.
  const describe = ({ credentials, profile, route }: SessionSettings): string =>
    JSON.stringify([credentials, profile.access, { ...route.secrets, ssh: undefined }]);
  return describe(a) === describe(b);
}
