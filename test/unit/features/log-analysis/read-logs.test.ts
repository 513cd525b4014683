/** Tests how logs are read: layouts, prefixes, encodings, containers and limits. A recorder replaces the rules. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { afterAll, describe, expect, it } from 'vitest';
import { createSeededRandom, randomIntBelow, type Random } from '#core/base/random.ts';
import { CancelledError } from '#core/model/errors.ts';
import { zstdCodec } from '#core/values/compression/zstd/frame.ts';
import { formatDiagnosis } from '#features/log-analysis/cli/format-diagnosis.ts';
import { createLogAnalysis } from '#features/log-analysis/core/analysis.ts';
import type { LogRecord } from '#features/log-analysis/core/log-record.ts';
import type { LogSource } from '#features/log-analysis/core/log-source.ts';
import { PhraseSearch } from '#features/log-analysis/core/parse/phrase-search.ts';
import { SEARCH_TERMS } from '#features/log-analysis/core/parse/vocabulary.ts';
import { FIRST_NOISE_INDEX } from '#features/log-analysis/core/patterns.ts';
import { getDiagnosisStatus, toDiagnosisJson } from '#features/log-analysis/core/summary.ts';
import { analyseLogs } from '#features/log-analysis/node/analyse-logs.ts';
import { LineSplitter, PIECE_BYTES } from '#features/log-analysis/node/line-blocks.ts';
import { readLogLines } from '#features/log-analysis/node/read-log-lines.ts';
import { createZip, MESSAGE, PREFIXED_LOGS, RECORD, SAMPLE_LAYOUTS, TIME, TRACE } from './log-samples.ts';

const folder = mkdtempSync(join(tmpdir(), 'zooscope-logs-'));
afterAll(() => rmSync(folder, { recursive: true }));

const toStream = (content: string | Uint8Array, name = 'log'): LogSource => ({
  kind: 'stream',
  name,
  chunks: Readable.from([Buffer.from(content)]),
});

async function read(...sources: (LogSource | string | Uint8Array)[]) {
  const records: (LogRecord & { input: string; prefix: string | null })[] = [];
  const result = await analyseLogs(
    sources.map((source) => (typeof source === 'object' && 'kind' in source ? source : toStream(source))),
    {},
    {
      openSink: (input, prefix) => ({
        fold: (phrase) => phrase >= FIRST_NOISE_INDEX,
        add: (record) => records.push({ ...record, input, prefix }),
        foldProblem: () => true,
        addProblem: () => undefined,
      }),
      finish: (inputs) => createLogAnalysis().finish(inputs),
    },
  );
  return { ...result, records, keys: result.problems.map(({ message }) => message.key.replace('logInput.', '')) };
}

function createTar(members: Record<string, string | Buffer>): Promise<Buffer> {
  const archive = pack();
  for (const [name, content] of Object.entries(members)) archive.entry({ name }, content);
  archive.finalize();
  return buffer(archive as AsyncIterable<Buffer>);
}

const createNoise = (count: number): string =>
  Array.from({ length: count }, (_, index) => RECORD.replace(MESSAGE, `Processing ruok command from /${index}\n`)).join(
    '',
  );
const pick = <T>(random: Random, items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
const LOG = `${RECORD}\n${TRACE}\n`;
/** Supplies the date for layouts that lack it. */
const DATED: LogSource = { kind: 'text', name: 'dated', text: '2024-11-14 00:00:00 unrelated' };

