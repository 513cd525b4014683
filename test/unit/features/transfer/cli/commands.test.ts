import { describe, expect, test } from 'vitest';
import type { ResolvedEnsembleAccess } from '#app/connections/cli/access/resolve-access.ts';
import { resolveJuteMaxBuffer } from '#features/transfer/cli/transfer-sides.ts';
import { parseCliArguments } from '#test/support/command-line.ts';

const parse = (argv: readonly string[], env: Record<string, string> = {}) => parseCliArguments(argv, '1.2.3', env);
const SETTINGS = {
  dryRun: false,
  acl: true,
  ephemerals: false,
  rate: null,
  resume: 'none',
  auth: [],
  authFrom: [],
  authTo: [],
  sessionTimeoutMs: 30_000,
  juteMaxBuffer: null,
  dataDir: null,
  json: false,
  quiet: false,
};
const parseTask = (...argv: string[]) => {
  const command = parse(argv);
  expect(command).toMatchObject({ kind: 'transfer' });
  return command.kind === 'transfer' ? command.task : null;
};
const live = (connect: string, path: string) => ({ kind: 'live', connect, path });

test.each([
  [['--jute-maxbuffer', '1048575'], 4_194_304, 1_048_575],
  [[], 4_194_304, 4_194_304],
  [[], null, 1_048_575],
])('the options %j and a saved limit of %s give a request size limit of %d', (options, juteMaxBuffer, expected) => {
  const command = parse(['export', 'zk1:2181', '/a', '-o', 'a.jsonl', ...options]);
  const side = { juteMaxBuffer } as ResolvedEnsembleAccess;
  expect(command.kind === 'transfer' ? resolveJuteMaxBuffer(command.settings, side) : command).toBe(expected);
});
const file = (name: string, part = '') => ({ kind: 'file', file: name, part });

test('each transfer command parses with only its required arguments', { tags: 'slow' }, () => {
  expect(parse(['export', 'a:1', '/x', '-o', 'f'])).toEqual({
    kind: 'transfer',
    settings: SETTINGS,
    task: { verb: 'export', from: live('a:1', '/x'), file: 'f', compression: 'none', overwriteFile: false },
  });
  expect(parseTask('import', 'f', 'a:1', '/x')).toEqual({
    verb: 'import',
    from: file('f'),
    to: live('a:1', '/x'),
    policy: 'stop',
    removeExtra: false,
  });
  expect(parseTask('copy', 'a', '/x', 'b', '/y')).toEqual({
    verb: 'copy',
    from: live('a', '/x'),
    to: live('b', '/y'),
    policy: 'stop',
    removeExtra: false,
  });
  expect(parseTask('move', 'a', '/x', 'b', '/y')).toEqual({
    verb: 'move',
    from: live('a', '/x'),
    to: live('b', '/y'),
    policy: 'stop',
  });
  expect(parseTask('delete', 'a', '/x', '--recursive')).toStrictEqual({
    verb: 'delete',
    at: live('a', '/x'),
    yes: false,
  });
  expect(parseTask('diff', 'f', 'g')).toEqual({ verb: 'diff', a: file('f'), b: file('g') });
});

test('diff identifies its sides by the number of arguments and by a leading slash', () => {
  const sides = (...args: string[]) => parseTask('diff', ...args);
  expect(sides('a:1', '/x', 'b:2/root', '/y')).toMatchObject({ a: live('a:1', '/x'), b: live('b:2/root', '/y') });
  expect(sides('a:1', '/x', '/tmp/f')).toMatchObject({ a: live('a:1', '/x'), b: file('/tmp/f') });
  expect(sides('/tmp/f', 'a:1', '/x')).toMatchObject({ a: file('/tmp/f'), b: live('a:1', '/x') });
  expect(sides('--subpath', 'app/db', '/tmp/f', 'g')).toMatchObject({
    a: file('/tmp/f', 'app/db'),
    b: file('g', 'app/db'),
  });
});

