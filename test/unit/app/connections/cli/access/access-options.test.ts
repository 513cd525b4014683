/** Tests the command-line options that say how to reach an ensemble. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseCliArguments } from '#test/support/command-line.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { posixTest } from '#test/support/platform.ts';

const parse = (...argv: string[]) => parseCliArguments(argv, '1.2.3', {});
const PLAIN = { connection: null, tls: false, ca: null, cert: null, key: null, sasl: null, ssh: null };

describe('a command on one ensemble', () => {
  test('uses plain TCP by default', () => {
    const command = parse('export', 'a:1', '/x', '-o', 'f');
    expect(command.kind === 'transfer' && 'accessFrom' in command.settings).toBe(false);
  });

  test('accepts TLS, SASL and SSH options, and certificate files imply TLS and become absolute paths', () => {
    expect(parse('delete', 'a', '/x', '--recursive', '--tls')).toMatchObject({
      settings: { accessTo: { ...PLAIN, tls: true } },
    });
    expect(
      parse('export', 'a', '/x', '-o', 'f', '--ca', 'ca.pem', '--cert', '/c.p12', '--sasl', 'u', '--ssh', 'me@bastion'),
    ).toMatchObject({
      settings: {
        accessFrom: {
          connection: null,
          tls: true,
          ca: resolve('ca.pem'),
          cert: resolve('/c.p12'),
          key: null,
          sasl: 'u',
          ssh: 'me@bastion',
        },
      },
    });
  });

  test('takes the connect string from a saved connection', () => {
    expect(parse('export', '/x', '-o', 'f', '--connection', 'orders')).toMatchObject({
      task: { from: { connect: '(saved)', path: '/x' } },
      settings: { accessFrom: { connection: 'orders' } },
    });
    expect(parse('import', '/tmp/f', '/x', '--connection', 'orders')).toMatchObject({
      task: { from: { file: '/tmp/f' }, to: { connect: '(saved)', path: '/x' } },
    });
  });
});

describe('a command on two ensembles', () => {
  test('applies shared options to both sides, and per-side options to one', () => {
    expect(parse('copy', 'a', '/x', 'b', '/y', '--ca', '/ca', '--cert-to', '/c')).toMatchObject({
      settings: {
        accessFrom: { tls: true, ca: resolve('/ca'), cert: null },
        accessTo: { tls: true, ca: resolve('/ca'), cert: resolve('/c') },
      },
    });
    expect(parse('copy', '/x', 'b', '/y', '--connection-from', 'orders', '--tls')).toMatchObject({
      task: { from: { connect: '(saved)', path: '/x' }, to: { connect: 'b', path: '/y' } },
      settings: { accessFrom: { connection: 'orders' }, accessTo: { tls: true } },
    });
    expect(parse('move', '/x', '/y', '--connection', 'orders')).toMatchObject({
      task: { from: { connect: '(saved)' }, to: { connect: '(saved)', path: '/y' } },
    });
  });

  test.each([
    [['/x', 'f', '--connection-from', 'o'], { a: { connect: '(saved)', path: '/x' }, b: { file: 'f' } }],
    [['/f', '/x', '--connection-to', 'o'], { a: { file: '/f' }, b: { connect: '(saved)', path: '/x' } }],
    [['a:1', '/x', '/y', '--connection-to', 'o'], { a: { connect: 'a:1' }, b: { connect: '(saved)', path: '/y' } }],
    [['/x', 'b:1', '/y', '--connection-from', 'o'], { a: { connect: '(saved)' }, b: { connect: 'b:1', path: '/y' } }],
    [['/x', '/y', '--connection', 'o'], { a: { connect: '(saved)' }, b: { connect: '(saved)' } }],
  ])('assigns the diff arguments %j to the right sides', (args, task) => {
    expect(parse('diff', ...args)).toMatchObject({ task });
  });
});

describe('a diff argument that could be a znode path or an export file', () => {
  let folder: string;
  beforeAll(() => {
    folder = createTemporaryDirectory();
    for (const name of [
      'a.jsonl',
      'a.jsonl.gz',
      'a.jsonl.zst',
      'a.gz',
      'a.zst',
      'a.json',
      'B.JSONL',
      'plain',
      'a.yml',
      'a.yaml',
      'a.properties',
    ])
      writeFileSync(join(folder, name), '');
    mkdirSync(join(folder, 'folder.json'));
  });
  afterAll(() => removeTemporaryDirectory(folder));
  const saved = (path: string) => ({ connect: '(saved)', path });

  test.each(['a.jsonl', 'a.jsonl.gz', 'a.jsonl.zst', 'a.gz', 'a.zst', 'a.json', 'B.JSONL'])(
    'is a file when the other side is a saved connection and a file named %s exists',
    (name) => {
      const file = join(folder, name);
      expect(parse('diff', file, '/', '--connection', 'o')).toMatchObject({ task: { a: { file }, b: saved('/') } });
      expect(parse('diff', '/', file, '--connection', 'o')).toMatchObject({ task: { a: saved('/'), b: { file } } });
      expect(parse('diff', 'a:1', '/x', file, '--connection-to', 'o')).toMatchObject({
        task: { a: { connect: 'a:1' }, b: { file } },
      });
    },
  );

  posixTest.each(['plain', 'folder.json', 'none.jsonl', 'none.yml'])(
    'is a znode path if it is not a file with an export extension: %s',
    (name) => {
      const path = join(folder, name);
      expect(parse('diff', path, '/', '--connection', 'o')).toMatchObject({ task: { a: saved(path), b: saved('/') } });
    },
  );

  test.each(['a.yml', 'a.yaml', 'a.properties'])('is the existing configuration file %s beside a subtree', (name) => {
    const file = join(folder, name);
    expect(parse('diff', file, '/t', '--connection', 'o')).toMatchObject({ task: { a: { file }, b: saved('/t') } });
    expect(parse('diff', '/t', file, '--connection', 'o')).toMatchObject({ task: { a: saved('/t'), b: { file } } });
  });

  posixTest.each([
    ['/t/db.properties', '--connection', 'o'],
    ['old.jsonl', '--connection', 'o'],
    ['/t', '--connection-from', 'o', '--connection-to', 'p'],
    ['b:1', '/t', '--connection-from', 'o'],
  ])('is a znode with the name of a configuration file if it is followed by %s %s %s', (...rest) => {
    const path = join(folder, 'a.properties');
    expect(parse('diff', path, ...rest)).toMatchObject({ task: { a: saved(path) } });
  });

  test('is rejected if a path follows it, instead of being treated as a server', () => {
    expect(JSON.stringify(parse('diff', join(folder, 'a.jsonl'), '/x', 'b:1', '/x'))).toContain('takes no path');
  });

  posixTest('is a znode path after a connect string', () => {
    const path = join(folder, 'a.jsonl');
    expect(parse('diff', 'a:1', path, '/y', '--connection-to', 'o')).toMatchObject({
      task: { a: { connect: 'a:1', path }, b: saved('/y') },
    });
    expect(parse('diff', 'a:1', path, 'b:1', '/y')).toMatchObject({
      task: { a: { connect: 'a:1', path }, b: { connect: 'b:1' } },
    });
  });
});

test.each([
  ['export', 'a:1', '/x', '-o', 'f', '--connection', 'o'],
  ['import', 'f', 'a:1', '/x', '--connection', 'o'],
  ['delete', 'a:1', '/x', '--recursive', '--connection=o'],
  ['copy', '/x', 'a:1', '/y', '--connection', 'o'],
  ['move', 'a:1', '/x', 'b:1', '/y', '--connection-from', 'o'],
  ['diff', 'f', 'a:1', '/x', '--connection', 'o'],
  ['diff', 'a:1', '/x', 'f', '--connection', 'o'],
  ['diff', 'a:1', '/x', '/y', '--connection', 'o'],
  ['diff', '/x', 'a:1', '/y', '--connection-from', 'p', '--connection-to', 'o'],
])('a saved login is never sent to a typed host: %s %s %s %s %s %s', (...argv) => {
  expect(parse(...argv)).toMatchObject({
    kind: 'end',
    exitCode: 2,
    err: expect.stringMatching(
      /^zooscope: --connection cannot be used with the connection string 'a:1'\. Remove one of the two[^\n]*\n$/,
    ),
  });
});

test('serve accepts the same access options', () => {
  expect(parse('serve', '--connect', 'a:1', '--tls')).toStrictEqual({
    kind: 'serve',
    host: '127.0.0.1',
    port: null,
    connect: 'a:1',
    access: { ...PLAIN, tls: true },
  });
  expect(parse('serve', '--connection', 'orders')).toMatchObject({ connect: null, access: { connection: 'orders' } });
});

/** Returns the help texts of the commands that take a connect string as an argument or an option. */
const listConnectCommandHelps = (): readonly string[] => {
  const help = (...argv: string[]): string => {
    const command = parse(...argv);
    return command.kind === 'end' ? command.out : '';
  };
  const listNames = (...parent: string[]): string[] =>
    [...help(...parent, '--help').matchAll(/^ {2}([a-z][a-z-]+) /gm)].map(([, name = '']) => name);
  // The `demo` command is excluded, because it connects only to servers on this machine.
  return listNames()
    .filter((name) => name !== 'demo')
    .flatMap((name) =>
      name === 'cluster'
        ? listNames(name)
            .filter((each) => each !== 'help' && each !== 'zooscope')
            .map((each) => [name, each])
        : [[name]],
    )
    .map((command) => help(...command, '--help'))
    .filter((text) => /<connect>|\[connect\]|<hosts>|<sides\.\.\.>/.test(text));
};

