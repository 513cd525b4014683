/** The four protocols at every moment of both faults: what the textbooks prove has to come out. */

import { expect, test } from 'vitest';
import type { ProtocolFault, ProtocolName, ProtocolRun } from '../../../src/features/comparisons/contract.ts';
import { runProtocol } from '../../../src/features/comparisons/core/run-protocol.ts';

const everyMoment = (protocol: ProtocolName, fault: ProtocolFault): ProtocolRun[] =>
  Array.from({ length: runProtocol(protocol, fault, null).moments }, (_, at) => runProtocol(protocol, fault, at + 1));
const told = ({ steps }: ProtocolRun): string[] =>
  steps.map((step) =>
    step.kind === 'message' ? `${step.from}>${step.to} ${step.label}` : `${step.machine} ${step.what}`,
  );

test.each([
  ['twoPhase', 6],
  ['threePhase', 10],
  ['paxos', 10],
  ['zab', 6],
] as const)('undisturbed, %s commits everywhere with %d messages', (protocol, messages) => {
  const run = runProtocol(protocol, 'none', null);
  expect([run.finally, run.steps.filter(({ kind }) => kind === 'message').length]).toEqual([
    ['commit', 'commit', 'commit'],
    messages,
  ]);
});

test.each([
  ['twoPhase', 'killed', 'blocks'],
  ['twoPhase', 'cut', 'blocks'],
  ['threePhase', 'killed', 'dropped'],
  ['threePhase', 'cut', 'disagrees'],
  ['paxos', 'killed', 'dropped'],
  ['paxos', 'cut', 'dropped'],
  ['zab', 'killed', 'dropped'],
  ['zab', 'cut', 'dropped'],
] as const)('%s, %s: at worst it %s', (protocol, fault, worst) => {
  const runs = everyMoment(protocol, fault);
  expect(runProtocol(protocol, fault, null).verdict).toBe(worst);
  expect(new Set(runs.map(({ verdict }) => verdict))).toEqual(new Set([worst, 'dropped', 'kept']));
  for (const run of runs) {
    // Whoever has heard of the write knows its end, once all are back.
    const touched = run.steps.flatMap((step) => (step.kind === 'happening' ? [step.machine] : []));
    expect(
      touched.filter((id) => run.finally[id - 1] === null),
      told(run).join('\n'),
    ).toEqual([]);
    const away = told(run).slice(told(run).indexOf(`3 ${fault}`) + 1, told(run).indexOf('3 back'));
    if (fault === 'killed') expect(away.filter((step) => step.startsWith('3'))).toEqual([]);
  }
});

test('ZAB cuts out what only the old leader has, and keeps what one follower has', () => {
  const [alone, shared] = everyMoment('zab', 'killed').map(told);
  expect(alone).toEqual(expect.arrayContaining(['2 leads', '2>3 TRUNC', '3 truncated', '3 abort']));
  expect(shared).toEqual(
    expect.arrayContaining(['3>1 PROPOSAL', '2>1 VOTE 1', '1 leads', '1>2 PROPOSAL', '2 commit', '3 commit']),
  );
});

test('Paxos takes over a value that one other has accepted', () => {
  expect(told(everyMoment('paxos', 'killed').find(({ verdict }) => verdict === 'kept')!)).toContain('2>1 ACCEPT 2 x=1');
});
