/** Knows which windows show each open connection, so that one person cannot close it for the others. */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import type { CallingRenderer } from '../../shared/service/context.ts';
import type { ConnectionsService } from './connections-service.ts';

/** A window that is gone may only be reloading. */
export const WINDOW_RETURN_MS = 30_000;

export class WindowConnections {
  readonly #clock: Clock;
  readonly #connections: ConnectionsService;
  readonly #closesUnattended: boolean;
  readonly #closedIds = new Map<CallingRenderer, Set<string>>();
  #cancelTimer: CancelTimerFn | undefined;

  /** @param closesUnattended Whether connections end with the last window. An owner's stay open for their alerts. */
  constructor(clock: Clock, connections: ConnectionsService, closesUnattended: boolean) {
    this.#clock = clock;
    this.#connections = connections;
    this.#closesUnattended = closesUnattended;
  }

  setClosed(window: CallingRenderer, connectionIds: readonly string[]): void {
    const isNew = !this.#closedIds.has(window);
    this.#closedIds.set(window, new Set(connectionIds));
    if (!isNew) return;
    window.onGone(() => {
      this.#closedIds.delete(window);
      this.stop();
      if (this.#listUnshown().length > 0)
        this.#cancelTimer = this.#clock.after(WINDOW_RETURN_MS, () => {
          for (const id of this.#listUnshown()) void this.#connections.close(id);
        });
    });
  }

  /** Returns whether the connection must stay open after the caller has closed it. */
  isShownElsewhere(caller: CallingRenderer, connectionId: string): boolean {
    if (!this.#closedIds.has(caller) && !this.#closesUnattended) return false;
    return [...this.#closedIds].some(([window, ids]) => window !== caller && !ids.has(connectionId));
  }

  async close(caller: CallingRenderer, connectionId: string): Promise<void> {
    if (!this.isShownElsewhere(caller, connectionId)) await this.#connections.close(connectionId);
    else if (this.#connections.find(connectionId) !== undefined) this.#closedIds.get(caller)?.add(connectionId);
  }

  stop(): void {
    this.#cancelTimer?.();
  }

  #listUnshown(): string[] {
    const windows = [...this.#closedIds.values()];
    if (windows.length === 0 && !this.#closesUnattended) return [];
    return this.#connections
      .list()
      .map(({ connectionId }) => connectionId)
      .filter((id) => windows.every((ids) => ids.has(id)));
  }
}
