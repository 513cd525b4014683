// @module-tag slow

import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { createBadExportError } from '#core/transfer/format/layout.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { ExportReader, readExport } from '#core/transfer/format/read.ts';
import { formatExportHeaderLine, formatExportNodeLine } from '#core/transfer/format/write.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import {
  buildExportText,
  SAMPLE_EXPORT_HEADER,
  createInMemoryExportInput,
  generateRandomNodeRecords,
  createNodeRecord,
  validateExport,
} from './memory-export.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

async function readAll(bytes: Uint8Array, chunkBytes?: number, from?: string): Promise<NodeRecord[]> {
  const nodes: NodeRecord[] = [];
  for await (const part of readExport(createInMemoryExportInput(bytes, chunkBytes), tools, from))
    if (part.kind === 'nodes') nodes.push(...part.nodes);
  return nodes;
}
const check = (text: string | Uint8Array): Promise<unknown> =>
  validateExport(createInMemoryExportInput(typeof text === 'string' ? encodeUtf8(text) : text), tools);
const badExportAt = (line: number, reason: RegExp): unknown =>
  expect.objectContaining({
    code: 'BadExport',
    message: expect.stringMatching(new RegExp(`^${line === 0 ? '' : `line ${line}: `}${reason.source}`)),
  });

describe('the export format', () => {
  test('a lookup skips earlier znodes, and yields every znode from its path on', async () => {
    const records = generateRandomNodeRecords(createSeededRandom(1), 60);
    const bytes = encodeUtf8(buildExportText(records).text);
    for (const [at, { path }] of records.entries()) {
      const nodes = await readAll(bytes, 700, path);
      expect(nodes.slice(at - records.length)).toStrictEqual(records.slice(at));
      expect(nodes.length).toBeLessThan(records.length - at + 20);
    }
  });

  test('a lookup still rejects a truncated file', async () => {
    const records = generateRandomNodeRecords(createSeededRandom(1), 60);
    const bytes = encodeUtf8(buildExportText(records).text);
    const lookup = readAll(bytes.subarray(0, bytes.length / 2), 700, records.at(-1)?.path);
    await expect(lookup).rejects.toMatchObject({ code: 'BadExport' });
  });

  test.each(Array.from({ length: 40 }, (_, seed) => seed))('round-trips random znodes (seed %i)', async (seed) => {
    const random = createSeededRandom(seed);
    const records = generateRandomNodeRecords(random, 60);
    const { text, trailer } = buildExportText(records);
    const bytes = encodeUtf8(text);
    expect(await readAll(bytes, seed % 2 === 0 ? bytes.length : 1 + seed)).toStrictEqual(records);
    expect(await check(bytes)).toStrictEqual({ header: SAMPLE_EXPORT_HEADER, trailer });
  });

  test('writes each znode as exactly one line of JSON', () => {
    for (const node of generateRandomNodeRecords(createSeededRandom(99), 300)) {
      const line = formatExportNodeLine(node);
      expect(line.indexOf('\n')).toBe(line.length - 1);
      expect(() => JSON.parse(line) as unknown).not.toThrow();
    }
  });

  test('computes the checksum as docs/reference/export-format.md specifies', () => {
    const bytes = Buffer.from(buildExportText(generateRandomNodeRecords(createSeededRandom(8), 20)).text);
    const sum = createHash('sha256').update(bytes.subarray(0, -67)).digest('hex');
    expect(bytes.subarray(-67).toString()).toBe(`${sum}"}\n`);
  });

  test('keeps text readable, and never inflates a value by much', () => {
    const lineOf = (data: Uint8Array): string => formatExportNodeLine(createNodeRecord('a', { data, acl: OPEN_ACL }));
    expect(lineOf(encodeUtf8('café "x"'))).toBe('{"path":"a","text":"café \\"x\\""}\n');
    expect(lineOf(Uint8Array.of(0, 1))).toBe('{"path":"a","base64":"AAE="}\n');
    const controls = Uint8Array.from({ length: 100_000 }, (_, i) => (i === 0 ? 0x20 : 1));
    expect(lineOf(controls).length).toBeLessThan(controls.length * 1.4);
  });

  test('allows an unfinished export to resume after its last complete line', () => {
    const [first, second] = generateRandomNodeRecords(createSeededRandom(5), 2) as [NodeRecord, NodeRecord];
    const completeLines = encodeUtf8(formatExportHeaderLine(SAMPLE_EXPORT_HEADER) + formatExportNodeLine(first));
    const reader = new ExportReader(tools);
    reader.push(completeLines);
    reader.push(encodeUtf8(formatExportNodeLine(second).slice(0, -3)));
    expect([reader.takenBytes, reader.last, reader.nodes, reader.isComplete]).toStrictEqual([
      completeLines.length,
      '',
      1,
      false,
    ]);
  });
});