describe('layouts', () => {
  it.each(SAMPLE_LAYOUTS)('splits a line in the %s layout: %s', async (layout, line, time) => {
    const { records, inputs } = await read(DATED, line.replace('MESSAGE', MESSAGE));
    expect(records).toMatchObject([{ message: MESSAGE, level: 'WARN', time }]);
    expect(inputs[1]).toMatchObject({ lines: 1, unrecognizedLines: 0, layouts: [layout] });
  });

  it.each(PREFIXED_LOGS)('removes the prefix of %s', async (_, prefix, addPrefix) => {
    const { records, unrecognizedLines } = await read(
      `${LOG.trimEnd().split('\n').map(addPrefix).join('\n')}\n`.repeat(2),
    );
    const record = { prefix, time: TIME, message: MESSAGE, trace: TRACE };
    expect(records).toMatchObject([{ ...record, line: 1 }, record]);
    expect(unrecognizedLines).toBe(0);
  });

  it.each([
    ['prod zk-0 zookeeper ', 'zk-0'],
    ['10.0.0.7: ', '10.0.0.7'],
    ['Nov 14, 2024 @ 08:13:53.325\t', null],
    ['zk1 token=abc ', 'zk1'],
    ['[main] ', null],
  ])('takes from the unknown prefix %j the source %j', async (text, prefix) => {
    const { records } = await read(`${text}${LOG}`.repeat(3));
    expect(records[2]).toMatchObject({ prefix, time: TIME, message: MESSAGE, trace: TRACE });
  });

  it('recognises a known message in an unknown layout, and counts the other lines', async () => {
    const { records, inputs } = await read(
      `Please help:\n<4>|zk|14 Nov 2024 08:13:53,325|${MESSAGE}\nThanks\n${MESSAGE}`,
    );
    expect(records.map(({ line, time }) => [line, time])).toEqual([
      [2, TIME],
      [4, null],
    ]);
    expect(inputs[0]).toMatchObject({ lines: 4, unrecognizedLines: 2 });
  });

  it('numbers decoded records by the lines of the file, and reads a CSV row that was cut off', async () => {
    const json = JSON.stringify({ message: LOG });
    expect((await read(`${LOG}${json}\n${json}\n${LOG}`)).records.map(({ line }) => line)).toEqual([1, 5, 6, 7]);
    const { records, inputs } = await read(`Time;Message\n1;"${LOG}"\n2;"${LOG}`);
    expect(records).toMatchObject([
      { line: 2, trace: TRACE },
      { line: 7, trace: TRACE },
    ]);
    expect(inputs[0]?.layouts).toEqual(['csv+apache']);
  });

  it('reverses an export that is sorted newest first, across blocks, and keeps its line numbers', async () => {
    const lines = LOG.repeat(300).trimEnd().split('\n');
    const entries = lines.map((message, index) => JSON.stringify({ time: 1.7e12 + index, message }));
    const { records } = await read(entries.reverse().join('\n'));
    expect(records[0]).toMatchObject({ line: lines.length, trace: TRACE });
    expect(records.at(-1)).toMatchObject({ line: lines.length / 300, trace: TRACE });
  });

  it.each([
    [[3, 2, 1], 1],
    [[4, 3, 2, 1], 4],
  ])('reads a journal with the seconds %j from line %i', async (seconds, line) => {
    const lines = seconds.map((second) => `Nov 14 08:13:0${second} zk1 java[7]: [main] INFO QuorumPeer - LOOKING\n`);
    expect((await read(lines.join(''))).records[0]).toMatchObject({ line });
  });

  it('does not reverse a plain log that quotes objects with descending times', async () => {
    const objects = [3, 2, 1].map((index) => `${JSON.stringify({ time: 1.7e12 + index, message: 'a' })}\n`);
    expect((await read(LOG + objects.join('') + LOG)).records.map(({ line }) => line)).toEqual([1, 8]);
  });

  it('keeps the stack traces of interleaved servers apart', async () => {
    const { records } = await read(
      `a | ${RECORD}\nb | ${RECORD}\na | java.io.IOException: a\nb | java.io.IOException: b`,
    );
    expect(records.map(({ prefix, trace }) => [prefix, trace])).toEqual([
      ['a', 'java.io.IOException: a'],
      ['b', 'java.io.IOException: b'],
    ]);
  });

  it("converts the time in a prefix to the zone of the server's own timestamps", async () => {
    const lines = [
      `00:13:53.325000000Z ${RECORD}`,
      '00:13:54.325000000Z Terminating due to java.lang.OutOfMemoryError',
    ];
    const { records } = await read(lines.map((line) => `2024-11-14T${line}\n`).join(''));
    expect(records.map(({ time }) => time)).toEqual([TIME, TIME + 1_000]);
  });

  it('advances a time without a date past midnight, and reports the assumption', async () => {
    const log = ['23:59:59.000', '00:00:01.000'].map((time) => `${time} [main] WARN o.a.z.s.X - ${MESSAGE}\n`).join('');
    const { records, keys } = await read(DATED, log);
    expect(records.map(({ time }) => time)).toEqual([
      Date.UTC(2024, 10, 14, 23, 59, 59),
      Date.UTC(2024, 10, 15, 0, 0, 1),
    ]);
    expect(keys).toEqual(['assumedDate']);
  });

  it('takes a missing date from the timestamp of another log, and not from a message', async () => {
    const undated = [
      '04:29:09.338 [main] INFO org.eclipse.jetty.server.Server - jetty-9.4.58; built: 2025-08-14T02:28:49.637Z',
      `04:29:10.000 [main] WARN org.apache.zookeeper.server.quorum.Learner - ${MESSAGE}`,
    ];
    const { records } = await read(
      { kind: 'text', name: 'undated', text: undated.join('\n') },
      { kind: 'text', name: 'dated', text: `2026-03-05 04:00:00,000 [myid:1] - WARN  [main:Learner@1] - ${MESSAGE}` },
    );
    const record = records.find(({ input, message }) => input === 'undated' && message === MESSAGE);
    expect(record?.time).toBe(Date.parse('2026-03-05T04:29:10Z'));
  });

  it('decodes only the first records, the last record and those that the rules need', async () => {
    const { records, unrecognizedLines } = await read(createNoise(1_000) + LOG + createNoise(10));
    expect(records.slice(19).map(({ line }) => line)).toEqual([20, 1_001, 1_014]);
    expect(unrecognizedLines).toBe(0);
  });

  it('keeps the cause of a very long stack trace', async () => {
    const { records } = await read(`${LOG}${'\tat a.B.c(B.java:1)\n'.repeat(5_000)}Caused by: java.io.EOFException`);
    expect(records[0]?.trace).toMatch(/^[^]{500,8000}Caused by: java.io.EOFException$/);
  });
});

