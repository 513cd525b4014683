/** The saved list of local ensembles: its format, its limit, and how an ensemble is added to it. */

import * as v from 'valibot';
import { LAB_ENGINES } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { openDocument, type StoredDocument } from '../../../app/service/shell/documents.ts';
import type { Notices } from '../../../app/service/shell/notices.ts';
import type { LocalServerStart, LocalEnsemblePorts } from './ports.ts';
import type { Ports } from '../../../app/service/ports.ts';
import type { ProfilesService } from '../../../app/service/profiles/profiles-service.ts';
import { localConnectString } from './first-write.ts';
import { keepProfile } from './local-profile.ts';

const LAB_VERSION = 1;
export const LABS_MAX = 32;

const StoredEnsembleSchema = v.object({
  labId: v.string(),
  name: v.string(),
  dir: v.string(),
  profileId: v.string(),
  engine: v.optional(v.picklist(LAB_ENGINES), 'embedded'),
  zookeeper: v.optional(v.nullable(v.string()), null),
  stays: v.optional(v.boolean(), false),
  /** Whether the user chose the client ports, in which case they are never changed automatically. */
  ownPorts: v.optional(v.boolean(), false),
  /** Whether the ensemble was created with the sample tree, and so runs the sample clients. */
  clients: v.optional(v.boolean(), false),
});
const StoredLabs = v.object({ servers: v.array(StoredEnsembleSchema) });
export type StoredEnsemble = v.InferOutput<typeof StoredEnsembleSchema>;
export type EnsembleDocument = StoredDocument<v.InferOutput<typeof StoredLabs>>;

export function openEnsembleDocument(ports: Ports, notices: Notices): EnsembleDocument {
  return openDocument(ports.openStore('lab'), notices, {
    title: 'local servers',
    version: LAB_VERSION,
    schema: StoredLabs,
    empty: { servers: [] },
  });
}

/**
 * Saves a newly created ensemble and a profile for it. If that fails, its directory and profile are removed.
 *
 * @returns The ensemble, with the id of its profile.
 * @throws UsageError (StoreFailed, TooManyLabs).
 */
export async function saveNewEnsemble(
  { ports, profiles }: { readonly ports: Ports & LocalEnsemblePorts; readonly profiles: ProfilesService },
  document: EnsembleDocument,
  made: StoredEnsemble,
): Promise<StoredEnsemble> {
  const { localServers } = ports;
  let stored = made;
  try {
    const places = await localServers.read(made.dir);
    stored = {
      ...made,
      profileId: await keepProfile(profiles, made, localConnectString(places.map(({ clientPort }) => clientPort))),
    };
    await document.update(({ servers }) => {
      // Check the limit again, because other ensembles may have been created in the meantime.
      checkEnsembleLimit(servers);
      return { servers: [...servers, stored] };
    });
    return stored;
  } catch (error) {
    await Promise.allSettled([
      localServers.remove(made.dir),
      ...(stored.profileId === '' ? [] : [profiles.remove(stored.profileId)]),
    ]);
    throw error;
  }
}

export function toStartOptions({ engine, zookeeper, stays, ownPorts }: StoredEnsemble): LocalServerStart {
  return { engine, zookeeper, stays, movesPort: !ownPorts };
}

export function findFreeName(labs: readonly StoredEnsemble[], voters: number): string {
  const taken = new Set(labs.map(({ name }) => name));
  const base = voters === 1 ? 'Local server' : 'Local ensemble';
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base} ${number}`;
    if (!taken.has(name)) return name;
  }
}

export function checkEnsembleLimit(servers: readonly StoredEnsemble[]): void {
  if (servers.length < LABS_MAX) return;
  throw new UsageError('TooManyLabs', `there are ${servers.length} local ensembles already: delete one of them`, {
    key: 'reason.limit.ensembles',
    params: { most: LABS_MAX },
  });
}
