import { expect, test } from 'vitest';
import { resolveStartupTarget } from '#hosts/cli/startup-target.ts';

test.each([
  [{ connect: 'zk1:2181', env: { ZOOSCOPE_AUTH: 'digest:ann:a' } }, 1],
  [{ connect: 'zk1:2181', env: { ZOOSCOPE_AUTH_FILE: 'auth.txt' } }, 1],
  [{ connect: 'zk1:2181', env: { ZOOSCOPE_AUTH: 'digest:ann:a' }, logins: [{ user: 'ann' }] }, 0],
  [{ connect: 'zk1:2181', env: { ZOOSCOPE_AUTH: '' } }, 0],
  [{ connect: null, env: { ZOOSCOPE_AUTH: 'digest:ann:a' } }, 0],
])('a start with %j gives %i warnings about unused credentials', async (options, count) => {
  const lines: string[] = [];
  await resolveStartupTarget({ ...options, stderr: (line) => lines.push(line) });
  expect(lines).toEqual(Array(count).fill(expect.stringContaining('ZOOSCOPE_AUTH is not used')));
});
