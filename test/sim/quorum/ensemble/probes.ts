/**
 * Patches the server classes so that the simulation can observe applied transactions and the start of each epoch. Only
 * one server runs in each step of the simulation, so every observation belongs to the server that is currently running.
 */

import { epochOf, formatId } from '../../../../src/core/model/zxid.ts';
import { Configurations } from '../../../../src/server/peer/configurations.ts';
import { StoredDatabase } from '../../../../src/server/peer/stored-database.ts';
import type { LeaderEffects } from '../../../../src/server/replication/effects.ts';
import { Leader } from '../../../../src/server/replication/leader/leader.ts';
import { Learner } from '../../../../src/server/replication/learner/learner.ts';
import type { LinkId } from '../../../../src/server/replication/messages.ts';
import type { Membership } from '../../../../src/server/replication/quorum/membership.ts';
import { ZkDatabase } from '../../../../src/server/tree/zk-database.ts';
import type { Transaction } from '../../../../src/server/txn/transaction.ts';
import type { Life } from './sim-member.ts';

export interface Watcher {
  /** Returns the server process that is running in the current step. */
  current(): Life | null;
  applied(life: Life, database: ZkDatabase, txn: Transaction, before: bigint): void;
  began(life: Life, epoch: number, start: bigint): void;
  /** Called when a leader activates a configuration and remains the leader. */
  introduced(life: Life, membership: Membership): void;
  /** Called when a leader sends DIFF, TRUNC or SNAP to a learner. */
  synchronised(how: 'diff' | 'trunc' | 'snap'): void;
  /** Called when a leader or a learner violates the replication protocol. */
  broken(what: string): void;
}

let watcher: Watcher | null = null;
let installed = false;

/** Sets the listener that the probes report to, or removes it with null. Installs the probes on first use. */
export function watchWith(next: Watcher | null): void {
  watcher = next;
  if (!installed) install();
  installed = true;
}

function install(): void {
  const open = StoredDatabase.open.bind(StoredDatabase);
  StoredDatabase.open = async (...given) => {
    const life = watcher?.current() ?? null;
    const stored = await open(...given);
    if (life !== null) life.stored = stored;
    return stored;
  };

  const { beginEpoch } = StoredDatabase.prototype;
  StoredDatabase.prototype.beginEpoch = function (this: StoredDatabase, zxid) {
    const life = watcher?.current();
    if (life != null) watcher?.began(life, epochOf(zxid), this.lastLogged);
    beginEpoch.call(this, zxid);
  };

  const { activate } = Configurations.prototype;
  Configurations.prototype.activate = function (this: Configurations, next, sid, leader, designated) {
    const life = watcher?.current();
    if (life != null && leader === sid && designated === sid) watcher?.introduced(life, next);
    return activate.call(this, next, sid, leader, designated);
  };

  const { apply } = ZkDatabase.prototype;
  ZkDatabase.prototype.apply = function (this: ZkDatabase, txn) {
    const before = this.tree.lastZxid;
    const applied = apply.call(this, txn);
    const life = watcher?.current();
    if (life != null) watcher?.applied(life, this, txn, before);
    return applied;
  };

  const { step } = Leader.prototype;
  Leader.prototype.step = function (this: Leader, input) {
    const effects = step.call(this, input);
    const own = ends.get(this) ?? new Map<LinkId, bigint>();
    ends.set(this, own);
    if (input.kind === 'message' && input.message.kind === 'ackEpoch') own.set(input.link, input.message.lastZxid);
    look(effects, own);
    return effects;
  };

  const { step: learn } = Learner.prototype;
  Learner.prototype.step = function (this: Learner, input) {
    const effects = learn.call(this, input);
    // A leader's stream must have no gaps. A gap is a violation even if the learner detects it.
    if (effects.ended !== null && HOLES.test(effects.ended)) watcher?.broken(effects.ended);
    return effects;
  };
}

const HOLES = /not the next one|something is missing|before the leader said|said twice|is not awaited/;

/** For each leader, the last zxid in the log of each of its learners, by link. */
const ends = new WeakMap<Leader, Map<LinkId, bigint>>();

/**
 * Checks that a leader never sends a TRUNC across an epoch, unless it truncates the learner to its own last zxid
 * (LearnerHandler.syncFollower).
 */
function look({ send }: LeaderEffects, endOf: ReadonlyMap<LinkId, bigint>): void {
  send.forEach(({ link, message }, i) => {
    const { kind } = message;
    if (kind !== 'diff' && kind !== 'trunc' && kind !== 'snap') return;
    watcher?.synchronised(kind);
    const end = endOf.get(link);
    // A proposal from the committed history is followed by its commit. An outstanding proposal is followed by another
    // proposal or by NEWLEADER.
    const walked = send[i + 2]?.link === link && send[i + 2]?.message.kind === 'commit';
    if (kind !== 'trunc' || end === undefined || !walked) return;
    if (epochOf(message.zxid) !== epochOf(end))
      watcher?.broken(`a TRUNC from ${formatId(end)} to ${formatId(message.zxid)}, across an epoch`);
  });
}
