/** Tests that a named pipe is rejected as a certificate file. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TlsCredentialsLoader } from '../../../../src/platform/routes/tls/tls-files.ts';
import { createTemporaryDirectory } from '../../../support/process-guard.ts';

test.skipIf(process.platform === 'win32')(
  'a pipe as the trust file is rejected without waiting for a writer',
  async () => {
    const trustFile = join(createTemporaryDirectory(), 'pipe');
    execFileSync('mkfifo', [trustFile]);
    const files = new TlsCredentialsLoader({ trustFile, certificateFile: null, keyFile: null, accepted: [] }, {});
    await expect(files.load()).rejects.toThrow(`${trustFile}: not a regular file`);
  },
);
