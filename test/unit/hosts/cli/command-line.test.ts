import { describe, expect, test } from 'vitest';
import { parseCliArguments } from '#test/support/command-line.ts';

const parse = (...argv: string[]) => parseCliArguments(argv, '1.2.3');

test('open takes digest credentials, with or without a password', () => {
  expect(parse('zk1:2181', '--auth', 'digest:ann:a:b', '--auth', 'digest:bob')).toStrictEqual({
    kind: 'open',
    connect: 'zk1:2181',
    logins: [{ user: 'ann', password: 'a:b' }, { user: 'bob' }],
  });
  expect(parseCliArguments(['zk1:2181'], '1.2.3', { ZOOSCOPE_AUTH: 'digest:ann:a' })).toMatchObject({
    logins: [{ user: 'ann', password: 'a' }],
  });
});

test('the CLI opens the app by default', () => {
  expect(parse()).toStrictEqual({ kind: 'open' });
  expect(parse('open')).toStrictEqual({ kind: 'open' });
  expect(parse('open', 'app.jsonl')).toStrictEqual({ kind: 'open', file: 'app.jsonl' });
});

test.each([
  ['zk1:2181', 'zk1:2181'],
  ['zk1,zk2:2181/app', 'zk1,zk2:2181/app'],
  ['192.0.2.15:2181', '192.0.2.15:2181'],
  ['[::1]:2181/app.jsonl', '[::1]:2181/app.jsonl'],
  ['zk://zk1/app', 'zk1/app'],
])('%s is opened as an ensemble, with or without `open`', (argument, connect) => {
  expect(parse(argument)).toStrictEqual({ kind: 'open', connect });
  expect(parse('open', argument)).toStrictEqual({ kind: 'open', connect });
});

test('open takes the connection options', () => {
  expect(parse('zk1:2181', '--ssh', 'bastion')).toMatchObject({ connect: 'zk1:2181', access: { ssh: 'bastion' } });
  for (const command of [[], ['open']])
    expect(parse(...command, '--connection', 'orders')).toStrictEqual({
      kind: 'open',
      access: { connection: 'orders' },
    });
});

test.each(['src', 'bakcup', 'app.jsnol', 'app.jsonl.1', 'a,b', 'backup-2026-01-31T05:30', 'backups/today', 'C:\\none'])(
  '%s is a file for open, and otherwise an unknown command',
  (file) => {
    expect(parse('open', file)).toStrictEqual({ kind: 'open', file });
    expect(parse(file)).toMatchObject({ exitCode: 2, err: expect.stringContaining('unknown command') });
  },
);

test('serve defaults to loopback and the default port', () => {
  expect(parse('serve')).toStrictEqual({ kind: 'serve', host: '127.0.0.1', port: null, connect: null });
  expect(parse('serve', '--host', '0.0.0.0', '--port=0', '--connect', 'a:1,[::1]:2/x')).toStrictEqual({
    kind: 'serve',
    host: '0.0.0.0',
    port: 0,
    connect: 'a:1,[::1]:2/x',
  });
  expect(parse('serve', '--host', '[::1]')).toMatchObject({ host: '::1' });
});

test('all arguments after `server` are passed to the server', () => {
  expect(parse('server', '-Da=b', '-D', 'c=d', '--help', 'zoo.cfg')).toStrictEqual({
    kind: 'server',
    argv: ['-Da=b', '-D', 'c=d', '--help', 'zoo.cfg'],
  });
});

test('the version and the help are printed to standard output', () => {
  expect(parse('--version')).toStrictEqual({ kind: 'end', exitCode: 0, out: '1.2.3\n', err: '' });
  for (const argv of [['--help'], ['serve', '--help'], ['help'], ['help', 'connections', 'list']]) {
    expect(parse(...argv)).toMatchObject({
      kind: 'end',
      exitCode: 0,
      out: expect.stringMatching(/^Usage: zooscope/),
      err: '',
    });
  }
});

test('every command belongs to a group in the help', () => {
  expect(parse('help')).toMatchObject({ out: expect.not.stringContaining('Commands:') });
});

test.each([
  [['sh', 'zk1', '--auht=digest:bob:S3cret'], "unknown option '--auht=***'"],
  [['du', 'zk1', "--tokn=it's S3cret"], "unknown option '--tokn=***'"],
  [['du', 'zk1', '-adigest:bob:S3cret'], "unknown option '-adigest:bob:***'"],
  [['serve', '--port=digest:bob:S3cret'], "'digest:bob:***' is invalid"],
  [['zk://bob:S3cret@zk1:2181'], 'ZOOSCOPE_AUTH'],
  [['digest:bob:S3cret'], "unknown command 'digest:bob:***'"],
])('the usage error for %j does not repeat the password', (argv, message) => {
  expect(parse(...argv)).toMatchObject({ exitCode: 2, err: expect.stringContaining(message) });
  expect(JSON.stringify(parse(...argv))).not.toContain('S3cret');
});

