/** Tests the parts of the console that need no server. */

import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { readScriptCommands } from '#features/console/cli/input.ts';
import { quoteCommandArgument, tokenizeCommands } from '#core/model/command-tokenizer.ts';
import { createMultiProcessLogFolder } from '#platform/transfer/shared-log.ts';
import { CommandArguments } from '#features/console/service/arguments.ts';
import { parseCommandUsage } from '#features/console/service/usage.ts';
import { ALL_CONSOLE_COMMANDS, getConsoleCommand } from '#features/console/service/commands/registry.ts';
import { CommandHistory } from '#features/console/service/command-history.ts';
import { confirmWrite, type WriteRiskLevel } from '#features/console/service/writing/confirm-write.ts';
import { jobToConsoleCommand } from '#app/shared/view/components/base/job-command.ts';

const split = (text: string): string[][] =>
  tokenizeCommands(text).commands.map((words) => words.map((word) => word.text));

async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

function createFolder(): string {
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
])('%j is split into commands and arguments', (text, words) => expect(split(text)).toEqual(words));

test(
  'any quoted text parses as one argument on one line, and never as a flag or a file reference',
  { tags: 'slow' },
  () => {
    const random = createSeededRandom(19);
    const letters = [...'a0 \'"\\$;#{}[]@-|>=\n\r\t\0u\u00a0\u3000\u202e\ufeff中😀'];
    for (let round = 0; round < 5_000; round++) {
      const text = Array.from(
        { length: randomIntBelow(random, 8) },
        () => letters[randomIntBelow(random, letters.length)],
      ).join('');
      const {
        commands: [words = [], ...otherCommands],
        open,
      } = tokenizeCommands(`/a ${quoteCommandArgument(text)}`);
      const word = new CommandArguments(parseCommandUsage(getConsoleCommand('set').command), words).word('data');
      expect([
        word?.text,
        word?.plain === true && text.startsWith('@'),
        otherCommands,
        open,
        quoteCommandArgument(text).includes('\n'),
      ]).toEqual([text, false, [], null, false]);
    }
  },
);

test('a value that looks like a named argument or a negative number is parsed as a value', () => {
  for (const data of ['version=3', '-5']) {
    const args = new CommandArguments(
      parseCommandUsage(getConsoleCommand('set').command),
      tokenizeCommands(`/a ${data} -sb version=4`).commands[0]!,
    );
    expect([args.text('data'), args.integer(0, 'version'), args.isEnabled('-b')]).toEqual([data, 4, true]);
  }
});

