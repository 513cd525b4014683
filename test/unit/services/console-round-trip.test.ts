/** Generated commands and completions must address exactly the znode, value and ACL that they were made from. */

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { glob, readVisibleGlob } from '../../../src/core/filter/text-pattern.ts';
import { quoteFileName } from '../../../src/app/cli/shell-quoting.ts';
import { ANYONE, OPEN_ACL, type Acl } from '../../../src/core/model/acl.ts';
import { asCommand } from '../../../src/core/model/as-command.ts';
import { splitCommands } from '../../../src/core/model/command-words.ts';
import { CreateMode } from '../../../src/core/model/create-mode.ts';
import { visible } from '../../../src/core/model/visible-text.ts';
import { pathProblem } from '../../../src/core/model/zpath.ts';
import { nodeClock } from '../../../src/platform/runtime/node-clock.ts';
import { nodeTransferTools } from '../../../src/platform/transfer/tools.ts';
import { typedAcl } from '../../../src/features/console/service/commands/acls.ts';
import { typedNode, typedValue } from '../../../src/features/console/service/commands/writing.ts';
import type { Invocation } from '../../../src/features/console/service/invocation.ts';
import type { ConsoleHost, ConsoleOutput } from '../../../src/features/console/service/ports.ts';
import { splitByMode } from '../../../src/features/console/service/quoting.ts';
import { Shell } from '../../../src/features/console/service/shell.ts';
import { commandOfJob } from '../../../src/app/view/components/base/job-command.ts';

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
  const random = seededRandom(seed);
  const text = (): string =>
    Array.from({ length: below(random, 7) }, () => PIECES[below(random, PIECES.length)]).join('');
  const name = (): string => {
    const candidate = text();
    return candidate !== '' && pathProblem(`/${candidate}`) === null ? candidate : name();
  };
  const entry = (): Acl => {
    const scheme = ['x509', 'sasl', 'my-scheme', 'ip'][below(random, 4)]!;
    return { perms: below(random, 32), id: { scheme, id: text() } };
  };
  return {
    name,
    path: () => `/${name()}/${name()}`,
    acl: () => Array.from({ length: 1 + below(random, 3) }, entry),
    value: () => (below(random, 3) === 0 ? Uint8Array.of(0xfb, below(random, 256)) : encodeUtf8(text())),
    below: (limit: number) => below(random, limit),
  };
}

/** A shell whose every znode has the given children. */
function createShell(children: readonly string[] = []): Shell {
  const client = {
    state: 'connected',
    exists: () => Promise.resolve({ stat: { numChildren: children.length } }),
    getChildren: () => Promise.resolve({ children }),
  };
  const open = () => Promise.resolve({ client, source: { requestBytesMax: 1_000_000 } });
  const host = { clock: nodeClock, tools: nodeTransferTools, open } as unknown as ConsoleHost;
  return new Shell(host, { line: () => undefined } as unknown as ConsoleOutput);
}

function parse(shell: Shell, line: string): Promise<Invocation> {
  const { commands, open } = splitByMode(line, shell.state.quoting);
  expect([commands.length, open], line).toEqual([1, null]);
  return shell.prepare(commands[0]!, { signal, output: shell.state.output, flags: shell.state.flags, depth: 0 });
}

test('a name that contains the characters \\u0020 is not confused with its sibling "a b"', async () => {
  const line = asCommand.on('delete', [String.raw`/a\u0020b`]);
  expect((await parse(createShell(), line)).target()).toBe(String.raw`/a\u0020b`);
});

test('random paths, values and ACLs survive "Copy as command" and the parser', async () => {
  const generate = createGenerator(31);
  const shell = createShell();
  for (let round = 0; round < 1_000; round++) {
    const path = generate.path();
    const data = generate.value();
    const acl = generate.acl();
    const mode = round % 2 === 0 ? CreateMode.PERSISTENT : CreateMode.EPHEMERAL_SEQUENTIAL;
    const create = asCommand.create(path, data, { mode, acl, parents: false });
    const node = await typedNode(await parse(shell, create));
    expect({ ...node, data: [...node.data!] }, create).toMatchObject({ path, data: [...data], mode, acl });
    const set = await parse(shell, asCommand.set(path, data));
    expect([set.target(), [...(await typedValue(set))!]]).toEqual([path, [...data]]);
    const setAcl = await parse(shell, asCommand.setAcl(path, acl, true));
    expect([setAcl.target(), await typedAcl(setAcl, setAcl.args.text('acl'))]).toEqual([path, acl]);
    const paths = [path, generate.path()];
    const remove = await parse(shell, asCommand.on('deleteall', paths));
    expect(remove.args.texts('path').map((typed) => remove.target(typed))).toEqual(paths);
  }
});

test('an ordinary ACL keeps the form that zkCli reads', () => {
  const acl = [
    { perms: 1, id: ANYONE },
    { perms: 31, id: { scheme: 'ip', id: '10.0.0.0/8' } },
  ];
  expect(asCommand.setAcl('/a', acl)).toBe('setAcl /a world:anyone:r,ip:10.0.0.0/8:cdrwa');
});

test.each(['/', '/-'])('a long value of %s names a real file', (path) => {
  expect(splitCommands(asCommand.set(path, new Uint8Array(5_000))).commands[0]?.[2]?.text).toBe('@value');
});

test('completion offers a random name, in a spelling that addresses it', async () => {
  const generate = createGenerator(32);
  for (let round = 0; round < 1_000; round++) {
    const name = generate.name();
    const begun = ['', '/p/', "'/p/", '"/p/', "$'/p/"][generate.below(5)]!;
    const shell = createShell([name]);
    const { words } = await shell.complete(`delete ${begun}`, signal);
    expect(words, JSON.stringify([begun, name])).toHaveLength(1);
    expect((await parse(shell, `delete ${words[0]}`)).target()).toBe(`${begun === '' ? '' : '/p'}/${name}`);
  }
});

test('with zkCli quoting, completion never offers a spelling of another name', async () => {
  const shell = createShell(['a b', String.raw`a\u0020b`, "a's"]);
  shell.state.quoting = 'zkcli';
  const { words } = await shell.complete('delete /a', signal);
  const targets = await Promise.all(words.map(async (word) => (await parse(shell, `delete ${word}`)).target()));
  expect(targets).toEqual(["/a's", String.raw`/a\u0020b`]);
});

test('a glob made of a displayed name matches only that name', () => {
  const names = [String.raw`a\u0020b`, 'a b', 'au0020b', 'a\u202eb', 'au202eb'];
  for (const name of names) {
    const pattern = glob(readVisibleGlob(`${visible(name)}*`), false, false);
    expect(names.filter((each) => pattern?.find(each) !== null)).toEqual([name]);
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
  expect([setAcl, copy, { ...setAcl, ephemerals: true }].map(commandOfJob)).toEqual([
    null,
    null,
    'setAcl -R /z world:anyone:cdrwa',
  ]);
});
