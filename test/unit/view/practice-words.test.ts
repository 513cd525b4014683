import { expect, test } from 'vitest';
import { explanation } from '../../../src/features/playground/view/practice-words.ts';

test('what is explained is what can be seen just then, the crash before all else', () => {
  expect(explanation('lock', [])).toBe('practice.explain.lock.idle');
  expect(explanation('lock', ['has'])).toBe('practice.explain.lock.alone');
  expect(explanation('lock', ['has', 'waits'])).toBe('practice.explain.lock.waits');
  expect(explanation('lock', ['crashed', 'waits'])).toBe('practice.explain.lock.crashed');
  expect(explanation('lock', ['over', 'has'])).toBe('practice.explain.lock.tookOver');
  expect(explanation('service', ['over', 'has'])).toBe('practice.explain.service.alone');
  expect(explanation('counter', ['idle'])).toBe('practice.explain.counter');
});
