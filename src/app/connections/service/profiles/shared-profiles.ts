/** Holds the owner's choice of the saved connections that viewers can open. */

import * as v from 'valibot';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import type { ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { DocumentStore } from '#app/shared/service/ports.ts';
import { openStoredDocument } from '#app/shared/service/shell/documents.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';

export interface SharedProfiles {
  list(): Promise<string[]>;
  set(profileId: string, isShared: boolean): Promise<void>;
  /** Does not store the choice, so that a start without `--share` ends it. */
  shareForThisRun(profileId: string): Promise<void>;
}

export function createSharedProfiles(
  store: DocumentStore,
  notices: UserNotificationService,
  emit: ServiceEventEmitFn,
): SharedProfiles {
  const document = openStoredDocument(store, notices, {
    title: storedFileMessages.sharedConnections(),
    version: 1,
    schema: v.object({ profileIds: v.array(v.string()) }),
    empty: { profileIds: [] },
  });
  const forThisRun = new Set<string>();
  const list = async (): Promise<string[]> => [...new Set([...(await document.get()).profileIds, ...forThisRun])];
  return {
    list,
    async set(profileId, isShared) {
      await document.update(({ profileIds }) => ({
        profileIds: [...profileIds.filter((id) => id !== profileId), ...(isShared ? [profileId] : [])],
      }));
      forThisRun.delete(profileId);
      emit('sharing.changed', await list());
    },
    async shareForThisRun(profileId) {
      forThisRun.add(profileId);
      emit('sharing.changed', await list());
    },
  };
}
