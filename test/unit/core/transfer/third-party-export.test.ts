import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { enforceStreamSizeLimit } from '#core/transfer/third-party/bytes.ts';
import { formatZkuiLine } from '#core/transfer/third-party/zkui-line.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { ValidatedExportFile } from '#core/transfer/source.ts';
import { createInMemoryExportInput, createNodeRecord } from './memory-export.ts';

const open = (text: string | Uint8Array): Promise<ValidatedExportFile> =>
  validateExportFile(
    createInMemoryExportInput(typeof text === 'string' ? encodeUtf8(text) : text, 7),
    tools,
    () => undefined,
  );
async function readRecords(text: string): Promise<NodeRecord[]> {
  const out: NodeRecord[] = [];
  for await (const batch of (await open(text)).records()) out.push(...batch);
  return out;
}
const impliedRecord = (path: string): NodeRecord => ({ ...createNodeRecord(path, { acl: OPEN_ACL }), implied: true });

describe('a zk_shell file', () => {
  test('is read in any znode order, and missing parents are added', async () => {
    const text = JSON.stringify(
      {
        '/app/b': { content: 'AAE=', acls: [{ perms: 1, id: { scheme: 'digest', id: 'bob:hash=' } }, {}] },
        '/app/a b/配置': { content: '', acls: [] },
        '/app': { content: null },
      },
      null,
      4,
    );
    expect(await open(text)).toMatchObject({
      nodes: 5,
      bytes: 2,
      metadata: { format: 'zk_shell', source: null, root: '/', kinds: false, acls: true },
    });
    expect(await readRecords(text)).toStrictEqual([
      impliedRecord(''),
      createNodeRecord('app', { data: null, acl: OPEN_ACL, defaultAcl: true }),
      impliedRecord('app/a b'),
      createNodeRecord('app/a b/配置', { acl: OPEN_ACL, defaultAcl: true }),
      createNodeRecord('app/b', {
        data: Uint8Array.of(0, 1),
        acl: [
          { perms: 1, id: { scheme: 'digest', id: 'bob:hash=' } },
          { perms: 31, id: { scheme: 'world', id: 'anyone' } },
        ],
      }),
    ]);
  });

  test.each([
    ['{\n"/a": {"content": "?"}}', /^line 2: \/a: "content" is not valid base64$/],
    ['{\n\n"/\\u914d": {"content": 1}}', /^line 3: \/配: "content" must be a string or null$/],
    ['{"/a": {"content": null},\n "/a/": {"content": null}}', /^line 2: \/a\/: a path must not end with \/$/],
    [
      '{"/a": {"content": null, "acls": [{"perms": "all"}]}}',
      /^line 1: \/a: "perms" in an ACL entry must be a 32-bit integer$/,
    ],
    ['{"/a": null}', /^line 1: \/a: expected a JSON object$/],
    ['{\n"/a": {"content": null', /^line 2: the file is truncated: unexpected end of JSON$/],
    ['{\n"/a": {"content": null}\n; }', /^line 3: invalid JSON$/],
    ['{}', /^line 1: the file contains no znodes$/],
  ])('is rejected if it is %j', async (text, message) => {
    await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
  });
});

describe('a ZooNavigator file', () => {
  const navigatorNode = (
    path: string,
    data: string,
    permissions = ['create', 'read', 'write', 'delete', 'admin'],
  ): object => ({
    acl: [{ id: 'anyone', scheme: 'world', permissions }],
    path,
    data,
  });

  test('is read as several trees, each at its own path', async () => {
    const text = JSON.stringify([
      {
        h: navigatorNode('/app', ''),
        t: [
          { h: navigatorNode('/app/b', 'AAE=', ['read']), t: [] },
          { h: navigatorNode('/app/a', 'w7w='), t: [{ h: navigatorNode('/app/a/"]}', ''), t: [] }] },
        ],
      },
      { h: navigatorNode('/zoo', ''), t: [] },
    ]);
    expect(await open(text)).toMatchObject({
      metadata: { format: 'zoonavigator', source: null, root: '/', acls: true },
    });
    expect(await readRecords(text)).toStrictEqual([
      impliedRecord(''),
      createNodeRecord('app', { acl: OPEN_ACL }),
      createNodeRecord('app/a', { acl: OPEN_ACL, data: encodeUtf8('ü') }),
      createNodeRecord('app/a/"]}', { acl: OPEN_ACL }),
      createNodeRecord('app/b', {
        acl: [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }],
        data: Uint8Array.of(0, 1),
      }),
      createNodeRecord('zoo', { acl: OPEN_ACL }),
    ]);
  });

  test.each([
    ['[{"h": {"path": "/a", "data": "", "acl": []}, "t": [\n', /^line 2: the file is truncated/],
    ['[\n{"h": {"path": "/a", "data": "?", "acl": []}, "t": []}]', /^line 2: \/a: "data" is not valid base64$/],
    [
      '[{"h": {"path": "/a", "data": "", "acl": [{"scheme": "ip", "id": "", "permissions": ["fly"]}]}, "t": []}]',
      /^line 1: \/a: unknown ACL permission fly$/,
    ],
    ['[]', /^line 1: the file contains no znodes$/],
  ])('is rejected if it is %j', async (text, message) => {
    await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
  });
});

