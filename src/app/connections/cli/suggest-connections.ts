/** Lists the saved connections for shell completion. It reads no passwords and connects to nothing. */

import { join } from 'node:path';
import { toSingleLine } from '#core/model/display-escape.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import type { Suggestion } from '#app/shared/cli/registration.ts';
import { getUnambiguousProfileName } from '../service/profiles/find-profile.ts';
import { readProfiles } from '../service/profiles/profiles-service.ts';

export async function suggestSavedConnections(dataDirectory: string): Promise<Suggestion[]> {
  const profiles = await readProfiles(createJsonFileStore(join(dataDirectory, 'profiles.json')));
  return profiles.map((profile) => ({
    value: getUnambiguousProfileName(profiles, profile),
    description: toSingleLine(profile.connectString),
  }));
}
