/**
 * A model of classic three-phase commit, without the quorums of later variants. A silent coordinator is presumed dead.
 * A participant then takes over, and commits if any reachable machine has pre-committed. A machine that recovers asks
 * the others for their state first.
 */

import type { CommitDecision } from '../../contract.ts';
import {
  LEADER_MACHINE_ID,
  setUndecidedTimeout,
  type SimulatedMachineEnvironment,
  type SimulatedMachine,
  type SimulatedProtocol,
} from '../simulation.ts';

type Message = 'CAN-COMMIT' | 'YES' | 'PRE-COMMIT' | 'ACK' | 'COMMIT' | 'ABORT' | 'STATE?' | 'VOTED' | 'PRE-COMMITTED';

class ThreePhaseMachine implements SimulatedMachine<Message> {
  readonly #env: SimulatedMachineEnvironment<Message>;
  /** Durable state, which survives a crash. */
  #state: 'idle' | 'voted' | 'precommitted' = 'idle';
  /** The machines that this one believes to be alive, used when it acts as coordinator. */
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
    setUndecidedTimeout(this.#env, onTimeout);
    if (this.#state === state) return;
    this.#state = state;
    this.#env.note(state === 'voted' ? 'logged' : state);
  }

  #precommit(): void {
    this.#enter('precommitted', () => this.#announce('commit'));
    this.#broadcast('PRE-COMMIT');
  }

  #takeOver(): void {
    this.#alive = this.#alive.filter((id) => id !== LEADER_MACHINE_ID);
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
