/** Short messages: which go, which stay, and which take the place of another. */

import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { useToastsStore } from '../../../src/app/view/stores/toasts.ts';

describe('short messages', () => {
  beforeEach(() => {
    vi.useFakeTimers();
    setActivePinia(createPinia());
  });
  afterEach(() => void vi.useRealTimers());

  const texts = (): string[] => useToastsStore().toasts.map(({ text }) => text);

  test('the same done again takes the place of what was said of it, on its own connection', () => {
    const store = useToastsStore();
    store.say('Saved /a, version 2', 'success', undefined, 'c1');
    store.say('Deleted /a', 'success', undefined, 'c1');
    store.say('Saved /b/c, version 11', 'success', undefined, 'c1');
    store.say('Saved /a, version 3', 'success', undefined, 'c2');
    expect(texts()).toEqual(['Deleted /a', 'Saved /b/c, version 11', 'Saved /a, version 3']);
  });

  test('they go by themselves, but not while somebody is at them; failures stay', () => {
    const store = useToastsStore();
    store.fail('It could not be saved', new Error('no'));
    store.say('Copied');
    store.held = true;
    vi.advanceTimersByTime(60_000);
    expect(texts()).toEqual(['It could not be saved', 'Copied']);
    store.held = false;
    vi.advanceTimersByTime(5_000);
    expect(texts()).toEqual(['It could not be saved']);
  });
});
