/** Keeps the backend's stored drafts equal to those in the window, and knows which of them a restart would restore. */

import { shallowReactive } from 'vue';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import { MAX_DRAFT_AGE_MS } from '#app/znodes/contract/draft-limits.ts';
import type { DraftSnapshot } from './unsaved.ts';

export interface OpenDraft extends DraftSnapshot, TabRef {
  readonly key: string;
}

interface DraftRecord extends TabRef {
  readonly id: string;
  /** The revision that was last sent. */
  readonly revision: readonly unknown[];
  /** Null until the backend has confirmed that revision. */
  readonly storedAtMs: number | null;
}

const isSameRevision = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((part, at) => part === b[at]);

export class DraftWriter {
  readonly #records = shallowReactive(new Map<string, DraftRecord>());
  /** The IDs whose removal the backend has not confirmed yet. */
  readonly #removals = new Set<string>();
  #queue = Promise.resolve();

  isStored({ key, revision }: OpenDraft): boolean {
    const record = this.#records.get(key);
    if (record?.storedAtMs == null) return false;
    return isSameRevision(record.revision, revision) && Date.now() - record.storedAtMs < MAX_DRAFT_AGE_MS;
  }

  /** Records a draft that was restored, so that it is not stored again with a later time. */
  adopt({ key, connectionId, path, revision }: OpenDraft, id: string, storedAtMs: number): void {
    this.#records.set(key, { id, connectionId, path, revision, storedAtMs });
  }

  isBeingRemoved(id: string): boolean {
    return this.#removals.has(id);
  }

  /** Removes the stored drafts that `isEnded` selects. */
  remove(isEnded: (key: string, tab: TabRef) => boolean): void {
    const ended = [...this.#records].filter(([key, record]) => isEnded(key, record));
    for (const [key, { id }] of ended) {
      this.#records.delete(key);
      this.#removals.add(id);
    }
    if (ended.length > 0) void this.#enqueue(() => this.#sendRemovals());
  }

  /** Stores the drafts that have changed. With `retries`, it also repeats those that failed. Never rejects. */
  store(list: () => readonly OpenDraft[], retries = false): Promise<void> {
    return this.#enqueue(async () => {
      const isDue = ({ key, revision }: OpenDraft): boolean => {
        const record = this.#records.get(key);
        return !record || !isSameRevision(record.revision, revision) || (retries && record.storedAtMs === null);
      };
      await Promise.all([
        this.#sendRemovals(),
        ...list()
          .filter(isDue)
          .map((draft) => this.#send(draft)),
      ]);
    });
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    return (this.#queue = this.#queue.then(work).catch(() => undefined));
  }

  async #sendRemovals(): Promise<void> {
    const ids = [...this.#removals];
    if (ids.length === 0) return;
    // After a failure, the next write tries again.
    await getBackend()
      .call('drafts.remove', { ids })
      .then(
        () => ids.forEach((id) => this.#removals.delete(id)),
        () => undefined,
      );
  }

  async #send({ key, connectionId, path, revision, draft }: OpenDraft): Promise<void> {
    const id = this.#records.get(key)?.id ?? randomId();
    const record = { id, connectionId, path, revision, storedAtMs: null };
    this.#records.set(key, record);
    const call =
      draft === null
        ? getBackend().call('drafts.remove', { ids: [id] })
        : getBackend().call('drafts.store', { connectionId, id, draft });
    // The quit prompt reports a draft that could not be stored as lost.
    const storedAtMs = await call.catch(() => null);
    if (this.#records.get(key) === record) this.#records.set(key, { ...record, storedAtMs });
  }
}
