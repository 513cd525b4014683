import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it } from 'vitest';
import { partToOpen, rememberPart } from '../../../src/app/view/components/node/last-part.ts';
import { provideBackend } from '../../../src/app/view/stores/backend.ts';
import { sourceMovedListeners } from '../../../src/app/view/stores/source-events.ts';
import type { Hit } from '../../../src/features/search/contract.ts';
import { knownPathSources } from '../../../src/app/view/stores/paths.ts';
import { useSearchStore } from '../../../src/features/search/view/store.ts';
import { fakeApi } from './fake-api.ts';
import './load-features.ts';

beforeEach(() => {
  provideBackend(fakeApi());
  setActivePinia(createPinia());
});

describe('what features add to the app', () => {
  it('keeps a preferred node tab selected for a node that would open at its children', () => {
    rememberPart('preferred', 'stat');
    expect(partToOpen('preferred', true, false)).toBe('children');
    rememberPart('preferred', 'life');
    expect(partToOpen('preferred', true, false)).toBe('life');
  });

  it('suggests search hits as paths until the source moves to another point in time', () => {
    const listKnown = (): string[] => knownPathSources.items.flatMap((listPaths) => listPaths('c'));
    useSearchStore().of('c').search.hits = [{ path: '/found' } as Hit];
    expect(listKnown()).toEqual(['/found']);
    for (const listener of sourceMovedListeners.items) listener('c');
    expect(listKnown()).toEqual([]);
  });
});
