/** Keeps the saved connection of a local ensemble in sync with its client ports. */

import { parseConnectString } from '../../../core/client/connect-string.ts';
import { PROFILE_DEFAULTS, type Profile } from '../../../app/contract/connections.ts';
import type { ProfilesService } from '../../../app/service/profiles/profiles-service.ts';

export interface LabOwner {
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
export async function keepProfile(
  profiles: ProfilesService,
  { labId, name, profileId }: LabOwner,
  servers: string,
): Promise<string> {
  const present: Profile | undefined = (await profiles.list()).find(({ id }) => id === profileId);
  if (present === undefined) {
    const draft = {
      ...PROFILE_DEFAULTS,
      id: null,
      name,
      colour: 'grey',
      environment: 'local',
      auth: [],
      connectString: servers,
    } as const;
    return (await profiles.save({ ...draft, auth: [] }, labId)).id;
  }
  const connectString = `${servers}${parseConnectString(present.connectString).chroot}`;
  if (present.connectString === connectString) return present.id;
  const auth = present.auth.map(({ id, scheme, user }) => ({ id, scheme, user }));
  return (await profiles.save({ ...present, auth, connectString }, labId)).id;
}
