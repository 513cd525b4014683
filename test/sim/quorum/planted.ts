/**
 * Bugs that an implementation of the protocol might have. Each one is injected by a small patch to the source files.
 */

export interface SourcePatch {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export interface InjectedBug {
  readonly name: string;
  readonly changes: readonly SourcePatch[];
  /** Matches the messages of the invariant violations that this bug is expected to cause. */
  readonly finds: RegExp;
  /** The number of seeds to try. The simulation must detect the bug within this many seeds. */
  readonly seeds: number;
  /** The first seed to try. The default is 1. A higher value skips seeds that are known not to reveal the bug. */
  readonly firstSeed?: number;
}

/** The source patches that make one server act as an older release than the others. They do not inject a bug. */
export const OLD_RELEASE_SOURCE_PATCHES: readonly SourcePatch[] = [
  {
    file: 'src/server/replication/quorum/lenient-membership.ts',
    find: "import { ConfigError } from '../../config/config-error.ts';",
    replace:
      "import { ConfigError } from '../../config/config-error.ts';\nimport { rejectNewConfigOnOldRelease } from '../../../../test/sim/quorum/ensemble/old-member.ts';",
  },
  {
    file: 'src/server/replication/quorum/lenient-membership.ts',
    find: '() => parseMembershipText(text, LENIENT_OPTIONS)',
    replace: '() => (rejectNewConfigOnOldRelease(text), parseMembershipText(text, LENIENT_OPTIONS))',
  },
];

export const INJECTED_BUGS: readonly InjectedBug[] = [
  {
    // The first patch removes the leader's check that no learner has a more recent history than the leader. A correct
    // election never chooses such a leader, so the second patch makes the election ignore zxids.
    name: 'the check of epoch and history is skipped when a server promises',
    changes: [
      {
        file: 'src/server/replication/leader/epoch-agreement.ts',
        find: 'if (hasMoreRecentHistory(summary, this.#own)) return false;',
        replace: '',
      },
      {
        file: 'src/server/replication/election/vote.ts',
        find: 'if (a.zxid !== b.zxid) return a.zxid > b.zxid;',
        replace: '',
      },
    ],
    finds: /without the committed|is lost|not part of the history|began at/,
    seeds: 150,
  },
  {
    name: 'acceptedEpoch is not kept',
    changes: [
      {
        file: 'src/server/peer/epoch-files.ts',
        find: 'await writeEpoch(this.#storage, ACCEPTED_EPOCH_FILE, epoch);\n    this.accepted = epoch;',
        replace: 'await Promise.resolve(epoch);',
      },
    ],
    finds: /two leaders|logs another|does not start|no progress/,
    seeds: 150,
  },
  {
    name: 'currentEpoch is written with the promise, before the history',
    changes: [
      {
        file: 'src/server/peer/learner-epoch.ts',
        find: 'await stored.epochs.setAccepted(task.epoch);',
        replace: 'await stored.epochs.setAccepted(task.epoch); await stored.epochs.setCurrent(task.epoch);',
      },
    ],
    finds: /without the committed|is lost|not part of the history|began at|after 0x/,
    seeds: 600,
    firstSeed: 62,
  },
  {
    name: 'a follower acknowledges before the disk has it',
    changes: [
      { file: 'src/server/replication/learner/learner.ts', find: 'if (zxid > this.#durable) break;', replace: '' },
      {
        file: 'src/server/replication/learner/learner.ts',
        find: 'if (!this.#options.observer) this.#unacked.push(zxid);',
        replace: 'if (!this.#options.observer) { this.#unacked.push(zxid); this.#acknowledge(); }',
      },
    ],
    finds: /no quorum has it|without the committed|is lost|not part of the history|began at/,
    seeds: 600,
  },
  {
    name: 'a leader counts itself before the disk has it',
    changes: [
      {
        file: 'src/server/replication/leader/broadcast.ts',
        find: 'this.#out.persist(txn);',
        replace: 'this.#out.persist(txn); proposals.ack(this.#options.sid, txn.header.zxid);',
      },
    ],
    // "which no leader proposed" occurs in a one-server ensemble. There, the bug commits a transaction before the
    // simulation has recorded its proposal.
    finds:
      /which no leader proposed|no quorum has it|without the committed|is lost|not part of the history|began at|after 0x/,
    seeds: 600,
  },
  {
    name: 'a transaction is committed without a quorum',
    changes: [
      {
        file: 'src/server/replication/leader/proposals.ts',
        find: 'return rules.every((rule) => rule.hasQuorum(ackers));',
        replace: 'return rules.length > 0;',
      },
    ],
    finds: /no quorum has it|without the committed|is lost/,
    seeds: 20,
  },
  {
    name: 'a log is cut across an epoch',
    changes: [
      {
        file: 'src/server/replication/leader/sync-plan.ts',
        find: 'if (getZxidEpoch(zxid) !== getZxidEpoch(this.#peerZxid) || this.#previous === null) {',
        replace: 'if (this.#previous === null) {',
      },
    ],
    finds: /across an epoch/,
    seeds: 800,
    firstSeed: 46,
  },
  {
    name: 'a learner applies what is only proposed',
    changes: [
      {
        file: 'src/server/replication/learner/learner.ts',
        find: 'this.#queue.propose(message.txn);',
        replace: 'this.#queue.inform(message.txn);',
      },
      {
        file: 'src/server/replication/learner/learner.ts',
        find: 'if (txn === null) this.#end(',
        replace: 'if (txn === null && zxid < 0n) this.#end(',
      },
    ],
    finds: /no quorum has it|not part of the history|began at|was due/,
    seeds: 100,
  },
  {
    name: 'a late joiner does not receive the outstanding proposals',
    changes: [
      {
        file: 'src/server/replication/leader/leader.ts',
        find: 'buildSyncMessages(plan, observer ? [] : this.outstanding)',
        replace: 'buildSyncMessages(plan, observer ? [] : [])',
      },
    ],
    finds: /not the next pending|transactions are missing/,
    seeds: 100,
  },
  {
    name: 'a follower lets sessions expire by itself',
    changes: [
      {
        file: 'src/server/peer/learner-epoch.ts',
        find: 'import { computeFirstSessionId } from',
        replace: 'import { computeFirstSessionId, SessionTracker } from',
      },
      {
        file: 'src/server/peer/learner-epoch.ts',
        find: 'this.#sessions = sessions;',
        replace: `this.#sessions = sessions;
    const own = new SessionTracker(this.#deps.limits.tickMs, 1n, clock.monotonicMs());
    for (const [id, timeoutMs] of stored.database.sessions.entries()) own.track(id, timeoutMs, clock.monotonicMs());`,
      },
      { file: 'src/server/peer/learner-epoch.ts', find: 'expires: null,', replace: 'expires: own,' },
    ],
    finds: /expired .* and was alive/,
    seeds: 60,
  },
  {
    name: 'a follower does not report its active sessions to the leader',
    changes: [
      {
        file: 'src/server/peer/learner-epoch.ts',
        find: 'touched: () => this.#sessions?.takeTouched() ?? [],',
        replace: 'touched: () => [],',
      },
    ],
    finds: /expired .* and was alive/,
    seeds: 60,
  },
  {
    name: 'a follower answers a sync by itself',
    changes: [
      { file: 'src/server/roles/learner-role.ts', find: '&& type !== OpCode.sync) {', replace: '&& type !== 0) {' },
    ],
    finds: /a sync is answered at/,
    seeds: 60,
    firstSeed: 10,
  },
  {
    name: 'a client that has seen more is let in',
    changes: [
      {
        file: 'src/server/processors/connect-decision.ts',
        find: 'request.lastZxidSeen > context.lastZxid',
        replace: 'request.lastZxidSeen < 0n',
      },
    ],
    finds: /saw .* and is answered at/,
    seeds: 600,
    firstSeed: 46,
  },
  {
    name: 'an event comes behind the answer that shows the change',
    changes: [
      {
        file: 'src/server/zookeeper-server.ts',
        find: 'this.#finalProcessor.triggerWatches(changes);\n      if (request !== null) this.#requests.onCommitted(request, result);',
        replace:
          'if (request !== null) this.#requests.onCommitted(request, result);\n      this.#finalProcessor.triggerWatches(changes);',
      },
    ],
    finds: /watch of .* an answer at/,
    seeds: 60,
  },
  {
    name: 'syncs of the leader’s own clients are answered behind later commits',
    changes: [
      {
        file: 'src/server/peer/leader-epoch.ts',
        find: 'for (const step of effects.steps) {',
        replace:
          "for (const step of [...effects.steps].sort((a, b) => (a.kind === b.kind ? 0 : a.kind === 'apply' ? -1 : 1))) {",
      },
    ],
    finds: /is answered .* was due|has no pending write/,
    seeds: 400,
    firstSeed: 16,
  },
  {
    name: 'a read-only server accepts clients that do not allow read-only mode',
    changes: [
      {
        file: 'src/server/processors/connect-decision.ts',
        find: 'readOnly !== null && request.readOnly !== true',
        replace: 'readOnly !== null && request.lastZxidSeen < 0n',
      },
    ],
    finds: /is answered by a read-only server/,
    seeds: 400,
  },
  {
    name: 'a read-only server does not refuse a sync',
    changes: [
      {
        file: 'src/server/roles/read-only-role.ts',
        find: 'new Set([OpCode.sync])',
        replace: 'new Set([OpCode.check])',
      },
    ],
    finds: /is read-only and answers operation 9 with 0/,
    seeds: 400,
  },
  {
    name: 'a learner waits for more than the rest of a tree',
    changes: [
      {
        file: 'src/server/log/snapshot-stream-reader.ts',
        find: 'this.#readAtLeast(this.#missing)',
        replace: 'this.#readAtLeast(unread.length + 1)',
      },
    ],
    finds: /not alike: .* looking 0x0/,
    seeds: 400,
  },
];
