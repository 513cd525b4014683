/**
 * Provides information about the clients of open connections. Each connection has its own client registry, which is
 * discarded when it closes.
 */

import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import type { AskServer, LogFolder, Ports } from '../../../app/service/ports.ts';
import { askingOf } from '../../../app/service/server-queries/asking.ts';
import { ClientBook } from './client-book.ts';
import { RememberedSessions } from './remembered.ts';

export interface SessionsParts {
  readonly ports: Pick<Ports, 'clock' | 'random' | 'logger'>;
  readonly folder: LogFolder;
  readonly askServer: AskServer;
  readonly askAdmin: AskServer;
  readonly connections: ConnectionsService;
}

/** The handlers of `sessions.*`. */
export function sessionHandlers(
  parts: SessionsParts,
): HandlersOf<'sessions.list' | 'sessions.watches' | 'sessions.belongings' | 'sessions.remembered' | 'sessions.who'> {
  const {
    ports: { clock, random, logger },
    folder,
    askServer,
    askAdmin,
    connections,
  } = parts;
  const memory = new RememberedSessions({ folder, clock, random, logger });
  const books = new Map<string, ClientBook>();
  connections.onClosed((connectionId) => void books.delete(connectionId));
  const bookOf = (connectionId: string): ClientBook => {
    const connection = connections.get(connectionId);
    const book =
      books.get(connectionId) ??
      new ClientBook({
        asking: () => askingOf(connection, askServer, clock, askAdmin),
        client: () => connection.client,
        memory,
      });
    books.set(connectionId, book);
    return book;
  };
  return {
    'sessions.list': async ({ connectionId, ...wish }, { signal }) => ({
      connectionId,
      ...(await bookOf(connectionId).list(wish, signal)),
    }),
    'sessions.watches': ({ connectionId }, { signal }) => bookOf(connectionId).listWatches(signal),
    'sessions.belongings': ({ connectionId, session }) => bookOf(connectionId).belongings(session),
    'sessions.remembered': ({ connectionId, session }) => bookOf(connectionId).remembered(session),
    'sessions.who': ({ connectionId, path, watchers }, { signal }) =>
      bookOf(connectionId).people(path, watchers, signal),
  };
}
