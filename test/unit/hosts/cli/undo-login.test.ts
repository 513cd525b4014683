/** Tests how the login options of `zooscope undo` replace the recorded ones. */

import { expect, test } from 'vitest';
import { replaceLogin } from '#hosts/cli/undo/login-options.ts';

const split = (line: string): string[] => line.split(' ').filter(Boolean);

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
  expect(() => replaceLogin(['--connection', 'prod'], ['--sasl', 'bob'])).toThrow("'prod'. Add the login to that");
});