test('every command that takes a connect string has the access options', { tags: 'slow' }, () => {
  const helps = listConnectCommandHelps();
  expect(helps.map((text) => /^Usage: zooscope ([a-z -]+) /.exec(text)?.[1])).toStrictEqual([
    'serve',
    'sh',
    ...['ls', 'get', 'stat', 'tree', 'create', 'set', 'tail'],
    'export',
    'diff',
    'import',
    'copy',
    'move',
    'delete',
    'sessions',
    'who',
    'top',
    'locks',
    'find',
    'du',
    'acl',
    'lens',
    'check',
    'monitor',
    'cluster status',
    'cluster can-stop',
    'cluster restart',
    'cluster add',
    'cluster remove',
    'cluster replace',
    'cluster promote',
  ]);
  for (const option of [
    '--tls',
    '--ca <file>',
    '--cert <file>',
    '--key <file>',
    '--sasl <user>',
    '--ssh <[user@]host>',
    '--connection <name>',
  ]) {
    for (const text of helps) expect(text).toContain(`  ${option} `);
  }
});

test.each([
  [['export', 'a', '/x', '-o', 'f', '--password=geheim']],
  [['export', 'a', '/x', '-o', 'f', '--sasl-password', 'geheim']],
  [['serve', '--passphrase=geheim']],
  [['export', 'a', '/x', '-o', 'f', '--sasl', 'ann:geheim']],
  [['export', 'a', '/x', '-o', 'f', '--ssh', 'ann:geheim@host']],
])('a password on the command line is rejected and not echoed: %j', (argv) => {
  const command = parse(...argv);
  expect(command).toMatchObject({
    kind: 'end',
    exitCode: 2,
    err: expect.stringMatching(/^zooscope: .*Passwords are not accepted as options.*ZOOSCOPE_SASL_PASSWORD_FILE.*\n$/),
  });
  expect(JSON.stringify(command)).not.toContain('geheim');
});

test.each([
  [['export', 'a', '/x', '-o', 'f', '--connection', 'o', '--tls'], /--connection cannot be combined with/],
  [['export', 'a', '/x', '-o', 'f', '--key', 'k'], /--key requires --cert/],
  [['export', 'a', '/x', '-o', 'f', '--ssh', '-oProxyCommand=x'], /--ssh must be \[USER@\]HOST/],
  [['export', '-o', 'f', '--connection', 'o'], /missing required argument 'connect'/],
  [['copy', '/x', '--connection', 'o'], /missing required argument 'to-connect'/],
  [['export', 'a', '/x', '/y', '-o', 'f', '--connection', 'o'], /too many arguments/],
  [['export', 'a', '/x', '-o', 'f', '--tls-from'], /unknown option '--tls-from'/],
  [['serve', '--tls'], /require --connect/],
  [['serve', '--connect', 'a', '--connection', 'o'], /and --connect cannot be combined/],
])('a usage error exits with code 2: %j', (argv, err) => {
  expect(parse(...argv)).toMatchObject({ kind: 'end', exitCode: 2, err: expect.stringMatching(err) });
});
