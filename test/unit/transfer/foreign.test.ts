import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { OPEN_ACL } from '../../../src/core/model/acl.ts';
import { nodeTransferTools as tools } from '../../../src/platform/transfer/tools.ts';
import { bounded } from '../../../src/core/transfer/foreign/bytes.ts';
import { zkuiLine } from '../../../src/core/transfer/foreign/zkui-line.ts';
import { checkFile } from '../../../src/core/transfer/format/open.ts';
import type { NodeRecord } from '../../../src/core/transfer/record.ts';
import type { CheckedFile } from '../../../src/core/transfer/source.ts';
import { inputOf, record } from './memory-export.ts';

const open = (text: string | Uint8Array): Promise<CheckedFile> =>
  checkFile(inputOf(typeof text === 'string' ? encodeUtf8(text) : text, 7), tools, () => undefined);
async function recordsOf(text: string): Promise<NodeRecord[]> {
  const out: NodeRecord[] = [];
  for await (const batch of (await open(text)).records()) out.push(...batch);
  return out;
}
const implied = (path: string): NodeRecord => ({ ...record(path, { acl: OPEN_ACL }), implied: true });

describe('zk_shell', () => {
  test('nodes in any order, below /, with the parents that are missing', async () => {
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
      facts: { format: 'zk_shell', source: null, root: '/', kinds: false, acls: true },
    });
    expect(await recordsOf(text)).toStrictEqual([
      implied(''),
      record('app', { data: null, acl: OPEN_ACL, defaultAcl: true }),
      implied('app/a b'),
      record('app/a b/配置', { acl: OPEN_ACL, defaultAcl: true }),
      record('app/b', {
        data: Uint8Array.of(0, 1),
        acl: [
          { perms: 1, id: { scheme: 'digest', id: 'bob:hash=' } },
          { perms: 31, id: { scheme: 'world', id: 'anyone' } },
        ],
      }),
    ]);
  });

  test.each([
    ['{\n"/a": {"content": "?"}}', /^line 2: \/a: content: not base64$/],
    ['{\n\n"/\\u914d": {"content": 1}}', /^line 3: \/配: content: neither text nor null$/],
    ['{"/a": {"content": null},\n "/a/": {"content": null}}', /^line 2: \/a\/: a path must not end with \/$/],
    ['{"/a": {"content": null, "acls": [{"perms": "all"}]}}', /^line 1: \/a: acls: perms: no 32-bit number$/],
    ['{"/a": null}', /^line 1: \/a: no object$/],
    ['{\n"/a": {"content": null', /^line 2: truncated: its JSON ends too early$/],
    ['{\n"/a": {"content": null}\n; }', /^line 3: no JSON$/],
    ['{}', /^line 1: no node in it$/],
  ])('refuses %j', async (text, message) => {
    await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
  });
});

describe('ZooNavigator', () => {
  const node = (path: string, data: string, permissions = ['create', 'read', 'write', 'delete', 'admin']): object => ({
    acl: [{ id: 'anyone', scheme: 'world', permissions }],
    path,
    data,
  });

  test('trees with their nodes, each top at its name', async () => {
    const text = JSON.stringify([
      {
        h: node('/app', ''),
        t: [
          { h: node('/app/b', 'AAE=', ['read']), t: [] },
          { h: node('/app/a', 'w7w='), t: [{ h: node('/app/a/"]}', ''), t: [] }] },
        ],
      },
      { h: node('/zoo', ''), t: [] },
    ]);
    expect(await open(text)).toMatchObject({ facts: { format: 'zoonavigator', source: null, root: '/', acls: true } });
    expect(await recordsOf(text)).toStrictEqual([
      implied(''),
      record('app', { acl: OPEN_ACL }),
      record('app/a', { acl: OPEN_ACL, data: encodeUtf8('ü') }),
      record('app/a/"]}', { acl: OPEN_ACL }),
      record('app/b', { acl: [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }], data: Uint8Array.of(0, 1) }),
      record('zoo', { acl: OPEN_ACL }),
    ]);
  });

  test.each([
    ['[{"h": {"path": "/a", "data": "", "acl": []}, "t": [\n', /^line 2: truncated/],
    ['[\n{"h": {"path": "/a", "data": "?", "acl": []}, "t": []}]', /^line 2: \/a: data: not base64$/],
    [
      '[{"h": {"path": "/a", "data": "", "acl": [{"scheme": "ip", "id": "", "permissions": ["fly"]}]}, "t": []}]',
      /^line 1: \/a: acl: fly is no permission$/,
    ],
    ['[]', /^line 1: no node in it$/],
  ])('refuses %j', async (text, message) => {
    await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
  });
});

