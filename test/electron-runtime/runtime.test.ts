/**
 * Checks that the `electron-runtime` test suite really runs on BoringSSL, both in its test workers and in their child
 * processes.
 */

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';

describeWithPrerequisites(['electron'], 'the electron-runtime suite', () => {
  test('runs its tests in Electron, with BoringSSL', () => {
    expect(process.versions['electron']).toBe(requirePrerequisites('electron').electron.version);
    expect(process.features).toMatchObject({ openssl_is_boringssl: true });
  });

  test('runs child processes in Electron, with BoringSSL', () => {
    const output = execFileSync(process.execPath, ['-p', 'process.features.openssl_is_boringssl']);
    expect(output.toString().trim()).toBe('true');
  });
});