describe('an export that another program has saved again', () => {
  const records = generateRandomNodeRecords(createSeededRandom(21), 30);
  const { text, trailer } = buildExportText(records);
  const utf16 = (text: string, littleEndian: boolean): Uint8Array => {
    const bytes = new Uint8Array(2 * text.length);
    const view = new DataView(bytes.buffer);
    for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), littleEndian);
    return bytes;
  };

  test.each([
    ['with a byte order mark', encodeUtf8(`\ufeff${text}`)],
    ['with CR LF', encodeUtf8(text.replaceAll('\n', '\r\n'))],
    ['with CR', encodeUtf8(text.replaceAll('\n', '\r'))],
    ['with CR CR LF after two conversions', encodeUtf8(text.replaceAll('\n', '\r\r\n'))],
    ['without its last line end', encodeUtf8(text.trimEnd())],
    ['with empty lines behind it', encodeUtf8(`${text}\n  \n`)],
    ['UTF-16 as PowerShell has it', utf16(`\ufeff${text.replaceAll('\n', '\r\n')}`, true)],
    ['UTF-16, the other end first', utf16(`\ufeff${text}`, false)],
  ])('is read unchanged: %s', async (_what, bytes) => {
    for (const chunkBytes of [bytes.length, 1, 7]) {
      expect(await readAll(bytes, chunkBytes)).toStrictEqual(records);
      expect(await validateExport(createInMemoryExportInput(bytes, chunkBytes), tools)).toStrictEqual({
        header: SAMPLE_EXPORT_HEADER,
        trailer,
      });
    }
  });
});

