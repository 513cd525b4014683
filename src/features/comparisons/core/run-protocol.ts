/**
 * Runs one protocol under one fault. The worst time for the fault is not hard-coded; it is found by trying every
 * possible time.
 */

import type { SimulatedLeaderFault, CommitProtocolName, ProtocolSimulationResult } from '../contract.ts';
import { paxosProtocol } from './protocols/paxos.ts';
import { threePhaseCommitProtocol } from './protocols/three-phase-commit.ts';
import { twoPhaseCommitProtocol } from './protocols/two-phase-commit.ts';
import { zabProtocol } from './protocols/zab.ts';
import { runSimulation, type SimulationResult } from './simulation.ts';

const RUNS: Readonly<Record<CommitProtocolName, (fault: SimulatedLeaderFault, moment: number) => SimulationResult>> = {
  twoPhase: (fault, moment) => runSimulation(twoPhaseCommitProtocol, fault, moment),
  threePhase: (fault, moment) => runSimulation(threePhaseCommitProtocol, fault, moment),
  paxos: (fault, moment) => runSimulation(paxosProtocol, fault, moment),
  zab: (fault, moment) => runSimulation(zabProtocol, fault, moment),
};

const WORST_FIRST: readonly ProtocolSimulationResult['verdict'][] = ['disagrees', 'blocks', 'dropped', 'kept'];

function verdictOf({ finally: decisions, blocked }: SimulationResult): ProtocolSimulationResult['verdict'] {
  if (decisions.includes('commit') && decisions.includes('abort')) return 'disagrees';
  return blocked.length > 0 ? 'blocks' : decisions.includes('commit') ? 'kept' : 'dropped';
}

/**
 * Simulates a run of a commit protocol during which the leader fails.
 *
 * @param requestedMoment The number of actions that the leader completes before it fails. If null, the leader fails at
 *   the point that gives the worst outcome.
 */
export function simulateProtocolUnderFault(
  protocol: CommitProtocolName,
  fault: SimulatedLeaderFault,
  requestedMoment: number | null,
): ProtocolSimulationResult {
  const { acts: moments } = RUNS[protocol]('none', 0);
  const runs = Array.from({ length: moments }, (_, at) => RUNS[protocol](fault, at + 1));
  const ranks = runs.map((run) => WORST_FIRST.indexOf(verdictOf(run)));
  const worstMoment = ranks.lastIndexOf(Math.min(...ranks)) + 1;
  const moment = Math.max(1, Math.min(moments, requestedMoment ?? worstMoment));
  const run = runs[moment - 1] as SimulationResult;
  return {
    moment,
    moments,
    worstMoment,
    steps: run.steps,
    meanwhile: run.meanwhile,
    finally: run.finally,
    blocked: run.blocked,
    verdict: verdictOf(run),
  };
}
