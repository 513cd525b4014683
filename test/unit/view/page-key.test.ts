/** How a page comes by its key, and what it does where it cannot. */

import { expect, test } from 'vitest';
import { PageKey, type KeyPage } from '../../../src/app/view/api/page-key.ts';

interface Made {
  readonly page: KeyPage;
  readonly stored: Map<string, string>;
  /** What the address bar was set to. */
  readonly shown: string[];
  readonly asked: string[];
}

function pageAt(hash: string, answer: () => Promise<Response>, full = false): Made {
  const stored = new Map<string, string>();
  const shown: string[] = [];
  const asked: string[] = [];
  const page: KeyPage = {
    location: { hash, origin: 'http://127.0.0.1:1', pathname: '/' },
    history: { replaceState: (_data, _unused, url) => void shown.push(url) },
    localStorage: {
      getItem: (name) => stored.get(name) ?? null,
      setItem(name, value) {
        if (full) throw new TypeError('QuotaExceededError');
        stored.set(name, value);
      },
    },
    fetch(url, { headers }) {
      asked.push(`${url} ${JSON.stringify(headers)}`);
      return answer();
    },
  };
  return { page, stored, shown, asked };
}

test('changes the code of its address for the key, and keeps that for other tabs', async () => {
  const { page, shown, asked } = pageAt('#entry=abc', () => Promise.resolve(new Response('secret')));
  const key = new PageKey(page);
  expect(key.current).toBeNull();
  await key.take();
  expect(key.current).toBe('secret');
  expect(new PageKey(page).current).toBe('secret');
  expect(shown).toStrictEqual(['/']);
  expect(asked).toStrictEqual(['http://127.0.0.1:1/key {"authorization":"Bearer abc"}']);
});

test.each([
  ['a code that was used', () => Promise.resolve(new Response('<!doctype html>', { status: 401 }))],
  ['a host that is away', () => Promise.reject(new TypeError('fetch failed'))],
])('goes on with the key that it has after %s', async (_what, answer) => {
  const { page, stored, shown } = pageAt('#entry=old', answer);
  stored.set('zooscope.key', 'kept');
  const key = new PageKey(page);
  await key.take();
  expect(key.current).toBe('kept');
  expect(shown).toStrictEqual(['/']);
});

test('works without room in the storage until the page is left, and leaves other addresses alone', async () => {
  const { page } = pageAt('#entry=abc', () => Promise.resolve(new Response('secret')), true);
  const key = new PageKey(page);
  await key.take();
  expect(key.current).toBe('secret');
  const other = pageAt('#/config', () => Promise.resolve(new Response('secret')));
  await new PageKey(other.page).take();
  expect([other.asked, other.shown]).toStrictEqual([[], []]);
});
