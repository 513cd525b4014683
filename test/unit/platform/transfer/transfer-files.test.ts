import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { concatBytes } from '#core/base/bytes.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { validateExport } from '#test/unit/core/transfer/memory-export.ts';
import { createAppendOnlyLogFile } from '#platform/transfer/append-log.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFileExportOutput, getPartialExportPath } from '#platform/transfer/export-output.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { expectFileMode, posixTest, skipWithoutSymlinks } from '#test/support/platform.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zooscope-files-'));
  file = join(folder, 'deep', 'export.jsonl');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const readAll = async (chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array> => {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  return concatBytes(parts);
};
const createRandomBytes = (length: number): Uint8Array => Uint8Array.from(randomBytes(length));
const areBytesEqual = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

/** The compressions to test. zstd is included only if this Node version supports it. */
const compressions = ['none', 'gzip', 'zstd'] as const;

describe.each(compressions)('an export file with compression %s', (compression) => {
  const output = (overwrite = false) => createFileExportOutput({ file, compression, overwrite });
  const readDecompressed = async (path: string): Promise<Uint8Array> =>
    compression === 'gzip' ? gunzipSync(readFileSync(path)) : await readAll(createFileExportInput(path).chunks());

  test('can be read up to its last checkpoint if a crash cut off a later write', async () => {
    const saved = new TextEncoder().encode('saved\n');
    const out = output();
    await out.begin(0);
    await out.write(saved);
    await out.checkpoint();
    await out.write(createRandomBytes(100));
    await out.close();
    const partial = getPartialExportPath(file);
    truncateSync(partial, statSync(partial).size - 20);
    expect((await readAll(createFileExportInput(partial).chunks())).slice(0, saved.length)).toEqual(saved);
  });

  test('gets its final name only when it is complete', async () => {
    const chunks = [
      createRandomBytes(10),
      createRandomBytes(3_000_000),
      createRandomBytes(0),
      createRandomBytes(700_000),
      createRandomBytes(700_000),
    ];
    const out = output();
    expect(await readAll(out.readPartial())).toHaveLength(0);
    await out.begin(0);
    for (const part of chunks) await out.write(part);
    expect(existsSync(file)).toBe(false);
    await out.finish();
    await out.close();
    expect(existsSync(getPartialExportPath(file))).toBe(false);
    expectFileMode(file, 0o600);
    expect(areBytesEqual(await readDecompressed(file), concatBytes(chunks))).toBe(true);
    expect(areBytesEqual(await readAll(createFileExportInput(file).chunks()), concatBytes(chunks))).toBe(true);
  });

  test('can resume at any checkpointed byte, even if the end of the file is damaged', { tags: 'slow' }, async () => {
    const random = createSeededRandom(1);
    const first = createRandomBytes(2_500_000);
    for (let round = 0; round < 6; round++) {
      const out = output(true);
      await out.begin(0);
      await out.write(first.subarray(0, 1_200_000));
      await out.write(first.subarray(1_200_000, 1_300_000));
      await out.checkpoint();
      await out.write(first.subarray(1_300_000));
      await out.checkpoint();
      // Simulate a crash: the last compressed block or line is cut off, or garbage follows it.
      if (round % 2 === 0) truncateSync(getPartialExportPath(file), statSync(getPartialExportPath(file)).size - 7);
      else appendFileSync(getPartialExportPath(file), createRandomBytes(50));
      await out.close();

      const resumed = output(true);
      const retained = await readAll(resumed.readPartial());
      expect(areBytesEqual(retained.subarray(0, 1_300_000), first.subarray(0, 1_300_000))).toBe(true);
      const bytes = round === 0 ? 1_300_000 : random.uint32() % 1_300_001;
      await resumed.begin(bytes);
      await resumed.write(Uint8Array.of(1, 2, 3));
      await resumed.finish();
      expect(
        areBytesEqual(await readDecompressed(file), concatBytes([first.subarray(0, bytes), Uint8Array.of(1, 2, 3)])),
      ).toBe(true);
    }
  });

  test('replaces an existing file only if overwrite is set', async () => {
    mkdirSync(join(folder, 'deep'));
    writeFileSync(file, 'mine');
    await expect(output().begin(0)).rejects.toMatchObject({ code: 'FileExists' });
    rmSync(file);
    const out = output();
    await out.begin(0);
    await out.write(createRandomBytes(5));
    writeFileSync(file, 'came meanwhile');
    await expect(out.finish()).rejects.toMatchObject({ code: 'FileExists', message: expect.stringContaining('.part') });
    expect(readFileSync(file, 'utf8')).toBe('came meanwhile');
    expect(existsSync(getPartialExportPath(file))).toBe(true);
    const overwriting = output(true);
    await overwriting.begin(0);
    await overwriting.write(createRandomBytes(5));
    await overwriting.finish();
    expect(await readDecompressed(file)).toHaveLength(5);
  });

  // On Windows, Node may not reuse the name of a deleted file that is still open, so the second export cannot start.
  posixTest('never mixes the content of two concurrent exports to the same path', async () => {
    const first = createRandomBytes(1_500_000);
    const second = createRandomBytes(1_200_000);
    const one = output(true);
    const two = output(true);
    await one.begin(0);
    await one.write(first);
    await two.begin(0);
    await two.write(second.subarray(0, 1_100_000));
    await expect(one.finish()).rejects.toMatchObject({
      code: 'FileFailed',
      message: expect.stringContaining('another export') as string,
    });
    await one.close();
    await two.write(second.subarray(1_100_000));
    await two.finish();
    await two.close();
    expect(areBytesEqual(await readDecompressed(file), second)).toBe(true);
  });

  test('fails with FileFailed if the path is invalid or there is no partial file to resume', async () => {
    writeFileSync(join(folder, 'plain'), '');
    const below = createFileExportOutput({ file: join(folder, 'plain', 'x'), compression, overwrite: false });
    await expect(below.begin(0)).rejects.toMatchObject({
      code: 'FileFailed',
      message: expect.stringContaining('part of the path is not a folder'),
    });
    await expect(output().begin(5)).rejects.toMatchObject({ code: 'FileFailed' });
  });

  test('keeps the partial file on close only if a checkpoint was made', async () => {
    const out = output();
    await out.begin(0);
    await out.write(createRandomBytes(100));
    await out.checkpoint();
    await out.close();
    await out.close();
    expect(await readAll(output().readPartial())).toHaveLength(100);
    expect(existsSync(file)).toBe(false);
    const refused = output();
    await refused.begin(0);
    await refused.write(createRandomBytes(100));
    await refused.close();
    expect(existsSync(getPartialExportPath(file))).toBe(false);
  });
});

describe('an export path that is a link, a pipe or a folder', () => {
  const write = async (name: string, overwrite = true): Promise<void> => {
    const out = createFileExportOutput({ file: join(folder, name), compression: 'none', overwrite });
    try {
      await out.begin(0);
      await out.write(Uint8Array.of(1));
      await out.finish();
    } finally {
      await out.close();
    }
  };

  test('keeps a symbolic link and writes its target, even if the target does not exist yet', async () => {
    skipWithoutSymlinks();
    mkdirSync(join(folder, 'disk'));
    writeFileSync(join(folder, 'disk', 'real'), 'old');
    symlinkSync('disk', join(folder, 'way'));
    symlinkSync('way/real', join(folder, 'link'));
    symlinkSync('way/../disk/later', join(folder, 'dangling'));
    await expect(write('link', false)).rejects.toMatchObject({ code: 'FileExists' });
    await write('link');
    await write('dangling', false);
    expect(readdirSync(join(folder, 'disk')).sort()).toStrictEqual(['later', 'real']);
    for (const name of ['disk/real', 'disk/later'])
      expect(readFileSync(join(folder, name))).toStrictEqual(Buffer.of(1));
    for (const name of ['link', 'dangling']) expect(lstatSync(join(folder, name)).isSymbolicLink()).toBe(true);
  });

  test('rejects a folder or a pipe and leaves it unchanged', async () => {
    mkdirSync(join(folder, 'folder'));
    await expect(write('folder')).rejects.toMatchObject({ code: 'FileFailed', reason: { key: 'reason.file.folder' } });
    if (process.platform === 'win32') return;
    execFileSync('mkfifo', [join(folder, 'pipe')]);
    const refusal = { code: 'FileFailed', reason: { key: 'reason.file.device' } };
    await expect(write('pipe')).rejects.toMatchObject(refusal);
    // Start more readers than Node.js has file system threads. If the readers blocked while waiting for a writer on the
    // FIFO, they would use up all threads and the test would hang.
    await Promise.all(
      Array.from({ length: 8 }, () =>
        expect(readAll(createFileExportInput(join(folder, 'pipe')).chunks())).rejects.toMatchObject(refusal),
      ),
    );
    expect(lstatSync(join(folder, 'pipe')).isFIFO()).toBe(true);
  });
});

describe('an export input', () => {
  test.each([
    ['one that is not there', 'none', /ENOENT/, 'FileFailed'],
    ['a folder', '.', /EISDIR/, 'FileFailed'],
  ])('fails with FileFailed for %s', async (_what, name, message, code) => {
    await expect(readAll(createFileExportInput(join(folder, name)).chunks())).rejects.toMatchObject({
      code,
      message: expect.stringMatching(message),
    });
  });

  test('detects gzip by its magic bytes, and rejects truncated or corrupt gzip', async () => {
    const text = Buffer.from('line\n'.repeat(100_000));
    const compressed = Buffer.concat([gzipSync(text.subarray(0, 1000)), gzipSync(text.subarray(1000))]);
    const path = join(folder, 'x');
    writeFileSync(path, compressed);
    expect(areBytesEqual(await readAll(createFileExportInput(path).chunks()), text)).toBe(true);
    writeFileSync(path, compressed.subarray(0, -9));
    await expect(readAll(createFileExportInput(path).chunks())).rejects.toMatchObject({
      code: 'BadExport',
      message: expect.stringMatching(/truncated/),
    });
    compressed[60] = (compressed[60] as number) ^ 0xff;
    writeFileSync(path, compressed);
    await expect(readAll(createFileExportInput(path).chunks())).rejects.toMatchObject({
      code: 'BadExport',
      message: expect.stringMatching(/gzip data is corrupt/),
    });
  });

  test('leaves no file open when the reader stops early', async () => {
    const path = join(folder, 'x');
    writeFileSync(path, gzipSync(createRandomBytes(2_000_000)));
    for (let i = 0; i < 5; i++)
      for await (const chunk of createFileExportInput(path).chunks()) if (chunk.length > 0) break;
    expect(process.getActiveResourcesInfo().filter((name) => name.startsWith('FS'))).toHaveLength(0);
  });

  describe('zstd', () => {
    test("is read from another tool's file", async () => {
      const path = join(folder, 'x');
      writeFileSync(path, Buffer.from([0x28, 0xb5, 0x2f, 0xfd, 0x20, 0x05, 0x29, 0x00, 0x00, ...Buffer.from('hello')]));
      const read = readAll(createFileExportInput(path).chunks());
      expect(Buffer.from(await read).toString()).toBe('hello');
    });

    test('is written and checked for damage', async () => {
      const path = join(folder, 'x');
      const options = { file: path, compression: 'zstd', overwrite: false } as const;
      const out = createFileExportOutput(options);
      await out.begin(0);
      await out.write(createRandomBytes(1_500_000));
      await out.write(createRandomBytes(1_500_000));
      await out.finish();
      const compressed = readFileSync(path);
      writeFileSync(path, compressed.subarray(0, -9));
      await expect(readAll(createFileExportInput(path).chunks())).rejects.toMatchObject({
        code: 'BadExport',
        message: expect.stringMatching(/truncated/),
      });
      compressed[compressed.length - 900] = (compressed[compressed.length - 900] as number) ^ 0xff;
      writeFileSync(path, compressed);
      await expect(readAll(createFileExportInput(path).chunks())).rejects.toMatchObject({
        code: 'BadExport',
        message: expect.stringMatching(/zstd data is corrupt/),
      });
    });
  });
});

describe('an append log', () => {
  const readLines = async (path: string): Promise<string[]> => {
    const out: string[] = [];
    for await (const line of createAppendOnlyLogFile(path).read()) out.push(line);
    return out;
  };

  test('reads back the appended lines and drops a truncated last line', async () => {
    const path = join(folder, 'logs', 'job.log');
    expect(await readLines(path)).toStrictEqual([]);
    const log = createAppendOnlyLogFile(path);
    await log.append(['{"a":1}', 'ünï']);
    await Promise.all([log.append(['x'.repeat(200_000)]), log.append(['last'])]);
    expect(await log.size()).toBe(statSync(path).size);
    await log.close();
    appendFileSync(path, 'torn'.repeat(50_000));
    expect(await readLines(path)).toStrictEqual(['{"a":1}', 'ünï', 'x'.repeat(200_000), 'last']);
    await log.append(['next']);
    await log.close();
    expect(await readLines(path)).toStrictEqual(['{"a":1}', 'ünï', 'x'.repeat(200_000), 'last', 'next']);
  });

  test('is replaced atomically, and later lines are appended to the new content', async () => {
    const path = join(folder, 'job.log');
    const log = createAppendOnlyLogFile(path);
    await log.append(['one', 'two']);
    await log.replace(['three']);
    await log.append(['four']);
    expect(await readLines(path)).toStrictEqual(['three', 'four']);
    await log.close();
    expectFileMode(path, 0o600);
  });

  test('fails with FileFailed if the file cannot be created', async () => {
    writeFileSync(join(folder, 'plain'), '');
    const log = createAppendOnlyLogFile(join(folder, 'plain', 'x'));
    await expect(log.append(['a'])).rejects.toMatchObject({ code: 'FileFailed' });
    await expect(log.replace(['a'])).rejects.toMatchObject({ code: 'FileFailed' });
    await log.close();
  });
});

test('a log is rewritten from its own lines, and is deleted together with the file of a killed rewrite', async () => {
  const logs = createLogFolderOnDisk(folder);
  const log = logs.log('job.log');
  await log.append(['one', 'two']);
  await log.close();
  async function* dropFirst(): AsyncGenerator<string> {
    for await (const line of log.read()) if (line !== 'one') yield line;
  }

  await logs.rewrite('job.log', dropFirst());
  expect(readFileSync(join(folder, 'job.log'), 'utf8')).toBe('two\n');
  expectFileMode(join(folder, 'job.log'), 0o600);

  writeFileSync(join(folder, 'job.log~'), 'secret');
  await logs.remove('job.log');
  expect(readdirSync(folder)).toEqual([]);
});

test('sha256 hashes the input of all update calls', () => {
  const hash = tools.sha256();
  hash.update(Buffer.from('a'));
  hash.update(Buffer.from('bc'));
  expect(hash.hex()).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad');
});

test('the stored consistent export and the stored folder open', async () => {
  const open = (name: string) =>
    validateExportFile(
      createFileExportInput(join(import.meta.dirname, '../../../vectors/stored/1449e12a', name)),
      tools,
      () => undefined,
    );
  expect(await open('consistent.jsonl.gz')).toMatchObject({
    nodes: 367,
    metadata: { consistent: true, zxid: 0x20000031fn },
  });
  const paths: string[] = [];
  for await (const batch of (await open('folder')).records()) paths.push(...batch.map(({ path }) => path));
  expect(paths).toEqual(['', 'a:b']);
});

test('the stored archive of a filtered deletion opens', async () => {
  const stored = join(import.meta.dirname, '../../../vectors/stored/1c2a21fa/deletion-archive.jsonl');
  const { header, trailer } = await validateExport(createFileExportInput(stored), tools);
  expect([header.options.deletion, trailer.nodes]).toEqual([true, 2]);
});
