/** Tests how a proxy is entered, stored and shared, and that no feature treats a proxied connection as direct. */

import { describe, expect, test } from 'vitest';
import { parseConnectionCliOptions } from '#app/connections/cli/access/access-options.ts';
import { extractPasswordsFromEnv } from '#app/connections/cli/access/passwords.ts';
import { createPlainTcpAccessSettings, getNetworkKey } from '#app/connections/contract/access.ts';
import { resolveDraftAccessSecrets } from '#app/connections/service/profiles/credentials.ts';
import { createTarget } from '#app/connections/service/target.ts';
import {
  accessFormToSettings,
  getPasswordUpdatesFromForm,
  moveProxyLoginToFields,
  toAccessForm,
  validateAccessForm,
} from '#app/connections/view/access-form.ts';
import { formToProfileDraft, toProfileForm } from '#app/connections/view/profile-form.ts';
import { isOffline, isRefused } from '#app/ensemble/core/match-members.ts';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { networkMessages } from '#core/messages/network.ts';
import { proxyMessages } from '#core/messages/proxy.ts';
import { sshMessages } from '#core/messages/ssh.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { findEnvironmentProxy, formatProxyUrl, parseProxyUrl } from '#core/model/proxy-url.ts';
import { suggestSetup, toSourceAddress } from '#features/backup/core/setup.ts';
import { createRemoteShell } from '#features/backup/node/remote/open-remote-shell.ts';
import { planConnectionImport } from '#features/connection-files/service/import-plan.ts';
import { formatTeamConnectionFile } from '#features/connection-files/service/team-file.ts';
import { parseKubectlError } from '#platform/routes/kubernetes/kubectl-failures.ts';
import { createSshForwardError, createSshTunnelError } from '#platform/routes/ssh/ssh-output-parser.ts';
import {
  createMemoryDocumentStore,
  createProfileDraft,
  createServiceHarness,
} from '../shared/service/service-harness.ts';

const proxy = { protocol: 'socks5', host: 'gate.test', port: 1080, user: 'ann' } as const;
const access = { ...createPlainTcpAccessSettings(), proxy };

describe('a proxy URL', () => {
  test.each([
    [' SOCKS5H://Gate.test/ ', 'socks5://gate.test:1080', null],
    ['http://[::1]:3128', 'http://[::1]:3128', null],
    ['http://CORP%5Cann:p%40%C3%A4@gate:80', 'http://CORP%5Cann@gate:80', 'p@ä'],
    ['socks5://ann@corp:p@ss:/100%@gate:1', 'socks5://ann%40corp@gate:1', 'p@ss:/100%'],
  ])('%s is accepted', (text, url, password) => {
    const parsed = parseProxyUrl(text);
    expect(parsed.ok && [formatProxyUrl(parsed.proxy), parsed.password]).toEqual([url, password]);
  });

  test.each([
    ['gate:1080', 'invalidUrl'],
    ['https://gate:443', 'invalidUrl'],
    ['socks4://gate:1080', 'invalidUrl'],
    ['http://gate:80/proxy.pac', 'invalidUrl'],
    ['http://gate', 'invalidPort'],
    ['socks5://gate:65536', 'invalidPort'],
    ['socks5://ann:secret', 'invalidPort'],
    ['socks5://::1', 'invalidHost'],
    ['socks5://', 'invalidHost'],
    ['socks5://:secret@gate', 'invalidUser'],
  ] as const)('%s is rejected', (text, problem) => {
    expect(parseProxyUrl(text)).toEqual({ ok: false, problem: proxyMessages[problem]() });
  });

  test('in the environment loses its password', () => {
    expect(findEnvironmentProxy({ all_proxy: '', ALL_PROXY: 'socks5://ann:secret@gate.test' })).toEqual(proxy);
    expect(findEnvironmentProxy({})).toBeUndefined();
  });
});

test('--proxy rejects a password, an empty value and a second route, and child processes inherit no password', () => {
  expect(parseConnectionCliOptions({ proxyTo: 'socks5://ann@gate.test' }, 'To')).toMatchObject({ proxy });
  expect(() => parseConnectionCliOptions({ proxy: 'socks5://ann:secret@gate' }, '')).toThrow('ZOOSCOPE_PROXY_PASSWORD');
  expect(() => parseConnectionCliOptions({ proxy: '' }, '')).toThrow('must not be empty');
  for (const other of [{ ssh: 'host' }, { kubeContext: 'shop' }])
    expect(() => parseConnectionCliOptions({ proxy: 'socks5://gate', ...other }, '')).toThrow('cannot be combined');
  const env = { ZOOSCOPE_PROXY_PASSWORD_TO: 'secret' };
  extractPasswordsFromEnv(env);
  expect(env).toEqual({});
});