describe('a deliberately edited export', () => {
  const nodes = [createNodeRecord('', { data: encodeUtf8('one') }), createNodeRecord('a', { data: encodeUtf8('two') })];
  const { text } = buildExportText(nodes);
  const edited = (text: string): Promise<{ readonly trailer: { readonly nodes: number } }> =>
    validateExport({ ...createInMemoryExportInput(encodeUtf8(text)), edited: true }, tools);
  const lines = text.trimEnd().split('\n');

  test.each([
    ['a value', text.replace('"one"', '"another host"'), 2],
    [
      'a node more, and a blank line',
      [lines[0], lines[1], lines[2], '', '{"path":"b","text":"new"}', lines[3], ''].join('\n'),
      3,
    ],
    ["by Python's json, which adds spaces", text.replaceAll('":', '": '), 2],
    [
      'by jq -S, and without a last line end',
      text.replace('"end":true,"nodes":2', '"nodes":2,"end":true').trimEnd(),
      2,
    ],
    ['a node less', [lines[0], lines[1], lines[3], ''].join('\n'), 1],
  ])('is rejected with a hint, and accepted when edits are allowed: %s', async (_what, changed, count) => {
    await expect(check(changed)).rejects.toMatchObject({ code: 'BadExport', reason: { key: 'reason.editedExport' } });
    expect((await edited(changed)).trailer.nodes).toBe(count);
  });

  test.each([
    [
      'cut off between two lines',
      `${lines.slice(0, 3).join('\n')}\n`,
      /truncated.*add \{"end":true\} as the last line/,
    ],
    ['cut off within a line', text.slice(0, text.indexOf('"two"')), /the file is truncated/],
    ['no JSON any more', text.replace('"text":"one"', '"text":"one'), /line 2: expected a JSON object/],
    [
      'a node whose parent went',
      [lines[0], lines[1], '{"path":"c/d","text":""}', lines[3], ''].join('\n'),
      /the parent of znode \S+ is missing/,
    ],
  ])('is still rejected if it is damaged: %s', async (_what, changed, message) => {
    await expect(edited(changed)).rejects.toMatchObject({
      code: 'BadExport',
      message: expect.stringMatching(message),
      reason: null,
    });
  });

  test('is rejected if it was saved in a code page, which would corrupt its characters', async () => {
    const bytes = Buffer.from(text.replace('"two"', '"zo\u00eb"'), 'latin1');
    await expect(validateExport({ ...createInMemoryExportInput(bytes), edited: true }, tools)).rejects.toStrictEqual(
      badExportAt(3, /the text is not valid UTF-8/),
    );
  });

  test('is rejected with a specific message if jq pretty-printed it', async () => {
    const prettyPrinted = lines.map((line) => JSON.stringify(JSON.parse(line), null, 2)).join('\n');
    await expect(
      validateExportFile(createInMemoryExportInput(encodeUtf8(prettyPrinted)), tools, () => undefined),
    ).rejects.toStrictEqual(badExportAt(1, /the export is pretty-printed/));
  });

  describe('with renamed znodes', () => {
    const hosts = buildExportText(
      ['', 'db1', 'db1/port', 'db2', 'db2/port'].map((path) => createNodeRecord(path)),
    ).text.replaceAll('db1', 'pg1');
    const open = (changed: string, edited = true) =>
      validateExportFile({ ...createInMemoryExportInput(encodeUtf8(changed), 50), edited }, tools, () => undefined);

    test('is rejected with a hint, and sorted when edits are allowed', async () => {
      await expect(open(hosts, false)).rejects.toMatchObject({
        message: 'line 5: znode /db2 is out of order',
        reason: { key: 'reason.editedExport' },
      });
      const file = await open(hosts);
      const paths: string[] = [];
      for await (const batch of file.records()) paths.push(...batch.map(({ path }) => path));
      expect(paths).toEqual(['', 'db2', 'db2/port', 'pg1', 'pg1/port']);
      expect(file).toMatchObject({ nodes: 5, metadata: { format: 'zooscope', root: SAMPLE_EXPORT_HEADER.root } });
    });

    test.each([
      ['a node twice', hosts.replace('db2/port', 'pg1'), 6, /znode \/pg1 appears twice/],
      ['a missing parent', hosts.replace('db2/port', 'db3/port'), 0, /znode \/db3 is missing/],
      ['cut off', hosts.slice(0, hosts.indexOf('{"end"')), 7, /the file is truncated/],
    ])('is still checked for damage after the edit: %s', async (_what, changed, line, message) => {
      await expect(open(changed)).rejects.toStrictEqual(badExportAt(line, message));
    });
  });
});

test('a manually written export needs no counts in its trailer', async () => {
  const text = `${formatExportHeaderLine(SAMPLE_EXPORT_HEADER)}{"path":"","text":"x"}\n{"end":true}`;
  expect(
    (await validateExport({ ...createInMemoryExportInput(encodeUtf8(text)), edited: true }, tools)).trailer.nodes,
  ).toBe(1);
});

