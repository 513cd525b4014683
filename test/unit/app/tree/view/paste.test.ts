import { beforeEach, expect, test } from 'vitest';
import { findFreeCopyPath, findSubtreeRoots, planPaste, toReviewedJob } from '#app/tree/view/paste-plan.ts';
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
  const locked = { ...connections.list[0]!, name: 'prod', readOnly: true };
  const file = { ...locked, name: 'dump', source: { can: { write: false } } } as typeof locked;
  connections.byId = new Map(connections.byId).set('prod', locked).set('file', file);
});

const plan = (...args: [Parameters<typeof planPaste>[0], ReturnType<typeof at>]) => ({
  ...planPaste(...args, (path) => path === '/to/z-copy'),
  isDragged: false,
});

test('a copy in its own parent gets a name that neither a sibling nor another pasted znode has', () => {
  const source = cut(['/a/x/deep', '/a/x', '/b/z-copy-2', '/to/z']);
  const listTargets = (...args: Parameters<typeof plan>) => plan(...args).mappings.map(({ to }) => to);
  expect(listTargets(source, at('/to'))).toEqual(['/to/x', '/to/z-copy-2']);
  expect(listTargets({ ...source, kind: 'copy' }, at('/to'))).toEqual(['/to/x', '/to/z-copy-2', '/to/z-copy-3']);
  expect(listTargets(source, at('/to', 'other'))).toEqual(['/to/x', '/to/z-copy-2', '/to/z']);
});

test.each([
  ['/app.yaml', '/app-copy.yaml'],
  ['/taken.json', '/taken-copy-2.json'],
  ['/com.example.Orders', '/com.example.Orders-copy'],
  ['/a/.json', '/a/.json-copy'],
])('the copy of %s is named %s', (path, expected) => {
  expect(findFreeCopyPath(path, (each) => each === '/taken-copy.json')).toBe(expected);
});

test('a paste is one job, however many parents its znodes have', () => {
  const toJob = (...paths: string[]) => toReviewedJob(plan(cut(paths), at('/to'))).work;
  expect(toJob('/a/x')).toMatchObject({ from: at('/a/x'), path: '/to/x' });
  expect(toJob('/a/x', '/a/y')).toMatchObject({ from: at('/a'), path: '/to', children: ['x', 'y'] });
  const mappings = [
    { from: 'a/x', to: 'x' },
    { from: 'b/y', to: 'y' },
  ];
  expect(toJob('/a/x', '/b/y')).toMatchObject({ from: at('/'), path: '/to', mappings });
});

test('a read-only connection refuses no paste, because the review can allow writes', () => {
  expect(describePasteProblem(cut(['/a'], 'prod'), at('/to'))).toBeNull();
});

test.each([
  ['into itself', cut(['/a']), at('/a/b')],
  ['already the parent', cut(['/a/b']), at('/a')],
  ['the same name', cut(['/a/x', '/b/x']), at('/to')],
  ['dump is read-only', cut(['/a']), at('/to', 'file')],
  ['dump is read-only', cut(['/a'], 'file'), at('/to')],
  ['is closed', cut(['/a'], 'closed'), at('/to')],
])('a paste is refused with "%s"', (text, source, parent) => {
  expect(describePasteProblem(source, parent)).toContain(text);
});