describe('a zk-migrator file', () => {
  const source = { connectString: 'zk1:2181,zk2:2181/nifi', servers: ['zk1:2181', 'zk2:2181'], path: '/nifi' };
  const node = (path: string, fields = {}) => ({
    path,
    stat: { czxid: 2 },
    acls: OPEN_ACL,
    ephemeralOwner: 0,
    ...fields,
  });
  const masked = [{ perms: 31, id: { scheme: 'digest', id: 'nifi:x' } }];

  test('is an export of its source path, with signed bytes, null data and ephemeral znodes', async () => {
    const nodes = [
      node('/leader', { data: [], ephemeralOwner: 2 ** 56 }),
      node('/components', { data: [1, -1, -128], acls: masked }),
      node('/'),
    ];
    const text = JSON.stringify([source, ...nodes], null, 2);
    expect((await open(text)).metadata).toMatchObject({
      format: 'zk-migrator',
      source: 'zk1:2181,zk2:2181',
      root: '/nifi',
    });
    expect(await readRecords(text)).toMatchObject([
      { path: '', data: null, acl: OPEN_ACL, kind: 'persistent' },
      { path: 'components', data: Uint8Array.of(1, 255, 128), aclMasked: true },
      { path: 'leader', data: new Uint8Array(0), kind: 'ephemeral' },
    ]);
  });

  test('of the first releases has absolute paths', async () => {
    const text = JSON.stringify([{ connectString: 'zk:2181', path: '/nifi' }, node('/nifi'), node('/nifi/a')]);
    expect((await readRecords(text)).map(({ path }) => path)).toEqual(['', 'a']);
  });

  test.each([
    [[source, node('/a', { data: [200] })], '/a: "data" must be an array of integers from -128 to 127'],
    [[source, node('/a', { acls: undefined })], '/a: the field "acls" is missing'],
    [[source, node('a')], 'a: '],
    [[{ connectString: 'zk:2181', path: '/nifi' }, node('/a')], '/a: the znode is outside the exported subtree /nifi'],
    [[source], 'the file contains no znodes'],
  ])('is rejected if it is %j', async (items, message) => {
    await expect(open(JSON.stringify(items))).rejects.toThrow(`line 1: ${message}`);
  });
});