test('the optional flags of the transfer commands are parsed', () => {
  expect(
    parse([
      'copy',
      'a',
      '/x',
      'b',
      '/y',
      '--policy',
      'overwrite',
      '--remove-extra',
      '--dry-run',
      '--rate',
      '500',
      '--no-acl',
      '--auth',
      'digest:u:p:q',
      '--auth-from',
      'digest:f:1',
      '--auth-to',
      'x:',
      '--auth',
      'ip:',
      '--timeout',
      '2.5',
      '--jute-maxbuffer',
      '4194304',
      '--json',
      '--quiet',
      '--resume',
    ]),
  ).toMatchObject({
    task: { policy: 'overwrite', removeExtra: true },
    settings: {
      dryRun: true,
      acl: false,
      rate: 500,
      resume: 'resume',
      sessionTimeoutMs: 2500,
      juteMaxBuffer: 4_194_304,
      json: true,
      quiet: true,
      auth: [
        { scheme: 'digest', credentials: 'u:p:q' },
        { scheme: 'ip', credentials: '' },
      ],
      authFrom: [{ scheme: 'digest', credentials: 'f:1' }],
      authTo: [{ scheme: 'x', credentials: '' }],
    },
  });
  expect(parseTask('export', 'a', '/x', '-o', 'f.gz', '--overwrite-file')).toMatchObject({
    compression: 'gzip',
    overwriteFile: true,
  });
  expect(parseTask('export', 'a', '/x', '-o', 'F.JSONL.GZ')).toMatchObject({ compression: 'gzip' });
  expect(parseTask('import', 'f', 'a', '/', '--subpath', '/app')).toMatchObject({ from: file('f', 'app') });
  expect(parse(['delete', 'a', '/x', '--recursive', '--yes', '--restart', '--ephemerals'])).toMatchObject({
    task: { yes: true },
    settings: { resume: 'restart', ephemerals: true },
  });
});

test('credentials can come from the environment, one per line, and the command line overrides them', () => {
  const env = { ZOOSCOPE_AUTH: 'digest:u:p\ndigest:v:q\n', ZOOSCOPE_AUTH_TO: 'digest:t:r' };
  const both = [
    { scheme: 'digest', credentials: 'u:p' },
    { scheme: 'digest', credentials: 'v:q' },
  ];
  expect(parse(['copy', 'a', '/x', 'b', '/y'], env)).toMatchObject({
    settings: { auth: both, authFrom: [], authTo: [{ scheme: 'digest', credentials: 't:r' }] },
  });
  expect(parse(['copy', 'a', '/x', 'b', '/y', '--auth', 'digest:w:s'], env)).toMatchObject({
    settings: { auth: [{ scheme: 'digest', credentials: 'w:s' }] },
  });
  const bad = parse(['delete', 'a', '/x', '--recursive'], { ZOOSCOPE_AUTH: 'secretword' });
  expect(bad).toMatchObject({
    kind: 'end',
    exitCode: 2,
    err: expect.stringMatching(/^zooscope: ZOOSCOPE_AUTH: Credentials must have the form SCHEME:CREDENTIALS/),
  });
  expect(JSON.stringify(bad)).not.toContain('secretword');
});

