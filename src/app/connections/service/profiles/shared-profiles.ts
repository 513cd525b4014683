/** Holds the owner's choice of the saved connections that viewers can open. */

import * as v from 'valibot';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import type { ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { DocumentStore } from '#app/shared/service/ports.ts';
import { openStoredDocument } from '#app/shared/service/shell/documents.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';
import { ViewerReadPauses } from '../viewer-read-pauses.ts';

export interface SharedProfiles {
  readonly readPauses: ViewerReadPauses;
  list(): Promise<string[]>;
  set(profileId: string, isShared: boolean): Promise<void>;
  /** Does not store the choice, so that a start without `--share` ends it. */
  shareForThisRun(profileId: string): Promise<void>;
}

/**
 * @param configured The profiles of this run's configuration. No choice is stored for them, and none that was stored
 *   applies, because the same ID can have other credentials in another run.
 */
export function createSharedProfiles(
  store: DocumentStore,
  notices: UserNotificationService,
  emit: ServiceEventEmitFn,
  configured: readonly { readonly id: string }[] = [],
): SharedProfiles {
  const document = openStoredDocument(store, notices, {
    title: storedFileMessages.sharedConnections(),
    version: 1,
    schema: v.object({ profileIds: v.array(v.string()) }),
    empty: { profileIds: [] },
  });
  const forThisRun = new Set<string>();
  const isConfigured = (profileId: string): boolean => configured.some(({ id }) => id === profileId);
  async function list(): Promise<string[]> {
    const stored = (await document.get()).profileIds.filter((id) => !isConfigured(id));
    return [...new Set([...stored, ...forThisRun])];
  }
  return {
    readPauses: new ViewerReadPauses(emit),
    list,
    async set(profileId, isShared) {
      if (!isConfigured(profileId))
        await document.update(({ profileIds }) => ({
          profileIds: [...profileIds.filter((id) => id !== profileId), ...(isShared ? [profileId] : [])],
        }));
      if (isShared && isConfigured(profileId)) forThisRun.add(profileId);
      else forThisRun.delete(profileId);
      emit('sharing.changed', await list());
    },
    async shareForThisRun(profileId) {
      forThisRun.add(profileId);
      emit('sharing.changed', await list());
    },
  };
}
