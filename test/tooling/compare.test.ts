/** The parts of `npm run compare` that need no server: normalising, measuring and judging. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { expandCommandLine } from '../compare/command-line.ts';
import { measureCosts, type Costs } from '../compare/costs.ts';
import { judge, matchesPattern, parseAccepted, type AcceptedEntry, type ScenarioRun } from '../compare/judge.ts';
import { formatDifference, formatOutcome } from '../compare/report.ts';
import { findUndoIds, normalizeText, toJsonRecords, toTreeRecords, type FinalZnode } from '../compare/results.ts';
import { SCENARIOS } from '../compare/scenarios/all.ts';
import type { Exchange } from '../support/traffic-meter.ts';

const NO_COSTS: Costs = measureCosts([], 0);

interface RunSpec {
  readonly exit?: string;
  readonly lines?: readonly object[];
  readonly znodes?: readonly Partial<FinalZnode>[];
  readonly costs?: Partial<Costs>;
  readonly hasServerSurvived?: boolean;
}

function createRun({ exit = '0', lines = [], znodes = [], costs, hasServerSurvived = true }: RunSpec): ScenarioRun {
  const plain = { path: '/a', data: Buffer.from('v1'), acl: 'open', counter: 0, version: 0, isEphemeral: false };
  return {
    hasServerSurvived,
    steps: [{ name: 'step1', command: 'move', exit, costs: { ...NO_COSTS, ...costs } }],
    records: [
      { kind: 'step1', subject: '', fields: { exit } },
      ...toJsonRecords('step1', lines.map((line) => JSON.stringify(line)).join('\n')),
      ...toTreeRecords(znodes.map((znode) => ({ ...plain, ...znode }))),
    ],
  };
}

const toAttempts = (pairs: readonly (readonly [RunSpec, RunSpec])[]) =>
  pairs.map(([base, candidate]) => ({ base: createRun(base), candidate: createRun(candidate) }));

const findAspects = (...pairs: (readonly [base: RunSpec, candidate: RunSpec])[]): string[] =>
  judge('move/plain', toAttempts(pairs), []).unexpected.map(({ aspect }) => aspect);

describe('results', () => {
  test('times, IDs, wording, progress and the order of lines make no difference', () => {
    const createLines = (run: number): object[] => [
      { type: 'item', path: 'a', action: 'create', message: `Wording ${run}` },
      { type: 'item', path: 'b', action: 'create' },
      { type: 'progress', nodes: run },
      { type: 'end', undoId: `0000000${run}`, zxidAfter: `0x${run}`, progress: { elapsedMs: run, requests: run } },
    ];
    expect(findAspects([{ lines: createLines(1) }, { lines: createLines(2).reverse() }])).toEqual([]);
  });

  test('a missing ID, a changed field, a new field and a missing line each differ', () => {
    const base = [
      { type: 'item', path: 'a' },
      { type: 'end', undoId: '1a2b3c4d', progress: { nodes: 2 } },
    ];
    const candidate = [{ type: 'end', progress: { nodes: 1 }, counters: { behind: 1 } }];
    expect(findAspects([{ lines: base }, { lines: candidate }])).toEqual([
      'step1.item',
      'step1.end.undoId',
      'step1.end.progress.nodes',
      'step1.end.counters.behind',
    ]);
  });

  test('a list of paths is a set, but other lists have an order', () => {
    const withList = (list: string[]): RunSpec => ({ lines: [{ paths: list, children: list }] });
    expect(findAspects([withList(['a', 'b']), withList(['b', 'a'])])).toEqual(['step1.line.children']);
  });

  test('a line that is printed twice differs', () => {
    expect(findAspects([{ lines: [{ path: '/a' }] }, { lines: [{ path: '/a' }, { path: '/a' }] }])).toEqual([
      'step1.line',
    ]);
  });

  test.each<[string, Partial<FinalZnode>]>([
    ['tree', { path: '/b' }],
    ['tree.data', { data: Buffer.from('v2') }],
    ['tree.acl', { acl: 'private' }],
    ['tree.counter', { counter: 8 }],
    ['tree.version', { version: 1 }],
  ])('the final tree differs in %s', (aspect, znode) => {
    expect(findAspects([{ znodes: [{}] }, { znodes: [znode] }])).toEqual([aspect]);
  });

  test('values differ even if they decode to the same text', () => {
    const withData = (data: Buffer | null): RunSpec => ({ znodes: [{ data }] });
    expect(findAspects([withData(Buffer.of(0xfe)), withData(Buffer.of(0xff))])).toEqual(['tree.data']);
    expect(findAspects([withData(Buffer.of()), withData(null)])).toEqual(['tree.data']);
  });

  test("a run's address, files, times and undo IDs get names, and other text stays", () => {
    const text = 'import /tmp/x/archives/1f.jsonl 127.0.0.1:4001 /deadbeef; undo 1a2b3c4d at 2026-01-31T10:00:00.123Z';
    const replacements = [
      ['127.0.0.1:4001', '$ZK'],
      ['/tmp/x', '$HOME'],
    ] as const;
    expect(normalizeText(text, replacements)).toBe('import $HOME/… $ZK /deadbeef; undo $ID at $TIME');
  });

  test('undo IDs are found in text and in JSON, once each and in order', () => {
    const output = '  zooscope undo bbbbbbbb\n{"undoId":"aaaaaaaa","archive":{"undoId":"aaaaaaaa"},"path":"cccccccc"}';
    expect(findUndoIds(output)).toEqual(['bbbbbbbb', 'aaaaaaaa']);
  });
});

describe('costs', () => {
  const exchange = (operation: string, path: string, sentAt: number, repliedAt: number, replyBytes = 10): Exchange => ({
    connection: 1,
    operation,
    paths: [path],
    sentAt,
    repliedAt,
    replyBytes,
  });

  test('are measured without pings, and without the count of the root, which scans nothing', () => {
    const exchanges = [
      exchange('getData', '/a', 0, 3, 500),
      exchange('getData', '/b', 1, 4, 400),
      exchange('getData', '/c', 5, 6, 700),
      exchange('getAllChildrenNumber', '/', 7, 8),
      exchange('getAllChildrenNumber', '/a', 9, 10),
      exchange('multiRead', '/a', 11, 12),
      exchange('multi', '', 13, 14),
      exchange('ping', '', 15, 16),
    ];
    expect(measureCosts(exchanges, 6)).toEqual({
      requests: 7,
      bytes: 1_650,
      largestReply: 700,
      outstanding: 900,
      counts: 1,
      writes: 1,
      events: 6,
    });
  });

  test.each<[keyof Costs, number, number, boolean]>([
    ['requests', 100, 125, false],
    ['requests', 100, 126, true],
    ['requests', 8, 12, false],
    ['requests', 1_000, 10, false],
    ['largestReply', 1_000, 9_000, false],
    ['largestReply', 234_000, 1_250_000, true],
    ['writes', 2, 4, false],
    ['writes', 8, 22, true],
    ['counts', 0, 1, true],
    ['events', 6, 606, true],
  ])('%s from %d to %d is worse: %s', (name, base, candidate, isWorse) => {
    const aspects = findAspects([{ costs: { [name]: base } }, { costs: { [name]: candidate } }]);
    expect(aspects).toEqual(isWorse ? [`step1.cost.${name}`] : []);
  });

  test('two more large replies in flight are noise, but three are not', () => {
    const withReplies = (count: number): RunSpec => ({
      costs: { largestReply: 900_000, outstanding: count * 900_000 },
    });
    expect(findAspects([withReplies(1), withReplies(3)])).toEqual([]);
    expect(findAspects([withReplies(1), withReplies(4)])).toEqual(['step1.cost.outstanding']);
  });
});

describe('several attempts', () => {
  const requests = (count: number): RunSpec => ({ costs: { requests: count } });
  const nodes = (count: number): RunSpec => ({ lines: [{ type: 'end', nodes: count }] });

  test("a cost is worse only if the candidate's best run is worse than the base's worst", () => {
    expect(findAspects([requests(100), requests(200)], [requests(100), requests(110)])).toEqual([]);
    expect(findAspects([requests(100), requests(200)], [requests(190), requests(200)])).toEqual([]);
    expect(findAspects([requests(100), requests(200)], [requests(120), requests(180)])).toHaveLength(1);
  });

  test('JSON that differs only sometimes is unstable, and does not fail', () => {
    const attempts = toAttempts([
      [nodes(1), nodes(2)],
      [nodes(1), nodes(1)],
    ]);
    expect(judge('move/plain', attempts, [])).toEqual({ unexpected: [], accepted: [], unstable: ['step1.end.nodes'] });
  });

  test('one exit code or tree that the base never has fails', () => {
    expect(findAspects([{}, { exit: '1' }], [{}, {}])).toEqual(['step1.exit']);
    expect(findAspects([{ znodes: [{}] }, {}], [{ znodes: [{}] }, { znodes: [{}] }])).toEqual(['tree']);
    expect(findAspects([{}, { exit: '1' }], [{ exit: '1' }, {}])).toEqual([]);
  });

  test("a dead server hides the other results, and the costs of the base's broken run", () => {
    const dead = { hasServerSurvived: false, exit: 'killed' };
    expect(findAspects([requests(10), { ...dead, ...requests(99) }])).toEqual(['server.died', 'step1.cost.requests']);
    expect(findAspects([{ ...dead, ...requests(10) }, requests(99)])).toEqual(['server.survived']);
  });
});

describe('accepted differences', () => {
  const entry = (reason: string): AcceptedEntry => ({ scenarios: ['move/*'], aspects: ['*.cost.events'], reason });

  test('an entry covers only its scenarios and aspects', () => {
    const attempts = toAttempts([[{}, { exit: '1', costs: { events: 9 } }]]);
    const verdict = judge('move/plain', attempts, [entry('Counters are kept.')]);

    expect(formatOutcome({ name: 'move/plain', attempts, verdict }).split('\n')).toEqual([
      'move/plain: DIFFERENT',
      expect.stringMatching(/^ +exit +requests .* events$/),
      expect.stringMatching(/^ {2}step1 move +0 → 1 +0 .* 0 → 9$/),
      '  accepted step1.cost.events: Counters are kept.',
      '  ! step1.exit: 0 → 1',
      '',
    ]);
    expect(judge('undo/move/plain', attempts, [entry('Counters are kept.')]).accepted).toEqual([]);
  });

  test('the file may be empty, and an entry needs a reason', () => {
    expect(parseAccepted('# No differences.')).toEqual([]);
    expect(() => parseAccepted('[{ scenarios: [a], aspects: [b] }]')).toThrow(/accepted\.yml.*reason/s);
  });

  test('each entry of accepted.yml names existing scenarios', () => {
    const entries = parseAccepted(readFileSync(join(import.meta.dirname, '../compare/accepted.yml'), 'utf8'));
    const patterns = entries.flatMap(({ scenarios }) => scenarios);
    expect(patterns.filter((pattern) => !SCENARIOS.some(({ name }) => matchesPattern(pattern, name)))).toEqual([]);
  });
});

describe('scenarios', () => {
  test('have unique names', () => {
    expect(new Set(SCENARIOS.map(({ name }) => name)).size).toBe(SCENARIOS.length);
  });

  test('a command line keeps quoted arguments and JSON paths, and gets its variables', () => {
    expect(expandCommandLine("find $ZK$ROOT 'value $.a = b'", { $ZK: 'zk:1', $ROOT: '/r' }, new Map())).toEqual([
      ['find', 'zk:1/r', 'value $.a = b'],
    ]);
  });

  test.each([
    ['undo $ID2', ['a']],
    ['undo $EACH_ID2', ['a', 'b']],
    ['undo $ID1', []],
  ])('%s runs with the IDs %j', (line, ids) => {
    expect(expandCommandLine(line, {}, new Map([[2, ['a', 'b']]]))).toEqual(ids.map((id) => ['undo', id]));
  });
});

test('a report shows the place at which two long values differ', () => {
  const common = 'x'.repeat(500);
  const difference = { aspect: 'step1.text', subject: '', count: 3, base: `${common}a`, candidate: `${common}b` };
  expect(formatDifference(difference)).toMatch(/^step1\.text \(and 2 more\): …x{30}a → …x{30}b$/);
});
