/** Tests the undo of archives and records that only earlier releases wrote. */

import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createArchivedChanges } from '#app/history/node/archived-changes.ts';
import { formatAcl } from '#core/model/acl.ts';
import { createHome, recordArchive, undoArchivedJob } from '#test/support/archived-undo.ts';
import { createSeededRandom, FakeTransferEnsemble } from '#test/unit/core/transfer/engine-helpers.ts';

const SAMPLE = join(import.meta.dirname, '../../../../vectors/stored/8ba91d99');

test.each([[['moveHalf', 'together']], [['moveHalf', 'together', 'undoes']]])(
  "the half of a move's undo that lacks %j is still guarded by the other side",
  async (fields) => {
    const home = createHome();
    cpSync(SAMPLE, home, { recursive: true });
    const missing = Object.fromEntries(fields.map((field) => [field, undefined]));
    for (const file of readdirSync(join(home, 'undo')).map((name) => join(home, 'undo', name))) {
      const record = JSON.parse(readFileSync(file, 'utf8')) as object;
      writeFileSync(file, JSON.stringify({ ...record, state: 'undone', ...missing }));
    }

    expect(await createArchivedChanges(home).findChange('be1d2b1f')).toMatchObject([
      { path: '/a', route: { paths: [{ from: '/b', to: '/a' }], ends: { to: { jobSide: { name: 'FROM' } } } } },
    ]);
  },
);

test.each([
  [[], 'leave', undefined],
  [['exposesValue'], 'leave', undefined],
  [['substituteAcl'], 'create', ['world:anyone:r', 'digest:me:hash:cdrwa']],
] as const)('with %j accepted, the result for a hidden ACL is "%s"', async (accepts, action, acl) => {
  const options = { ephemerals: false, acl: true, kinds: 'protocol', changes: 'delete' };
  const header = { format: 'zooscope-export', version: 2, source: 'zk1:2181', server: null, root: '/t', atMs: 0 };
  const stat = ['0x2', '0x2', 0, 0, 0, 0, 0, '0x0', 0, '0x2'];
  const hidden = { acl: ['world:anyone:r', 'digest:app:x:cdrwa'], aclMasked: true };
  const lines = [
    { ...header, zxid: '0x2', options },
    { path: '', text: 'old', ...hidden, write: { action: 'delete' }, stat },
  ];
  const home = createHome();
  const id = recordArchive(
    home,
    'delete',
    '/t',
    Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join('')),
  );

  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  const source = { ...ensemble.source(), identities: [{ scheme: 'digest', id: 'me:hash' }] };
  const { end } = await undoArchivedJob(home, id, source, { accepts });
  expect([end.progress.counts[action], ensemble.nodes.get('/t')?.acl.map(formatAcl)]).toEqual([1, acl]);
});

test('a job that was read before it had begun its archive is listed as soon as it has', async () => {
  const home = createHome();
  const archive = join(home, 'archive.jsonl');
  const steps = [{ path: '/t', connectOptions: { connect: 'zk1:2181' } }];
  const record = { version: 2, atMs: 0, kind: 'delete', ensemble: 'zk1:2181', path: '/t', archive, job: 'job', steps };
  mkdirSync(join(home, 'undo'));
  writeFileSync(
    join(home, 'undo', '2027-01-01T000000Z-0123abcd.json'),
    JSON.stringify({ ...record, state: 'unfinished' }),
  );

  const changes = createArchivedChanges(home);
  const before = await changes.readRevision();
  expect([await changes.list(), await changes.readRevision()]).toEqual([[], before]);

  writeFileSync(`${archive}.part`, '{}\n');
  const after = await changes.readRevision();
  expect(after).not.toBe(before);
  expect([await changes.list(), await changes.readRevision()]).toMatchObject([[{ state: 'kept' }], after]);
});
