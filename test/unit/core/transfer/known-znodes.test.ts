/** Tests the second walk of a deletion that has first looked for large values. */

import { describe, expect, test } from 'vitest';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import type { JobOptions, JobSpec } from '#core/transfer/api.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

const COUNT = 3_000;
const toPath = (index: number): string => `/t/n${index < COUNT / 2 ? 'a' : 'b'}/n${10_000 + index}`;
const withPerms = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];
const LARGE_VALUE = new Uint8Array(100_000);

function createTree(): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/t', '/t/na', '/t/nb']) ensemble.put(path);
  for (let index = 0; index < COUNT; index++) ensemble.put(toPath(index), `value ${index}`);
  return ensemble;
}

/** Runs `change` when the first walk has read the last znode. */
function changeAfterSurvey(ensemble: FakeTransferEnsemble, change: () => void): void {
  ensemble.after = (operation, path) => {
    if (operation !== 'getACL' || path !== toPath(COUNT - 1)) return;
    ensemble.after = () => undefined;
    change();
  };
}

async function runDeletion(ensemble: FakeTransferEnsemble, fields: object, options: Partial<JobOptions> = {}) {
  const batchedPaths = new Set<string>();
  const source = ensemble.source();
  const open = async () => {
    const client = await source.open();
    const multiRead = client.multiRead.bind(client);
    client.multiRead = (ops, callOptions) => {
      for (const { request } of ops) batchedPaths.add(request.path);
      return multiRead(ops, callOptions);
    };
    return client;
  };

  const spec = { ...fields, at: createLiveEnsembleSubtreeRef({ ...source, open }, '/t') } as JobSpec;
  const { images } = await runTransferJob(spec, { accepts: [], ...options });
  const saved = new Map(images.map(({ path, data, acl }) => [path, { text: Buffer.from(data ?? []).toString(), acl }]));
  return { saved, batchedPaths, aclReads: ensemble.requests.get('getACL') ?? 0 };
}

const RECURSIVE = { kind: 'delete' };
const FILTERED = {
  kind: 'deleteMatches',
  filter: 'name n*',
  archive: null,
  keepNewest: 0,
  includeInUse: false,
  zoneMinutes: 0,
  baseline: null,
};

describe.each([
  ['a recursive deletion', RECURSIVE],
  ['a filtered deletion', FILTERED],
  ['a deletion of matching subtrees', { ...FILTERED, subtrees: true }],
])('%s', (_title, fields) => {
  test('reads the ACL of a small znode once, and saves each znode with its own', { tags: 'slow' }, async () => {
    const ensemble = createTree();
    const acls = Array.from({ length: COUNT }, (_, index) =>
      index % 7 < 2 ? withPerms(17 + (index % 2) * 2) : OPEN_ACL,
    );
    for (const [index, acl] of acls.entries()) ensemble.node(toPath(index)).acl = acl;

    const { saved, aclReads } = await runDeletion(ensemble, fields);

    expect(acls.map((_, index) => saved.get(toPath(index)))).toEqual(
      acls.map((acl, index) => ({ text: `value ${index}`, acl })),
    );
    expect(aclReads).toBeLessThan(COUNT + 10);
  });

  test('saves an ACL that was set after the survey', { tags: 'slow' }, async () => {
    const ensemble = createTree();
    changeAfterSurvey(ensemble, () => ensemble.setAcl(toPath(5), withPerms(17)));

    expect((await runDeletion(ensemble, fields)).saved.get(toPath(5))).toEqual({ text: 'value 5', acl: withPerms(17) });
  });

  test('reads no large value in a batch, even if it was created after the survey', { tags: 'slow' }, async () => {
    const ensemble = createTree();
    ensemble.set(toPath(COUNT - 9), LARGE_VALUE);
    changeAfterSurvey(ensemble, () => ensemble.put(`${toPath(5)}-new`, LARGE_VALUE));

    const { batchedPaths } = await runDeletion(ensemble, fields);

    const paths = [toPath(COUNT - 10), toPath(COUNT - 9), `${toPath(5)}-new`];
    expect(paths.map((path) => batchedPaths.has(path))).toEqual([true, false, false]);
  });
});

