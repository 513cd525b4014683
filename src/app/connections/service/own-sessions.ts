/** Knows the sessions that this backend has opened, so that a list of clients can tell them from the user's. */

import type { ZooKeeper } from '#core/client/api.ts';

export class OwnSessions {
  #clients: ZooKeeper[] = [];

  add(client: ZooKeeper): ZooKeeper {
    this.#clients = [...this.#clients.filter(({ state }) => state !== 'closed' && state !== 'expired'), client];
    return client;
  }

  has(session: bigint): boolean {
    return this.#clients.some(({ sessionId }) => sessionId === session);
  }
}
