/** What is recognised in an ensemble by names and a few values, and what that costs. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../../src/core/base/text.ts';
import type { NodeValue } from '../../../../src/app/contract/nodes.ts';
import { ErrorCode } from '../../../../src/core/model/error-code.ts';
import { KeeperError } from '../../../../src/core/model/errors.ts';
import { findInhabitants } from '../../../../src/features/overview/service/inhabitants.ts';
import type { Source } from '../../../../src/app/service/sources/source.ts';

const signal = { aborted: false, addEventListener: () => undefined, removeEventListener: () => undefined } as never;

/** A tree of paths and texts; `asked` has each read. */
function sourceOf(
  nodes: Readonly<Record<string, string>>,
  ephemerals: readonly string[] = [],
): { source: Source; asked: string[] } {
  const asked: string[] = [];
  const paths = Object.keys(nodes);
  const stat = { ephemeralOwner: 0n } as NodeValue['stat'];
  const childrenOf = (path: string): string[] => {
    const start = path === '/' ? '/' : `${path}/`;
    return [
      ...new Set(
        paths.filter((each) => each.startsWith(start)).map((each) => each.slice(start.length).split('/')[0] as string),
      ),
    ];
  };
  const source = {
    children(path: string, { wideAbove }: { wideAbove: number | null }) {
      asked.push(path);
      const names = childrenOf(path);
      if (names.length === 0 && nodes[path] === undefined)
        return Promise.reject(new KeeperError(ErrorCode.NoNode, path));
      if (wideAbove !== null && names.length > wideAbove) return Promise.resolve({ kind: 'wide', count: names.length });
      const parts = names.map((name) => encodeUtf8(name));
      const bytes = [
        new Uint8Array(4),
        ...parts.flatMap((part) => [Uint8Array.of(0, 0, part.length >> 8, part.length & 255), part]),
      ];
      return Promise.resolve({
        kind: 'listed',
        count: names.length,
        names: Uint8Array.from(bytes.flatMap((part) => [...part])),
      });
    },
    read(path: string) {
      asked.push(path);
      const text = nodes[path];
      if (text === undefined) return Promise.reject(new KeeperError(ErrorCode.NoAuth, path));
      return Promise.resolve({
        data: encodeUtf8(text),
        stat: { ...stat, ephemeralOwner: ephemerals.includes(path) ? 5n : 0n },
      });
    },
  };
  return { source: source as unknown as Source, asked };
}

test('the holder of a lock has the lowest number, whatever its name begins with', async () => {
  const { source } = sourceOf(
    {
      '/locks/nightly/a-lock-0000000009': 'late',
      '/locks/nightly/z-lock-0000000002': 'worker-1',
      '/locks/nightly/m-lock-0000000010': '',
      '/locks/free': '',
      '/election/x-0000000003': '\u0000binary',
      '/election/y-0000000001': 'x'.repeat(200),
    },
    ['/locks/nightly/z-lock-0000000002'],
  );
  const { inhabitants, children } = await findInhabitants(source, signal);
  expect(children).toBe(2);
  expect(inhabitants).toStrictEqual([
    {
      kind: 'locks',
      path: '/locks',
      held: 1,
      locks: [{ name: 'nightly', holder: { who: 'worker-1', ephemeral: true, confidence: 'confirmed' }, waiting: 2 }],
    },
    // A value that is no short text says less than the name.
    {
      kind: 'election',
      path: '/election',
      leader: { who: 'y-0000000001', ephemeral: false, confidence: 'inferred' },
      standby: 1,
    },
  ]);
});

test('the number of held locks is unknown if a child has a further level', async () => {
  const { source } = sourceOf({ '/locks/invoices/4711/lock-0000000001': 'worker-1' });
  expect((await findInhabitants(source, signal)).inhabitants).toMatchObject([{ locks: [], held: null }]);
});

test('a persistent holder is not reported if a product owns it', async () => {
  const { source } = sourceOf({ '/election/n_0000000001': 'a' });
  expect((await findInhabitants(source, signal)).inhabitants).toHaveLength(1);
  expect((await findInhabitants(source, signal, () => Promise.resolve(true))).inhabitants).toEqual([]);
});

test('Kafka is told by its brokers, others by the nodes that they make, and what cannot be read is left out', async () => {
  const { source } = sourceOf({
    '/kafka/brokers/ids/1': '',
    '/kafka/brokers/ids/2': '',
    '/kafka/brokers/topics/a': '',
    '/kafka/controller': '{"version":1,"brokerid":2}',
    '/hbase/master': '',
    '/storm/nimbuses': '',
    '/services/a/1': '',
    '/services/a/2': '',
    '/services/b/1': '',
    '/services/c': '',
    '/services/d': '',
    '/queue': '',
  });
  expect((await findInhabitants(source, signal)).inhabitants).toStrictEqual([
    { kind: 'product', path: '/storm', product: 'Storm' },
    {
      kind: 'services',
      path: '/services',
      services: [
        { name: 'a', instances: 2 },
        { name: 'b', instances: 1 },
        { name: 'c', instances: 0 },
      ],
      more: 1,
    },
  ]);
});

test('what an application keeps below its own name is found, in twelve folders at most', async () => {
  const others = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [`/tenant-${index}/x`, '']));
  const { source, asked } = sourceOf({
    ...others,
    '/shop/locks/invoice/x-lock-0000000001': 'worker-4',
    '/shop/config/db': '',
    '/kafka/config/topics': '',
  });
  expect((await findInhabitants(source, signal)).inhabitants.map(({ path }) => path)).toStrictEqual([
    '/shop/locks',
    '/shop/config',
  ]);
  expect(asked).toHaveLength(17);
});

test('a large ensemble costs no more than a small one, and other folders are only listed', async () => {
  const many = Object.fromEntries(Array.from({ length: 3_000 }, (_, index) => [`/locks/l${index}/x-0000000001`, 'w']));
  const { source, asked } = sourceOf({ ...many, '/secret/below': 'x', '/config/a': '' });
  const { inhabitants } = await findInhabitants(source, signal);
  expect(asked).toStrictEqual(['/', '/secret', '/locks', '/config']);
  expect(inhabitants).toStrictEqual([
    { kind: 'locks', path: '/locks', locks: [], held: null },
    { kind: 'config', path: '/config', entries: 1 },
  ]);
});
