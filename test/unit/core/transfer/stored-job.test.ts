/** Tests that job records and logs from earlier versions still load, including their warnings and temporary ACLs. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseStoredJob } from '../../../../src/app/service/jobs/job-record.ts';
import { JobResumeLog } from '../../../../src/core/transfer/job-log.ts';
import { MemoryAppendLog } from './engine-helpers.ts';

const LOCKOUT = [{ kind: 'lockout', count: 1, paths: ['/a'] }];
const readFixture = (name: string, commit = '2cee356'): string =>
  readFileSync(new URL(`../../../vectors/stored/${commit}/${name}`, import.meta.url), 'utf8').trimEnd();

test('a stored job keeps its warnings', () => {
  expect(parseStoredJob(readFixture('job.json'))?.record.warnings).toEqual(LOCKOUT);
});

test('a stored setAcl job keeps its excluded paths', () => {
  expect(parseStoredJob(readFixture('job.json', '8fc1e71'))?.record.work).toMatchObject({
    excludePaths: ['/a/secret'],
  });
});

test('a stored job keeps its failure in English and with its message key', () => {
  expect(parseStoredJob(readFixture('job.json', '8297b212'))?.record.failure).toMatchObject({
    code: 'NoAuth',
    message: 'permission denied by the ACL (NoAuth): /a',
    messageKeyed: { key: expect.any(String), text: 'permission denied by the ACL (NoAuth): /a' },
  });
});

test('a stored copy job keeps the profile IDs of its connections', () => {
  const profiles = parseStoredJob(readFixture('job.json', 'c5ef2939'))?.record.profiles;
  expect(Object.values(profiles ?? {}).sort()).toEqual(['f7669ffed002c36c', 'fc954a6ec6e6270a']);
});

test('a stored checkpoint keeps its warnings and the final ACL that is still to be set', async () => {
  const lines = readFixture('engine.log').split('\n');
  const { work } = JSON.parse(lines[0] ?? '') as { work: string };
  const { checkpoint } = await new JobResumeLog(new MemoryAppendLog(lines), work).open();
  expect(checkpoint).toMatchObject({ warnings: LOCKOUT, postponed: [{ act: 'setAcl', version: 1 }] });
});
