import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tellAddress, toldAddress } from '../../../../src/hosts/cli/served-address.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../../../support/process-guard.ts';

test('the served address is published without its token while the serving process runs', async () => {
  const folder = temporaryDirectory();
  try {
    expect(await toldAddress(folder)).toBeNull();
    const takeBack = await tellAddress(folder, 'http://127.0.0.1:7181/?token=secret');
    expect(await toldAddress(folder)).toBe('http://127.0.0.1:7181');
    await takeBack();
    expect(await toldAddress(folder)).toBeNull();
    // Simulates a file left by a killed process. No operating system assigns this process id.
    writeFileSync(join(folder, 'address'), '2147483646 http://127.0.0.1:7181\n');
    expect(await toldAddress(folder)).toBeNull();
  } finally {
    removeTemporaryDirectory(folder);
  }
});