describe('a usage error', () => {
  test.each([
    [['bogus'], /unknown command 'bogus'/],
    [['getAcl', 'zk1', '/'], /zooscope sh <connect> getAcl/],
    [['ls', '/no-such-folder'], /Put HOST:PORT or --connection NAME before a znode path/],
    [['create', '--connection', 'orders', 'zk1:2181', '/a'], /either a connection string/],
    [['get', 'zk1'], /missing required argument 'path'. Usage: zooscope get/],
    [['get', 'zk1', '/a', '-o'], /'-o <file>' argument missing/],
    [['get', 'zk1', '/a', '--decod'], /Did you mean --decode\?/],
    [['du', 'zk1', '--jsno'], /'--jsno'\. Did you mean --json\?/],
    [['du', 'zk1', '--ssl'], /'--ssl'\. Did you mean --tls\?/],
    [['delete', 'zk1', '/a', '--force'], /Did you mean --yes\?/],
    [['export', 'zk1', '/a', '-o', 'a', '--force=1'], /Did you mean --overwrite-file or --yes\?/],
    [['export', 'zk1', '/a', '-o', 'a', '--anew'], /unknown option '--anew'/],
    [['export', 'zk1', '/a', '--ouput', 'a'], /'--ouput'\. Did you mean --output\?/],
    [['export', 'zk1', '/a'], /required option '-o, --output <file>' not specified/],
    [['connections', 'lst'], /'lst'\. Did you mean list\?/],
    [['dump'], /'dump'\. Did you mean "export"\?/],
    [['Restore'], /Did you mean "import"\?/],
    [['status'], /Did you mean "check"\?/],
    [['health'], /Did you mean "check"\?/],
    [['analyze'], /Did you mean "diagnose"\?/],
    [['logs'], /Did you mean "diagnose" or "log"\?/],
    [['exprot'], /Did you mean "export"\?/],
    [['session'], /Did you mean "sessions"\?/],
    [['copy', 'zk1/a', 'zk2/a'], /Usage: zooscope copy \[options\] <connect> <path> <to-connect> <to-path>/],
    [['--bogus'], /unknown option '--bogus'/],
    [['open', 'x', 'y'], /too many arguments/],
    [['zk1'], /unknown command 'zk1'/],
    [['app.jsonl'], /unknown command 'app.jsonl'/],
    [['zk1.example.com'], /write HOST:PORT/],
    [['zk1:99999'], /99999/],
    [['zk1:218l'], /write HOST:PORT/],
    [['open', '--auth', 'digest:bob'], /--auth requires a connection string/],
    [['zk1:2181', '--auth', 'token:abc'], /open accepts only digest:USER/],
    [['zk1:2181', 'ls', '/'], /too many arguments/],
    [['open', '--tls'], /require a connection string/],
    [['open', 'a.jsonl', '--tls'], /cannot be combined with a file/],
    [['zk1:2181', '--connection', 'orders'], /--connection and a connection string cannot/],
    [['serve', 'x'], /too many arguments/],
    [['ensemble', '--exec', 'npm', 'test'], /Put the command after --exec in quotes/],
    [['serve', '--prot', '1'], /unknown option '--prot'/],
    [['serve', '--port'], /argument missing/],
    [['serve', '--port', '65536'], /from 0 to 65535/],
    [['serve', '--port', '-1'], /from 0 to 65535/],
    [['serve', '--port', '1e3'], /from 0 to 65535/],
    [['serve', '--host', 'a b'], /host name or an IP address/],
    [['serve', '--host', ''], /host name or an IP address/],
    [['serve', '--connect', ''], /at least one server/],
    [['serve', '--connect', 'a:99999'], /99999/],
    [['serve', '--connect', 'a:1/x//y'], /invalid chroot/],
  ])('exits with code 2 and prints one line for %j', (argv, message) => {
    const result = parse(...argv);
    expect(result).toMatchObject({ kind: 'end', exitCode: 2, out: '', err: expect.stringMatching(message) });
    expect((result as { err: string }).err).toMatch(/^zooscope: [^\n]+\n$/);
  });
});

