/**
 * Combines the election algorithm and its connection manager into one state machine. It turns network events and timer
 * ticks into network effects and an outcome. The host must send a `tick` when `deadlineMs` is reached.
 */

import type { EventSink } from '../../../core/model/server-events.ts';
import type { PeerAuth } from '../quorum/peer-auth.ts';
import type { Endpoint } from '../quorum/server-spec.ts';
import type { Membership } from '../quorum/membership.ts';
import { QuorumCnxManager, type QuorumCnxEffects } from './quorum-cnx-manager.ts';
import type { ElectionEffects, Outcome } from './election-effects.ts';
import { FastLeaderElection, type ElectionOptions, type Standing } from './fast-leader-election.ts';
import { electionAddressesOf, type Memberships } from './memberships.ts';
import type { NetworkEffect, NetworkInput } from './network.ts';
import type { Vote } from './vote.ts';
import { ElectionTap } from './election-tap.ts';

export interface ElectionPeerOptions extends ElectionOptions {
  readonly events?: EventSink | undefined;
  readonly ownAddresses: readonly Endpoint[];
  /** The timeout for connecting to another member (cnxTimeout, 5000 by default). */
  readonly connectTimeoutMs: number;
  /** The time allowed for the initial message of an incoming connection. It defaults to syncLimit ticks. */
  readonly greetingTimeoutMs: number;
  /** The authenticator, which is absent if members do not authenticate each other. */
  readonly auth?: PeerAuth | undefined;
}

export type ElectionInput =
  NetworkInput | { readonly kind: 'look'; readonly standing: Standing } | { readonly kind: 'tick' };

export interface PeerEffects {
  readonly network: readonly NetworkEffect[];
  /** A newly adopted configuration, which must be written to disk before any message is sent. */
  readonly adopted: Membership | null;
  readonly outcome: Outcome | null;
  /** The servers that are LOOKING while this server is not. */
  readonly looking: readonly bigint[];
  /** The LOOKING servers that have switched to a better candidate. */
  readonly turned: readonly bigint[];
}

interface Gathered {
  network: NetworkEffect[];
  adopted: Membership | null;
  outcome: Outcome | null;
  looking: bigint[];
  turned: bigint[];
}

export class ElectionPeer {
  readonly #election: FastLeaderElection;
  readonly #connections: QuorumCnxManager;
  readonly #tap: ElectionTap | null;

  constructor(options: ElectionPeerOptions) {
    this.#election = new FastLeaderElection(options);
    this.#tap = options.events === undefined ? null : new ElectionTap(options.events, options.sid);
    this.#connections = new QuorumCnxManager({
      sid: options.sid,
      ownAddresses: options.ownAddresses,
      multiAddress: options.multiAddress ?? false,
      addressesOf: (sid) => electionAddressesOf(this.#election.memberships, sid),
      connectTimeoutMs: options.connectTimeoutMs,
      greetingTimeoutMs: options.greetingTimeoutMs,
      auth: options.auth,
      logger: options.logger,
    });
  }

  get state(): number {
    return this.#election.state;
  }

  get vote(): Vote {
    return this.#election.vote;
  }

  get round(): bigint {
    return this.#election.round;
  }

  get memberships(): Memberships {
    return this.#election.memberships;
  }

  /** The time at which the next `tick` is due, or null if none is needed. */
  get deadlineMs(): number | null {
    const a = this.#election.deadlineMs;
    const b = this.#connections.deadlineMs;
    return a === null ? b : b === null ? a : Math.min(a, b);
  }

  connectedTo(sid: bigint): boolean {
    return this.#connections.connectedTo(sid);
  }

  setMemberships(memberships: Memberships): void {
    this.#election.setMemberships(memberships);
  }

  setEpoch(epoch: bigint): void {
    this.#election.setEpoch(epoch);
  }

  assume(state: number, leader: bigint, zxid: bigint): void {
    this.#election.assume(state, leader, zxid);
  }

  step(input: ElectionInput, nowMs: number): PeerEffects {
    const out: Gathered = { network: [], adopted: null, outcome: null, looking: [], turned: [] };
    switch (input.kind) {
      case 'look':
        this.#elected(this.#election.look(input.standing, nowMs), out);
        break;
      case 'tick':
        this.#carried(this.#connections.tick(nowMs), out, nowMs);
        this.#elected(this.#election.tick(this.#connections.haveDelivered, nowMs), out);
        break;
      default:
        this.#carried(this.#connections.step(input, nowMs), out, nowMs);
    }
    return out;
  }

  #carried({ network, delivered }: QuorumCnxEffects, out: Gathered, nowMs: number): void {
    out.network.push(...network);
    for (const { sid, payload } of delivered) {
      this.#tap?.notification('received', sid, payload);
      this.#elected(this.#election.receive(sid, payload, nowMs), out);
    }
  }

  #elected(effects: ElectionEffects, out: Gathered): void {
    this.#tap?.step(this.#election, effects);
    for (const { sid, payload } of effects.send) out.network.push(...this.#connections.send(sid, payload).network);
    if (effects.connectAll) out.network.push(...this.#connections.connectAll().network);
    out.looking.push(...effects.looking);
    out.turned.push(...effects.turned);
    out.adopted = effects.adopted ?? out.adopted;
    out.outcome = effects.outcome ?? out.outcome;
  }
}
