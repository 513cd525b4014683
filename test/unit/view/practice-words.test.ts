import { expect, test } from 'vitest';
import { explanation } from '../../../src/features/playground/view/practice-words.ts';

test('what is explained is what can be seen just then, the crash before all else', () => {
  expect(explanation('lock', [])).toBe('playground.explain.lock.idle');
  expect(explanation('lock', ['has'])).toBe('playground.explain.lock.alone');
  expect(explanation('lock', ['has', 'waits'])).toBe('playground.explain.lock.waits');
  expect(explanation('lock', ['crashed', 'waits'])).toBe('playground.explain.lock.crashed');
  expect(explanation('lock', ['over', 'has'])).toBe('playground.explain.lock.tookOver');
  expect(explanation('service', ['over', 'has'])).toBe('playground.explain.service.alone');
  expect(explanation('counter', ['idle'])).toBe('playground.explain.counter');
});
