/** Tests which sources of a value lose their final line break in `set --field`. */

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