test('the form moves a login out of the URL, and never sends a saved password to another proxy', () => {
  const form = toAccessForm(access);
  expect(accessFormToSettings(form)).toEqual(access);
  expect(getPasswordUpdatesFromForm(form, access, ['proxy'])).toEqual({});
  form.proxyUrl = 'socks5://other.test';
  expect(getPasswordUpdatesFromForm(form, access, ['proxy'])).toEqual({ proxy: null });
  form.proxyUrl = 'http://bob:p%40ss@other.test:3128';
  moveProxyLoginToFields(form);
  expect(form).toMatchObject({ proxyUrl: 'http://other.test:3128', proxyUser: 'bob', passwords: { proxy: 'p@ss' } });
  Object.assign(form, { proxyUrl: 'other.test', proxyUser: '' });
  expect([...validateAccessForm(form).keys()]).toEqual(['proxyUrl', 'proxyUser']);
  expect(accessFormToSettings(form).proxy).toBeDefined();
});

test('the connection test does not send a password that was entered for one proxy to another', async () => {
  const { secrets } = createServiceHarness().ports;
  const draft = createProfileDraft({ id: 'saved', access });
  const form = toProfileForm(draft, []);
  const resolve = () =>
    resolveDraftAccessSecrets(secrets, formToProfileDraft(form), (_, id) => (id === 'access/proxy' ? 'pw' : null));
  expect(await resolve()).toEqual({ proxy: 'pw' });
  form.access.proxyUrl = 'socks5://other.test';
  expect(await resolve()).toEqual({});
});

test('saved connections always have version 4, and exported ones version 2 only with a proxy', async () => {
  const store = createMemoryDocumentStore();
  const { call } = createServiceHarness({ stores: { profiles: store } });
  const direct = await call('profiles.save', createProfileDraft());
  const saved = await call('profiles.save', createProfileDraft({ access }));
  expect(store.stored).toMatchObject({ value: { schema: 4 } });
  expect(await call('connections.requiredSecrets', { profileId: saved.id })).toMatchObject([
    { kind: 'proxy', user: 'ann' },
  ]);
  const file = formatTeamConnectionFile([saved], undefined);
  expect([file, formatTeamConnectionFile([direct], undefined)].map((text) => JSON.parse(text) as object)).toMatchObject(
    [{ version: 2 }, { version: 1 }],
  );
  const { entries } = planConnectionImport(new TextEncoder().encode(file), [direct], undefined);
  expect(entries).toMatchObject([{ state: 'new', draft: { access } }]);
  await call('profiles.remove', { id: saved.id });
  expect(store.stored).toMatchObject({ value: { schema: 4 } });
});

test('the proxy is part of the target, but its login is not', () => {
  expect(createTarget({ servers: [{ host: 'zk', port: 2181 }], chroot: '' }, access).route).toBe(
    'proxy gate.test:1080',
  );
});

test('jobs tell apart servers with the same name behind two proxies', () => {
  const routes = [access, { ...access, proxy: { ...proxy, user: null } }, { ...access, proxy: { ...proxy, port: 1 } }];
  const [first, sameProxy, otherProxy] = routes.map(getNetworkKey);
  expect(first).toBe(sameProxy);
  expect(new Set([first, otherProxy, getNetworkKey(createPlainTcpAccessSettings())]).size).toBe(3);
});

test('a backup never runs ssh past the proxy', () => {
  const route = { connectString: 'localhost:2181', access };
  const setup = suggestSetup(route, '/archive', null);
  expect(setup.kind).toBe('export');
  expect(() => toSourceAddress({ ...setup, kind: 'ssh', host: 'zk', path: '/data' }, route)).toThrow(
    'cannot use the proxy',
  );
  const settings = { route: { name: '', access, secrets: {} }, sudoUser: null, container: null, dataDirectory: '' };
  expect(() => createRemoteShell({ kind: 'ssh', destination: 'zk', port: null, path: '/data' }, settings)).toThrow(
    'cannot use the proxy',
  );
});

const params = { proxy: 'P', port: '2181', cause: 'HTTP 503' };
const forwardFailure = (reason: string) => createSshForwardError('gate', 'zk:2181', reason).text;

test.each([
  [proxyMessages.serverRefused(params), true, true],
  [proxyMessages.serverUnreachable(params), true, false],
  [proxyMessages.forbidden(params), false, false],
  [proxyMessages.notListening(params), false, false],
  [proxyMessages.loginRejected(params), false, false],
  [forwardFailure('connect failed: Connection refused'), true, true],
  [forwardFailure('connect failed: Name or service not known'), false, false],
  [forwardFailure('administratively prohibited'), false, false],
  [
    createSshTunnelError('gate', 'BastionRefused', sshMessages.connectionRefused({ host: 'gate', port: 22 })).text,
    false,
    false,
  ],
  [parseKubectlError('Unable to connect to the server: dial tcp: connect: connection refused').text, false, false],
  [networkMessages.refused(), true, true],
  [prefixMessage('refused-orders', networkMessages.timedOut()), true, false],
])('after $text, the server is offline: $1, and refuses connections: $2', (cause, offline, refuses) => {
  const failure = toFailure(new ConnectionLostError(prefixMessage('zk:2181', cause), false));
  const status = { reach: 'down', role: null, refused: [], failure } as unknown as ServerStatus;
  expect([isOffline(status), isRefused(status)]).toEqual([offline, refuses]);
});
