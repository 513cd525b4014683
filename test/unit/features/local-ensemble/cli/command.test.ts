import { describe, expect, test } from 'vitest';
import { parseCliArguments } from '#test/support/command-line.ts';

const parse = (...argv: string[]) => parseCliArguments(['ensemble', ...argv], '1.2.3');

test('the ensemble command leaves unspecified options null, so that the directory can supply them', () => {
  expect(parse()).toStrictEqual({
    kind: 'ensemble',
    servers: null,
    observers: null,
    engine: 'embedded',
    dir: null,
    clientPort: null,
    zookeeper: null,
    sample: false,
    seeds: [],
    properties: [],
    json: false,
  });
});

test('the ensemble command parses every option', () => {
  expect(
    parse(
      '--servers',
      '5',
      '--observers=2',
      '--engine',
      'apache',
      '--dir',
      'here',
      '--client-port',
      '0',
      '--zookeeper',
      '/zk',
      '--sample',
      '--seed=a.jsonl',
      '--seed=b.yml',
      '-Da=b=c',
      '-D',
      'empty',
      '--json',
    ),
  ).toStrictEqual({
    kind: 'ensemble',
    servers: 5,
    observers: 2,
    engine: 'apache',
    dir: 'here',
    clientPort: 0,
    zookeeper: '/zk',
    sample: true,
    seeds: ['a.jsonl', 'b.yml'],
    properties: [
      ['a', 'b=c'],
      ['empty', ''],
    ],
    json: true,
  });
});

test.each([
  [['--exec', 'npm test'], { kind: 'exec', line: 'npm test' }],
  [['--detach'], { kind: 'detach' }],
  [['--stop', '--dir', 'here'], { kind: 'stop' }],
])('the options %j select the run mode', (argv, mode) => {
  expect(parse(...argv)).toMatchObject({ kind: 'ensemble', mode });
});

test('the ensemble command prints its help', () => {
  expect(parse('--help')).toMatchObject({
    kind: 'end',
    exitCode: 0,
    out: expect.stringMatching(/^Usage: zooscope ensemble/),
    err: '',
  });
});

describe('a usage error', () => {
  test.each([
    [['x'], /too many arguments/],
    [['--servers', '0'], /from 1 to 9/],
    [['--servers', '10'], /from 1 to 9/],
    [['--servers', 'three'], /from 1 to 9/],
    [['--servers', '1', '--observers', '1'], /--observers requires at least two voting members/],
    [['--observers', '-1'], /from 0 to 9/],
    [['--engine', 'kafka'], /Allowed choices are embedded, apache/],
    [['--client-port', '65536'], /from 0 to 65535/],
    [['--zookeeper', '/zk'], /--zookeeper requires --engine apache/],
    [['--dir', ''], /--dir requires a directory/],
    [['--seed', '-'], /file or a folder/i],
    [['-D=1'], /name=value/],
    [['--dir'], /argument missing/],
    [['--exec', ' '], /--exec requires a command/],
    [['--exec', 'true', '--detach'], /only one of --exec, --detach and --stop/],
    [['--exec', 'true', '--json'], /from ZOOKEEPER_CONNECT instead/],
    [['--nodes', '3'], /unknown option '--nodes'/],
  ])('exits with code 2 and prints one line for %j', (argv, message) => {
    const result = parse(...argv);
    const out = argv.includes('--json') ? (expect.stringMatching(message) as string) : '';
    expect(result).toMatchObject({ kind: 'end', exitCode: 2, out, err: expect.stringMatching(message) });
    expect((result as { err: string }).err).toMatch(/^zooscope: [^\n]+\n$/);
  });
});