describe('recognition', () => {
  const OUT_OF_MEMORY = 'java.lang.OutOfMemoryError: Java heap space\n';
  const PAUSE = 'Detected pause in JVM or host machine (eg GC): pause of approximately 15234ms\n';
  const OTHER_APP = '2024-11-14 08:13:53,325 [main] ERROR com.example.shop.Cart - ';

  it.each([
    ['an empty file', ''],
    ['an nginx log', '2024/11/14 08:13:53 [crit] 7#7: write() failed (28: No space left on device)\n'],
    ['prose', 'We use org.apache.zookeeper and its QuorumPeer.\nIt once said No space left on device.\n'],
    ['a pause of Hadoop', `${OTHER_APP.replace('shop.Cart', 'hadoop.JvmPauseMonitor')}${PAUSE}`],
    ['another Java application', `${OTHER_APP}Failed\n${OUT_OF_MEMORY}${OTHER_APP}Too many connections from /a\n`],
    ["another application's exception", `${OUT_OF_MEMORY}\tat com.example.Cart.add(Cart.java:1)\n`],
  ])('recognises nothing in %s', async (_, text) => {
    expect(getDiagnosisStatus(await analyseLogs([toStream(text)]))).toBe('unrecognized');
  });

  it('recognises a bare JVM error, and one that precedes the first line of ZooKeeper', async () => {
    expect((await read(OUT_OF_MEMORY)).records).toHaveLength(1);
    expect((await read(`${OTHER_APP}${OUT_OF_MEMORY}${LOG}`)).records.map(({ line }) => line)).toEqual([1, 2]);
  });

  it.each(['', 'WARN ', '2024-11-14 08:13:53,325 WARN '])('names a pasted pause that follows %j', async (start) => {
    expect(toDiagnosisJson(await analyseLogs([toStream(start + PAUSE)]))).toMatchObject({ cause: 'server-pause' });
  });

  it('has no phrase that is short enough to slow down the search', () => {
    expect(SEARCH_TERMS.filter(({ text }) => text.length < 9)).toEqual([]);
  });

  it('finds no incident in a healthy line that no rule knows', async () => {
    const result = await analyseLogs([
      toStream(RECORD.replace('WARN', 'INFO').replace(MESSAGE, 'minSessionTimeout set to 4000')),
    ]);
    expect(getDiagnosisStatus(result)).toBe('no-incident');
  });

  it('masks a secret that the end of a quoted line cuts through', async () => {
    const line = `Too many connections from /10.0.0.7 - max is 60 ${'x'.repeat(325)} acl=bob:D/InIHSb7yEEbrWz8b9l71RjZJU=\n`;
    const json = JSON.stringify(await analyseLogs([toStream(line)]));
    expect(json).toContain('acl=bob:[REDACTED]');
    expect(json).not.toContain('D/InI');
  });

  it('ignores a duration that no date can hold', async () => {
    const result = await analyseLogs([toStream(RECORD.replace(MESSAGE, PAUSE.replace('15234', '9'.repeat(19))))]);
    expect(formatDiagnosis(result)).toMatch(/^Result: Errors with an unknown cause/);
  });

  it('leads with the cause and its location, and masks secrets', async () => {
    const line = RECORD.replace(MESSAGE, 'Too many connections from /10.0.0.7 - max is 60 password=hunter2\n');
    const result = await analyseLogs([toStream(line.repeat(30), 'zk1.log')]);
    expect(formatDiagnosis(result)).toMatch(
      /^Most likely cause: .*\nConfidence: [^]*Evidence\n {2}zk1\.log:1 [^]*Next steps/,
    );
    expect(toDiagnosisJson(result)).toMatchObject({ status: 'incident', incidents: [{ title: expect.any(String) }] });
    expect(JSON.stringify(result)).not.toContain('hunter2');
  });
});

