/**
 * A model of two-phase commit in which every participant votes yes. A participant that times out after voting asks the
 * others (cooperative termination). A coordinator that times out without a decision aborts.
 */

import type { CommitDecision } from '../../contract.ts';
import { SIMULATED_LEADER_ID, setDecisionTimeout, type SimulatedProtocol } from '../simulation.ts';

type Message = 'PREPARE' | 'YES' | 'COMMIT' | 'ABORT' | 'DECISION?' | 'UNSURE';

export const twoPhaseCommitProtocol: SimulatedProtocol<Message> = (env) => {
  /** Durable state, which survives a crash. */
  let prepared = false;
  const votes = new Set<number>();
  const send = (to: number, message: Message): void => env.send(to, message, message);
  const sendDecision = (to: number): void =>
    send(to, env.decision === null ? 'UNSURE' : env.decision === 'commit' ? 'COMMIT' : 'ABORT');

  function announce(decision: CommitDecision): void {
    env.decide(decision);
    env.others.forEach(sendDecision);
  }

  const retry = (): void =>
    env.id === SIMULATED_LEADER_ID ? announce('abort') : env.others.forEach((to) => send(to, 'DECISION?'));

  function prepare(): void {
    prepared = true;
    setDecisionTimeout(env, retry);
    env.note('logged');
  }

  return {
    retry,
    get waits() {
      return prepared && env.decision === null;
    },
    request() {
      prepare();
      for (const to of env.others) send(to, 'PREPARE');
    },
    receive(from, message) {
      if (message === 'PREPARE') {
        prepare();
        send(from, 'YES');
      } else if (message === 'YES') {
        if (votes.add(from).size === env.others.length && env.decision === null) announce('commit');
      } else if (message === 'DECISION?') {
        // Another participant asks for the decision. If this participant has not voted yet, no participant can have
        // committed, so it is safe to abort.
        if (!prepared) env.decide('abort');
        sendDecision(from);
      } else if (message !== 'UNSURE') {
        env.decide(message === 'COMMIT' ? 'commit' : 'abort');
      }
    },
  };
};
