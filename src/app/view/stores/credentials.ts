/** Credentials for a session that runs: added, kept with the saved connection, and what was locked is read again with them. */

import { defineStore } from 'pinia';
import type { Params } from '../../contract/contract.ts';
import { backend } from './backend.ts';
import { useConnectionsStore } from './connections.ts';
import { useNodeStore } from './node.ts';
import { draftOf, useProfilesStore } from './profiles.ts';
import { useTreeStore } from './tree.ts';

export type NewCredentials = Omit<Params<'connections.addAuth'>, 'connectionId'>;

export const useCredentialsStore = defineStore('credentials', () => {
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const nodes = useNodeStore();
  const trees = useTreeStore();

  /**
   * Adds them to the session; open nodes and the tree are read again where they were locked.
   *
   * @returns whether the node is open to the session now @throws ApiError
   */
  async function add(connectionId: string, path: string, credentials: NewCredentials): Promise<boolean> {
    await backend().call('connections.addAuth', { connectionId, ...credentials });
    void trees.of(connectionId).refreshAll();
    await nodes.readDenied(connectionId);
    return nodes.doc(connectionId, path)?.failure?.code !== 'NoAuth';
  }

  /** Saves them with the connection, in the place of those that its user had. @throws ApiError */
  async function keep(connectionId: string, { scheme, user, secret }: NewCredentials): Promise<void> {
    const profile = profiles.byId(connections.byId.get(connectionId)?.profileId ?? '');
    if (profile === undefined) return;
    const draft = draftOf(profile);
    const known = draft.auth.find((entry) => entry.scheme === scheme && entry.user === user);
    const others = draft.auth.filter((entry) => entry !== known);
    await profiles.save({ ...draft, auth: [...others, { id: known?.id ?? null, scheme, user, secret }] });
  }

  /** Those that are saved with the connection. Servers never refuse their passwords, so any of these may be wrong. */
  const digestUsersOf = (connectionId: string): string[] =>
    (profiles.byId(connections.byId.get(connectionId)?.profileId ?? '')?.auth ?? [])
      .filter(({ scheme }) => scheme === 'digest')
      .map(({ user }) => user);

  return { add, keep, digestUsersOf };
});
