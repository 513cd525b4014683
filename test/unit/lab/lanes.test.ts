/**
 * Tests Lab event files and their timeline, using a stored run of three real servers: complete, in parts and randomly
 * corrupted.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { below, seededRandom, shuffled } from '../../../src/core/base/random.ts';
import {
  EVENTS_FILE_BYTES_MAX,
  readRecording,
  writeRecording,
  type Recording,
} from '../../../src/features/lab/core/timeline/events-file.ts';
import { gistOf, gistOfStep } from '../../../src/features/lab/core/timeline/gist.ts';
import { labelWidth, layOut } from '../../../src/features/lab/core/timeline/layout.ts';
import { marksOf } from '../../../src/features/lab/core/timeline/marks.ts';
import { loggedBy, serversAfter } from '../../../src/features/lab/core/timeline/past.ts';
import { en } from '../../../src/features/lab/core/narration/en.ts';
import { Narrator } from '../../../src/features/lab/core/narration/narrator.ts';
import { zhCn } from '../../../src/features/lab/core/narration/zh-cn.ts';
import type { LabEvent } from '../../../src/core/model/server-events.ts';

const STORED = readFileSync(new URL('../../vectors/stored/f23f796/lab-events.ndjson', import.meta.url), 'utf8');
const LINES = STORED.trimEnd().split('\n');
const SEEDS = Array.from({ length: 50 }, (_, at) => at + 1);
const read = (text: string, encoding: BufferEncoding = 'utf8') => readRecording(Buffer.from(text, encoding));
const whole = read(STORED);

const madeUp = (...events: object[]): LabEvent[] =>
  events.map((event, seq) => ({ at: seq, server: 0, seq, ...event }) as LabEvent);
const upTo = (verb: string): LabEvent[] =>
  whole.events.slice(0, whole.events.findIndex((event) => event.kind === 'action' && event.verb === verb) + 1);

function told({ events, sessions }: Recording, words = en): string[] {
  const narrator = new Narrator(words, events, sessions);
  return marksOf(events, sessions).map((mark) => narrator.sentence(mark));
}

test('a stored event file is parsed with every field, and is narrated in both languages', () => {
  expect(whole.events).toEqual(LINES.slice(1).map((line, at) => ({ ...(JSON.parse(line) as object), seq: at + 1 })));
  expect(told(whole).join('\n')).toMatch(
    /fires a watch of B[^]*is killed[^]*leads epoch 2[^]*It throws away: setData \/x/,
  );
  expect(told(whole, zhCn).filter((sentence) => !/\p{Script=Han}|：/u.test(sentence))).toEqual([]);
  expect(read(writeRecording(whole))).toEqual(whole);
});

test('the highlights are the leader, the last action, the expired session and the old leader\'s resync', () => {
  expect(gistOf(marksOf(whole.events, {})).map(({ event }) => event)).toMatchObject([
    { role: 'leader', epoch: 2 },
    { verb: 'start' },
    { kind: 'expired' },
    { how: 'SNAP', peer: 3 },
  ]);
  expect(told(whole)).toContain('Server 3 finds the election decided without it: servers 1, 2 are for Server 2.');
});

test('the highlights omit a leader that was killed', () => {
  const leads = whole.events.filter((event) => event.kind === 'serving' && event.epoch === 1);
  const kills = whole.events.filter((event) => event.kind === 'action' && event.verb === 'kill');
  expect(
    [leads, [...leads, ...kills]].map((events) => gistOf(marksOf(events, {})).map(({ event }) => event.kind)),
  ).toEqual([['serving'], ['action']]);
});

test('the highlights keep a write without a reply despite a later election', () => {
  const events = madeUp(
    { kind: 'catchUp', how: 'SNAP' },
    { kind: 'action', verb: 'cut' },
    { kind: 'ended', server: 3 },
    { kind: 'said', text: 'create /lab/via3-: ConnectionLoss' },
    { kind: 'vote', why: 'id' },
    { kind: 'serving', role: 'leader', server: 2 },
    { kind: 'quorum', path: '/lab/via1-0' },
    { kind: 'expired' },
  );
  expect(gistOf(marksOf(events.slice(0, -1), {})).map(({ event }) => event.kind)).toEqual([
    'action',
    'said',
    'serving',
    'quorum',
  ]);
  expect(gistOf(marksOf(events, {})).map(({ event }) => event.kind)).toEqual(['action', 'said', 'serving', 'expired']);
});

test('the highlights of a walkthrough step include all expected client output', () => {
  const said = (client: string, text: string) => ({ kind: 'said', client, text });
  const events = madeUp(
    { kind: 'quorum', path: '/x' },
    { kind: 'watch' },
    said('B', 'NodeDeleted /x'),
    said('C', 'NodeDeleted /x'),
    said('C', 'sync /: OK'),
  );
  const script = ['A delete /x', 'expect B says NodeDeleted', 'expect C says "NodeDeleted /x"'];
  expect(
    [{ script }, { script, decidedBy: 'watch' as const }].map((step) =>
      gistOfStep(marksOf(events, {}), step).map(({ event }) => event.seq),
    ),
  ).toEqual([
    [2, 3],
    [0, 1],
  ]);
});

test('server states and last logged zxids are reconstructed for any point in time', () => {
  const standing = (events: readonly LabEvent[]): string[] =>
    serversAfter(events)
      .sort((a, b) => a.id - b.id)
      .map(({ state, role }) => (state === 'running' ? role : state));
  expect([upTo('cut'), upTo('kill'), whole.events].map(standing)).toEqual([
    ['follower', 'follower', 'leader'],
    ['follower', 'follower', 'killed'],
    ['follower', 'leader', 'follower'],
  ]);
  expect(loggedBy(upTo('kill'), 3)).toBe(loggedBy(upTo('kill'), 1)! + 1n);
});

test('the narration explains a snapshot sync, and has no UUIDs or wire-level operation names', () => {
  expect(told(whole).join('\n')).toMatch(/which Server 2 never had, and a log is not cut back across epochs/);
  expect(told(whole).join('\n')).not.toContain('create2');
  const commit = { kind: 'quorum', server: 2, zxid: '0x1', acks: [1, 2], voters: 3, session: '0xb' };
  const events = madeUp(
    { ...commit, op: 'error' },
    { ...commit, op: 'delete', path: '/l/_c_7e08167d-86fa-d9ab-d5d8-e320ec22c8ca-lock-0000000000' },
  );
  expect(told({ events, sessions: { '0xb': 'B' } }).map((sentence) => sentence.split(' as ')[0])).toEqual([
    'Server 2 commits the refusal of a write by B',
    'Server 2 commits delete /l/…lock-0000000000',
  ]);
});

test('the default view shows no raw packet names and omits the probe write', () => {
  const narrator = new Narrator(en, whole.events, {});
  const labels = marksOf(whole.events, {})
    .filter(({ event }) => event.kind === 'sent')
    .map((mark) => narrator.label(mark));
  expect(labels).toContain('agrees');
  expect(labels.filter((label) => /^[A-Z]/.test(label))).toEqual([]);
  const commits = whole.events.filter((event) => event.kind === 'quorum');
  expect(
    ['/', '/x'].map(
      (path) =>
        gistOf(
          marksOf(
            commits.map((event) => ({ ...event, op: 'multi', path })),
            {},
          ),
        ).length,
    ),
  ).toEqual([0, 1]);
});

test('an event file opens in UTF-16 with CRLF, and when truncated within a line', () => {
  expect(read(`\ufeff${STORED.replaceAll('\n', ' \r\n\r\n')}`, 'utf16le')).toEqual(whole);
  expect(read(STORED.slice(0, -9))).toEqual({
    ...whole,
    events: whole.events.slice(0, -1),
    passedOver: [LINES.length],
  });
});

test('concatenated per-server event files give the same arrows', () => {
  const joined = [1, 2, 3]
    .flatMap((id) => LINES.filter((line) => line.includes(`"server":${id},`)))
    .join('\n')
    .replace(/,"seq":\d+/g, '');
  const arrows = (recording: Recording): string[] =>
    told(recording)
      .filter((sentence) => sentence.includes('It arrives'))
      .sort();
  expect(arrows(whole).length).toBeGreaterThan(50);
  expect(arrows(read(joined))).toEqual(arrows(whole));
});

test('an empty, newer or oversized event file is rejected with the reason', () => {
  expect(() => read('')).toThrow('no line of it is an event');
  expect(() => read(STORED.replace('"version":1', '"version":2'))).toThrow('of version 2');
  expect(() => readRecording(new Uint8Array(EVENTS_FILE_BYTES_MAX + 1))).toThrow('32 MiB at most');
});

test('a line with a corrupt field is either narrated correctly or counted as skipped', () => {
  const odd = [null, undefined, -1, 1e300, '', 'constructor', '0xzz', [], [null], {}, true];
  for (const seed of SEEDS) {
    const random = seededRandom(seed);
    const spoilt = read(
      LINES.slice(1)
        .map((line) => {
          const event = JSON.parse(line) as object;
          const [field = ''] = shuffled(random, [
            ...Object.keys(event).filter((key) => key !== 'version'),
            'zxid',
            'acks',
          ]);
          return JSON.stringify({ ...event, [field]: odd[below(random, odd.length)] });
        })
        .join('\n'),
    );
    expect(spoilt.events.length + spoilt.passedOver.length, `seed ${seed}`).toBe(LINES.length - 1);
    expect(told(spoilt).join(), `seed ${seed}`).not.toMatch(/undefined|NaN|\[object/);
  }
});

test('the layout draws any subset of events once, in time order, without overlapping labels', () => {
  for (const seed of SEEDS) {
    const random = seededRandom(seed);
    const events = shuffled(random, whole.events).slice(below(random, whole.events.length));
    const narrator = new Narrator(seed % 2 === 0 ? en : zhCn, events, whole.sessions);
    const { placed, width } = layOut(marksOf(events, whole.sessions), (mark) => narrator.label(mark));
    const points = placed.flatMap(({ mark: { event, arrival }, x, endX }) => [
      { seq: event.seq, x },
      ...(arrival === undefined ? [] : [{ seq: arrival.seq, x: endX ?? 0 }]),
    ]);
    expect(
      points.sort((a, b) => a.x - b.x).map(({ seq }) => seq),
      `seed ${seed}`,
    ).toEqual(events.map(({ seq }) => seq).sort((a, b) => a - b));
    const labelled = placed.filter(({ label }) => label !== '');
    const room = (at: number, lane: string): number =>
      labelled.slice(at + 1).find(({ labelLane }) => labelLane === lane)?.x ?? width;
    expect(
      labelled.filter(({ x, label, labelLane }, at) => x + labelWidth(label) > room(at, labelLane)),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
