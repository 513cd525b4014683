/** Stores the favourites and saved watches of each saved connection, until that connection is deleted. */

import * as v from 'valibot';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import type { ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openStoredDocument, type StoredDocumentSpec } from '../../shared/service/shell/documents.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import { ProfileBookmarks, type bookmarkCommands } from '../contract/bookmarks.ts';
import { applyBookmarksChange, NO_BOOKMARKS, type Bookmarks } from '../core/bookmarks.ts';

const BOOKMARKS_DOCUMENT: StoredDocumentSpec<{ connections: ProfileBookmarks[] }> = {
  title: storedFileMessages.bookmarks(),
  version: 1,
  schema: v.object({ connections: v.array(ProfileBookmarks) }),
  empty: { connections: [] },
  skipsUnchanged: true,
};

interface BookmarkDeps {
  readonly ports: Pick<PlatformAdapters, 'openStore' | 'logger'>;
  readonly notices: UserNotificationService;
  readonly profiles: Pick<ProfilesService, 'changed'>;
  readonly emit: ServiceEventEmitFn;
}

const serialize = ({ favourites, watches, labels }: Bookmarks): string => JSON.stringify([favourites, watches, labels]);

export function createBookmarkHandlers(deps: BookmarkDeps): CommandHandlersFor<keyof typeof bookmarkCommands> {
  const { ports, notices, profiles, emit } = deps;
  const document = openStoredDocument(ports.openStore('bookmarks'), notices, BOOKMARKS_DOCUMENT);

  async function update(profileId: string, step: (before: Bookmarks) => Bookmarks): Promise<void> {
    let next = { ...NO_BOOKMARKS, profileId };
    await document.update((stored) => {
      const before = stored.connections.find((entry) => entry.profileId === profileId) ?? next;
      next = { profileId, ...step(before) };
      if (serialize(before) === serialize(next)) return stored;
      const others = stored.connections.filter((entry) => entry !== before);
      return { connections: next.favourites.length + next.watches.length === 0 ? others : [...others, next] };
    });
    emit('bookmarks.changed', next);
  }

  profiles.changed.on(({ before, now }) => {
    if (now === null)
      update(before.id, () => NO_BOOKMARKS).catch((error: unknown) => ports.logger.log('warn', getErrorMessage(error)));
  });

  return {
    'bookmarks.list': async () => (await document.get()).connections,
    'bookmarks.change': async ({ profileId, ...change }) => {
      await update(profileId, (before) => applyBookmarksChange(before, change));
      return null;
    },
  };
}
