/** Tests the real job of an ACL change, which knows what its dry run has read. */

import { expect, test } from 'vitest';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { MAX_BATCHED_DATA_BYTES, MAX_PREVIEW_AGE_MS, type PreviewedAcls } from '#core/transfer/walk/previewed-acls.ts';
import { formatAcl } from '#core/model/acl.ts';
import { createEnsembleWithAcls, formatZnodeAcl, parseAclEntries } from './acl-helpers.ts';
import { createLiveEnsembleSubtreeRef, runTransferJob, type FakeTransferEnsemble } from './engine-helpers.ts';

const OPEN = 'world:anyone:cdrwa';
const ADDED = 'ip:10.0.0.1:r';
const LEAVES = ['a', 'b'].flatMap((parent) => Array.from({ length: 10 }, (_, index) => `/t/${parent}/n${index}`));
const PATHS = ['/t', '/t/a', '/t/b', ...LEAVES];

const createTree = (value = 'v'): FakeTransferEnsemble =>
  createEnsembleWithAcls(Object.fromEntries(PATHS.map((path) => [path, value])));

async function previewAndApply(
  ensemble: FakeTransferEnsemble,
  afterPreview: (previewed: PreviewedAcls) => void = () => undefined,
  source: JobSessionProvider = ensemble.source(),
) {
  const previewed: PreviewedAcls = { walk: null };
  const at = createLiveEnsembleSubtreeRef(source, '/t');
  const spec = { kind: 'setAcl', at, acl: parseAclEntries(ADDED), mode: 'add', previewed } as const;
  await runTransferJob(spec, { dryRun: true });
  afterPreview(previewed);

  ensemble.requests.clear();
  const { images } = await runTransferJob(spec);
  const saved = Object.fromEntries(images.map(({ path, acl }) => [path, acl?.map(formatAcl).join()]));
  return { images, saved, aclReads: ensemble.requests.get('getACL') };
}

test('reads only the ACL of the root again, and saves the ACL of each znode but no value', async () => {
  const ensemble = createTree('v'.repeat(MAX_BATCHED_DATA_BYTES));
  ensemble.setAcl('/t/a/n3', parseAclEntries('world:anyone:ra'));
  const before = Object.fromEntries(PATHS.map((path) => [path, formatZnodeAcl(ensemble, path)]));

  const { images, saved, aclReads } = await previewAndApply(ensemble);

  expect([aclReads, saved, images.filter(({ data }) => data !== null)]).toEqual([1, before, []]);
  expect(PATHS.map((path) => formatZnodeAcl(ensemble, path))).toEqual(PATHS.map((path) => `${before[path]},${ADDED}`));
});

test('saves and extends the current ACL of a znode that was changed, recreated or created after the preview', async () => {
  const ensemble = createTree();
  const other = 'world:anyone:ra';
  const changed = ['/t/a/n1', '/t/b/n2', '/t/a/n5/new'];

  const { saved } = await previewAndApply(ensemble, () => {
    ensemble.setAcl('/t/a/n1', parseAclEntries(other));
    ensemble.remove('/t/b/n2');
    ensemble.put('/t/b/n2', 'v', parseAclEntries(other));
    ensemble.put('/t/a/n5/new', 'v', parseAclEntries(other));
  });

  for (const path of changed)
    expect([saved[path], formatZnodeAcl(ensemble, path)]).toEqual([other, `${other},${ADDED}`]);
});

test('changes the ACL of a znode whose value the session may not read', async () => {
  const ensemble = createTree();
  ensemble.setAcl('/t/a/n1', parseAclEntries('world:anyone:a'));

  const { saved } = await previewAndApply(ensemble);

  expect([saved['/t/a/n1'], saved['/t/a/n2']]).toEqual(['world:anyone:a', OPEN]);
  expect(formatZnodeAcl(ensemble, '/t/a/n1')).toBe(`world:anyone:a,${ADDED}`);
});

test('reads each ACL again instead of a larger value', async () => {
  const { aclReads } = await previewAndApply(createTree('v'.repeat(MAX_BATCHED_DATA_BYTES + 1)));

  expect(aclReads).toBe(PATHS.length);
});

test('reads each ACL again after a long wait, in which the values may have grown', async () => {
  const { aclReads } = await previewAndApply(createTree(), (previewed) => {
    previewed.walk &&= { ...previewed.walk, endedAtMs: previewed.walk.endedAtMs - MAX_PREVIEW_AGE_MS - 1 };
  });

  expect(aclReads).toBe(PATHS.length);
});

test('reads each ACL again without multiRead', async () => {
  const ensemble = createTree();

  const { aclReads } = await previewAndApply(ensemble, undefined, { ...ensemble.source(), singleReads: true });

  expect(aclReads).toBe(PATHS.length);
});
