/**
 * Runs one protocol under one fault. The worst time for the fault is not hard-coded; it is found by trying every
 * possible time.
 */

import type { ProtocolFault, ProtocolName, ProtocolRun } from '../contract.ts';
import { paxos } from './protocols/paxos.ts';
import { threePhaseCommit } from './protocols/three-phase-commit.ts';
import { twoPhaseCommit } from './protocols/two-phase-commit.ts';
import { zab } from './protocols/zab.ts';
import { simulate, type Simulated } from './three-machines.ts';

const RUNS: Readonly<Record<ProtocolName, (fault: ProtocolFault, moment: number) => Simulated>> = {
  twoPhase: (fault, moment) => simulate(twoPhaseCommit, fault, moment),
  threePhase: (fault, moment) => simulate(threePhaseCommit, fault, moment),
  paxos: (fault, moment) => simulate(paxos, fault, moment),
  zab: (fault, moment) => simulate(zab, fault, moment),
};

const WORST_FIRST: readonly ProtocolRun['verdict'][] = ['disagrees', 'blocks', 'dropped', 'kept'];

function verdictOf({ finally: decisions, blocked }: Simulated): ProtocolRun['verdict'] {
  if (decisions.includes('commit') && decisions.includes('abort')) return 'disagrees';
  return blocked.length > 0 ? 'blocks' : decisions.includes('commit') ? 'kept' : 'dropped';
}

/**
 * @param requestedMoment The number of leader actions before the fault. Null selects the latest moment with the worst
 *   outcome.
 */
export function runProtocol(protocol: ProtocolName, fault: ProtocolFault, wanted: number | null): ProtocolRun {
  const { acts: moments } = RUNS[protocol]('none', 0);
  const runs = Array.from({ length: moments }, (_, at) => RUNS[protocol](fault, at + 1));
  const ranks = runs.map((run) => WORST_FIRST.indexOf(verdictOf(run)));
  const worstMoment = ranks.lastIndexOf(Math.min(...ranks)) + 1;
  const moment = Math.max(1, Math.min(moments, wanted ?? worstMoment));
  const run = runs[moment - 1] as Simulated;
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
