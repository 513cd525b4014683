/** An export that is imported at its own path must change nothing, or be refused with the reason. */

import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { encodeUtf8, decodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import type { JobOptions, JobSpec } from '#core/transfer/api.ts';
import type { ExportInput } from '#core/transfer/ports.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';
import { createInMemoryExportInput } from './memory-export.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const NESTED = /already include/;
const OUTSIDE = /covers only a part/;
const PARTIAL = /omitted znodes/;

function createShop(): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/other', '/eu', '/eu/other', '/eu/shop', '/eu/shop/shop', '/eu/shop/blobs']) ensemble.put(path);
  const values = {
    'shop/key': 'v',
    'blobs/binary': Uint8Array.of(0xff),
    null: null,
    empty: '',
    'a=b': 'c',
    'list of x': ' a\\\n\u2028\0 ',
    crlf: 'a\r\n',
    escaped: 'a\\n',
    bom: '\ufeffa',
    hidden: 'SOPA/PIPA BLACKLISTED VALUE',
  };
  for (const [name, data] of Object.entries(values)) ensemble.put(`/eu/shop/${name}`, data);
  ensemble.put('/eu/shop/private', 'p', [{ perms: 31, id: ALICE }]);
  ensemble.put('/eu/shop/session', 's', OPEN_ACL, CreateMode.EPHEMERAL);
  return ensemble;
}

type Location = readonly [chroot: string, path: string];
interface ExportVariant {
  readonly spec?: Partial<Extract<JobSpec, { kind: 'export' }>>;
  readonly options?: Partial<JobOptions>;
  readonly isAnonymous?: true;
}

async function exportShop(
  ensemble: FakeTransferEnsemble,
  [chroot, path]: Location,
  { spec, options, isAnonymous }: ExportVariant,
): Promise<MemoryExportFile> {
  const to = new MemoryExportFile();
  const from = createLiveEnsembleSubtreeRef(ensemble.source({ chroot, ids: isAnonymous ? [] : [ALICE] }), path);
  expect((await runTransferJob({ kind: 'export', from, to, ...spec }, options)).end.state).toBe('done');
  return to;
}

/** Returns the reason for a refusal, or `done`. */
async function importFile(
  ensemble: FakeTransferEnsemble,
  file: ExportInput,
  [chroot, path]: Location,
  below = '',
  spec: Partial<Extract<JobSpec, { kind: 'write' }>> = {},
): Promise<string> {
  const to = createLiveEnsembleSubtreeRef(ensemble.source({ chroot, ids: [ALICE] }), path);
  const from = createExportFileSubtreeRef(file, below);
  const { end } = await runTransferJob({
    kind: 'write',
    from,
    to,
    policy: 'overwrite',
    removeExtra: true,
    only: null,
    ...spec,
  });
  return end.failure?.message ?? end.state;
}

const LOCATIONS: readonly Location[] = [
  ['', '/eu/shop'],
  ['/eu', '/shop'],
  ['/eu/shop', '/'],
];
const SHOP: Location = ['', '/eu/shop'];
const SELECTION = {
  only: [
    { path: 'shop', below: true },
    { path: 'empty', below: false },
  ],
};
const VARIANTS: Readonly<Record<string, ExportVariant>> = {
  'the defaults': {},
  'no ACLs': { options: { acl: false } },
  ephemerals: { options: { ephemerals: true } },
  'a selection': { spec: SELECTION },
  'an unreadable znode': { isAnonymous: true },
};
const IMPORTS = [
  { policy: 'stop', removeExtra: false },
  { policy: 'skip', removeExtra: false },
  { policy: 'overwrite', removeExtra: false, keepCounters: true },
  { policy: 'overwrite', removeExtra: true },
  { policy: 'unchanged', removeExtra: true },
] as const;

describe.each([undefined, 'zkui'] as const)('format %s', (format) => {
  test.each(Object.entries(VARIANTS))(
    'an export with %s changes nothing under any chroot',
    { tags: 'slow' },
    async (_name, variant) => {
      const ensemble = createShop();
      const before = structuredClone(ensemble.nodes);
      const isPartial = variant.spec !== undefined || variant.isAnonymous === true;
      for (const from of LOCATIONS) {
        const file = await exportShop(ensemble, from, { ...variant, spec: { ...variant.spec, format } });
        const below = format === 'zkui' ? from[1].slice(1) : '';
        for (const [to, spec] of LOCATIONS.flatMap((each) => IMPORTS.map((options) => [each, options] as const))) {
          const label = JSON.stringify([from, to, spec]);
          if (below !== '') expect(await importFile(ensemble, file, to, '', spec), label).toMatch(NESTED);
          // The file's child "shop" is ambiguous only for this target.
          const isAmbiguous = format === 'zkui' && below === '' && to[1] === '/shop';
          const expected = !spec.removeExtra ? /^done$/ : isAmbiguous ? NESTED : isPartial ? PARTIAL : /^done$/;
          expect(await importFile(ensemble, file, to, below, spec), label).toMatch(expected);
          expect(ensemble.nodes, label).toEqual(before);
        }
      }
    },
  );
});

