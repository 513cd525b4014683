/** Tests that the access report of a file says what the file lacks. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { createApp, PRIVATE } from '../../../core/transfer/config-app.ts';
import { MemoryExportFile, runTransferJob } from '../../../core/transfer/engine-helpers.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const MISSING_ZNODES = { kind: 'missing', part: 'znodes' };

async function reportFile(content: Uint8Array, path: string) {
  const harness = createServiceHarness();
  const file = '/exports/app.jsonl';
  harness.transfer.files.contents.set(file, content);

  const { connectionId } = await harness.call('connections.openFile', { file });
  return harness.call('acl.report', { connectionId, path, jobId: 'report' });
}

async function exportPublicLock(ephemerals: boolean): Promise<Uint8Array> {
  const app = createApp([['config', '']]);
  app.ensemble.put('/app/locks', '', PRIVATE);
  app.ensemble.put('/app/locks/lock', '', OPEN_ACL, CreateMode.EPHEMERAL);

  const to = new MemoryExportFile();
  await runTransferJob({ kind: 'export', from: app.at(), to }, { acl: true, ephemerals });
  return to.bytes;
}

test('an export with its ephemeral znodes is complete, and has their findings', async () => {
  const report = await reportFile(await exportPublicLock(true), '/locks');
  expect(report).toMatchObject({ findings: { exposed: { paths: ['/locks/lock'] } }, incomplete: [] });
});

test('an export without its ephemeral znodes is incomplete only where it lacks some', async () => {
  const content = await exportPublicLock(false);
  expect((await reportFile(content, '/locks')).incomplete).toEqual([MISSING_ZNODES]);
  expect((await reportFile(content, '/config')).incomplete).toEqual([]);
});

test('a change archive is incomplete, because it lacks the unchanged znodes', async () => {
  const archive = readFileSync(new URL('../../../../vectors/stored/3499929e/move-archive.jsonl', import.meta.url));
  expect((await reportFile(archive, '/destination')).incomplete).toContainEqual(MISSING_ZNODES);
});
