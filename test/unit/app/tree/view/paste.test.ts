import { beforeEach, expect, test } from 'vitest';
import { findSubtreeRoots, planPaste } from '#app/tree/view/paste-plan.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { describePasteProblem } from '#app/tree/view/stores/paste.ts';
import { connectStores } from '../../shared/view/connected-stores.ts';
import { createFakeApi } from '../../shared/view/fake-api.ts';

const at = (path: string, connectionId = 'c') => ({ connectionId, path });
const cut = (paths: string[], connectionId = 'c') =>
  ({ kind: 'move', connectionId, paths: findSubtreeRoots(paths) }) as const;

beforeEach(() => {
  connectStores(createFakeApi(), 'c');
  const connections = useConnectionsStore();
  connections.byId = new Map(connections.byId).set('prod', { ...connections.list[0]!, name: 'prod', readOnly: true });
});

test('siblings share a job, and descendants of selected znodes get none', () => {
  const source = cut(['/a/x/deep', '/a/x', '/a/x-1', '/b/y', '/to/z']);
  expect(planPaste(source, at('/to'))).toEqual({
    steps: [
      { kind: 'move', ...at('/a'), only: ['x', 'x-1'], to: at('/to') },
      { kind: 'move', ...at('/b/y'), to: at('/to/y') },
    ],
    duplicates: [],
  });
  expect(planPaste({ ...source, kind: 'copy' }, at('/to')).duplicates).toEqual(['/to/z']);
  expect(planPaste(source, at('/to', 'other')).steps).toHaveLength(3);
});

test.each([
  ['into itself', cut(['/a']), at('/a/b')],
  ['already the parent', cut(['/a/b']), at('/a')],
  ['the same name', cut(['/a/x', '/b/x']), at('/to')],
  ['prod is read-only', cut(['/a']), at('/to', 'prod')],
  ['prod is read-only', cut(['/a'], 'prod'), at('/to')],
  ['is closed', cut(['/a'], 'closed'), at('/to')],
])('a paste is refused with "%s"', (text, source, parent) => {
  expect(describePasteProblem(source, parent)).toContain(text);
});
