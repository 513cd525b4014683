/**
 * A model of classic three-phase commit, without the quorums of later variants. A silent coordinator is presumed dead.
 * A participant then takes over, and commits if any reachable machine has pre-committed. A machine that recovers asks
 * the others for their state first.
 */

import type { ProtocolDecision } from '../../contract.ts';
import {
  LEADER,
  onSilence,
  type MachineWorld,
  type SimulatedMachine,
  type SimulatedProtocol,
} from '../three-machines.ts';

type Message = 'CAN-COMMIT' | 'YES' | 'PRE-COMMIT' | 'ACK' | 'COMMIT' | 'ABORT' | 'STATE?' | 'VOTED' | 'PRE-COMMITTED';

class ThreePhaseMachine implements SimulatedMachine<Message> {
  readonly #world: MachineWorld<Message>;
  /** Durable state, which survives a crash. */
  #state: 'idle' | 'voted' | 'precommitted' = 'idle';
  /** The machines that this one believes to be alive, used when it acts as coordinator. */
  #alive: readonly number[];
  #answers = 0;

  constructor(world: MachineWorld<Message>) {
    this.#world = world;
    this.#alive = world.others;
  }

  get waits(): boolean {
    return this.#state !== 'idle' && this.#world.decision === null;
  }

  request(): void {
    this.#enter('voted', () => this.#announce('abort'));
    this.#tellAll('CAN-COMMIT');
  }

  retry(): void {
    this.#tellAll('STATE?');
  }

  receive(from: number, message: Message): void {
    const world = this.#world;
    const reply = (answer: Message): void => world.send(from, answer, answer);
    switch (message) {
      case 'CAN-COMMIT':
      case 'PRE-COMMIT':
        this.#enter(message === 'CAN-COMMIT' ? 'voted' : 'precommitted', () => this.#takeOver());
        return reply(message === 'CAN-COMMIT' ? 'YES' : 'ACK');
      case 'YES':
      case 'ACK':
        if (++this.#answers < this.#alive.length) return;
        return message === 'YES' ? this.#precommit() : this.#announce('commit');
      case 'STATE?':
        if (this.#state === 'idle') world.decide('abort');
        if (world.decision !== null) return reply(world.decision === 'commit' ? 'COMMIT' : 'ABORT');
        return reply(this.#state === 'voted' ? 'VOTED' : 'PRE-COMMITTED');
      case 'VOTED':
      case 'PRE-COMMITTED':
        return message === 'VOTED' && this.#state === 'voted' ? this.#announce('abort') : this.#precommit();
      default:
        return world.decide(message === 'COMMIT' ? 'commit' : 'abort');
    }
  }

  #enter(state: 'voted' | 'precommitted', afterSilence: () => void): void {
    onSilence(this.#world, afterSilence);
    if (this.#state === state) return;
    this.#state = state;
    this.#world.note(state === 'voted' ? 'logged' : state);
  }

  #precommit(): void {
    this.#enter('precommitted', () => this.#announce('commit'));
    this.#tellAll('PRE-COMMIT');
  }

  #takeOver(): void {
    this.#alive = this.#alive.filter((id) => id !== LEADER);
    this.#tellAll('STATE?');
  }

  #announce(decision: ProtocolDecision): void {
    this.#world.decide(decision);
    this.#tellAll(decision === 'commit' ? 'COMMIT' : 'ABORT');
  }

  #tellAll(message: Message): void {
    this.#answers = 0;
    for (const to of this.#alive) this.#world.send(to, message, message);
  }
}

export const threePhaseCommit: SimulatedProtocol<Message> = (world) => new ThreePhaseMachine(world);
