/** Tests how the browser page obtains the access key for the web host's API, and how it handles a failure. */

import { expect, test } from 'vitest';
import { PageAccessKey, type BrowserApisForAccessKey } from '#app/shared/view/api/page-access-key.ts';

interface FakePage {
  readonly page: BrowserApisForAccessKey;
  readonly stored: Map<string, string>;
  /** The URLs that the page has written to the address bar. */
  readonly shown: string[];
  readonly requests: string[];
}

function createPage(hash: string, respond: () => Promise<Response>, isStorageFull = false): FakePage {
  const stored = new Map<string, string>();
  const shown: string[] = [];
  const requests: string[] = [];
  const page: BrowserApisForAccessKey = {
    location: { hash, origin: 'http://127.0.0.1:1', pathname: '/' },
    history: { replaceState: (_data, _unused, url) => void shown.push(url) },
    localStorage: {
      getItem: (name) => stored.get(name) ?? null,
      removeItem: (name) => void stored.delete(name),
      setItem(name, value) {
        if (isStorageFull) throw new TypeError('QuotaExceededError');
        stored.set(name, value);
      },
    },
    fetch(url, { headers }) {
      requests.push(`${url} ${JSON.stringify(headers)}`);
      return respond();
    },
  };
  return { page, stored, shown, requests };
}

test('exchanges the code in the URL for the key, and stores the key for other tabs', async () => {
  const { page, shown, requests } = createPage('#entry=abc', () => Promise.resolve(new Response('secret')));
  const key = new PageAccessKey(page);
  expect(key.current).toBeNull();
  await key.redeemEntryCode();
  expect(key.current).toBe('secret');
  expect(new PageAccessKey(page).current).toBe('secret');
  expect(shown).toStrictEqual(['/']);
  expect(requests).toStrictEqual(['http://127.0.0.1:1/key {"x-zooscope-key":"abc"}']);
});

test.each([
  ['a code that was used', () => Promise.resolve(new Response('<!doctype html>', { status: 401 }))],
  ['a host that is away', () => Promise.reject(new TypeError('fetch failed'))],
])('keeps using the stored key after %s', async (_what, respond) => {
  const { page, stored, shown } = createPage('#entry=old', respond);
  stored.set('zooscope.key', 'kept');
  const key = new PageAccessKey(page);
  await key.redeemEntryCode();
  expect(key.current).toBe('kept');
  expect(shown).toStrictEqual(['/']);
});

test('keeps the key in memory if the storage is full, and ignores URLs without a code', async () => {
  const { page } = createPage('#entry=abc', () => Promise.resolve(new Response('secret')), true);
  const key = new PageAccessKey(page);
  await key.redeemEntryCode();
  expect(key.current).toBe('secret');
  const other = createPage('#/config', () => Promise.resolve(new Response('secret')));
  await new PageAccessKey(other.page).redeemEntryCode();
  expect([other.requests, other.shown]).toStrictEqual([[], []]);
});

test.each([
  ['#entry=abc', undefined, 60_000, '/#connection=prod&path=/a'],
  ['', 'abc', 60_000, '/#connection=prod&path=/a'],
  ['#connection=test', 'abc', 60_000, '/#connection=test'],
  ['', 'abc', 3_700_000, '/'],
])(
  'a sign-in at "%s" with the page code %s, %i ms after a link was refused, shows %s',
  async (hash, code, ageMs, url) => {
    const { page, stored, shown } = createPage(hash, () => Promise.resolve(new Response('secret')));
    stored.set('zooscope.link', JSON.stringify({ fragment: '#connection=prod&path=/a', atMs: Date.now() - ageMs }));
    await new PageAccessKey(page).redeemEntryCode(code);
    expect([shown, [...stored]]).toEqual([[url], [['zooscope.key', 'secret']]]);
  },
);
