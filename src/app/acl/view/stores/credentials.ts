/** Adds credentials to an open session, and optionally saves them in the profile. */

import { defineStore } from 'pinia';
import { findSaslAclEvidence } from '#core/model/sasl-acl.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { toProfileDraft, useProfilesStore } from '#app/connections/view/stores/profiles.ts';

export type CredentialsToAdd = Omit<CommandParams<'connections.addAuth'>, 'connectionId'>;

export const useCredentialsStore = defineStore('credentials', () => {
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const nodes = useNodeStore();

  /** Adds credentials to the session until the connection closes. @throws ApiError if they cannot be added. */
  async function logIn(connectionId: string, credentials: CredentialsToAdd): Promise<void> {
    await getBackend().call('connections.addAuth', { connectionId, ...credentials });
  }

  /**
   * Adds credentials to the session.
   *
   * @returns Whether the session can now read `path`.
   * @throws ApiError if the credentials cannot be added.
   */
  async function add(connectionId: string, path: string, credentials: CredentialsToAdd): Promise<boolean> {
    await logIn(connectionId, credentials);
    await nodes.refresh(connectionId, path);
    return nodes.doc(connectionId, path)?.failure?.code !== 'NoAuth';
  }

  /**
   * Saves credentials in the connection's profile, replacing those with the same scheme and user.
   *
   * @throws ApiError if the profile cannot be saved.
   */
  async function saveToProfile(connectionId: string, { scheme, user, secret }: CredentialsToAdd): Promise<void> {
    const profile = profiles.ofConnection(connections.byId.get(connectionId));
    if (profile === undefined) return;
    const draft = toProfileDraft(profile);
    const existing = draft.auth.find((entry) => entry.scheme === scheme && entry.user === user);
    const others = draft.auth.filter((entry) => entry !== existing);
    await profiles.save({ ...draft, auth: [...others, { id: existing?.id ?? null, scheme, user, secret }] });
  }

  /**
   * Returns the user names of the digest credentials in the saved connection. Their passwords may be wrong, because a
   * server accepts any digest credentials without checking them.
   */
  const digestUsersOf = (connectionId: string): string[] =>
    (profiles.ofConnection(connections.byId.get(connectionId))?.auth ?? [])
      .filter(({ scheme }) => scheme === 'digest')
      .map(({ user }) => user);

  const findSaslAcl = (connectionId: string, denied: string, digestUsers: readonly string[], signal: AbortSignal) =>
    findSaslAclEvidence(
      (path) => getBackend().call('acl.read', { connectionId, path }, { signal }),
      denied,
      digestUsers,
    );

  return { logIn, add, saveToProfile, digestUsersOf, findSaslAcl };
});