describe('zkui', () => {
  test.each([
    ['/app/db', 'jdbc:x?a=b&c=d\nüñ\t', null],
    ['/top', '', null],
    ['/a/b', null, null],
    ['/a=b/c', '', 'equalsSign'],
    ['/a', Uint8Array.of(0xff), 'notText'],
    ['/a', 'one\r\n', 'lineEnds'],
    ['/a', 'C:\\new', 'lineEnds'],
  ])('%s with %j is written so that it comes back, or not at all', async (path, value, unfit) => {
    const data = typeof value === 'string' ? encodeUtf8(value) : value;
    const found = zkuiLine(path, data);
    if (!('line' in found)) return expect(found.unfit).toBe(unfit);
    expect(unfit).toBeNull();
    expect((await recordsOf(found.line)).at(-1)).toStrictEqual(
      record(path.slice(1), { data: data ?? new Uint8Array(0) }),
    );
  });

  test('leaves, with their parents', async () => {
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
    expect(await open(text)).toMatchObject({ facts: { format: 'zkui', root: '/', kinds: false, acls: false } });
    expect(await recordsOf(text)).toStrictEqual([
      implied(''),
      implied('appconfig'),
      implied('appconfig/db'),
      record('appconfig/db/empty'),
      implied('appconfig/db/password'),
      record('appconfig/db/url', { data: encodeUtf8('jdbc:x?a=b&c=d') }),
      record('appconfig/lines', { data: encodeUtf8('one\ntwo') }),
      record('top', { data: encodeUtf8('ünï') }),
    ]);
  });

  test.each([
    ['/a=b=c\n-/a/b', /^line 2: a deletion/],
    ['#x\n/a=b', /^line 2: not path=name=value$/],
    ['/a=b=c\n/a=b=d', /^line 2: \/a\/b is there twice$/],
    ['/a/../b=c=d', /^line 1: \/a\/..\/b\/c: a path must not hold the name \.\.$/],
    ['# nothing\n', /^no node in it$/],
  ])('refuses %j', async (text, message) => {
    await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
  });
});

test.each([
  ['', /^empty$/],
  ['hello', /^line 1: neither an export of Zooscope nor one of zk_shell or ZooNavigator/],
  [
    '{"a": 1}\n',
    /^line 1: not the header of an export\. A file becomes the value of one node by `create PATH @FILE` in zooscope sh$/,
  ],
])('what is no export at all is refused: %j', async (text, message) => {
  await expect(open(text)).rejects.toMatchObject({ code: 'BadExport', message: expect.stringMatching(message) });
});

test.each([
  ['zk_shell', '{"/ä": {"content": "AAE=", "acls": []}}'],
  ['zoonavigator', '[{"h": {"path": "/ä", "data": "AAE=", "acl": []}, "t": []}]'],
  ['zkui', '/=ä=x\r\n'],
])('%s with a byte order mark, and as UTF-16', async (format, text) => {
  const plain = await recordsOf(text);
  for (const bytes of [
    encodeUtf8(`\ufeff${text}`),
    new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le')),
    new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le').swap16()),
  ]) {
    const file = await open(bytes);
    expect(file.facts.format).toBe(format);
    const found: NodeRecord[] = [];
    for await (const batch of file.records()) found.push(...batch);
    expect(found).toStrictEqual(plain);
  }
});

test('what is no UTF-8 is refused with its line', async () => {
  const bytes = Uint8Array.from([...encodeUtf8('/a=b=c\n/a=d='), 0xff, 0x0a]);
  await expect(open(bytes)).rejects.toMatchObject({ message: 'line 2: not UTF-8' });
});

test('a foreign file that is longer than the limit is refused', async () => {
  const all = async (): Promise<void> => {
    for await (const _chunk of bounded(inputOf(new Uint8Array(11), 5).chunks(), 10)) continue;
  };
  await expect(all()).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringContaining('longer than 10 bytes'),
  });
});
