/**
 * Stores the list of local ensembles. This file defines the stored format and the maximum number of ensembles, and
 * saves new ensembles.
 */

import * as v from 'valibot';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { LOCAL_SERVER_ENGINES } from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { openStoredDocument, type StoredDocument } from '#app/shared/service/shell/documents.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';
import type { LocalServerStartOptions, LocalEnsemblePlatformDeps } from './ports.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import { LOCAL_ENSEMBLES_STORE } from '#app/connections/service/profiles/local-ensemble-directory.ts';
import type { ProfilesService } from '#app/connections/service/profiles/profiles-service.ts';
import { formatLocalConnectString } from './first-write.ts';
import { upsertLocalEnsembleProfile } from './local-profile.ts';

const DOCUMENT_VERSION = 1;
export const MAX_LOCAL_ENSEMBLES = 32;

const StoredEnsembleSchema = v.object({
  labId: v.string(),
  name: v.string(),
  dir: v.string(),
  profileId: v.string(),
  engine: v.optional(v.picklist(LOCAL_SERVER_ENGINES), 'embedded'),
  zookeeper: v.optional(v.nullable(v.string()), null),
  stays: v.optional(v.boolean(), false),
  /** Whether the user chose the client ports, in which case they are never changed automatically. */
  ownPorts: v.optional(v.boolean(), false),
  /**
   * Whether the app runs demo clients on this ensemble. It does so if the ensemble was created with the sample tree.
   */
  clients: v.optional(v.boolean(), false),
  /** Whether the user has stopped the ensemble. One that stopped with the app starts when it is opened. */
  stoppedByUser: v.optional(v.boolean()),
});
const DocumentSchema = v.object({ servers: v.array(StoredEnsembleSchema) });
export type StoredLocalEnsemble = v.InferOutput<typeof StoredEnsembleSchema>;
export type LocalEnsembleListDocument = StoredDocument<v.InferOutput<typeof DocumentSchema>>;

export function openLocalEnsembleListDocument(
  ports: PlatformAdapters,
  notices: UserNotificationService,
): LocalEnsembleListDocument {
  return openStoredDocument(ports.openStore(LOCAL_ENSEMBLES_STORE), notices, {
    title: storedFileMessages.localEnsembles(),
    version: DOCUMENT_VERSION,
    schema: DocumentSchema,
    empty: { servers: [] },
  });
}

/**
 * Saves a newly created ensemble and a profile for it. If that fails, its directory and profile are removed.
 *
 * @returns The ensemble, with the id of its profile.
 * @throws UsageError (StoreFailed, TooManyEnsembles).
 */
export async function saveNewEnsemble(
  {
    ports,
    profiles,
  }: { readonly ports: PlatformAdapters & LocalEnsemblePlatformDeps; readonly profiles: ProfilesService },
  document: LocalEnsembleListDocument,
  created: StoredLocalEnsemble,
): Promise<StoredLocalEnsemble> {
  const { localServers } = ports;
  let stored = created;
  try {
    const configs = await localServers.read(created.dir);
    stored = {
      ...created,
      profileId: await upsertLocalEnsembleProfile(
        profiles,
        created,
        formatLocalConnectString(configs.map(({ clientPort }) => clientPort)),
      ),
    };
    await document.update(({ servers }) => {
      // Check the limit again, because other ensembles may have been created in the meantime.
      assertBelowLocalEnsembleLimit(servers);
      return { servers: [...servers, stored] };
    });
    return stored;
  } catch (error) {
    await Promise.allSettled([
      localServers.remove(created.dir),
      ...(stored.profileId === '' ? [] : [profiles.remove(stored.profileId)]),
    ]);
    throw error;
  }
}

export function toServerStartOptions({
  engine,
  zookeeper,
  stays,
  ownPorts,
}: StoredLocalEnsemble): LocalServerStartOptions {
  return { engine, zookeeper, stays, movesPort: !ownPorts };
}

export function findFreeEnsembleName(ensembles: readonly StoredLocalEnsemble[], voters: number): string {
  const taken = new Set(ensembles.map(({ name }) => name));
  const base = voters === 1 ? 'Local server' : 'Local ensemble';
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base} ${number}`;
    if (!taken.has(name)) return name;
  }
}

export function assertBelowLocalEnsembleLimit(servers: readonly StoredLocalEnsemble[]): void {
  if (servers.length < MAX_LOCAL_ENSEMBLES) return;
  throw new UsageError(
    'TooManyEnsembles',
    `the limit of ${MAX_LOCAL_ENSEMBLES} local ensembles has been reached. Delete one first`,
    {
      key: 'reason.limit.ensembles',
      params: { most: MAX_LOCAL_ENSEMBLES },
    },
  );
}
