/** Keeps the saved connection of a local ensemble in sync with its client ports. */

import { parseConnectString } from '#core/client/connect-string.ts';
import { PROFILE_DEFAULTS, type ConnectionProfile } from '#app/connections/contract/connections.ts';
import type { ProfilesService } from '#app/connections/service/profiles/profiles-service.ts';

export interface LocalEnsembleIdentity {
  readonly labId: string;
  readonly name: string;
  readonly profileId: string;
}

/**
 * Updates the servers in the ensemble's profile and keeps all its other settings. A deleted profile is recreated.
 *
 * @param servers The connect string, without a chroot.
 * @returns The id of the profile.
 */
export async function upsertLocalEnsembleProfile(
  profiles: ProfilesService,
  { labId: ensembleId, name, profileId }: LocalEnsembleIdentity,
  servers: string,
): Promise<string> {
  const existing: ConnectionProfile | undefined = (await profiles.list()).find(({ id }) => id === profileId);
  if (existing === undefined) {
    const draft = {
      ...PROFILE_DEFAULTS,
      id: null,
      name,
      colour: 'grey',
      environment: 'local',
      auth: [],
      connectString: servers,
    } as const;
    return (await profiles.save({ ...draft, auth: [] }, ensembleId)).id;
  }
  const connectString = `${servers}${parseConnectString(existing.connectString).chroot}`;
  if (existing.connectString === connectString) return existing.id;
  const auth = existing.auth.map(({ id, scheme, user }) => ({ id, scheme, user }));
  return (await profiles.save({ ...existing, auth, connectString }, ensembleId)).id;
}
