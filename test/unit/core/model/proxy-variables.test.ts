import { expect, test } from 'vitest';
import { findProxyVariable } from '#core/model/proxy-variables.ts';

const HOOK = { host: 'chat.corp.example', port: 443 };

test.each([
  [{}, null],
  [{ HTTP_PROXY: 'http://a:1' }, null],
  [
    { HTTPS_PROXY: 'a:1', ALL_PROXY: 'socks5://b' },
    { name: 'HTTPS_PROXY', url: 'http://a:1' },
  ],
  [
    { HTTPS_PROXY: 'a:1', https_proxy: 'http://b:1' },
    { name: 'https_proxy', url: 'http://b:1' },
  ],
  [
    { HTTPS_PROXY: '', ALL_PROXY: 'socks5://b' },
    { name: 'ALL_PROXY', url: 'socks5://b' },
  ],
])('with %j, an HTTPS request uses %j', (env, variable) => {
  expect(findProxyVariable(env, 'https', HOOK)).toEqual(variable);
});

test.each([
  ['', 'localhost', true],
  ['', '127.0.0.2', true],
  ['', '::1', true],
  ['*', HOOK.host, true],
  ['other.example, CORP.example', HOOK.host, true],
  ['.corp.example', HOOK.host, true],
  ['*.corp.example', HOOK.host, true],
  ['corp.example:443', HOOK.host, true],
  ['10.0.0.0/8', '10.1.2.3', true],
  ['fd00::1', 'fd00::1', true],
  ['corp.example:8443', HOOK.host, false],
  ['orp.example', HOOK.host, false],
  ['10.0.0.0/8', '11.1.2.3', false],
  ['2.3', '10.1.2.3', false],
])('with NO_PROXY=%s, going directly to %s is %s', (exclusions, host, isDirect) => {
  const env = { HTTPS_PROXY: 'http://a:1', NO_PROXY: exclusions };
  expect(findProxyVariable(env, 'https', { host, port: 443 }) === null).toBe(isDirect);
});