describe('a damaged export is rejected', () => {
  const records = generateRandomNodeRecords(createSeededRandom(7), 12);
  const { text } = buildExportText(records);
  const bytes = encodeUtf8(text);

  const step = pickValueForRegularOrSoakRun({ regular: 5, soak: 1 });

  test('when it is truncated at any byte', async () => {
    // The loop stops before the last byte. A file without its final line ending is still valid, because editors may
    // remove that ending.
    for (let length = 0; length < bytes.length - 1; length += step) {
      const truncated = bytes.slice(0, length);
      const lines = truncated.filter((byte) => byte === 0x0a).length;
      const expected =
        length === 0 ? badExportAt(0, /the export file is empty/) : badExportAt(lines + 1, /the file is truncated/);
      await expect(check(truncated), `at ${length}`).rejects.toStrictEqual(expected);
    }
  });

  test('when any byte is changed', async () => {
    const random = createSeededRandom(11);
    for (let at = 0; at < bytes.length; at += step) {
      const edited = bytes.slice();
      const mask = 1 + (random.uint32() % 255);
      edited[at] = (edited[at] as number) ^ mask;
      await expect(check(edited), `byte ${at}, ${mask}`).rejects.toMatchObject({ code: 'BadExport' });
    }
  });

  test('when any line is removed, duplicated or swapped with the next', async () => {
    const lines = text.trimEnd().split('\n');
    const join = (selectedLines: readonly string[]): string => selectedLines.map((line) => `${line}\n`).join('');
    for (let at = 0; at < lines.length; at++) {
      const line = lines[at] as string;
      await expect(check(join(lines.toSpliced(at, 1)))).rejects.toMatchObject({ code: 'BadExport' });
      await expect(check(join(lines.toSpliced(at, 0, line)))).rejects.toMatchObject({ code: 'BadExport' });
      if (at + 1 < lines.length)
        await expect(check(join(lines.toSpliced(at, 2, lines[at + 1] as string, line)))).rejects.toMatchObject({
          code: 'BadExport',
        });
    }
  });

  test('when a value or the trailer is edited', async () => {
    const { text: two } = buildExportText([
      createNodeRecord('', { data: encodeUtf8('one') }),
      createNodeRecord('a', { data: encodeUtf8('two') }),
    ]);
    await expect(check(two.replace('"one"', '"eno"'))).rejects.toStrictEqual(
      badExportAt(4, /the file was modified after the export: the checksum does not match/),
    );
    await expect(check(two.replace('"one"', '"four"'))).rejects.toStrictEqual(
      badExportAt(4, /the file was modified after the export: "bytes" is 6 in the trailer, but the actual count is 7/),
    );
    await expect(check(two.replace('"nodes":2', '"nodes":3'))).rejects.toStrictEqual(
      badExportAt(4, /the file was modified after the export: "nodes" is 3 in the trailer/),
    );
    await expect(check(two.replace('"vanished":2', '"vanished":1'))).rejects.toStrictEqual(
      badExportAt(4, /the file was modified after the export: the checksum/),
    );
    await expect(check(two.replace(/"\}\n$/, '","more":1}\n'))).rejects.toStrictEqual(
      badExportAt(4, /the file was modified after the export: the trailer does not end with the checksum/),
    );
    await expect(check(`${two}x\n`)).rejects.toStrictEqual(badExportAt(5, /unexpected content after the trailer/));
  });

  test.each([
    [
      'a newer version',
      [formatExportHeaderLine({ ...SAMPLE_EXPORT_HEADER, version: 2 })],
      1,
      /the file has format version 2, but this release supports only versions up to 1\. Upgrade/,
    ],
    [
      'another thing',
      ['{"format":"other"}\n'],
      1,
      /unrecognised file format: the file does not start with an export header/,
    ],
    ['no JSON', ['nonsense\n'], 1, /expected a JSON object/],
    [
      'a root that is no path',
      [formatExportHeaderLine({ ...SAMPLE_EXPORT_HEADER, root: '/a//b' })],
      1,
      /root: a path must not contain an empty name/,
    ],
    [
      'no root node',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"a","data":null}\n'],
      2,
      /the first znode must be the root of the export/,
    ],
    [
      'out of order',
      [
        formatExportHeaderLine(SAMPLE_EXPORT_HEADER),
        ...['', 'b', 'a'].map((path) => `{"path":"${path}","data":null}\n`),
      ],
      4,
      /znode \/a is out of order/,
    ],
    [
      'the same node twice',
      [
        formatExportHeaderLine(SAMPLE_EXPORT_HEADER),
        ...['', 'b', 'b'].map((path) => `{"path":"${path}","data":null}\n`),
      ],
      4,
      /znode \/b appears twice/,
    ],
    [
      'a missing parent',
      [
        formatExportHeaderLine(SAMPLE_EXPORT_HEADER),
        ...['', 'b', 'c/d'].map((path) => `{"path":"${path}","data":null}\n`),
      ],
      4,
      /the parent of znode \/c\/d is missing/,
    ],
    [
      'a path with an empty name',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"a//b","data":null}\n'],
      2,
      /path: a path must not contain an empty name/,
    ],
    [
      'no data',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":""}\n'],
      2,
      /a znode must have exactly one of the fields "data", "text" and "base64"/,
    ],
    [
      'two kinds of data',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","text":"a","base64":""}\n'],
      2,
      /a znode must have exactly one of the fields "data", "text" and "base64"/,
    ],
    [
      'broken base64',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","base64":"AAE"}\n'],
      2,
      /"base64" is not valid base64/,
    ],
    [
      'loose base64',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","base64":"AA\\nE="}\n'],
      2,
      /"base64" is not valid base64/,
    ],
    [
      'an unknown kind',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","data":null,"kind":"sequential"}\n'],
      2,
      /unknown znode kind "sequential"/,
    ],
    [
      'a TTL node without its time',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","data":null,"kind":"ttl"}\n'],
      2,
      /"ttlMs" must be a non-negative integer/,
    ],
    [
      'a broken ACL',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","data":null,"acl":["world:anyone:x"]}\n'],
      2,
      /invalid ACL entry world:anyone:x/,
    ],
    [
      'a broken stat',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","data":null,"stat":[1]}\n'],
      2,
      /"stat" must be an array of 10 values/,
    ],
    [
      'a mark that is none',
      [formatExportHeaderLine(SAMPLE_EXPORT_HEADER), '{"path":"","data":null,"changed":1}\n'],
      2,
      /"changed" must be true or false/,
    ],
  ] as const)('with the line number for %s', async (_what, lines, line, reason) => {
    await expect(check(lines.join(''))).rejects.toStrictEqual(badExportAt(line, reason));
  });

  test('when a line exceeds the length limit', async () => {
    const endless = createInMemoryExportInput(new Uint8Array(80 * 1024 * 1024).fill(0x20), 1024 * 1024);
    await expect(validateExport(endless, tools)).rejects.toStrictEqual(
      badExportAt(1, /the line exceeds the limit of 67108864 bytes/),
    );
  });

  test('by checkFile, which then returns no records', async () => {
    const edited = encodeUtf8(buildExportText(records).text.replace('"vanished":2', '"vanished":3'));
    await expect(validateExportFile(createInMemoryExportInput(edited), tools, () => undefined)).rejects.toMatchObject({
      code: 'BadExport',
    });
  });
});

