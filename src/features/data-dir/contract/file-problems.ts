/**
 * English messages for the problems of a data directory, shared by the UI and the CLI. `code` is the broader category
 * that appears in JSON output. `{file}`, `{detail}`, `{bytes}`, `{name}` and `{other}` are placeholders.
 */

export const DATA_DIR_PROBLEM_MESSAGES = {
  snapshotDamaged: { code: 'snapshotDamaged', text: '{file} is damaged' },
  logDamaged: { code: 'logDamaged', text: '{file} is damaged' },
  logUnknownEntry: {
    code: 'logDamaged',
    text: '{file} has an entry with a valid checksum that Zooscope cannot decode. If a newer release or a fork wrote it, start that server',
  },
  notALog: {
    code: 'logDamaged',
    text: '{file} is named like a log, but is compressed or is a snapshot. A server cannot read it as a log',
  },
  logEmpty: { code: 'logEmpty', text: '{file} has no header and no transactions. Move it out of version-2' },
  lastLogEmpty: {
    code: 'logEmpty',
    text: '{file} has no header and no transactions, as after a full disk. Recent releases delete it; older ones do not start until you move it out of version-2',
  },
  logTorn: {
    code: 'logTorn',
    text: '{file} ends in an incomplete transaction, which a server ignores. That is normal after a crash, but an incomplete copy looks the same',
  },
  logTornRejected: { code: 'logTorn', text: '{file} ends in a partly written transaction that a server rejects' },
  checkEntry: {
    code: 'unsupportedEntry',
    text: '{file} has a check outside a multi, which Apache ZooKeeper cannot replay ("Unsupported Txn")',
  },
  tooLarge: {
    code: 'tooLarge',
    text: '{file} has a record of {bytes} bytes. A server fails with "Unreasonable length" unless jute.maxbuffer is raised: start every server with -Djute.maxbuffer={bytes} or more',
  },
  mayBeTooLarge: {
    code: 'tooLarge',
    text: '{file} has a record of {bytes} bytes. Whether a server reads it depends on its release and on jute.maxbuffer; -Djute.maxbuffer={bytes} or more is enough',
  },
  gap: { code: 'gap', text: 'Transactions are missing' },
  gapBeforeSnapshot: { code: 'gap', text: 'Older transactions are missing from the logs. A server does not need them' },
  noSnapshot: { code: 'noSnapshot', text: 'There is no valid snapshot' },
  noSnapshotFullLog: {
    code: 'noSnapshot',
    text: 'No snapshot was found, but the logs begin with the first transaction. 3.4 starts on them; later releases need -Dzookeeper.snapshot.trust.empty=true for one start',
  },
  snapshotsElsewhere: {
    code: 'noSnapshot',
    text: 'No snapshot was opened, and from 3.5 on a server needs one. If dataDir is elsewhere, open zoo.cfg or the folder above dataDir and dataLogDir',
  },
  noLogs: {
    code: 'noLogs',
    text: 'No transaction log was opened. If dataLogDir is elsewhere, open zoo.cfg or the folder above dataDir and dataLogDir',
  },
  logsEndEarly: { code: 'inexact', text: '{file} has parts of transactions that are not in the logs' },
  digestMismatch: {
    code: 'inexact',
    text: 'The tree from {file} and the logs does not match the digest of the last transaction. A server starts anyway, possibly with wrong data: compare it with the other servers',
  },
  unverified: { code: 'inexact', text: 'The files cannot show whether the tree of {file} is complete' },
  epoch: { code: 'epoch', text: '{file} does not fit the data' },
  epochInterrupted: {
    code: 'epoch',
    text: 'An update of {file} was interrupted. Most releases complete it when they start',
  },
  myid: { code: 'myid', text: '{file} must hold the server id and nothing else, not even a space' },
  misplaced: {
    code: 'misplaced',
    text: '{file} is in the wrong folder: logs belong in dataLogDir, and snapshots in dataDir. Move the files, or correct zoo.cfg',
  },
  notRead: { code: 'fileName', text: 'A server needs {file}, but does not read it under that name. Rename it' },
  originalNameNeeded: {
    code: 'fileName',
    text: 'A server does not load {file} under that name. Restore its original name: the zxid in it says where to replay the logs from, and a guess can lose changes',
  },
  misnamed: { code: 'fileName', text: 'The name of {file} does not match its first transaction' },
  shadowed: {
    code: 'fileName',
    text: 'A server needs {file}, but skips it, because the name of a later log suggests that the snapshot covers it',
  },
  conflictRead: {
    code: 'strayLog',
    text: 'A server would replay {file}, which contradicts another log. Find out which of them belongs to this server before you start it',
  },
  duplicateRead: {
    code: 'strayLog',
    text: 'A server may replay {file} as well as, or instead of, the log that contains it. Keep only the longer one in version-2',
  },
  otherHistory: {
    code: 'strayLog',
    text: "{file} may be from another server or ensemble: the root znode's cversion goes back between it and another log",
  },
  datesGoBack: {
    code: 'strayLog',
    text: '{file} begins more than a day before the previous log ends. The clock was set back, or one of them is from another ensemble',
  },
} as const;
export type DataDirProblemReason = keyof typeof DATA_DIR_PROBLEM_MESSAGES;

/** The messages that explain why a file in a data directory was skipped. */
export const SKIPPED_FILE_MESSAGES = {
  conflict:
    'Skipped {name}: it has other transactions than {other} at the same zxids, and fits the remaining files less well. It may be from another ensemble; open it by itself to read it',
  duplicate: 'Skipped {name}: {other} has the same transactions',
  extraSnapshot:
    'Skipped {name}: it is a snapshot, but not one that a server would load from this folder. Open it by itself to read it',
  compressedLog: 'Skipped {name}: it is a compressed transaction log. Decompress it first',
  otherFolder: 'Skipped {name}: it is not in the folder that a server reads',
  unrecognised: 'Skipped {name}: it is neither a snapshot nor a transaction log',
  empty: 'Skipped {name}: it is empty',
  unreadable: 'Skipped {name}: it cannot be opened. Check its permissions',
} as const;
export type FileSkipReason = keyof typeof SKIPPED_FILE_MESSAGES;

/** The recovery steps that may be recommended when a server cannot start. */
export const RECOVERY_ADVICE_MESSAGES = {
  resync:
    'If the other servers have a quorum without this one: stop it, move version-2 out of both dataDir and dataLogDir, keep myid, and start it. It copies all data from the leader.',
  restoreSnapshot: 'Without such a quorum, add a valid snapshot and its logs from a backup or from another server.',
  repairedCopy:
    'For a standalone server, or if no other server has the data, write the last recoverable state as a repaired copy. These files stay as they are.',
} as const;
export type RecoveryAdvice = keyof typeof RECOVERY_ADVICE_MESSAGES;

export const STARTUP_PREDICTION_DISCLAIMER =
  'This assumes the ZooKeeper release and settings that wrote the files. File permissions and other settings were not checked.';