test('a zkui export deletes extra znodes only inside the exported subtree', async () => {
  const ensemble = createShop();
  const before = ensemble.dump('/');
  const file = await exportShop(ensemble, SHOP, { spec: { format: 'zkui' } });
  expect(await importFile(ensemble, file, ['', '/'])).toContain('at /eu/shop with --subpath /eu/shop');
  expect(await importFile(ensemble, file, ['', '/eu'], 'eu')).toContain('at /eu/shop with --subpath /eu/shop');
  expect(await importFile(ensemble, file, ['', '/'], '', { removeExtra: false })).toBe('done');
  ensemble.put('/eu/shop/extra', 'x');
  expect(await importFile(ensemble, file, SHOP, 'eu/shop')).toBe('done');
  expect(ensemble.dump('/')).toEqual(before);
});

test('a complete subtree of a partial export can delete extra znodes', async () => {
  const ensemble = createShop();
  const file = await exportShop(ensemble, SHOP, { spec: SELECTION });
  ensemble.put('/eu/shop/shop/extra');
  expect(await importFile(ensemble, file, ['', '/eu/shop/shop'], 'shop')).toBe('done');
  expect(ensemble.nodes.has('/eu/shop/shop/extra')).toBe(false);
});

test('a znode that was exported without its only child cannot replace its subtree', async () => {
  const ensemble = createShop();
  const file = await exportShop(ensemble, SHOP, { spec: { only: [{ path: 'shop', below: false }] } });
  expect(await importFile(ensemble, file, ['', '/eu/shop/shop'], 'shop')).toMatch(PARTIAL);
});

test('a selection export without its marker is partial, unless an edit or a concurrent delete explains it', async () => {
  const text = decodeUtf8((await exportShop(createShop(), SHOP, { spec: SELECTION })).bytes);
  const unmarked = text.replace(',"selection":true', '').replace(/\w{64}"\}\n$/, '');
  const seal = (body: string) =>
    createInMemoryExportInput(encodeUtf8(`${body}${createHash('sha256').update(body).digest('hex')}"}\n`));
  expect(await importFile(createShop(), seal(unmarked), SHOP)).toMatch(PARTIAL);
  expect(await importFile(createShop(), { ...seal(unmarked), edited: true }, SHOP)).toBe('done');
  expect(await importFile(createShop(), seal(unmarked.replace(/"zxid":"\w+"/, '"zxid":"0x1"')), SHOP)).toBe('done');
});

test.each(['bom', 'zzz'])('an edited export with the znode %s is still partial', async (name) => {
  const ensemble = createShop();
  const text = decodeUtf8((await exportShop(ensemble, SHOP, { isAnonymous: true })).bytes).replace(
    '"bom"',
    `"${name}"`,
  );
  expect(await importFile(ensemble, { ...createInMemoryExportInput(encodeUtf8(text)), edited: true }, SHOP)).toMatch(
    PARTIAL,
  );
});

const acl = [{ scheme: 'world', id: 'anyone', permissions: ['create', 'read', 'write', 'delete', 'admin'] }];
test.each([
  ['zkui', '#App Config\n/eu/shop/shop=key=v\n', '/', 'eu/shop/shop'],
  ['zk_shell', '{"/eu/shop/shop":{"content":null},"/eu/shop/shop/key":{"content":"dg=="}}', '/', 'eu/shop/shop'],
  [
    'ZooNavigator',
    JSON.stringify([
      { h: { acl, path: '/shop', data: '' }, t: [{ h: { acl, path: '/shop/key', data: 'dg==' }, t: [] }] },
    ]),
    '/eu/shop',
    'shop',
  ],
])('a file from %s changes nothing', async (_tool, text, root, below) => {
  const ensemble = createShop();
  const before = structuredClone(ensemble.nodes);
  const file = new MemoryExportFile(encodeUtf8(text));
  expect(await importFile(ensemble, file, ['', '/eu/shop/shop'])).toMatch(NESTED);
  expect(await importFile(ensemble, file, ['', '/other'])).toMatch(OUTSIDE);
  expect(await importFile(ensemble, file, ['', root])).toContain(`--subpath /${below},`);
  expect(await importFile(ensemble, file, ['', '/eu/shop/shop'], below)).toBe('done');
  expect(ensemble.nodes).toEqual(before);
});
