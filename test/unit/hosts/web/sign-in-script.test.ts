/** Tests the script of the web host's error page. */

import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { SIGN_IN_SCRIPT } from '#hosts/web/error-page.ts';

const LINK = '#connection=prod&path=/app';

/** The page cannot reload, because Firefox would omit an owner's cookie after a link from another site. */
function openErrorPage(address: string) {
  let url = new URL(address, 'http://localhost');
  let onClick: (event: Event) => void = () => undefined;
  const loads: string[] = [];
  const stored = new Map<string, string>();
  const retry = { pathname: '/tools/', addEventListener: (_name: string, run: typeof onClick) => (onClick = run) };
  runInNewContext(SIGN_IN_SCRIPT, {
    document: { querySelector: () => retry, body: { dataset: { status: '401' } } },
    history: { replaceState: (_data: null, _unused: string, next: string) => (url = new URL(next, url)) },
    location: {
      hash: url.hash,
      replace(next: string) {
        if (next.split('#')[0] !== url.pathname + url.search) loads.push(next);
      },
    },
    localStorage: { setItem: (name: string, text: string) => stored.set(name, text) },
    addEventListener: () => undefined,
  });
  return { loads, stored, tryAgain: () => onClick(new Event('click')) };
}

test.each(['/tools/', '/tools/session', '/tools/?token=wrong'])('at %s, "Try again" loads the link', (path) => {
  const { loads, stored, tryAgain } = openErrorPage(path + LINK);
  expect([loads, JSON.parse(stored.get('zooscope.link/tools')!)]).toMatchObject([[], { fragment: LINK }]);
  tryAgain();
  expect(loads).toEqual([`/tools/${LINK}`]);
});

test('a token after the link signs in, and is not stored', () => {
  const { loads, stored } = openErrorPage(`/tools/${LINK}?token=secret`);
  expect(loads).toEqual([`/tools/?token=secret${LINK}`]);
  expect([...stored.values()].join()).not.toContain('secret');
});