describe('inputs', () => {
  const TEXT = `${RECORD} 磁盘\n${TRACE}\n`;
  const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

  it.each<[string, () => string | Uint8Array | Promise<Uint8Array>]>([
    ['a byte order mark', () => `\ufeff${TEXT}`],
    ['UTF-16LE', () => utf16(`\ufeff${TEXT}`)],
    ['UTF-16BE', () => utf16(`\ufeff${TEXT}`).swap16()],
    ['GBK', () => Buffer.from(TEXT.replace('磁盘', '\xb4\xc5\xc5\xcc'), 'latin1')],
    ['CRLF', () => TEXT.replaceAll('\n', '\r\n')],
    ['CR', () => TEXT.replaceAll('\n', '\r')],
    ['leading NUL bytes', () => '\0'.repeat(3 * PIECE_BYTES) + TEXT],
    ['concatenated gzip', () => Buffer.concat([gzipSync(TEXT.slice(0, 50)), gzipSync(TEXT.slice(50))])],
    ['gzip with trailing zeros', () => Buffer.concat([gzipSync(TEXT), Buffer.alloc(50_000)])],
    ['zstd', () => zstdCodec.wrap?.(Buffer.from(TEXT)) ?? ''],
    ['gzip in tar.gz', async () => gzipSync(await createTar({ 'a.jar': LOG, 'zk.log.gz': gzipSync(TEXT) }))],
    ['gzip in zip in tar', () => createTar({ 'logs.zip': createZip('/var/log/zk.log.gz', gzipSync(TEXT)) })],
  ])('reads %s', async (_, create) => {
    const { records, keys, lines } = await read(await create());
    expect(records).toMatchObject([{ line: 1, time: TIME, message: `${MESSAGE} 磁盘`, trace: TRACE }]);
    expect({ keys, lines }).toEqual({ keys: [], lines: 4 });
  });

  it('reads truncated files up to the damage, and reports each once', async () => {
    const tar = await createTar({ 'zk.log': LOG + createNoise(200) });
    for (const bytes of [gzipSync(LOG + createNoise(200)), tar, gzipSync(tar)]) {
      const { records, keys } = await read(bytes.subarray(0, Math.floor(bytes.length * 0.7)));
      expect(records[0]).toMatchObject({ message: MESSAGE, trace: TRACE });
      expect(keys).toEqual(['damaged']);
    }
  });

  it.each([
    ['unsupportedCompression', Buffer.from('\xfd7zXZ\0\0', 'latin1')],
    ['unsupportedCompression', Buffer.from('BZh91AY&SY')],
    ['converted', Buffer.from(LOG, 'utf16le')],
    ['converted', Buffer.from(LOG, 'utf16le').swap16()],
    ['dataFile', Buffer.from(`ZKLG\0\0\0\x02${MESSAGE}`)],
    ['binary', Buffer.from(`\x7fELF\x02\x01\x01\x03\x04${MESSAGE}`)],
    ['nestedTooDeeply', Array.from({ length: 7 }).reduce<Buffer>((inner) => gzipSync(inner), Buffer.from(LOG))],
  ])('skips an input with the message %s', async (key, bytes) => {
    expect(await read(bytes)).toMatchObject({ keys: [key], records: [] });
  });

  it('reads a file once, however it is reached or compressed', async () => {
    mkdirSync(join(folder, 'zk1'));
    writeFileSync(join(folder, 'zk1', 'zk.log'), LOG);
    writeFileSync(join(folder, 'zk1', 'zk.zip'), createZip('zk.log', Buffer.from(LOG)));
    const { records, keys } = await read(
      { kind: 'path', path: folder },
      { kind: 'path', path: `${folder}/zk1/./zk.log` },
    );
    expect(records).toMatchObject([{ input: join(folder, 'zk1', 'zk.log') }]);
    expect(keys).toEqual(['duplicate']);
  });

  it('reads a file that needs reused buffers like the same text in a pipe', async () => {
    const text = `${createNoise(40)}${LOG}`.repeat(700);
    const path = join(folder, 'large.log');
    writeFileSync(path, text);
    const summarise = async (source: LogSource) => {
      const { lines, unrecognizedLines, records } = await read(source);
      return { lines, unrecognizedLines, records: records.map((each) => `${each.line} ${each.message} ${each.trace}`) };
    };
    const expected = await summarise(toStream(text));
    expect(text.length).toBeGreaterThan(4 * 2 ** 20);
    expect(new Set(expected.records.slice(20).map((each) => each.replace(/^\d+/, ''))).size).toBe(1);
    expect(await summarise({ kind: 'path', path })).toEqual(expected);
  });

  it('reads the new lines of a later copy of a log', async () => {
    const earlier = LOG + createNoise(1_000);
    const { records, keys } = await read(earlier, earlier + LOG);
    expect(records.filter(({ message }) => message === MESSAGE)).toMatchObject([
      { input: 'log', line: 1 },
      { input: 'log (2)', line: 1_005 },
    ]);
    expect(keys).toEqual(['overlap']);
  });

  it('rejects a missing file, and stops an endless input when it is cancelled', async () => {
    await expect(read({ kind: 'path', path: join(folder, 'missing') })).rejects.toThrow(/missing: no such file/);
    const abort = new AbortController();
    const chunks = new Readable({ read: () => void chunks.push(createNoise(50)) });
    const options = { signal: abort.signal, onProgress: () => abort.abort() };
    await expect(analyseLogs([{ kind: 'stream', name: 'endless', chunks }], options)).rejects.toThrow(CancelledError);
  });

  it('lists the lines as written, each with the time of its record', async () => {
    const lines = [];
    for await (const batch of readLogLines([toStream('other', 'a'), toStream(LOG, 'b')], { inputs: ['b'] }))
      lines.push(...batch.lines);
    expect(lines.map(({ text, time }) => [text, time])).toEqual(
      LOG.trimEnd()
        .split('\n')
        .map((text) => [text, TIME]),
    );
  });
});

