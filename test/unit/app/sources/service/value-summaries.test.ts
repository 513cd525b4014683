/** Tests the one-line value summaries that lists of znodes show. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { readZnodeDataSummaries } from '#app/sources/service/value-summaries.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';

const signal = { aborted: false, addEventListener: () => undefined, removeEventListener: () => undefined } as never;

test('summarizes each value in one line, does not read long values, and marks unreadable ones as denied', async () => {
  const values: Readonly<Record<string, Uint8Array | null>> = {
    '/text': encodeUtf8('{\r\n  "a":\t1\n}\n'),
    '/properties': encodeUtf8('a=\\u8ba2\nb=1'),
    '/json': encodeUtf8('["\\u8ba2"]'),
    '/binary': Uint8Array.of(0, 1, 2),
    '/empty': new Uint8Array(0),
    '/null': null,
    '/long': new Uint8Array(5_000).fill(97),
    '/cut': encodeUtf8('x'.repeat(3_000)),
    '/locked': encodeUtf8('secret'),
    '/refused': encodeUtf8('secret'),
  };
  const readPaths: string[] = [];
  const source = {
    readRowStats: (paths: readonly string[]) =>
      Promise.resolve(
        paths.map((path) => {
          const value = values[path];
          return value === undefined
            ? { stat: null, locked: null, error: 'NoNode' }
            : { stat: { dataLength: value?.length ?? 0 }, locked: path === '/locked', error: null };
        }),
      ),
    read(path: string) {
      readPaths.push(path);
      return path === '/refused'
        ? Promise.reject(new KeeperError(ErrorCode.NoAuth, path))
        : Promise.resolve({ data: values[path] });
    },
  };
  const paths = [...Object.keys(values), '/gone'];
  const summaries = await readZnodeDataSummaries(source as unknown as ZnodeTreeSource, paths, signal);
  expect(
    Object.fromEntries(
      summaries.map(({ value }, index) => [paths[index], value.kind === 'text' ? value.text : value.kind]),
    ),
  ).toStrictEqual({
    '/text': '{ "a": 1 }',
    '/properties': 'a=订 b=1',
    '/json': '["\\u8ba2"]',
    '/binary': 'binary',
    '/empty': 'none',
    '/null': 'none',
    '/long': 'long',
    '/cut': 'x'.repeat(200),
    '/locked': 'denied',
    '/refused': 'denied',
    '/gone': 'none',
  });
  expect(readPaths.toSorted()).toStrictEqual(['/binary', '/cut', '/json', '/properties', '/refused', '/text']);
});
