/** A pipe where a file with certificates is expected. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TlsFiles } from '../../../../src/platform/routes/tls/tls-files.ts';
import { temporaryDirectory } from '../../../support/process-guard.ts';

test.skipIf(process.platform === 'win32')('is refused, and nobody waits for its writer', async () => {
  const trustFile = join(temporaryDirectory(), 'pipe');
  execFileSync('mkfifo', [trustFile]);
  const files = new TlsFiles({ trustFile, certificateFile: null, keyFile: null, accepted: [] }, {});
  await expect(files.keys()).rejects.toThrow(`${trustFile}: it is a folder, a pipe or a device, not a file`);
});