test('checkFile reports progress, and its result yields the same znodes on every read', async () => {
  const records = generateRandomNodeRecords(createSeededRandom(3), 50);
  const { text, trailer } = buildExportText(records);
  let reportedNodes = 0;
  const file = await validateExportFile(
    createInMemoryExportInput(encodeUtf8(text), 100),
    tools,
    (nodes) => (reportedNodes = nodes),
  );
  expect(reportedNodes).toBe(50);
  expect(file).toMatchObject({
    nodes: 50,
    bytes: trailer.bytes,
    metadata: {
      format: 'zooscope',
      source: SAMPLE_EXPORT_HEADER.source,
      root: '/app',
      atMs: SAMPLE_EXPORT_HEADER.atMs,
      zxid: SAMPLE_EXPORT_HEADER.zxid,
      kinds: false,
      acls: true,
    },
  });
  for (let run = 0; run < 2; run++) {
    const nodes: NodeRecord[] = [];
    for await (const batch of file.records()) nodes.push(...batch);
    expect(nodes).toStrictEqual(records);
  }
});

test('checkFile stops when its progress callback throws', async () => {
  const { text } = buildExportText(generateRandomNodeRecords(createSeededRandom(3), 50));
  const stop = createBadExportError(0, 'enough');
  await expect(
    validateExportFile(createInMemoryExportInput(encodeUtf8(text), 100), tools, () => {
      throw stop;
    }),
  ).rejects.toBe(stop);
});
