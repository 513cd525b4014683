/** Tests that the stored samples of job records and logs load, including their warnings and temporary ACLs. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseStoredJob, serializeStoredJob } from '#app/jobs/service/job-record.ts';
import { JobResumeLog } from '#core/transfer/job-log.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  runTransferJob,
} from './engine-helpers.ts';

const LOCKOUT = [{ kind: 'lockout', count: 1, paths: ['/a'] }];
const readFixture = (name: string, commit = '2cee356'): string =>
  readFileSync(new URL(`../../../vectors/stored/${commit}/${name}`, import.meta.url), 'utf8').trimEnd();

test('a stored job keeps its warnings', () => {
  expect(parseStoredJob(readFixture('job.json'))?.warnings).toEqual(LOCKOUT);
});

test('a stored import of a configuration file keeps its format, its document and its warning', () => {
  expect(parseStoredJob(readFixture('job.json', 'b6a53738'))).toMatchObject({
    work: { from: { config: { format: 'yaml', document: 1 } } },
    warnings: [{ kind: 'keptAsTyped', count: 5 }],
  });
});

test('a stored setAcl job keeps its excluded paths', () => {
  expect(parseStoredJob(readFixture('job.json', '8fc1e71'))?.work).toMatchObject({
    excludePaths: ['/a/secret'],
  });
});

test('a stored job keeps its failure in English and with its message key', () => {
  expect(parseStoredJob(readFixture('job.json', '8297b212'))?.failure).toMatchObject({
    code: 'NoAuth',
    message: 'permission denied by the ACL (NoAuth): /a',
    messageKeyed: { key: expect.any(String), text: 'permission denied by the ACL (NoAuth): /a' },
  });
});

test.each([
  ['answer', 'server'],
  ['weather', 'transient'],
  ['bug', 'bug'],
])('a failure that is stored as %s in version 1 loads and is stored again as %s', (stored, kind) => {
  const job = parseStoredJob(readFixture('job.json', '8297b212').replace('"kind":"answer"', `"kind":"${stored}"`));
  expect(job?.failure?.kind).toBe(kind);
  expect(JSON.parse(serializeStoredJob(job!))).toMatchObject({ version: 2, record: { failure: { kind } } });
});

test.each([
  ['e92f4f9e', 'reviewed.job', 'write'],
  ['b6a53738', 'job.json', 'write'],
  ['0baff444', 'job.json', 'move'],
  ['7a8eb77f', 'job.json', 'move'],
  ['8297b212', 'job.json', 'setAcl'],
])('the job of commit %s is stored again in version 2, exactly as it is in memory', (commit, name, kind) => {
  const job = parseStoredJob(readFixture(name, commit))!;
  const line = serializeStoredJob(job);
  expect(JSON.parse(line)).toEqual({ version: 2, record: expect.objectContaining({ work: { ...job.work, kind } }) });
  expect(parseStoredJob(line)).toEqual(job);
});

test('a job of version 2 loads with every field', () => {
  const line = readFixture('job.json', '9700a2f1');
  const job = parseStoredJob(line)!;
  expect(job).toMatchObject({ work: { kind: 'move', children: ['a', 'b'] }, zxidBefore: 183n, resumable: true });
  expect(JSON.parse(serializeStoredJob(job))).toMatchObject({
    record: (JSON.parse(line) as { record: object }).record,
  });
});

test('a job of version 1 gets the profile IDs that are stored beside its record', () => {
  expect(parseStoredJob(readFixture('job.json', '8297b212'))?.profiles).toEqual({ c2: 'p2' });
});

test('a failure that is stored with the code NobodyToAsk loads as PromptUnavailable', () => {
  const job = parseStoredJob(readFixture('job.json', '8297b212').replace('"code":"NoAuth"', '"code":"NobodyToAsk"'));
  expect(job?.failure?.code).toBe('PromptUnavailable');
});

test('a stored copy job keeps the profile IDs of its connections', () => {
  const profiles = parseStoredJob(readFixture('job.json', 'c5ef2939'))?.profiles;
  expect(Object.values(profiles ?? {}).sort()).toEqual(['f7669ffed002c36c', 'fc954a6ec6e6270a']);
});

test('a stored checkpoint keeps its warnings and the final ACL that is still to be set', async () => {
  const lines = readFixture('engine.log').split('\n');
  const { work } = JSON.parse(lines[0] ?? '') as { work: string };
  const { checkpoint } = await new JobResumeLog(new MemoryAppendLog(lines), work).open();
  expect(checkpoint).toMatchObject({ warnings: LOCKOUT, postponed: [{ act: 'setAcl', version: 1 }] });
});

test('a stored filtered deletion resumes with the deletions that its last checkpoint lists', async () => {
  const work = parseStoredJob(readFixture('job.json', 'ef49ec13'))?.work;
  if (work?.kind !== 'deleteMatches') return expect.unreachable('the job was not parsed');
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/t', '/t/job-1', '/t/job-2', '/t/job-3']) ensemble.put(path);
  ensemble.remove('/t/job-1');
  const at = createLiveEnsembleSubtreeRef(ensemble.source({ name: 'orders' }), work.path);
  const log = new MemoryAppendLog(readFixture('engine.log', 'ef49ec13').split('\n'));
  const { end, images } = await runTransferJob({ ...work, at, archive: null }, {}, { log });
  expect([end.progress.counts.remove, images.map(({ path }) => path)]).toEqual([2, ['/t/job-2']]);
  expect([...ensemble.dump('/t').keys()]).toEqual(['', 'job-3']);
});

test('a job stored by commit d9a99a5e keeps its target', () => {
  const targets = parseStoredJob(readFixture('job.json', 'd9a99a5e'))?.targets;
  expect(Object.values(targets ?? {})).toMatchObject([{ servers: ['127.0.0.1:17161'], fingerprint: { pzxid: '12' } }]);
});

test('a copy with every option has the fingerprint that its stored logs have', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/a');
  const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source({ name: 'orders' }), path);
  const log = new MemoryAppendLog();
  const switches = { keepCounters: true, trimLists: true, parents: true, removeExtra: true };
  await runTransferJob(
    { kind: 'write', from: at('/a'), to: at('/b'), only: null, policy: 'overwrite', ...switches },
    { skipIgnored: true, exclude: ['x'] },
    { log },
  );
  expect(JSON.parse(log.lines[0] ?? '')).toMatchObject({
    work:
      '{"kind":"write","from":"orders /a","to":"orders /b","policy":"overwrite","removeExtra":true,"trimLists":true,' +
      '"only":null,"options":{"acl":true,"ephemerals":false,"exclude":["x"],"skipIgnored":true},"keepCounters":true}',
  });
});
