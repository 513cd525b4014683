/** Finds the directory of the local ensemble to which a saved connection belongs, for the window and for commands. */

import * as v from 'valibot';
import type { DocumentStore } from '#app/shared/service/ports.ts';
import { usesTunnelOrProxy } from '../../contract/access.ts';
import type { ConnectionProfile } from '../../contract/connections.ts';

/** The name of the document that lists the app's local ensembles. Their feature owns the rest of its format. */
export const LOCAL_ENSEMBLES_STORE = 'lab';

const ListSchema = v.object({ servers: v.array(v.object({ labId: v.string(), dir: v.string() })) });

/** Returns undefined for any other connection. */
export async function findLocalEnsembleDirectory(
  openStore: (name: string) => Pick<DocumentStore, 'load'>,
  { labId, access }: ConnectionProfile,
): Promise<string | undefined> {
  if (labId === null || usesTunnelOrProxy(access)) return undefined;

  const loaded = await openStore(LOCAL_ENSEMBLES_STORE).load();
  const list = 'value' in loaded && v.is(ListSchema, loaded.value) ? loaded.value.servers : [];
  return list.find((each) => each.labId === labId)?.dir;
}