describe('the read-only query commands', () => {
  test.each([
    [['who', 'zk1', '/app/lock'], { verb: 'who', of: { path: '/app/lock' }, watches: false }],
    [
      ['who', 'zk1', '0x1000a1f3c5e0003', '--watches'],
      { verb: 'who', of: { session: 0x1000a1f3c5e0003n }, watches: true },
    ],
    [['who', 'zk1', '189967326807785476'], { verb: 'who', of: { session: 189967326807785476n } }],
    [['who', 'zk1', '1000012345670003'], { verb: 'who', of: { session: 0x1000012345670003n } }],
    [['sessions', 'zk1', '--expire', '189967326807785476'], { verb: 'expire', of: { session: 189967326807785476n } }],
    [['sessions', 'zk1', '--disconnect', '-72057594037927935'], { of: { session: -72057594037927935n } }],
    [['who', 'zk1', '10.0.5.17:40112'], { verb: 'who', of: { address: '10.0.5.17:40112' } }],
    [['who', 'zk1', '[0:0:0:0:0:0:0:1]:5'], { verb: 'who', of: { address: '[::1]:5' } }],
    [['who', '--connection', 'orders', '/app'], { verb: 'who', of: { path: '/app' }, watches: false }],
    [['sessions', 'zk1'], { verb: 'sessions', watches: false, forceDump: false, deepScan: false }],
    [
      ['sessions', '--connection', 'orders', '--deep'],
      { verb: 'sessions', watches: false, forceDump: false, deepScan: true },
    ],
  ])('parse %j', (argv, task) => expect(parseCliArguments(argv, '1')).toMatchObject({ kind: 'look', task }));

  test.each([
    [['locks', 'zk1'], { path: null, rate: null }],
    [['locks', 'zk1/app', '/jobs', '--rate', '500'], { path: '/jobs', rate: 500 }],
    [['locks', '--connection', 'orders'], { path: null, rate: null }],
  ])('%j', (argv, task) => expect(parseCliArguments(argv, '1')).toMatchObject({ kind: 'locks', task }));

  test.each([
    [['who', 'zk1', 'worker'], /not a znode path .* or a session ID/],
    [['who', 'zk1'], /missing required argument/],
    [['sessions', 'zk1', '/a'], /too many arguments/],
    [['locks', 'zk1', 'a'], /'a': /],
    [['locks'], /missing required argument/],
  ])('reject %j', (argv, message) => {
    const command = parseCliArguments(argv, '1');
    expect(command).toMatchObject({ kind: 'end', exitCode: 2 });
    expect('err' in command && command.err).toMatch(message);
  });
});

test.each([
  [['watch', 'zk1', '/a'], { words: ['tail', '/a'] }],
  [['watch', '-n', '1', '--connection', 'orders', '/a'], { words: ['tail', '-n', '1', '/a'] }],
  [['watch', 'zk1', '--probe', '/a'], { exitCode: 2, err: expect.stringContaining("unknown option '--probe'") }],
  [['watch', 'zk1/chroot'], { exitCode: 2, err: expect.stringContaining('use "zooscope monitor"') }],
  [['watch', '--connection', 'orders'], { exitCode: 2, err: expect.stringContaining('needs a znode path') }],
  [['help', 'watch'], { exitCode: 0, out: expect.stringContaining('Usage: zooscope tail') }],
])('%j follows a znode only if it names one', (argv, command) => expect(parse(...argv)).toMatchObject(command));

test.each([
  [['connections', 'list', '--version'], 0],
  [['serve', '--port', '1', '-V', '--host', 'a'], 0],
  [['delete', 'zk1', '/a', '--version', '3'], 2],
  [['delete', 'zk1', '/a', '--version', '-1'], 2],
  [['set', 'zk1', '/a', 'x', '--version', '3'], 2],
  [['set', 'zk1', '/a', 'x', '-V'], 2],
])("%j prints Zooscope's version unless it may mean a znode's", (argv, exitCode) => {
  expect(parse(...argv)).toMatchObject({ exitCode, out: exitCode === 0 ? '1.2.3\n' : '' });
});

test.each([
  [['---\na: 1'], ['/a', '---\na: 1']],
  [['-----BEGIN CERTIFICATE-----'], ['/a', '-----BEGIN CERTIFICATE-----']],
  [['|'], ['--', '/a', '|']],
  [
    ['--', '--connection'],
    ['/a', '--', '--connection'],
  ],
])('set passes the data %j to the console', (data, words) => {
  expect(parse('set', 'zk1', '/a', ...data)).toMatchObject({ at: { connect: 'zk1' }, words: ['set', ...words] });
});

test('--json is not an option if it is a value or a console argument', () => {
  for (const argv of [
    ['find', 'zk1', '/', '--value', '--json'],
    ['sh', 'zk1', 'get', '/a', '--json'],
  ])
    expect(parse(...argv)).not.toHaveProperty('json');
});
