/** Tells the connections that this window closes from those that end for another reason. */

import { Emitter } from '#core/base/emitter.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { ConnectionState } from '../../contract/connections.ts';

const STORAGE_KEY = 'zooscope.closed';

export class ClosedConnections {
  /** Fires while the connection's drafts still exist. */
  readonly endedElsewhere = new Emitter<ConnectionState>();
  readonly leftOpen = new Emitter<ConnectionState>();
  /** The connections that stay open for other windows. A reload keeps them closed here. */
  readonly ids = new Set(globalThis.sessionStorage?.getItem(STORAGE_KEY)?.split(' '));
  readonly #ownIds = new Set<string>();

  /** Runs a call of this window that may end the connection. */
  async runOwn<T>(connectionId: string, call: () => Promise<T>): Promise<T> {
    this.#ownIds.add(connectionId);
    return call().finally(() => this.#ownIds.delete(connectionId));
  }

  onEnding(state: ConnectionState): void {
    if (!this.#ownIds.has(state.connectionId)) this.endedElsewhere.emit(state);
  }

  add(state: ConnectionState): void {
    this.leftOpen.emit(state);
    this.ids.add(state.connectionId);
    this.update(() => true);
  }

  /** Stores the IDs that remain, and tells the backend. */
  update(isKept: (connectionId: string) => boolean): void {
    for (const id of this.ids) if (!isKept(id)) this.ids.delete(id);
    globalThis.sessionStorage?.setItem(STORAGE_KEY, [...this.ids].join(' '));
    // This is repeated after a lost link.
    getBackend()
      .call('window.setClosedConnections', { connectionIds: [...this.ids] })
      .catch(() => undefined);
  }
}