describe('a recursive deletion', () => {
  test('saves and deletes the znodes that were modified, recreated or created after the survey', async () => {
    const ensemble = createTree();
    changeAfterSurvey(ensemble, () => {
      ensemble.set(toPath(1_600), Buffer.from('modified'));
      ensemble.remove(toPath(5));
      ensemble.put(toPath(5), 'recreated', withPerms(17));
      ensemble.put(`${toPath(1_601)}/child`, 'created');
    });

    const { saved } = await runDeletion(ensemble, RECURSIVE);

    expect([toPath(1_600), toPath(5), `${toPath(1_601)}/child`].map((path) => saved.get(path))).toEqual([
      { text: 'modified', acl: OPEN_ACL },
      { text: 'recreated', acl: withPerms(17) },
      { text: 'created', acl: OPEN_ACL },
    ]);
    expect(ensemble.nodes.has('/t')).toBe(false);
  });

  test('saves the ACL of a znode that was recreated after its parent was read again', async () => {
    const ensemble = createTree();
    ensemble.after = (operation) => {
      if (operation !== 'delete') return;
      ensemble.after = () => undefined;
      // The stat of the parent hides the change, as if the job had read it just before.
      const { pzxid } = ensemble.node('/t/nb');
      ensemble.remove(toPath(COUNT - 1));
      ensemble.put(toPath(COUNT - 1), 'recreated', withPerms(17));
      ensemble.node('/t/nb').pzxid = pzxid;
    };

    const { saved } = await runDeletion(ensemble, RECURSIVE);

    expect(saved.get(toPath(COUNT - 1))).toEqual({ text: 'recreated', acl: withPerms(17) });
  });

  test('keeps a znode of a small subtree that is recreated at the same version after its only read', async () => {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    for (const path of ['/t', '/t/a', '/t/b']) ensemble.put(path, 'old');
    ensemble.after = (operation) => {
      if (operation !== 'exists' || !ensemble.requests.has('multiRead')) return;
      ensemble.after = () => undefined;
      ensemble.remove('/t/b');
      ensemble.put('/t/b', 'recreated');
    };

    const { aclReads } = await runDeletion(ensemble, RECURSIVE);

    expect([...ensemble.dump('/t').keys()]).toEqual(['', 'b']);
    expect(aclReads).toBeLessThan(6);
  });

  test('reads at most 1 MiB twice, and saves every value', async () => {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    const paths = Array.from({ length: 200 }, (_, index) => `/t/n${index}`);
    ensemble.put('/t');
    for (const path of paths) ensemble.put(path, new Uint8Array(60_000));

    const { saved } = await runDeletion(ensemble, RECURSIVE);

    expect(paths.map((path) => saved.get(path)?.text.length)).toEqual(paths.map(() => 60_000));
    expect(ensemble.requests.get('getData')).toBeLessThanOrEqual(200 + 18);
  });

  test('checks each size again once a value has grown large', async () => {
    const ensemble = createTree();
    const grown = [toPath(COUNT - 2), toPath(COUNT - 1)];
    changeAfterSurvey(ensemble, () => [toPath(0), ...grown].forEach((path) => ensemble.set(path, LARGE_VALUE)));

    const { batchedPaths, saved } = await runDeletion(ensemble, RECURSIVE);

    expect(grown.map((path) => [batchedPaths.has(path), saved.get(path)?.text.length])).toEqual([
      [false, LARGE_VALUE.length],
      [false, LARGE_VALUE.length],
    ]);
  });
});

test('a deletion of subtrees saves the true ACLs of a match that its survey had skipped', async () => {
  const ensemble = createTree();
  ensemble.node('/t/na').acl = withPerms(17);
  for (let index = 1_200; index < COUNT / 2; index++) ensemble.node(toPath(index)).acl = withPerms(19);
  changeAfterSurvey(ensemble, () => ensemble.setAcl('/t/na', OPEN_ACL));

  const { saved } = await runDeletion(ensemble, { ...FILTERED, subtrees: true });

  expect(saved.get(toPath(1_499))).toEqual({ text: 'value 1499', acl: withPerms(19) });
});
