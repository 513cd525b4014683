/** Handles the `watches.*`, `feed.*` and `requests.*` calls: the user's watches, the event feed and the request log. */

import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import { addWatch, MAX_VIEWER_WATCHES, removeWatch } from './watches-service.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';

export function createWatchHandlers(
  connections: ConnectionsService,
  { random, app }: Pick<PlatformAdapters, 'random' | 'app'>,
): CommandHandlersFor<'watches.add' | 'watches.remove' | 'watches.list' | 'feed.history' | 'requests.history'> {
  return {
    'watches.add': ({ connectionId, path, kind }, { signal }) =>
      addWatch(
        connections.get(connectionId),
        createRandomId(random),
        path,
        kind,
        signal,
        app.isViewer ? MAX_VIEWER_WATCHES : undefined,
      ),
    'watches.remove': async ({ connectionId, watchId }, { signal }) => {
      await removeWatch(connections.get(connectionId), watchId, signal);
      return null;
    },
    'watches.list': ({ connectionId }) => connections.get(connectionId).watches.list(),
    'feed.history': ({ connectionId, afterSeq }) => connections.get(connectionId).feed.after(afterSeq),
    'requests.history'({ connectionId, afterSeq }) {
      const { requests } = connections.get(connectionId);
      requests.isFollowed = true;
      return requests.after(afterSeq);
    },
  };
}
