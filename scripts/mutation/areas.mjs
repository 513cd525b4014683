/**
 * The guards that `npm run test:mutation` mutates, and the quick tests that must notice it. `guards` maps a file in
 * src/ to the names of its functions, or to an empty list for the whole file. `tests` lists files in test/ without
 * `.test.ts`. They run in this order until one fails, so the quickest come first. They are bundled, so they cannot
 * mock modules.
 *
 * @type {Record<string, { guards: Record<string, string[]>, tests: string[] }>}
 */
export const AREAS = {
  quorum: {
    guards: {
      'features/maintenance/core/stop-verdict.ts': [
        'decideStopVerdict',
        'checkLeader',
        'checkAgreement',
        'checkQuorum',
      ],
      'features/maintenance/service/restart-step.ts': ['runRestartStep'],
      'core/model/quorum.ts': ['hasQuorum'],
    },
    tests: [
      'unit/features/maintenance/stop-boundaries',
      'unit/features/maintenance/stop-verdict',
      'unit/server/replication/membership',
    ],
  },
  deletion: {
    guards: {
      'app/znodes/service/delete-plan.ts': [],
      'app/znodes/service/delete-preview-cache.ts': ['take'],
      'app/znodes/service/deletion-service.ts': ['resolveSelectedPaths'],
      'core/transfer/cleanup/match-deleter.ts': ['findSkipReason'],
      'core/transfer/path-guards.ts': ['isSystemPath', 'throwIfSystemPath', 'throwIfRootPath'],
    },
    tests: [
      'unit/app/znodes/service/delete-boundaries',
      'unit/app/znodes/service/delete-selection',
      'unit/app/znodes/service/deletion-service',
      'unit/core/transfer/delete-matches',
    ],
  },
  'read-only': {
    guards: {
      'app/backend/node/dispatcher.ts': ['authorize'],
      'app/connections/service/connections-service.ts': ['#checkWrite'],
      'app/connections/service/open-connection.ts': ['readOnly'],
      'app/connections/service/write-permit.ts': [],
      'core/client/request-pipeline.ts': ['#rejectForbidden'],
    },
    tests: [
      'unit/app/connections/service/write-permission',
      'unit/app/connections/service/session-settings',
      'unit/app/connections/service/connections',
      'contract/dispatcher',
      'sim/write-targets',
      'sim/connection-targets',
    ],
  },
  undo: {
    guards: { 'app/history/service/undo-rules.ts': [] },
    tests: ['unit/app/history/service/undo-rules', 'unit/app/history/service/undo', 'sim/undo-cases'],
  },
  'delete-run': {
    guards: {
      'app/writes/service/delete-run.ts': [
        'run',
        '#runBatch',
        '#recordBatch',
        '#countUnconfirmed',
        '#resolveLostReplies',
        'findSkipReason',
      ],
      'app/writes/service/delete-images.ts': ['readImagesBeforeDelete'],
      'app/history/service/read-before-image.ts': ['toImageWithKnownAcl'],
      'core/transfer/write/delete-queue.ts': ['#takeBatch'],
      'core/transfer/write/delete-znodes.ts': [],
      'app/shared/service/znodes/after-lost-reply.ts': [],
      'app/znodes/service/rename.ts': ['renameNode'],
      'app/znodes/service/small-transfer.ts': ['fitsInOneTransaction', 'readSmallSubtrees', 'transferIfSmall'],
    },
    tests: [
      'unit/core/transfer/delete-znodes',
      'unit/app/znodes/service/interrupted-changes',
      'unit/app/znodes/service/rename',
      'unit/app/znodes/service/small-transfer',
      'unit/app/znodes/service/delete-selection',
      'unit/app/znodes/service/deletion-service',
      'unit/core/transfer/delete-queue',
    ],
  },
  'undo-job': {
    guards: {
      'app/history/service/undo-job.ts': ['#undoAll', '#undoEntry', '#finishJournal'],
      'app/history/service/undo-node.ts': [
        'run',
        '#prepareWrite',
        'discardUnusedImage',
        '#replace',
        'sendInverse',
        'getStateKey',
      ],
      'app/history/service/restored-znodes.ts': ['identifyCurrentZnode', 'createRecreationFinder'],
    },
    tests: [
      'unit/app/history/service/undo-unreadable',
      'unit/app/history/service/undo',
      'sim/undo-conflicts',
      'sim/undo-cases',
      'sim/undo-whole',
      'sim/undo-acls',
      'sim/undo-interruptions',
    ],
  },
  journal: {
    guards: {
      'app/writes/service/change-writer.ts': ['apply', 'applyInParts'],
      'app/writes/service/change-run.ts': ['saveImages', 'send', 'end', '#markWritten'],
      'app/writes/service/before-images.ts': ['findUnexpectedZnodes', 'pinExpectedStates'],
      'app/writes/service/send-once.ts': ['sendAtMostOnce', 'inspectTransaction'],
      'app/history/service/journal.ts': ['forget', 'withPinned', '#getRetentionState', '#evictAfter'],
    },
    tests: [
      'unit/app/history/service/journal-eviction',
      'unit/app/writes/service/change-writer',
      'unit/app/znodes/service/rename',
      'unit/app/znodes/service/node-handlers',
      'unit/app/acl/service/acl',
      'unit/app/history/service/journal',
      'unit/app/history/service/undo',
      'unit/features/configuration/service/configuration',
      'sim/write-module',
      'sim/undo-space',
      'sim/undo-cases',
    ],
  },
  target: {
    guards: {
      'core/client/ensemble-fingerprint.ts': ['compareWithFingerprint', 'isContradiction'],
      'app/connections/service/target.ts': ['findTargetMismatch'],
      'app/connections/service/target-binding.ts': ['matches', 'applyProfileChange', '#read'],
      'app/activity/service/history-handlers.ts': ['resolveUndoRequest'],
      'app/jobs/service/job-connections.ts': ['reopenJobConnections'],
      'features/console/service/writing/confirm-write.ts': [],
    },
    tests: [
      'unit/features/console/service/history-warning',
      'unit/app/connections/service/target-evidence',
      'unit/app/connections/service/write-permission',
      'unit/app/connections/service/session-settings',
      'sim/write-targets',
      'sim/connection-targets',
      'sim/ensemble-evidence',
      'sim/undo-guards',
      'unit/features/console/service/console',
    ],
  },
  'job-deletion': {
    guards: {
      'core/transfer/jobs/move.ts': ['runMoveJob', 'verifyCopy', 'wasCopied', 'keepChangedSources'],
      'core/transfer/cleanup/match-filter.ts': ['matches', 'hasChanged'],
      'core/transfer/cleanup/newest-children.ts': ['findKeepingOrder', 'isWholeSubtreeMatched'],
      'core/transfer/same-ensemble.ts': ['mayBeSameEnsemble', 'haveLastingDifference', 'areDifferentZnodes'],
      'core/transfer/import-guards.ts': ['validateImport'],
      'core/transfer/omitted-znodes.ts': ['findIncompleteParents'],
      'core/transfer/write/later-changes.ts': [],
    },
    tests: [
      'unit/core/transfer/import-guards',
      'unit/core/transfer/later-changes-boundaries',
      'unit/core/transfer/ensemble-evidence',
      'unit/core/transfer/move-guards',
      'unit/core/transfer/later-changes',
      'unit/core/transfer/move-children',
      'unit/core/transfer/move-counters',
      'unit/core/transfer/move-orphans',
      'unit/core/transfer/engine',
      'unit/core/transfer/delete-matches',
      'unit/core/transfer/round-trip',
      'unit/core/transfer/counters',
      'unit/core/transfer/same-ensemble',
      'unit/core/transfer/change-archive',
    ],
  },
  commit: {
    guards: {
      'server/replication/leader/proposals.ts': ['ack', 'forget', '#isCommitted', '#quorumHas'],
      'server/replication/leader/epoch-agreement.ts': ['hasMoreRecentHistory', 'offer', 'ack'],
      'server/replication/leader/learner-liveness.ts': ['hasQuorum', 'hasQuorumLease'],
      'server/replication/leader/leader.ts': ['#considerServing'],
      'server/replication/quorum/vote-tracker.ts': ['hasAllQuorums'],
      'server/sync-request-processor.ts': ['append', '#flush'],
    },
    tests: [
      'unit/server/replication/quorum-boundaries',
      'unit/server/replication/leader',
      'unit/server/replication/reconfigure',
      'unit/server/replication/fast-leader-election',
      'unit/server/server/sync-request-processor',
      'unit/server/server/standalone-server',
    ],
  },
  overwrite: {
    guards: {
      'app/znodes/service/write-values.ts': ['writeValues', 'readChanged'],
      'features/local-ensemble/node/local-servers.ts': ['remove'],
      'platform/files/save-file.ts': ['saveFileSafely', 'overwriteInPlace'],
    },
    tests: [
      'unit/platform/save-file-faults',
      'unit/features/local-ensemble/node/remove-failure',
      'unit/app/znodes/service/write-values',
      'unit/platform/save-file',
      'unit/platform/durability',
      'unit/features/configuration/service/configuration',
      'unit/features/local-ensemble/node/local-servers',
    ],
  },
  durability: {
    guards: {
      'server/log/txn-log.ts': ['sync', '#start', '#write', '#switchFile'],
      'platform/files/file-bytes.ts': ['writeFullyAt', 'syncDirectory'],
      'platform/files/replace-file.ts': ['replaceFileAtomically'],
      'platform/server/node-storage.ts': ['writeAtomically', 'sync'],
      'platform/transfer/append-log.ts': ['append'],
      'platform/transfer/export-output.ts': ['checkpoint', 'finish', '#flushAndSync'],
    },
    tests: [
      'unit/platform/durability',
      'unit/platform/json-file-store',
      'unit/platform/node-storage',
      'unit/server/log/txn-log',
      'unit/platform/transfer/transfer-files',
    ],
  },
  retention: {
    guards: {
      'app/history/service/retention.ts': ['selectEvictions', 'listCandidates'],
      'server/log/purge.ts': [],
    },
    tests: [
      'unit/app/history/service/retention',
      'unit/server/log/files',
      'unit/app/history/service/journal',
      'unit/server/log/purge-boundaries',
    ],
  },
  backup: {
    guards: {
      'features/backup/core/retention.ts': ['selectBase', 'selectProtectedExports', 'planRetention', 'pruneArchive'],
      'features/backup/core/copy/withdraw.ts': [],
      'features/backup/node/file-writer.ts': ['createPlainWriter'],
      'features/backup/node/archive-store.ts': ['#publish'],
    },
    tests: [
      'unit/features/backup/retention-boundaries',
      'unit/features/backup/withdraw',
      'unit/features/backup/durability',
      'unit/features/backup/copy-engine',
      'unit/features/backup/misleading-states',
    ],
  },
};
