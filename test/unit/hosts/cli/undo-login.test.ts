/** Tests how the login options of `zooscope undo` replace the recorded ones. */

import { expect, test } from 'vitest';
import {
  parseConnectionCliOptions,
  formatAccessOptions,
  toConnectOptions,
} from '#app/connections/cli/access/access-options.ts';
import { readRecordedArguments } from '#app/history/core/recorded-arguments.ts';
import { replaceLogin, resolveRecordedConnection } from '#hosts/cli/undo/login-options.ts';

const split = (line: string) => readRecordedArguments(line.split(' ').filter(Boolean));

test.each([
  ['zk --sasl ann --ssh gate', '', 'zk --sasl ann --ssh gate'],
  ['zk --sasl ann --ssh gate', '--kerberos', 'zk --ssh gate --kerberos'],
  ['--kerberos zk --keytab /k --cert /c', '--sasl bob', 'zk --cert /c --sasl bob'],
  ['zk --ca /ca --cert /c --key /k --sasl ann', '--tls --cert /d', 'zk --ca /ca --sasl ann --tls --cert /d'],
  ['zk --client-config /tls', '--sasl bob', 'zk --client-config /tls --sasl bob'],
  ['--connection prod', '', '--connection prod'],
])('the recorded "%s" with the login "%s" becomes "%s"', (recorded, login, expected) => {
  expect(replaceLogin(split(recorded), split(login))).toEqual(split(expected));
});

test('a login for a saved connection is refused with the way to add it', () => {
  expect(() => replaceLogin({ connection: 'prod' }, { sasl: 'bob' })).toThrow("'prod'. Add the login to that");
});

test.each([
  { ssh: 'ann@gate', ca: 'ca.pem', cert: 'cert.pem', key: 'key.pem', sasl: 'ann' },
  {
    kubeContext: 'prod',
    kubeNamespace: 'zk',
    kubeconfig: 'config',
    krb5Conf: 'krb5.conf',
    serverPrincipal: 'zk/_HOST',
  },
  { proxy: 'socks5://gate:1080', clientConfig: 'tls.properties', keytab: 'ann.keytab', principal: 'ann' },
])('a record has the route and the login %o, also as the arguments of 1.0.0-rc.9', (options) => {
  const access = parseConnectionCliOptions(options, '');
  const records = [toConnectOptions('zk', access), readRecordedArguments(['zk', ...formatAccessOptions(access)])];
  for (const recorded of records) expect(resolveRecordedConnection(recorded)).toEqual({ connect: 'zk', access });
});
