/** The parts of the console that need no server. */

import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { readCommandLine } from '../../../src/hosts/cli/command-line.ts';
import { scriptInput } from '../../../src/features/console/cli/input.ts';
import { quoteWord, splitCommands } from '../../../src/core/model/command-words.ts';
import { sharedLogFolder } from '../../../src/features/console/node/shared-log.ts';
import { Arguments, syntaxOf } from '../../../src/features/console/service/arguments.ts';
import { ALL_COMMANDS, commandNamed } from '../../../src/features/console/service/commands/table.ts';
import { ENGLISH } from '../../../src/features/console/service/texts/en.ts';
import { CHINESE } from '../../../src/features/console/service/texts/zh-cn.ts';
import { TypedHistory } from '../../../src/features/console/service/typed-history.ts';
import { commandOfJob } from '../../../src/app/view/components/base/job-command.ts';

const split = (text: string): string[][] => splitCommands(text).commands.map((words) => words.map((word) => word.text));

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'zooscope-console-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test.each([
  ['a "b c"\'d\' e\\ f ""', [['a', 'b cd', 'e f', '']]],
  ['a "x\\"y\\n" $\'1\\n2\' C:\\dir $HOME', [['a', 'x"y\\n', '1\n2', 'C:\\dir', '$HOME']]],
  ['a {"k": "} ;"} [1, "2"]; b', [['a', '{"k": "} ;"}', '[1, "2"]'], ['b']]],
  [
    'a h:1:2;3 #fff # why\n#all\nb \\\n c',
    [
      ['a', 'h:1:2;3', '#fff'],
      ['b', 'c'],
    ],
  ],
  ['$ create /c #创建', [['create', '/c']]],
  ['[zkshell: 8] ls\u00a0/', [['ls', '/']]],
])('%j is split', (text, words) => expect(split(text)).toEqual(words));

test('any text, quoted, is one word on one line, and neither a flag nor a file', () => {
  const random = seededRandom(19);
  const letters = [...'a0 \'"\\$;#{}[]@-|>=\n\r\t\0u\u00a0\u3000\u202e\ufeff中😀'];
  for (let round = 0; round < 5_000; round++) {
    const text = Array.from({ length: below(random, 8) }, () => letters[below(random, letters.length)]).join('');
    const {
      commands: [words = [], ...more],
      open,
    } = splitCommands(`/a ${quoteWord(text)}`);
    const word = new Arguments(syntaxOf(commandNamed('set').command), words).word('data');
    expect([
      word?.text,
      word?.plain === true && text.startsWith('@'),
      more,
      open,
      quoteWord(text).includes('\n'),
    ]).toEqual([text, false, [], null, false]);
  }
});

test('a value that looks like a label or a negative number is a value', () => {
  for (const data of ['version=3', '-5']) {
    const args = new Arguments(
      syntaxOf(commandNamed('set').command),
      splitCommands(`/a ${data} -sb version=4`).commands[0]!,
    );
    expect([args.text('data'), args.integer(0, 'version'), args.on('-b')]).toEqual([data, 4, true]);
  }
});

test('both languages fill in the same values, and the manual names every command', () => {
  const valuesOf = (texts: Record<string, string>) =>
    Object.entries(texts).map(([key, text]) => [key, text.match(/\{\w+/g)?.sort()]);
  expect(valuesOf(CHINESE)).toEqual(valuesOf(ENGLISH));
  const manual = readFileSync(join(import.meta.dirname, '../../../docs/console.md'), 'utf8');
  expect(ALL_COMMANDS.map(({ name }) => name).filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

test('a script is the same however it was saved and however it arrives, or its encoding is named', async () => {
  const text = 'set /a "é\nb"\n\nls /';
  const read = (bytes: Buffer) =>
    all(scriptInput('x.zk', Readable.from([...bytes].map((byte) => Uint8Array.of(byte)))));
  const wanted = [
    { text: 'set /a "é\nb"', line: 1 },
    { text: '', line: 3 },
    { text: 'ls /', line: 4 },
  ];
  for (const saved of ['\n', '\r\n', '\r'].map((end) => `\ufeff${text.replaceAll('\n', end)}`)) {
    for (const bytes of [Buffer.from(saved), Buffer.from(saved, 'utf16le'), Buffer.from(saved, 'utf16le').swap16()])
      expect(await read(bytes)).toEqual(wanted);
  }
  await expect(read(Buffer.from(text, 'latin1'))).rejects.toThrow('not in the encoding UTF-8');
});

test('a command as arguments keeps its flags, and the options of other shells are understood', () => {
  expect(readCommandLine(['sh', '--timeout', '3', '-server', 'zk:1', 'create', '-c', '/a'], '0')).toMatchObject({
    at: { connect: 'zk:1' },
    words: ['create', '-c', '/a'],
    texts: [],
  });
  expect(readCommandLine(['sh', 'zk:1', '--readonly', '--run-once', 'ls /'], '0')).toMatchObject({
    readOnly: true,
    texts: ['ls /'],
  });
  expect(readCommandLine(['sh', '--connection', 'prod', 'ls', '/'], '0')).toMatchObject({ words: ['ls', '/'] });
  expect(readCommandLine(['sh', 'zk:1', '-c', 'get', '/a'], '0')).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('quotes'),
  });
});

test('a shared log loses no line of another writer: not behind a torn one, and not to a compaction', async () => {
  const folder = newFolder();
  const one = sharedLogFolder(folder).log('a.log');
  const two = sharedLogFolder(folder).log('a.log');
  await one.append(['1']);
  appendFileSync(join(folder, 'a.log'), 'torn');
  await two.append(['2']);
  await one.replace(['1']);
  expect(await all(one.read())).toEqual(['1', 'torn', '2']);
  await one.replace(['1 and 2']);
  await two.append(['3']);
  expect(await all(two.read())).toEqual(['1 and 2', '3']);
});

test('stored lines come back, and private ones were never stored', async () => {
  const folder = newFolder();
  cpSync(join(import.meta.dirname, '../../vectors/stored/e8ca802/typed'), folder, { recursive: true });
  const first = new TypedHistory();
  const second = new TypedHistory();
  await first.open(sharedLogFolder(folder), 'sample');
  for (const line of ['add_auth digest a:b', ' ls /hidden', 'set /db/password x', 'cp /a zk://a:b@h/a', 'pwd'])
    await first.add(line);
  await second.open(sharedLogFolder(folder), 'sample');
  expect(second.lines).toEqual(['ls /', 'set /a "两\n行"', 'pwd']);
});

test('a job is offered as a command only where one does the same', () => {
  const work = {
    kind: 'write',
    from: { kind: 'live', connectionId: 'a', path: '/x y' },
    connectionId: 'a',
    path: '/z',
    acl: true,
    ephemerals: false,
    policy: 'skip',
    removeExtra: false,
    only: null,
  } as const;
  expect(
    [
      work,
      { ...work, policy: 'overwrite' as const, removeExtra: true },
      { ...work, connectionId: 'b' },
      { ...work, only: [] },
    ].map(commandOfJob),
  ).toEqual(["cp -r '/x y' /z", "mirror '/x y' /z", null, null]);
});
