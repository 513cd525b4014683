/**
 * Tests how Lab event files are parsed and shown as a timeline. The input was recorded from three real servers. Some
 * tests split or corrupt that recording.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, createShuffledCopy } from '#core/base/random.ts';
import {
  MAX_LAB_RECORDING_BYTES,
  parseLabRecording,
  serializeLabRecording,
  type LabEventRecording,
} from '#features/lab/core/timeline/events-file.ts';
import { selectTimelineHighlights, selectWalkthroughStepHighlights } from '#features/lab/core/timeline/highlights.ts';
import { estimateLabelWidth, layOutTimeline } from '#features/lab/core/timeline/layout.ts';
import { buildTimelineMarks } from '#features/lab/core/timeline/marks.ts';
import { findLastLoggedZxid, replayServerStates } from '#features/lab/core/timeline/server-history.ts';
import { NO_TRANSLATION } from '#core/base/keyed-message.ts';
import { TimelineNarrator } from '#features/lab/core/narration/narrator.ts';
import { timelineTranslations } from '#features/lab/view/i18n/zh-cn/timeline.ts';
import type { LabEvent } from '#core/model/server-events.ts';

const STORED = readFileSync(new URL('../../../../vectors/stored/f23f796/lab-events.ndjson', import.meta.url), 'utf8');
const LINES = STORED.trimEnd().split('\n');
const SEEDS = Array.from({ length: 50 }, (_, at) => at + 1);
const parse = (text: string, encoding: BufferEncoding = 'utf8') => parseLabRecording(Buffer.from(text, encoding));
const fullRecording = parse(STORED);

const createEvents = (...events: object[]): LabEvent[] =>
  events.map((event, seq) => ({ at: seq, server: 0, seq, ...event }) as LabEvent);
const eventsUpTo = (verb: string): LabEvent[] =>
  fullRecording.events.slice(
    0,
    fullRecording.events.findIndex((event) => event.kind === 'action' && event.verb === verb) + 1,
  );

const CHINESE = { language: 'zh-CN', templates: timelineTranslations.messages };

function narrate({ events, sessions }: LabEventRecording, messages = NO_TRANSLATION): string[] {
  const narrator = new TimelineNarrator(messages, events, sessions);
  return buildTimelineMarks(events, sessions).map((mark) => narrator.formatSentence(mark));
}

test('a stored event file is parsed with every field, and is narrated in both languages', () => {
  expect(fullRecording.events).toEqual(
    LINES.slice(1).map((line, at) => ({ ...(JSON.parse(line) as object), seq: at + 1 })),
  );
  expect(narrate(fullRecording).join('\n')).toMatch(
    /triggers a watch for B[^]*is killed[^]*as the leader in epoch 2[^]*Discarded proposals: setData \/x/,
  );
  expect(narrate(fullRecording, CHINESE).filter((sentence) => !/\p{Script=Han}|：/u.test(sentence))).toEqual([]);
  expect(parse(serializeLabRecording(fullRecording))).toEqual(fullRecording);
});

test("the highlights are the leader, the last action, the expired session and the old leader's resync", () => {
  expect(
    selectTimelineHighlights(buildTimelineMarks(fullRecording.events, {})).map(({ event }) => event),
  ).toMatchObject([{ role: 'leader', epoch: 2 }, { verb: 'start' }, { kind: 'expired' }, { how: 'SNAP', peer: 3 }]);
  expect(narrate(fullRecording)).toContain('Server 3 learns that servers 1, 2 have already elected Server 2.');
});

test('the highlights omit a leader that was killed', () => {
  const leads = fullRecording.events.filter((event) => event.kind === 'serving' && event.epoch === 1);
  const kills = fullRecording.events.filter((event) => event.kind === 'action' && event.verb === 'kill');
  expect(
    [leads, [...leads, ...kills]].map((events) =>
      selectTimelineHighlights(buildTimelineMarks(events, {})).map(({ event }) => event.kind),
    ),
  ).toEqual([['serving'], ['action']]);
});

test('the highlights keep a write without a reply despite a later election', () => {
  const events = createEvents(
    { kind: 'catchUp', how: 'SNAP' },
    { kind: 'action', verb: 'cut' },
    { kind: 'ended', server: 3 },
    { kind: 'said', text: 'create /lab/via3-: ConnectionLoss' },
    { kind: 'vote', why: 'id' },
    { kind: 'serving', role: 'leader', server: 2 },
    { kind: 'quorum', path: '/lab/via1-0' },
    { kind: 'expired' },
  );
  expect(selectTimelineHighlights(buildTimelineMarks(events.slice(0, -1), {})).map(({ event }) => event.kind)).toEqual([
    'action',
    'said',
    'serving',
    'quorum',
  ]);
  expect(selectTimelineHighlights(buildTimelineMarks(events, {})).map(({ event }) => event.kind)).toEqual([
    'action',
    'said',
    'serving',
    'expired',
  ]);
});

test('the highlights of a walkthrough step include all expected client output', () => {
  const clientOutput = (client: string, text: string) => ({ kind: 'said', client, text });
  const events = createEvents(
    { kind: 'quorum', path: '/x' },
    { kind: 'watch' },
    clientOutput('B', 'NodeDeleted /x'),
    clientOutput('C', 'NodeDeleted /x'),
    clientOutput('C', 'sync /: OK'),
  );
  const script = ['A delete /x', 'expect B says NodeDeleted', 'expect C says "NodeDeleted /x"'];
  expect(
    [{ script }, { script, decidedBy: 'watch' as const }].map((step) =>
      selectWalkthroughStepHighlights(buildTimelineMarks(events, {}), step).map(({ event }) => event.seq),
    ),
  ).toEqual([
    [2, 3],
    [0, 1],
  ]);
});

test('server states and last logged zxids are reconstructed for any point in time', () => {
  const listStates = (events: readonly LabEvent[]): string[] =>
    replayServerStates(events)
      .sort((a, b) => a.id - b.id)
      .map(({ state, role }) => (state === 'running' ? role : state));
  expect([eventsUpTo('cut'), eventsUpTo('kill'), fullRecording.events].map(listStates)).toEqual([
    ['follower', 'follower', 'leader'],
    ['follower', 'follower', 'killed'],
    ['follower', 'leader', 'follower'],
  ]);
  expect(findLastLoggedZxid(eventsUpTo('kill'), 3)).toBe(findLastLoggedZxid(eventsUpTo('kill'), 1)! + 1n);
});

test('the narration explains a snapshot sync, and has no UUIDs or wire-level operation names', () => {
  expect(narrate(fullRecording).join('\n')).toMatch(
    /which Server 2 never received\. A log cannot be truncated across epochs/,
  );
  expect(narrate(fullRecording).join('\n')).not.toContain('create2');
  const commit = { kind: 'quorum', server: 2, zxid: '0x1', acks: [1, 2], voters: 3, session: '0xb' };
  const events = createEvents(
    { ...commit, op: 'error' },
    { ...commit, op: 'delete', path: '/l/_c_7e08167d-86fa-d9ab-d5d8-e320ec22c8ca-lock-0000000000' },
  );
  expect(narrate({ events, sessions: { '0xb': 'B' } }).map((sentence) => sentence.split(' with zxid ')[0])).toEqual([
    'Server 2 commits an error transaction for a rejected write by B',
    'Server 2 commits delete /l/…lock-0000000000',
  ]);
});

test('the default view labels only the infrequent packets and omits the probe write', () => {
  const narrator = new TimelineNarrator(NO_TRANSLATION, fullRecording.events, {});
  const labels = buildTimelineMarks(fullRecording.events, {})
    .filter(({ event }) => event.kind === 'sent')
    .map((mark) => narrator.formatLabel(mark));
  expect(labels).toContain('ACKEPOCH');
  expect(labels.filter((label) => ['PROPOSAL', 'ACK', 'COMMIT', 'NOTIFICATION'].includes(label))).toEqual([]);
  const commits = fullRecording.events.filter((event) => event.kind === 'quorum');
  expect(
    ['/', '/x'].map(
      (path) =>
        selectTimelineHighlights(
          buildTimelineMarks(
            commits.map((event) => ({ ...event, op: 'multi', path })),
            {},
          ),
        ).length,
    ),
  ).toEqual([0, 1]);
});

test('the reason why a server stops serving is translated in its current and its older wording', () => {
  const reasons = ['no message from the leader for 5 ticks', 'nothing was heard of the leader for 5 ticks'];
  const events = createEvents(...reasons.map((reason) => ({ kind: 'ended', server: 1, reason })));
  expect(narrate({ events, sessions: {} }, CHINESE)).toEqual(
    reasons.map(() => '服务器 1 停止服务：连续 5 个 tick 未收到 Leader 的消息。'),
  );
});

test('an event file opens in UTF-16 with CRLF, and when truncated within a line', () => {
  expect(parse(`\ufeff${STORED.replaceAll('\n', ' \r\n\r\n')}`, 'utf16le')).toEqual(fullRecording);
  expect(parse(STORED.slice(0, -9))).toEqual({
    ...fullRecording,
    events: fullRecording.events.slice(0, -1),
    passedOver: [LINES.length],
  });
});

test.each([
  ['a torn character', Buffer.from('{"path":"/订').subarray(0, -1)],
  ['NULs', Buffer.alloc(512)],
  ['a Latin-1 event', Buffer.from('{"at":1,"server":1,"kind":"ended","reason":"café"}', 'latin1')],
])('an event file that ends in %s loses only that line', (_what, end) => {
  const recording = parseLabRecording(Buffer.concat([Buffer.from(STORED), end]));
  expect(recording).toEqual({ ...fullRecording, passedOver: [LINES.length + 1] });
});

test('concatenated per-server event files give the same arrows', () => {
  const joined = [1, 2, 3]
    .flatMap((id) => LINES.filter((line) => line.includes(`"server":${id},`)))
    .join('\n')
    .replace(/,"seq":\d+/g, '');
  const arrows = (recording: LabEventRecording): string[] =>
    narrate(recording)
      .filter((sentence) => sentence.includes('The message arrives'))
      .sort();
  expect(arrows(fullRecording).length).toBeGreaterThan(50);
  expect(arrows(parse(joined))).toEqual(arrows(fullRecording));
});

test('an empty, newer or oversized event file is rejected with the reason', () => {
  expect(() => parse('')).toThrow('the file contains no events');
  expect(() => parse(STORED.replace('"version":1', '"version":2'))).toThrow('format version 2');
  expect(() => parseLabRecording(new Uint8Array(MAX_LAB_RECORDING_BYTES + 1))).toThrow('the limit of 32 MiB');
});

test('a line with a corrupt field is either narrated correctly or counted as skipped', { tags: 'slow' }, () => {
  const invalidValues = [null, undefined, -1, 1e300, '', 'constructor', '0xzz', [], [null], {}, true];
  for (const seed of SEEDS) {
    const random = createSeededRandom(seed);
    const corrupted = parse(
      LINES.slice(1)
        .map((line) => {
          const event = JSON.parse(line) as object;
          const [field = ''] = createShuffledCopy(random, [
            ...Object.keys(event).filter((key) => key !== 'version'),
            'zxid',
            'acks',
          ]);
          return JSON.stringify({ ...event, [field]: invalidValues[randomIntBelow(random, invalidValues.length)] });
        })
        .join('\n'),
    );
    expect(corrupted.events.length + corrupted.passedOver.length, `seed ${seed}`).toBe(LINES.length - 1);
    expect(narrate(corrupted).join(), `seed ${seed}`).not.toMatch(/undefined|NaN|\[object/);
  }
});

test('the layout draws any subset of events once, in time order, without overlapping labels', () => {
  for (const seed of SEEDS) {
    const random = createSeededRandom(seed);
    const events = createShuffledCopy(random, fullRecording.events).slice(
      randomIntBelow(random, fullRecording.events.length),
    );
    const narrator = new TimelineNarrator(seed % 2 === 0 ? NO_TRANSLATION : CHINESE, events, fullRecording.sessions);
    const { placed, width } = layOutTimeline(buildTimelineMarks(events, fullRecording.sessions), (mark) =>
      narrator.formatLabel(mark),
    );
    const points = placed.flatMap(({ mark: { event, arrival }, x, endX }) => [
      { seq: event.seq, x },
      ...(arrival === undefined ? [] : [{ seq: arrival.seq, x: endX ?? 0 }]),
    ]);
    expect(
      points.sort((a, b) => a.x - b.x).map(({ seq }) => seq),
      `seed ${seed}`,
    ).toEqual(events.map(({ seq }) => seq).sort((a, b) => a - b));
    const labelled = placed.filter(({ label }) => label !== '');
    const nextLabelX = (at: number, lane: string): number =>
      labelled.slice(at + 1).find(({ labelLane }) => labelLane === lane)?.x ?? width;
    expect(
      labelled.filter(({ x, label, labelLane }, at) => x + estimateLabelWidth(label) > nextLabelX(at, labelLane)),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
