/** Tests that generated console commands and completions parse back to the original path, data and ACL. */

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { createGlobPattern, decodeUnicodeEscapesInGlob } from '#core/filter/text-pattern.ts';
import { quoteFileName } from '#app/shared/cli/shell-quoting.ts';
import { WORLD_ANYONE_ID, OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { tokenizeCommands } from '#core/model/command-tokenizer.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { parseAclArgument } from '#features/console/service/commands/acls.ts';
import { parseCreateArguments, readValueArgument } from '#features/console/service/commands/writing.ts';
import type { CommandInvocation } from '#features/console/service/invocation.ts';
import type { ConsolePlatformDeps, ConsoleOutput } from '#features/console/service/ports.ts';
import { tokenizeCommandsWithQuotingMode } from '#features/console/service/quoting.ts';
import { ConsoleShell } from '#features/console/service/shell.ts';
import { jobToConsoleCommand } from '#app/shared/view/components/base/job-command.ts';

const PIECES = [
  ...'au0 \'"\\$;#{}[]@-|>=*,:.\n\r\t\0\u00a0\u3000\u202e中😀\ufeff',
  '\\u0020',
  '\\u005c',
  '\\u202e',
  '\\u002',
  ':r,',
  ':r ',
  'ip:',
  "$'",
];
const signal = new AbortController().signal;

function createGenerator(seed: number) {
  const random = createSeededRandom(seed);
  const text = (): string =>
    Array.from({ length: randomIntBelow(random, 7) }, () => PIECES[randomIntBelow(random, PIECES.length)]).join('');
  const name = (): string => {
    const candidate = text();
    return candidate !== '' && describeInvalidPath(`/${candidate}`) === null ? candidate : name();
  };
  const entry = (): Acl => {
    const scheme = ['x509', 'sasl', 'my-scheme', 'ip'][randomIntBelow(random, 4)]!;
    // The parser refuses a malformed subject.
    const id = scheme === 'x509' ? text().replaceAll('=', ':') : text();
    return { perms: randomIntBelow(random, 32), id: { scheme, id } };
  };
  return {
    name,
    path: () => `/${name()}/${name()}`,
    acl: () => Array.from({ length: 1 + randomIntBelow(random, 3) }, entry),
    value: () =>
      randomIntBelow(random, 3) === 0 ? Uint8Array.of(0xfb, randomIntBelow(random, 256)) : encodeUtf8(text()),
    below: (limit: number) => randomIntBelow(random, limit),
  };
}

/** Creates a shell in which every znode has the given children. */
function createShell(children: readonly string[] = []): ConsoleShell {
  const client = {
    state: 'connected',
    exists: () => Promise.resolve({ stat: { numChildren: children.length } }),
    bulk: { getChildren: () => Promise.resolve({ children }) },
  };
  const open = () => Promise.resolve({ client, source: { juteMaxBuffer: 1_000_000 } });
  const host = { clock: nodeJsClock, tools: nodeJsTransferPlatformUtils, open } as unknown as ConsolePlatformDeps;
  return new ConsoleShell(host, { line: () => undefined } as unknown as ConsoleOutput);
}

function parse(shell: ConsoleShell, line: string): Promise<CommandInvocation> {
  const { commands, open } = tokenizeCommandsWithQuotingMode(line, shell.state.quoting);
  expect([commands.length, open], line).toEqual([1, null]);
  return shell.prepare(commands[0]!, { signal, output: shell.state.output, flags: shell.state.flags, depth: 0 });
}

test('a name that contains the characters \\u0020 is not confused with its sibling "a b"', async () => {
  const line = consoleCommandFormatters.on('delete', [String.raw`/a\u0020b`]);
  expect((await parse(createShell(), line)).targetPath()).toBe(String.raw`/a\u0020b`);
});

test('random paths, values and ACLs survive "Copy as command" and the parser', async () => {
  const generate = createGenerator(31);
  const shell = createShell();
  for (let round = 0; round < 1_000; round++) {
    const path = generate.path();
    const data = generate.value();
    const acl = generate.acl();
    const mode = round % 2 === 0 ? CreateMode.PERSISTENT : CreateMode.EPHEMERAL_SEQUENTIAL;
    const create = consoleCommandFormatters.create(path, data, { mode, acl, parents: false });
    const node = await parseCreateArguments(await parse(shell, create));
    expect({ ...node, data: [...node.data!] }, create).toMatchObject({ path, data: [...data], mode, acl });
    const set = await parse(shell, consoleCommandFormatters.set(path, data));
    expect([set.targetPath(), [...(await readValueArgument(set))!]]).toEqual([path, [...data]]);
    const setAcl = await parse(shell, consoleCommandFormatters.setAcl(path, acl, true));
    expect([setAcl.targetPath(), await parseAclArgument(setAcl, setAcl.args.text('acl'))]).toEqual([path, acl]);
    const paths = [path, generate.path()];
    const remove = await parse(shell, consoleCommandFormatters.on('deleteall', paths));
    expect(remove.args.texts('path').map((typed) => remove.targetPath(typed))).toEqual(paths);
  }
});

test('a create command states the open ACL unless everyone can read the parent', () => {
  const options = { mode: CreateMode.PERSISTENT, acl: OPEN_ACL, parents: false };
  expect(consoleCommandFormatters.create('/a', null, options)).toBe('create --acl world:anyone:cdrwa /a');
  expect(consoleCommandFormatters.create('/a', null, { ...options, hasPublicParent: true })).toBe('create /a');
});

test('an ordinary ACL keeps the form that zkCli reads', () => {
  const acl = [
    { perms: 1, id: WORLD_ANYONE_ID },
    { perms: 31, id: { scheme: 'ip', id: '10.0.0.0/8' } },
  ];
  expect(consoleCommandFormatters.setAcl('/a', acl)).toBe('setAcl /a world:anyone:r,ip:10.0.0.0/8:cdrwa');
});

test.each(['/', '/-'])('a long value of %s names a real file', (path) => {
  expect(tokenizeCommands(consoleCommandFormatters.set(path, new Uint8Array(5_000))).commands[0]?.[2]?.text).toBe(
    '@value',
  );
});

test('completion offers a random name, in a spelling that addresses it', async () => {
  const generate = createGenerator(32);
  for (let round = 0; round < 1_000; round++) {
    const name = generate.name();
    const prefix = ['', '/p/', "'/p/", '"/p/', "$'/p/"][generate.below(5)]!;
    const shell = createShell([name]);
    const { words } = await shell.complete(`delete ${prefix}`, signal);
    expect(words, JSON.stringify([prefix, name])).toHaveLength(1);
    expect(tokenizeCommands(`delete ${words[0]}`).commands[0]?.[1]?.needlessEscape).toBeUndefined();
    expect((await parse(shell, `delete ${words[0]}`)).targetPath()).toBe(`${prefix === '' ? '' : '/p'}/${name}`);
  }
});

test('with zkCli quoting, completion never offers a spelling of another name', async () => {
  const shell = createShell(['a b', String.raw`a\u0020b`, "a's"]);
  shell.state.quoting = 'zkcli';
  const { words } = await shell.complete('delete /a', signal);
  const targets = await Promise.all(words.map(async (word) => (await parse(shell, `delete ${word}`)).targetPath()));
  expect(targets).toEqual(["/a's", String.raw`/a\u0020b`]);
});

test('a glob made of a displayed name matches only that name', () => {
  const names = [String.raw`a\u0020b`, 'a b', 'au0020b', 'a\u202eb', 'au202eb'];
  for (const name of names) {
    const pattern = createGlobPattern(decodeUnicodeEscapesInGlob(`${escapeForDisplay(name)}*`), false, false);
    expect(names.filter((candidate) => pattern?.find(candidate) !== null)).toEqual([name]);
  }
});

test.skipIf(process.platform === 'win32').each(['/a b', '/a$HOME', "/it's `x`", String.raw`/a\u0020b`])(
  'Bash reads the printed file name %s',
  (name) => {
    expect(execFileSync('bash', ['-c', `printf %s ${quoteFileName(name)}`], { encoding: 'utf8' })).toBe(name);
  },
);

test('a job is not offered as a command that would change other znodes', () => {
  const common = { connectionId: 'a', path: '/z', ephemerals: false };
  const setAcl = { ...common, kind: 'setAcl' as const, acl: [...OPEN_ACL], mode: 'replace' as const };
  const from = { kind: 'live', connectionId: 'a', path: '/x' } as const;
  const copy = { ...common, kind: 'write', from, acl: true, policy: 'skip', removeExtra: true, only: null } as const;
  expect([setAcl, copy, { ...setAcl, ephemerals: true }].map(jobToConsoleCommand)).toEqual([
    null,
    null,
    'setAcl -R /z world:anyone:cdrwa',
  ]);
});