test('the manual names every command', () => {
  const manual = readFileSync(join(import.meta.dirname, '../../../../../docs/reference/console.md'), 'utf8');
  expect(ALL_CONSOLE_COMMANDS.map(({ name }) => name).filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

test('a script reads the same with any line ending, Unicode encoding and chunking, and other encodings are rejected', async () => {
  const text = 'set /a "é\nb"\n\nls /';
  const read = (bytes: Buffer) =>
    collect(readScriptCommands('x.zk', Readable.from([...bytes].map((byte) => Uint8Array.of(byte)))));
  const expected = [
    { text: 'set /a "é\nb"', line: 1 },
    { text: '', line: 3 },
    { text: 'ls /', line: 4 },
  ];
  for (const saved of ['\n', '\r\n', '\r'].map((end) => `\ufeff${text.replaceAll('\n', end)}`)) {
    for (const bytes of [Buffer.from(saved), Buffer.from(saved, 'utf16le'), Buffer.from(saved, 'utf16le').swap16()])
      expect(await read(bytes)).toEqual(expected);
  }
  await expect(read(Buffer.from(text, 'latin1'))).rejects.toThrow('not valid UTF-8');
});

test('a command on the command line keeps its flags, and the options of other ZooKeeper shells are accepted', () => {
  expect(parseCliArguments(['sh', '--timeout', '3', '-server', 'zk:1', 'create', '-c', '/a'], '0')).toMatchObject({
    at: { connect: 'zk:1' },
    words: ['create', '-c', '/a'],
    texts: [],
  });
  expect(parseCliArguments(['sh', 'zk:1', '--readonly', '--run-once', 'ls /'], '0')).toMatchObject({
    readOnly: true,
    texts: ['ls /'],
  });
  expect(parseCliArguments(['sh', '--connection', 'prod', 'ls', '/'], '0')).toMatchObject({ words: ['ls', '/'] });
  expect(parseCliArguments(['sh', 'zk:1', '-c', 'get', '/a'], '0')).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('quotes'),
  });
});

test("a shared log keeps another writer's lines after a partial line and during a compaction", async () => {
  const folder = createFolder();
  const one = createMultiProcessLogFolder(folder).log('a.log');
  const two = createMultiProcessLogFolder(folder).log('a.log');
  await one.append(['1']);
  appendFileSync(join(folder, 'a.log'), 'torn');
  await two.append(['2']);
  await one.replace(['1']);
  expect(await collect(one.read())).toEqual(['1', 'torn', '2']);
  await one.replace(['1 and 2']);
  await two.append(['3']);
  expect(await collect(two.read())).toEqual(['1 and 2', '3']);
});

test('the command history restores stored lines and never stores sensitive ones', async () => {
  const folder = createFolder();
  cpSync(join(import.meta.dirname, '../../../../vectors/stored/e8ca802/typed'), folder, { recursive: true });
  const first = new CommandHistory();
  const second = new CommandHistory();
  await first.open(createMultiProcessLogFolder(folder), 'sample');
  for (const line of ['add_auth digest a:b', ' ls /hidden', 'set /db/password x', 'cp /a zk://a:b@h/a', 'pwd'])
    await first.add(line, { directory: '/', previousDirectory: '/' });
  await first.add('set /a --field zk.digest app:pw1', { directory: '/', previousDirectory: '/' });
  await first.add('set . hunter2', { directory: '/dbpassword', previousDirectory: '/' });
  await first.add('set /redis/auth hunter2', { directory: '/', previousDirectory: '/' });
  await first.add('set . app:hunter2', { directory: '/zk/digest', previousDirectory: '/' });
  await first.add('get /redis/auth', { directory: '/zk/digest', previousDirectory: '/' });
  await first.add('create ../b hunter2', { directory: '/secrets/a', previousDirectory: '/' });
  await first.add('cd -; set . hunter2', { directory: '/', previousDirectory: '/dbpassword' });
  await second.open(createMultiProcessLogFolder(folder), 'sample');
  expect(second.lines).toEqual(['ls /', 'set /a "两\n行"', 'pwd', 'get /redis/auth']);
});

test('a job is offered as a command only if an equivalent command exists', () => {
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
    ].map(jobToConsoleCommand),
  ).toEqual(["cp -r '/x y' /z", "mirror '/x y' /z", null, null]);

  const file = { kind: 'file', file: '/a.jsonl', below: '' } as const;
  const files = [file, { ...file, below: 'x' }, { ...file, edited: true }];
  expect(files.map((from) => jobToConsoleCommand({ ...work, from }))).toEqual(['cp -r json:///a.jsonl /z', null, null]);

  const dataDirectory = { ...file, file: '/data', at: 7n };
  const { connectionId, path, acl, ephemerals } = work;
  const exported = {
    kind: 'export',
    connectionId,
    path,
    acl,
    ephemerals,
    file: '/a.jsonl',
    compression: 'none',
    overwriteFile: false,
  } as const;
  const moved = { ...work, kind: 'move', policy: 'stop' } as const;
  expect([exported, moved].map(jobToConsoleCommand)).toEqual(['cp -r /z json:///a.jsonl', "mv '/x y' /z"]);
  expect(
    [
      { ...work, reviewed: true },
      { ...moved, reviewed: true },
      { ...work, from: dataDirectory },
      { ...exported, from: dataDirectory },
    ].map(jobToConsoleCommand),
  ).toEqual([null, null, null, null]);
});

