/** The built app on Node for Windows, under Wine. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWith } from '../support/requirements.ts';
import { startWine, type Wine } from '../support/wine.ts';

describeWith(['wine'], 'on Node for Windows', () => {
  let wine: Wine;
  beforeAll(async () => {
    wine = await startWine();
  });
  afterAll(() => wine.stop());

  test('the command prints its version', async () => {
    expect((await wine.node(['-p', 'process.platform + process.cwd()'])).stdout).toBe('win32C:\\我的 文件\n');
    expect(await wine.zooscope(['--version'])).toEqual({
      code: 0,
      stdout: expect.stringMatching(/\d+\.\d+/),
      stderr: '',
    });
  });
});
