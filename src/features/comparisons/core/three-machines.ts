/**
 * Three machines, a network and a clock, all made up: machine 3 is asked for one write, and is killed or cut off after so
 * many of its acts. In: a protocol. Out: what happened. Must hold: the simulator knows nothing of any protocol, and a machine
 * nothing of the fault.
 */

import { invariant } from '../../../core/base/invariant.ts';
import type {
  ProtocolDecision,
  ProtocolFault,
  ProtocolHappening,
  ProtocolRun,
  ProtocolStep,
} from '../contract.ts';

/** The highest id, since that is who ZooKeeper elects among equals. */
export const LEADER = 3;
export const MACHINES = [1, 2, 3] as const;
/** How long a machine waits for another one. */
export const TIMEOUT_MS = 500;
const DELAY_MS = 10;
/** Before the write, while the leader is away, and after it is back. */
const PHASE_MS = 5_000;

export interface MachineWorld<Message> {
  readonly id: number;
  readonly others: readonly number[];
  readonly nowMs: number;
  /** It is on the disk. */
  readonly decision: ProtocolDecision | null;
  /** @param label null for what is not drawn and counts as no act, such as a heartbeat */
  send(to: number, label: string | null, message: Message): void;
  note(what: ProtocolHappening): void;
  decide(decision: ProtocolDecision): void;
  /** The machine's one timer; it goes with the process. */
  setTimer(delayMs: number, due: () => void): void;
}

export interface SimulatedMachine<Message> {
  /** Its process starts: at first, and after it was killed, with nothing but its disk. */
  start?(): void;
  /** A client asks for the write. */
  request(): void;
  receive(from: number, message: Message): void;
  /** Stands for the endless retries of an undecided machine: only the one that can succeed is run. */
  retry?(): void;
  /** Whether it holds the write, or cannot serve, and waits for a decision. */
  readonly waits: boolean;
}

export type SimulatedProtocol<Message> = (world: MachineWorld<Message>) => SimulatedMachine<Message>;
export type Simulated = Pick<ProtocolRun, 'steps' | 'meanwhile' | 'finally' | 'blocked'> & { readonly acts: number };

/** Ends a machine in the middle of what it does. */
class Killed extends Error {}

class Simulation<Message> {
  readonly #fault: ProtocolFault;
  readonly #moment: number;
  readonly #machines: SimulatedMachine<Message>[];
  readonly #decisions: (ProtocolDecision | null)[] = MACHINES.map(() => null);
  readonly #timers = new Map<number, () => void>();
  readonly #due: { readonly atMs: number; readonly run: () => void }[] = [];
  /** Null until the write is asked for. */
  #steps: ProtocolStep[] | null = null;
  #nowMs = 0;
  #acts = 0;
  #away = false;

  constructor(protocol: SimulatedProtocol<Message>, fault: ProtocolFault, moment: number) {
    this.#fault = fault;
    this.#moment = moment;
    this.#machines = MACHINES.map((id) => protocol(this.#worldOf(id)));
  }

  run(): Simulated {
    const leader = this.#machine(LEADER);
    this.#phase(() => this.#machines.forEach((machine) => machine.start?.()));
    const steps: ProtocolStep[] = (this.#steps = []);
    this.#phase(() => leader.request());
    const meanwhile = [...this.#decisions];
    const blocked = MACHINES.filter((id) => id !== LEADER && this.#machine(id).waits);
    if (this.#away) {
      this.#away = false;
      steps.push({ kind: 'happening', machine: LEADER, what: 'back' });
      this.#phase(() => {
        if (this.#fault === 'killed') leader.start?.();
        for (const machine of this.#machines) if (machine.waits) machine.retry?.();
      });
    }
    return { steps, meanwhile, blocked, finally: this.#decisions, acts: this.#acts };
  }

  #machine(id: number): SimulatedMachine<Message> {
    return this.#machines[id - 1] as SimulatedMachine<Message>;
  }

  #after(delayMs: number, run: () => void): void {
    const atMs = this.#nowMs + delayMs;
    this.#due.splice(this.#due.findLastIndex((each) => each.atMs <= atMs) + 1, 0, { atMs, run });
  }

  #phase(begin: () => void): void {
    const endMs = this.#nowMs + PHASE_MS;
    this.#after(0, begin);
    for (let [next] = this.#due; next !== undefined && next.atMs <= endMs; [next] = this.#due) {
      this.#due.shift();
      this.#nowMs = next.atMs;
      try {
        next.run();
      } catch (error) {
        if (!(error instanceof Killed)) throw error;
      }
    }
    this.#nowMs = endMs;
  }

  #act(id: number, step: ProtocolStep): void {
    if (this.#steps === null) return;
    this.#steps.push(step);
    if (id !== LEADER || ++this.#acts !== this.#moment || this.#fault === 'none') return;
    this.#away = true;
    this.#steps.push({ kind: 'happening', machine: id, what: this.#fault });
    if (this.#fault === 'cut') return;
    this.#timers.delete(id);
    throw new Killed();
  }

  /** What the leader sent before the fault arrives; what is on its way to it does not. */
  #send(from: number, to: number, label: string | null, message: Message): void {
    const step = {
      kind: 'message' as const,
      from,
      to,
      label: label ?? '',
      lost: this.#away && (from === LEADER || to === LEADER),
    };
    this.#after(DELAY_MS, () => {
      step.lost ||= this.#away && to === LEADER;
      if (!step.lost) this.#machine(to).receive(from, message);
    });
    if (label !== null) this.#act(from, step);
  }

  #worldOf(id: number): MachineWorld<Message> {
    const decisions = this.#decisions;
    const now = (): number => this.#nowMs;
    const note = (what: ProtocolHappening): void => this.#act(id, { kind: 'happening', machine: id, what });
    return {
      id,
      note,
      others: MACHINES.filter((other) => other !== id).reverse(),
      get nowMs() {
        return now();
      },
      get decision() {
        return decisions[id - 1] ?? null;
      },
      send: (to, label, message) => this.#send(id, to, label, message),
      decide(decision) {
        if (decisions[id - 1] === decision) return;
        invariant(decisions[id - 1] === null, `machine ${id} takes its decision back`);
        decisions[id - 1] = decision;
        note(decision);
      },
      setTimer: (delayMs, due) => {
        const timer = (): void => (this.#timers.get(id) === timer ? due() : undefined);
        this.#timers.set(id, timer);
        this.#after(delayMs, timer);
      },
    };
  }
}

/** The same run for the same arguments. @param moment from 1 */
export const simulate = <Message>(
  protocol: SimulatedProtocol<Message>,
  fault: ProtocolFault,
  moment: number,
): Simulated => new Simulation(protocol, fault, moment).run();

/** Calls `due` when a machine is still undecided after its timeout; those of lower ids wait longer, so that one goes first. */
export function onSilence<Message>(world: MachineWorld<Message>, due: () => void): void {
  world.setTimer(TIMEOUT_MS * (LEADER + 1 - world.id), () => {
    if (world.decision !== null) return;
    world.note('timeout');
    due();
  });
}