describe('a usage error', () => {
  test.each([
    [['export', 'a', '/x'], /required option '-o, --output <file>'/],
    [['export', 'a:99999', '/x', '-o', 'f'], /99999/],
    [['export', 'a', 'x', '-o', 'f'], /'x': a path must begin with \//],
    [['export', 'a', '/x', '-o', 'f', '--policy', 'skip'], /unknown option '--policy'/],
    [['import', 'f', 'a'], /missing required argument 'path'/],
    [['import', 'f', 'a', '/x', 'y'], /too many arguments/],
    [['import', 'f', 'a', '/x', '--policy', 'ask'], /one of skip, unchanged, overwrite, stop/],
    [['import', 'f', 'a', '/x', '--remove-extra'], /--remove-extra requires --policy overwrite or --policy unchanged/],
    [['copy', 'a', '/x', 'b', '/y', '--rate', '0'], /positive number/],
    [['copy', 'a', '/x', 'b', '/y', '--resume', '--restart'], /cannot be used with/],
    [['copy', 'a', '/x', 'b', '/y', '--timeout', 'x'], /must be a duration/],
    [['delete', 'a', '/x', '--keep-newest', '1'], /require --where/],
    [['diff', 'f'], /requires two operands/],
    [['diff', 'a', '/x', 'b', '/y', 'z'], /requires two operands/],
    [['diff', 'f', '/x', 'g', '/y/'], /must not end with \//],
    [['diff', 'f', 'g', '--resume'], /unknown option '--resume'/],
  ])('exits with code 2 and prints one line for %j', (argv, message) => {
    const result = parse(argv);
    expect(result).toMatchObject({ kind: 'end', exitCode: 2, out: '', err: expect.stringMatching(message) });
    expect((result as { err: string }).err).toMatch(/^zooscope: [^\n]+\n$/);
  });

  test('does not echo an invalid credential', () => {
    const result = parse(['export', 'a', '/x', '-o', 'f', '--auth', 'topsecret']);
    expect(result).toMatchObject({
      exitCode: 2,
      err: expect.stringMatching(/^zooscope: --auth: Credentials must have the form SCHEME:CREDENTIALS/),
    });
    expect(JSON.stringify(result)).not.toContain('topsecret');
  });
});

test('the help of import leads with the examples and the common options', () => {
  expect(parse(['import', '--help'])).toMatchObject({
    out: expect.stringMatching(/\nExamples:[^]+\nOptions:[^]+--remove-extra[^]+\nAdvanced options:[^]+--keep-counters/),
  });
});

test('the help of each transfer command lists the exit codes', () => {
  for (const verb of ['export', 'import', 'copy', 'move', 'delete', 'diff']) {
    expect(parse([verb, '--help'])).toMatchObject({
      kind: 'end',
      exitCode: 0,
      out: expect.stringMatching(/Exit codes: 0 (success|no visible differences)/),
    });
  }
});

test('--format reads each file as a configuration file, except an export', () => {
  const config = { format: 'yaml', document: 2 };
  const options = ['--format', 'yml', '--document', '2'];
  expect(parseTask('import', 'a.yml', 'a:1', '/x', ...options)).toMatchObject({ from: { file: 'a.yml', config } });
  expect(parseTask('diff', 'a.jsonl.gz', 'a.yml', ...options)).toEqual({
    verb: 'diff',
    a: file('a.jsonl.gz'),
    b: { ...file('a.yml'), config },
  });
});

test.each([
  ['import a.txt a:1 /x --document 2', '--document requires --format'],
  ['import a.yml a:1 /x --trim-lists', '--trim-lists requires --policy overwrite'],
  ['import a.jsonl a:1 /x --trim-lists --policy overwrite', '--trim-lists requires --format'],
  ['import a.yml a:1 /x --format toml', 'yaml, properties, json'],
  ['import a.yml a:1 /x --format yaml --document 0', 'an integer of at least 1'],
  ['diff a:1 /x b:1 /x --format json', '--format requires a configuration file'],
  ['export a:1 /x -o a.yml --format yaml --consistent', '--consistent cannot be used with --format yaml'],
])('%s is a usage error', (line, message) => {
  expect(JSON.stringify(parse(line.split(' ')))).toContain(message);
});

test.each([
  [
    'import a.yml a:1 /x --skip-ignored --exclude b --archive c --keep-counters --trim-lists --policy overwrite -p',
    'verb parents from to policy removeExtra trimLists keepCounters archive exclude skipIgnored',
  ],
  ['copy a:1 /x a:1 /y --exclude b --keep-counters', 'verb from to policy removeExtra keepCounters exclude'],
  ['move a:1 /x a:1 /y --archive c --no-keep-counters', 'verb from to policy keepCounters archive'],
  ['export a:1 /x -o a.jsonl --exclude b --consistent', 'verb from file compression overwriteFile consistent exclude'],
])('%s keeps the order of keys from which released job folders are named', (line, keys) => {
  const entries = Object.entries(parseTask(...line.split(' ')) ?? {});
  expect(entries.flatMap(([key, value]) => (value === undefined ? [] : key)).join(' ')).toBe(keys);
});
