/** Tests the input and the messages of `--field`. */

import { expect, test, vi } from 'vitest';
import { createServiceHarness } from '../../../app/shared/service/service-harness.ts';

test.each([
  ['@value.txt', 'n3w\n', 'db.password=n3w\n'],
  ['-b @value.txt', `${btoa('n3w\n')}\n`, 'db.password=n3w\\n\n'],
  ["$'n3w\\n'", '', 'db.password=n3w\\n\n'],
])('set --field with %s and the file %j stores %j', async (argument, file, expected) => {
  const harness = createServiceHarness();
  vi.spyOn(harness.ports.consoleMachine, 'readFile').mockResolvedValue(Buffer.from(file));
  harness.ensemble.put('/app', 'db.password=old\n');
  const connectionId = await harness.open();

  const text = `set /app --field db.password ${argument}`;
  await harness.call('console.run', { consoleId: 'c', connectionId, text, language: 'en' });

  expect(Buffer.from(harness.ensemble.node('/app').data!).toString()).toBe(expected);
});

async function runOn(path: string, data: string, text: string) {
  const harness = createServiceHarness();
  harness.ensemble.put(path, data);
  const connectionId = await harness.open();

  await harness.call('console.run', { consoleId: 'c', connectionId, text, language: 'en' });
  const output = JSON.stringify(harness.events, (_key, value: unknown) => (typeof value === 'bigint' ? 0 : value));
  return { output, stored: Buffer.from(harness.ensemble.node(path).data!).toString() };
}

test.each([
  ['db:\n  host: a\n\tport: 1\n', 'indent with spaces, not with tabs', 3],
  ['{\n  // note\n  "a": 1,\n}', 'a comma precedes a closing bracket', 3],
  ['a=1\nb=C:\\users', 'an invalid escape sequence', 2],
])('get --field on %j names the cause and the line', async (data, cause, line) => {
  const { output } = await runOn('/app', data, 'get /app --field a');
  expect(output).toContain(cause);
  expect(output).toMatch(new RegExp(`Line \\D*${line}\\D* of `));
});

test.each([
  ['/app', 'zip: 10115', 'zip 012345', 'zip: 10115', 'add --string'],
  ['/app', 'zip: 10115', 'zip --string 012345', 'zip: "012345"', ''],
  ['/app', 'host=db-7 port=5432', 'host db-8', 'host=db-7 port=5432', 'one line of several pairs'],
  ['/db.properties', 'db.password: first #1', 'db.password "second #2"', 'db.password: second #2', ''],
])('in %s with %j, set --field %s leaves %j', async (path, data, args, expected, message) => {
  const { output, stored } = await runOn(path, data, `set ${path} --field ${args}`);
  expect(stored).toBe(expected);
  expect(output).toContain(message);
});