test.each<[WriteRiskLevel, string, string | null, string]>([
  ['harmless', 'production', 'n', 'sent'],
  ['one', '', 'n', 'sent'],
  ['one', 'production', 'n', 'declined'],
  ['one', 'production script', null, 'sent'],
  ['risky', '', ' Yes ', 'confirmed'],
  ['risky', '', 'yesterday', 'declined'],
  ['risky', '', 'deny', 'declined'],
  ['risky', '', null, 'declined'],
  ['risky', 'script', null, 'sent'],
  ['many', 'script', 'y', 'notConfirmed'],
  ['many', 'script yes', null, 'sent'],
  ['many', 'named', 'y', 'confirmed'],
  ['many', 'named production', 'y', 'declined'],
  ['many', 'named production', '/a', 'confirmed'],
  ['many', 'production', 'y', 'confirmed'],
  ['harmless', 'yes dryRun', 'y', 'dryRun'],
  ['harmless', 'readOnly', 'y', 'readOnly'],
  ['many', 'readOnlyWhileAsking', 'y', 'readOnly'],
  ['many', 'cancelledWhileAsking', 'y', 'cancelled'],
  ['harmless', 'refusedTarget', 'y', 'refusedTarget'],
])(
  'a write of the risk %s with "%s" and the response %j ends as %s',
  async (riskLevel, conditions, response, expected) => {
    const has = (condition: string): boolean => conditions.split(' ').includes(condition);
    const controller = new AbortController();
    const session = {
      name: 'shop',
      production: has('production'),
      readOnly: has('readOnly'),
      beforeWrite: () => (has('refusedTarget') ? Promise.reject(new Error('refusedTarget')) : Promise.resolve()),
    };
    const ask = async (): Promise<string | null> => {
      session.readOnly = has('readOnlyWhileAsking');
      if (has('cancelledWhileAsking')) controller.abort();
      return response;
    };
    const output = { canAsk: !has('script'), ask, progress: () => undefined };
    const scope = { output, signal: controller.signal, flags: { yes: has('yes'), dryRun: has('dryRun') } };
    const state = { writeStarted: false };
    const call = { session, scope, state, print: () => undefined, text: String } as unknown as Parameters<
      typeof confirmWrite
    >[0];
    const outcome = await confirmWrite(call, {
      riskLevel,
      what: 'Delete /a.',
      ...(has('named') && { name: '/a' }),
    }).then(
      (isConfirmed) => (isConfirmed ? 'confirmed' : 'sent'),
      (error: Error) => error.message,
    );
    expect(outcome).toMatch(new RegExp(`\\b${expected}$`));
    expect(state.writeStarted).toBe(expected === 'sent' || expected === 'confirmed');
  },
);

test.each([
  [undefined, 'askProduction shop'],
  ['/a', 'askName shop /a'],
])('the prompt for a write named %s describes it, and names the ensemble that gets it', async (name, question) => {
  const shown: string[] = [];
  const ask = async (text: string): Promise<string> => {
    shown.push(text);
    return name ?? 'y';
  };
  const output = { canAsk: true, ask, progress: () => undefined };
  const call = {
    session: { name: 'staging', production: false },
    scope: { output, signal: new AbortController().signal, flags: {} },
    state: {},
    print: (_kind: string, text: string) => shown.push(text),
    text: (key: string, params: Record<string, string>) => [key, ...Object.values(params)].join(' ').trim(),
  } as unknown as Parameters<typeof confirmWrite>[0];
  const session = { ...call.session, name: 'shop', production: true };

  await confirmWrite(call, { riskLevel: 'many', what: 'Delete /a.', session, ...(name && { name }) });
  expect(shown).toEqual(['Delete /a.', question]);
});
