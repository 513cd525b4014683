/**
 * A model of two-phase commit in which every participant votes yes. A participant that times out after voting asks the
 * others (cooperative termination). A coordinator that times out without a decision aborts.
 */

import type { ProtocolDecision } from '../../contract.ts';
import { LEADER_MACHINE_ID, setUndecidedTimeout, type SimulatedProtocol } from '../simulation.ts';

type Message = 'PREPARE' | 'YES' | 'COMMIT' | 'ABORT' | 'DECISION?' | 'UNSURE';

export const twoPhaseCommitProtocol: SimulatedProtocol<Message> = (world) => {
  /** Durable state, which survives a crash. */
  let prepared = false;
  const votes = new Set<number>();
  const send = (to: number, message: Message): void => world.send(to, message, message);
  const sendDecision = (to: number): void =>
    send(to, world.decision === null ? 'UNSURE' : world.decision === 'commit' ? 'COMMIT' : 'ABORT');

  function announce(decision: ProtocolDecision): void {
    world.decide(decision);
    world.others.forEach(sendDecision);
  }

  const retry = (): void =>
    world.id === LEADER_MACHINE_ID ? announce('abort') : world.others.forEach((to) => send(to, 'DECISION?'));

  function prepare(): void {
    prepared = true;
    setUndecidedTimeout(world, retry);
    world.note('logged');
  }

  return {
    retry,
    get waits() {
      return prepared && world.decision === null;
    },
    request() {
      prepare();
      for (const to of world.others) send(to, 'PREPARE');
    },
    receive(from, message) {
      if (message === 'PREPARE') {
        prepare();
        send(from, 'YES');
      } else if (message === 'YES') {
        if (votes.add(from).size === world.others.length && world.decision === null) announce('commit');
      } else if (message === 'DECISION?') {
        // This machine has not voted, so no other machine can have committed.
        if (!prepared) world.decide('abort');
        sendDecision(from);
      } else if (message !== 'UNSURE') {
        world.decide(message === 'COMMIT' ? 'commit' : 'abort');
      }
    },
  };
};