describe.each([1, 2, 3])('properties with seed %i', (seed) => {
  it('finds exactly the occurrences that a naive search finds', () => {
    const random = createSeededRandom(seed);
    const createWord = (length: number): string => Array.from({ length }, () => pick(random, ['a', 'b'])).join('');
    const phrases = Array.from({ length: 30 }, () => createWord(5 + seed + randomIntBelow(random, 6)));
    const search = new PhraseSearch(phrases, Buffer.from(createWord(200)));
    for (let length = 0; length < 100; length++) {
      const text = createWord(length);
      const expected = phrases.flatMap((phrase, index) =>
        [...text.matchAll(new RegExp(`(?=${phrase})`, 'g'))].map(() => index),
      );
      const hits: number[] = [];
      search.findAll(Buffer.from(text), hits);
      const found = hits.filter((_, at) => at % 2 === 1);
      expect(found.sort((a, b) => a - b)).toEqual(expected);
    }
  });

  it('splits the same lines wherever the pieces end, and cuts off long lines', () => {
    const random = createSeededRandom(seed);
    const lines = Array.from({ length: 300 }, (_, index) => `${index}`.padEnd(index % 100 === 7 ? 150_000 : 9, 'x'));
    const bytes = Buffer.from(lines.map((line) => line + pick(random, ['\n', '\r\n', '\r', '\n\0\0'])).join(''));
    const splitter = new LineSplitter();
    let text = '';
    for (let at = 0; at < bytes.length;) {
      const size =
        1 +
        randomIntBelow(random, bytes[at + 20] === 0x78 && bytes[at + 30] === 0x78 && at % 9 === 0 ? PIECE_BYTES : 30);
      text += splitter.push(bytes.subarray(at, (at += size))).text;
    }
    expect((text + splitter.end().text).split(/\r?\n/)).toEqual([
      ...lines.map((line) => line.slice(0, PIECE_BYTES)),
      '',
    ]);
  });

  it('finds every intact message among damaged lines, on the right line', async () => {
    const random = createSeededRandom(seed);
    const samples = [
      ...SAMPLE_LAYOUTS.map(([, line]) => line),
      ...PREFIXED_LOGS.flatMap(([, , addPrefix]) => TRACE.split('\n').map(addPrefix)),
    ];
    const cut = (line: string): string =>
      line.slice(randomIntBelow(random, 2) * randomIntBelow(random, 40), randomIntBelow(random, 200));
    const lines = Array.from({ length: 600 }, (_, index) =>
      index % 7 === 0
        ? RECORD
        : cut(pick(random, samples)) + pick(random, ['', '\xff', '"', '[', '9']) + cut(pick(random, samples)),
    );
    const { records, inputs } = await read(Buffer.from(`${lines.join('\n')}\n`, 'latin1'));
    expect(records.filter(({ message }) => message === MESSAGE).map(({ line }) => lines[line - 1])).toEqual(
      lines.filter((line) => line === RECORD),
    );
    expect(inputs[0]?.lines).toBe(600);
    expect(records.every(({ time }) => time === null || Number.isFinite(time))).toBe(true);
  });

  it('reports a damaged archive instead of failing', async () => {
    const random = createSeededRandom(seed);
    const text = Buffer.from(LOG + createNoise(20));
    const archives = [
      gzipSync(text),
      await createTar({ a: text }),
      createZip('a', text),
      zstdCodec.wrap?.(text) ?? text,
    ];
    for (let round = 0; round < 16; round++) {
      const bytes = Buffer.from(archives[round % archives.length] ?? text);
      bytes[randomIntBelow(random, Math.min(bytes.length, 300))] = randomIntBelow(random, 256);
      const { lines, keys } = await read(bytes.subarray(0, bytes.length - pick(random, [0, 0, 9])));
      expect(lines + keys.length).toBeGreaterThan(0);
    }
  });
});
