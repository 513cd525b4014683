import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { publishServedAddress, readServedAddress } from '../../../../src/hosts/cli/served-address.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../../support/process-guard.ts';

test('the served address is published without its token while the serving process runs', async () => {
  const folder = createTemporaryDirectory();
  try {
    expect(await readServedAddress(folder)).toBeNull();
    const unpublish = await publishServedAddress(folder, 'http://127.0.0.1:7181/?token=secret');
    expect(await readServedAddress(folder)).toBe('http://127.0.0.1:7181');
    await unpublish();
    expect(await readServedAddress(folder)).toBeNull();
    // Simulates a file left by a killed process. No operating system assigns this process id.
    writeFileSync(join(folder, 'address'), '2147483646 http://127.0.0.1:7181\n');
    expect(await readServedAddress(folder)).toBeNull();
  } finally {
    removeTemporaryDirectory(folder);
  }
});
