/** Tests how manual Lab actions are recorded as a script. */

import { expect, test } from 'vitest';
import { writeScript } from '../../../src/features/lab/core/by-hand.ts';
import { Recorder } from '../../../src/features/lab/core/recorder.ts';
import { parseScript } from '../../../src/features/lab/core/script/parse.ts';
import type { Standing } from '../../../src/features/lab/core/standing.ts';
import type { LabEvent } from '../../../src/core/model/server-events.ts';

const stage = (...roles: string[]): Standing => ({
  lines: [],
  servers: roles.map((role, at) => ({ id: at + 1, observer: false, state: 'running', role, epoch: 1, zxid: null })),
});
const SECOND = stage('follower', 'leader', 'follower');
const THIRD = stage('follower', 'follower', 'leader');
const said = (...texts: string[]): LabEvent[] =>
  texts.map((text, seq) => ({ kind: 'said', client: 'writer1', text, at: 0, server: 0, seq }));

/** Records the actions, checks that the script parses, and returns its lines after the header. */
function recorded(...switches: [lines: string, before: Standing, after?: Standing][]): string[] {
  const recorder = new Recorder();
  const script = switches.reduce(
    (sofar, [lines, before, after = before]) => recorder.add(sofar, lines, [before, after]),
    '',
  );
  parseScript(script);
  return script.trimEnd().split('\n').slice(2);
}

test('the same experiment gives the same script whichever server leads', () => {
  const script = recorded(['cut 2 3\npartition 3 1,2\nslow 1 200ms\nlose 1 20%', THIRD]);
  expect(script).toEqual([
    'name leader as leaderA',
    'name follower as followerA',
    'name follower as followerB',
    'cut followerB leaderA',
    'partition leaderA followerA,followerB',
    'slow followerA 200ms',
    'lose followerA 20%',
  ]);
  expect(recorded(['cut 3 2\npartition 2 1,3\nslow 1 200ms\nlose 1 20%', SECOND])).toEqual(script);
});

test('after an election, the script expects the new roles before it uses them', () => {
  expect(
    recorded(
      ['kill 3', THIRD],
      ['start 3', stage('follower', 'leader', 'looking')],
      ['cut 1 2\nheal 1 2', SECOND],
    ).slice(3),
  ).toEqual([
    'kill leaderA',
    'start leaderA',
    'expect followerA is follower',
    'expect leader as leaderB',
    'cut followerA leaderB',
    'heal followerA leaderB',
  ]);
});

test('an added server gets a name, and a write also records its client and parent znode', () => {
  const four = stage('follower', 'follower', 'leader', 'follower');
  expect(recorded(['add server', THIRD, four], ['writer4 create -s /lab/via4- &', four]).slice(3)).toEqual([
    'add server as addedA',
    'client writerA on addedA &',
    'writerA create /lab &',
    'writerA create -s /lab/via-addedA- &',
  ]);
});

test('an emptied script names its servers again', () => {
  const recorder = new Recorder();
  recorder.add('', 'kill 1', [THIRD, THIRD]);
  expect(recorder.add('', 'kill 2', [SECOND, SECOND])).toMatch(/name leader as leaderA\n[^]*kill leaderA\n$/);
});

test('the write script creates its parent znode until it is known to exist', () => {
  const answers = [
    [],
    ['create /lab: ConnectionLoss'],
    ['create /lab: OK'],
    ['create /lab: NodeExists'],
    ['create /lab: OK', 'create /lab/via1-: NoNode'],
  ];
  expect(
    answers.map((texts) => writeScript({ ...THIRD, clients: [] }, 1, said(...texts)).includes('create /lab &')),
  ).toEqual([true, true, false, false, true]);
});
