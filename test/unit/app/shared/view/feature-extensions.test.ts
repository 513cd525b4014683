import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it } from 'vitest';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { pointInTimeChangedListeners } from '#app/sources/view/stores/source-events.ts';
import type { SearchHit } from '#features/search/contract.ts';
import { pathSuggestionProviders } from '#app/tree/view/stores/path-completion.ts';
import { useSearchStore } from '#features/search/view/store.ts';
import { createFakeApi } from './fake-api.ts';
import './load-features.ts';

beforeEach(() => {
  provideBackend(createFakeApi());
  setActivePinia(createPinia());
});

describe('what features add to the app', () => {
  it('suggests search hits as paths until the source moves to another point in time', () => {
    const listKnown = (): string[] => pathSuggestionProviders.items.flatMap((listPaths) => listPaths('c'));
    useSearchStore().of('c').search.hits = [{ path: '/found' } as SearchHit];
    expect(listKnown()).toEqual(['/found']);
    for (const listener of pointInTimeChangedListeners.items) listener('c');
    expect(listKnown()).toEqual([]);
  });
});
