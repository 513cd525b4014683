/**
 * Tests the simulated commit protocols, such as ZAB and Paxos. Each fault is injected at every step, and the outcome
 * must match the protocol's known guarantees.
 */

import { expect, test } from 'vitest';
import type {
  SimulatedLeaderFault,
  CommitProtocolName,
  ProtocolSimulationResult,
} from '#features/comparisons/contract.ts';
import { simulateProtocolUnderFault } from '#features/comparisons/core/run-protocol.ts';

const runWithFaultAtEveryStep = (
  protocol: CommitProtocolName,
  fault: SimulatedLeaderFault,
): ProtocolSimulationResult[] =>
  Array.from({ length: simulateProtocolUnderFault(protocol, fault, null).moments }, (_, index) =>
    simulateProtocolUnderFault(protocol, fault, index + 1),
  );
const formatSteps = ({ steps }: ProtocolSimulationResult): string[] =>
  steps.map((step) =>
    step.kind === 'message' ? `${step.from}>${step.to} ${step.label}` : `${step.machine} ${step.what}`,
  );

test.each([
  ['twoPhase', 6],
  ['threePhase', 10],
  ['paxos', 10],
  ['zab', 6],
] as const)('without a fault, %s commits on every machine with %d messages', (protocol, messages) => {
  const run = simulateProtocolUnderFault(protocol, 'none', null);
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
] as const)('%s with the fault "%s" has the worst outcome "%s"', { tags: 'slow' }, (protocol, fault, worst) => {
  const runs = runWithFaultAtEveryStep(protocol, fault);
  expect(simulateProtocolUnderFault(protocol, fault, null).verdict).toBe(worst);
  expect(new Set(runs.map(({ verdict }) => verdict))).toEqual(new Set([worst, 'dropped', 'kept']));
  for (const run of runs) {
    // After all machines have recovered, each machine that took part in the write must know whether the write was
    // committed.
    const touched = run.steps.flatMap((step) => (step.kind === 'happening' ? [step.machine] : []));
    expect(
      touched.filter((id) => run.finally[id - 1] === null),
      formatSteps(run).join('\n'),
    ).toEqual([]);
    const stepsWhileAway = formatSteps(run).slice(
      formatSteps(run).indexOf(`3 ${fault}`) + 1,
      formatSteps(run).indexOf('3 back'),
    );
    if (fault === 'killed') expect(stepsWhileAway.filter((step) => step.startsWith('3'))).toEqual([]);
  }
});

test('ZAB truncates a proposal that only the old leader has, and commits one that a follower has', () => {
  const [leaderOnly, replicated] = runWithFaultAtEveryStep('zab', 'killed').map(formatSteps);
  expect(leaderOnly).toEqual(expect.arrayContaining(['2 leads', '2>3 TRUNC', '3 truncated', '3 abort']));
  expect(replicated).toEqual(
    expect.arrayContaining(['3>1 PROPOSAL', '2>1 VOTE 1', '1 leads', '1>2 PROPOSAL', '2 commit', '3 commit']),
  );
});

test('Paxos adopts a value that one other acceptor has accepted', () => {
  expect(formatSteps(runWithFaultAtEveryStep('paxos', 'killed').find(({ verdict }) => verdict === 'kept')!)).toContain(
    '2>1 ACCEPT 2 x=1',
  );
});
