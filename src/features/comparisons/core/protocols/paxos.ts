/**
 * A model of single-value Paxos in which every machine is proposer, acceptor and learner. The leader proposes the
 * write. If another machine does not learn the outcome in time, it starts a new round with a higher ballot number. It
 * proposes a no-op, unless a majority may already have accepted a value. In that case it must propose that value.
 */

import type { CommitDecision } from '../../contract.ts';
import {
  SIMULATED_LEADER_ID,
  SIMULATED_MACHINE_IDS,
  setDecisionTimeout,
  type SimulatedMachineEnvironment,
  type SimulatedMachine,
  type SimulatedProtocol,
} from '../simulation.ts';

interface Proposal {
  readonly ballot: number;
  readonly value: CommitDecision;
}

type Message =
  | { readonly kind: 'PREPARE' | 'ACCEPTED' | 'REFUSED'; readonly ballot: number }
  | { readonly kind: 'PROMISE'; readonly ballot: number; readonly accepted: Proposal | null }
  | ({ readonly kind: 'ACCEPT' | 'CHOSEN' } & Proposal);

class PaxosMachine implements SimulatedMachine<Message> {
  readonly #env: SimulatedMachineEnvironment<Message>;
  /** `#promised` and `#accepted` are durable state, which survives a crash. */
  #promised = 0;
  #accepted: Proposal | null = null;
  /**
   * This machine's current proposal, and the kind of reply that it waits for. Replies are not counted, because one
   * reply and the proposer's own vote are a majority of the three machines.
   */
  #ownProposal: (Proposal & { readonly awaits: 'PROMISE' | 'ACCEPTED' }) | null = null;

  constructor(env: SimulatedMachineEnvironment<Message>) {
    this.#env = env;
  }

  get waits(): boolean {
    return this.#promised > 0 && this.#env.decision === null;
  }

  request(): void {
    this.#propose('commit');
  }

  retry(): void {
    this.#propose('abort');
  }

  receive(from: number, message: Message): void {
    const { kind, ballot } = message;
    const own = this.#ownProposal;
    if (message.kind === 'CHOSEN') return this.#env.decide(message.value);
    if (kind === 'PREPARE' || kind === 'ACCEPT') return this.#handleProposerMessage(from, message);
    if (kind === 'REFUSED' && own !== null && ballot > own.ballot) return this.#propose(own.value, ballot);
    if (own?.awaits !== kind || own.ballot !== ballot || ballot < this.#promised) return;
    if (message.kind === 'PROMISE') {
      const highest =
        (message.accepted?.ballot ?? 0) > (this.#accepted?.ballot ?? 0) ? message.accepted : this.#accepted;
      const proposal = { ballot, value: highest?.value ?? own.value };
      this.#ownProposal = { ...proposal, awaits: 'ACCEPTED' };
      this.#accept(proposal);
      this.#broadcast({ kind: 'ACCEPT', ...proposal });
    } else {
      this.#ownProposal = null;
      this.#env.decide(own.value);
      this.#broadcast({ kind: 'CHOSEN', ballot, value: own.value });
    }
  }

  #handleProposerMessage(from: number, message: Message): void {
    const { ballot } = message;
    const { decision } = this.#env;
    if (decision !== null) return this.#send(from, { kind: 'CHOSEN', ballot, value: decision });
    if (ballot < this.#promised) return this.#send(from, { kind: 'REFUSED', ballot: this.#promised });
    this.#promised = ballot;
    setDecisionTimeout(this.#env, () => this.retry());
    if (message.kind !== 'ACCEPT') return this.#send(from, { kind: 'PROMISE', ballot, accepted: this.#accepted });
    this.#accept(message);
    this.#send(from, { kind: 'ACCEPTED', ballot });
  }

  #accept(proposal: Proposal): void {
    this.#accepted = proposal;
    this.#env.note('accepted');
  }

  /** Each machine uses its own ballot numbers: 1, 4, 7 for the leader, 2, 5, 8 for the next machine, and so on. */
  #propose(value: CommitDecision, above = 0): void {
    let ballot = SIMULATED_LEADER_ID + 1 - this.#env.id;
    while (ballot <= Math.max(above, this.#promised)) ballot += SIMULATED_MACHINE_IDS.length;
    this.#promised = ballot;
    this.#ownProposal = { ballot, value, awaits: 'PROMISE' };
    this.#broadcast({ kind: 'PREPARE', ballot });
  }

  #broadcast(message: Message): void {
    for (const to of this.#env.others) this.#send(to, message);
  }

  #send(to: number, message: Message): void {
    const value = 'value' in message ? message.value : message.kind === 'PROMISE' ? message.accepted?.value : undefined;
    const labelParts = [
      message.kind,
      message.kind !== 'CHOSEN' && message.ballot,
      value && (value === 'commit' ? 'x=1' : 'no-op'),
    ];
    this.#env.send(to, labelParts.filter(Boolean).join(' '), message);
  }
}

export const paxosProtocol: SimulatedProtocol<Message> = (env) => new PaxosMachine(env);
