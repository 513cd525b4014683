/**
 * A model of classic three-phase commit, without the quorums of later variants. If the coordinator does not reply, it
 * is presumed dead. A participant then becomes the coordinator, and commits if any reachable machine has pre-committed.
 * After a restart, a machine first asks the other machines for their state.
 */

import type { CommitDecision } from '../../contract.ts';
import {
  SIMULATED_LEADER_ID,
  setDecisionTimeout,
  type SimulatedMachineEnvironment,
  type SimulatedMachine,
  type SimulatedProtocol,
} from '../simulation.ts';

type Message = 'CAN-COMMIT' | 'YES' | 'PRE-COMMIT' | 'ACK' | 'COMMIT' | 'ABORT' | 'STATE?' | 'VOTED' | 'PRE-COMMITTED';

class ThreePhaseMachine implements SimulatedMachine<Message> {
  readonly #env: SimulatedMachineEnvironment<Message>;
  /** Durable state, which survives a crash. */
  #state: 'idle' | 'voted' | 'precommitted' = 'idle';
  /**
   * The other machines that this machine believes to be alive. The list is used while this machine is the coordinator.
   */
  #alive: readonly number[];
  #replyCount = 0;

  constructor(env: SimulatedMachineEnvironment<Message>) {
    this.#env = env;
    this.#alive = env.others;
  }

  get waits(): boolean {
    return this.#state !== 'idle' && this.#env.decision === null;
  }

  request(): void {
    this.#enter('voted', () => this.#announce('abort'));
    this.#broadcast('CAN-COMMIT');
  }

  retry(): void {
    this.#broadcast('STATE?');
  }

  receive(from: number, message: Message): void {
    const env = this.#env;
    const reply = (response: Message): void => env.send(from, response, response);
    switch (message) {
      case 'CAN-COMMIT':
      case 'PRE-COMMIT':
        this.#enter(message === 'CAN-COMMIT' ? 'voted' : 'precommitted', () => this.#takeOver());
        return reply(message === 'CAN-COMMIT' ? 'YES' : 'ACK');
      case 'YES':
      case 'ACK':
        if (++this.#replyCount < this.#alive.length) return;
        return message === 'YES' ? this.#precommit() : this.#announce('commit');
      case 'STATE?':
        if (this.#state === 'idle') env.decide('abort');
        if (env.decision !== null) return reply(env.decision === 'commit' ? 'COMMIT' : 'ABORT');
        return reply(this.#state === 'voted' ? 'VOTED' : 'PRE-COMMITTED');
      case 'VOTED':
      case 'PRE-COMMITTED':
        return message === 'VOTED' && this.#state === 'voted' ? this.#announce('abort') : this.#precommit();
      default:
        return env.decide(message === 'COMMIT' ? 'commit' : 'abort');
    }
  }

  #enter(state: 'voted' | 'precommitted', onTimeout: () => void): void {
    setDecisionTimeout(this.#env, onTimeout);
    if (this.#state === state) return;
    this.#state = state;
    this.#env.note(state === 'voted' ? 'logged' : state);
  }

  #precommit(): void {
    this.#enter('precommitted', () => this.#announce('commit'));
    this.#broadcast('PRE-COMMIT');
  }

  #takeOver(): void {
    this.#alive = this.#alive.filter((id) => id !== SIMULATED_LEADER_ID);
    this.#broadcast('STATE?');
  }

  #announce(decision: CommitDecision): void {
    this.#env.decide(decision);
    this.#broadcast(decision === 'commit' ? 'COMMIT' : 'ABORT');
  }

  #broadcast(message: Message): void {
    this.#replyCount = 0;
    for (const to of this.#alive) this.#env.send(to, message, message);
  }
}

export const threePhaseCommitProtocol: SimulatedProtocol<Message> = (env) => new ThreePhaseMachine(env);