describe('the zkui format', () => {
  test.each([
    ['/app/db', 'jdbc:x?a=b&c=d\nüñ\t', null],
    ['/top', '', null],
    ['/a/b', null, null],
    ['/a=b/c', '', 'equalsSign'],
    ['/a', Uint8Array.of(0xff), 'notText'],
    ['/a', 'one\r\n', 'lineEnds'],
    ['/a', 'C:\\new', 'lineEnds'],
    ['/a', 'SOPA/PIPA BLACKLISTED VALUE', 'redactedValue'],
  ])('either round-trips %s with the value %j or reports why it cannot', async (path, value, unfit) => {
    const data = typeof value === 'string' ? encodeUtf8(value) : value;
    const found = formatZkuiLine(path, data);
    if (!('line' in found)) return expect(found.unfit).toBe(unfit);
    expect(unfit).toBeNull();
    expect((await readRecords(found.line)).at(-1)).toStrictEqual(
      createNodeRecord(path.slice(1), { data: data ?? new Uint8Array(0) }),
    );
  });

  test('is read as leaves with implied parents', async () => {
    const text = [
      '#App Config Dashboard (ACD) dump created on :Sat Jan 03 10:00:00 UTC 2026',
      '/appconfig/db=url=jdbc:x?a=b&c=d',
      '/appconfig/db=empty=',
      '/appconfig=lines=one\\ntwo\r',
      '/=top=ünï',
      '',
      '/appconfig/db=password=SOPA/PIPA BLACKLISTED VALUE',
      '',
    ].join('\n');
    expect(await open(text)).toMatchObject({ metadata: { format: 'zkui', root: '/', kinds: false, acls: false } });
    expect(await readRecords(text)).toStrictEqual([
      impliedRecord(''),
      impliedRecord('appconfig'),
      impliedRecord('appconfig/db'),
      createNodeRecord('appconfig/db/empty'),
      impliedRecord('appconfig/db/password'),
      createNodeRecord('appconfig/db/url', { data: encodeUtf8('jdbc:x?a=b&c=d') }),
      createNodeRecord('appconfig/lines', { data: encodeUtf8('one\ntwo') }),
      createNodeRecord('top', { data: encodeUtf8('ünï') }),
    ]);
  });

  test.each([
    ['/a=b=c\n-/a/b', /^line 2: zkui deletion lines/],
    ['#x\n/a=b', /^line 2: expected a line of the form path=name=value$/],
    ['/a=b=c\n/a=b=d', /^line 2: znode \/a\/b appears twice$/],
    ['/a/../b=c=d', /^line 1: \/a\/..\/b\/c: a path must not contain the relative name '\.\.'$/],
    ['# nothing\n', /^the file contains no znodes$/],
  ])('rejects %j', async (text, message) => {
    await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
  });
});

test.each([
  ['', /^the export file is empty$/],
  ['[{"path": "/a", "value": "b"}]', /^line 1: unrecognised file format\./],
  ['{\n  "nodes": []\n}', /^line 1: unrecognised file format\./],
  ['# settings\napp:\n  a: b', /^line 1: unrecognised file format\. .* --format yaml$/],
  ['hello', /^line 1: unrecognised file format\. .*Zooscope, zk_shell, ZooNavigator/],
  ['{"a": 1}\n', /^line 1: unrecognised file format\. .* --format json$/],
  ['# settings\napp.a=b', /^line 1: unrecognised file format\. .* --format properties$/],
  [
    '{"path": "/a"}\n',
    /^line 1: unrecognised file format: the file does not start with an export header\. To store a file as the data of one znode, run `create PATH @FILE` in zooscope sh$/,
  ],
])('a file that is not an export is rejected: %j', async (text, message) => {
  await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
});

test.each([
  ['zk_shell', '{"/ä": {"content": "AAE=", "acls": []}}'],
  ['zoonavigator', '[{"h": {"path": "/ä", "data": "AAE=", "acl": []}, "t": []}]'],
  ['zkui', '/=ä=x\r\n'],
])('a %s file is read with a byte order mark and as UTF-16', async (format, text) => {
  const plain = await readRecords(text);
  for (const bytes of [
    encodeUtf8(`\ufeff${text}`),
    new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le')),
    new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le').swap16()),
  ]) {
    const file = await open(bytes);
    expect(file.metadata.format).toBe(format);
    const found: NodeRecord[] = [];
    for await (const batch of file.records()) found.push(...batch);
    expect(found).toStrictEqual(plain);
  }
});

test('a zkui file with CR line endings has one znode on each line', async () => {
  const text = '/app=host=db1\n/app=port=5432\n';
  expect(await readRecords(text.replaceAll('\n', '\r'))).toStrictEqual(await readRecords(text));
});

test('invalid UTF-8 is rejected with the file and the line number', async () => {
  const bytes = Uint8Array.from([...encodeUtf8('/a=b=c\n/a=d='), 0xff, 0x0a]);
  await expect(open(bytes)).rejects.toMatchObject({
    message: expect.stringMatching(/^\S+: line 2: the text is not valid UTF-8\. Save the file as UTF-8$/),
  });
});

test('a third-party file that exceeds the size limit is rejected', async () => {
  const readAll = async (): Promise<void> => {
    for await (const _chunk of enforceStreamSizeLimit(createInMemoryExportInput(new Uint8Array(11), 5).chunks(), 10))
      continue;
  };
  await expect(readAll()).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringContaining('exceeds the limit of 10 bytes'),
  });
});
