/**
 * English messages for the problems of a data directory, shared by the UI and the CLI. `code` is the broader category
 * that appears in JSON output. `{file}`, `{detail}`, `{bytes}`, `{name}` and `{other}` are placeholders.
 */

export const DATA_DIR_PROBLEM_MESSAGES = {
  snapshotDamaged: { code: 'snapshotDamaged', text: 'Snapshot {file} is corrupt' },
  logDamaged: { code: 'logDamaged', text: 'Transaction log {file} is corrupt' },
  logUnknownEntry: {
    code: 'logDamaged',
    text: 'Zooscope cannot decode an entry in {file}, although its checksum is valid. If a newer ZooKeeper release or a fork wrote the file, start the server with that version',
  },
  notALog: {
    code: 'logDamaged',
    text: '{file} is named like a transaction log, but is a compressed file or a snapshot. A server cannot read this file',
  },
  logEmpty: { code: 'logEmpty', text: '{file} has no header and no transactions. Move the file out of version-2' },
  lastLogEmpty: {
    code: 'logEmpty',
    text: '{file} has no header and no transactions, which can happen when the disk is full. Recent ZooKeeper releases delete such a file. Older releases do not start until you move the file out of version-2',
  },
  logTorn: {
    code: 'logTorn',
    text: '{file} ends with an incomplete transaction, which a server ignores. This is normal after a crash, but can also mean that the file was not copied completely',
  },
  logTornRejected: {
    code: 'logTorn',
    text: '{file} ends with a partly written transaction, which a server rejects at startup',
  },
  checkEntry: {
    code: 'unsupportedEntry',
    text: '{file} contains a check operation outside a multi, which Apache ZooKeeper cannot replay ("Unsupported Txn")',
  },
  tooLarge: {
    code: 'tooLarge',
    text: '{file} contains a record of {bytes} bytes. A server fails with "Unreasonable length" unless jute.maxbuffer is raised. Start every server with -Djute.maxbuffer={bytes} or higher',
  },
  mayBeTooLarge: {
    code: 'tooLarge',
    text: '{file} contains a record of {bytes} bytes, which a server may reject, depending on its release and on jute.maxbuffer. To be safe, set -Djute.maxbuffer={bytes} or higher',
  },
  gap: { code: 'gap', text: 'Transactions are missing from the logs' },
  gapBeforeSnapshot: {
    code: 'gap',
    text: 'Some older transactions are missing from the logs. A server does not need them to start',
  },
  noSnapshot: { code: 'noSnapshot', text: 'No valid snapshot was found' },
  noSnapshotFullLog: {
    code: 'noSnapshot',
    text: 'No snapshot was found, but the logs begin with the first transaction. ZooKeeper 3.4 can start from these logs. Later releases must be started once with -Dzookeeper.snapshot.trust.empty=true',
  },
  snapshotsElsewhere: {
    code: 'noSnapshot',
    text: 'The opened files include no snapshot, which ZooKeeper 3.5 and later require. If dataDir is in another location, open zoo.cfg or the common parent folder of dataDir and dataLogDir',
  },
  noLogs: {
    code: 'noLogs',
    text: 'The opened files include no transaction log. If dataLogDir is in another location, open zoo.cfg or the common parent folder of dataDir and dataLogDir',
  },
  logsEndEarly: {
    code: 'inexact',
    text: '{file} contains only part of the changes from some transactions. These transactions are missing from the logs, so the tree cannot be completed',
  },
  digestMismatch: {
    code: 'inexact',
    text: 'The tree rebuilt from {file} and the logs does not match the digest of the last transaction. A server still starts, but its data may be wrong. Compare its data with the other servers',
  },
  unverified: { code: 'inexact', text: 'Zooscope cannot verify that the tree in {file} is complete' },
  epoch: { code: 'epoch', text: 'The epoch in {file} is invalid or does not match the data' },
  epochInterrupted: {
    code: 'epoch',
    text: 'An update of {file} was interrupted. Most ZooKeeper releases complete the update at startup',
  },
  myid: { code: 'myid', text: '{file} must contain only the server ID, without spaces' },
  myidMissing: {
    code: 'myid',
    text: '{file} is missing, so this ensemble member cannot start. Create the file with the number N from the server.N line of this server',
  },
  myidNotFound: {
    code: 'myid',
    text: 'The opened files have epoch files, but no myid. If the server is an ensemble member, it cannot start without a myid file in dataDir, beside version-2',
  },
  misplaced: {
    code: 'misplaced',
    text: '{file} is in the wrong folder. Transaction logs belong in dataLogDir, and snapshots belong in dataDir. Move the files, or correct zoo.cfg',
  },
  notRead: {
    code: 'fileName',
    text: 'A server needs {file} at startup, but does not recognise the file name. Rename the file',
  },
  originalNameNeeded: {
    code: 'fileName',
    text: 'A server does not load a snapshot named {file}. Restore the original file name. Do not guess the name. The zxid in the name determines where log replay starts, so a wrong zxid can cause data loss',
  },
  misnamed: { code: 'fileName', text: 'The name of {file} does not match the zxid of its first transaction' },
  shadowed: {
    code: 'fileName',
    text: 'At startup, a server would skip {file}, although it needs the transactions in this log. The name of a later log makes the server assume that the snapshot already contains these transactions',
  },
  conflictRead: {
    code: 'strayLog',
    text: 'A server would replay {file}, which conflicts with another transaction log. Before you start the server, find out which of the two logs belongs to this server',
  },
  duplicateRead: {
    code: 'strayLog',
    text: 'The transactions in {file} are also in a longer log. At startup, a server may replay them twice or replay the wrong file. Keep only the longer log in version-2',
  },
  otherHistory: {
    code: 'strayLog',
    text: '{file} may be from another server or ensemble, because the cversion of the root znode decreases between this log and another log',
  },
  datesGoBack: {
    code: 'strayLog',
    text: '{file} begins more than a day before the previous log ends. Either the clock was set back, or one of the logs is from another ensemble',
  },
} as const;
export type DataDirProblemReason = keyof typeof DATA_DIR_PROBLEM_MESSAGES;

/** The messages that explain why a file in a data directory was skipped. */
export const SKIPPED_FILE_MESSAGES = {
  conflict:
    'Skipped {name}, because this log and {other} have different transactions at the same zxids. Zooscope reads {other}, which matches the remaining files better. The skipped file may be from another ensemble. To read it, open it separately',
  duplicate: 'Skipped {name}, because {other} contains the same transactions',
  extraSnapshot:
    'Skipped {name}, because a server would not load this snapshot from this folder. To read the snapshot, open it separately',
  compressedLog: 'Skipped {name}, because the transaction log is compressed. Decompress the file first',
  otherFolder: 'Skipped {name}, because the file is outside the folder that a server reads',
  unrecognised: 'Skipped {name}, because the file is not a snapshot or a transaction log',
  empty: 'Skipped {name}, because the file is empty',
  unreadable: 'Skipped {name}, because the file cannot be opened. Check its permissions',
} as const;

/** The recovery steps that may be recommended when a server cannot start. */
export const RECOVERY_ADVICE_MESSAGES = {
  resync:
    'If the other servers have a quorum without this server, resync it from the leader. Stop the server, move version-2 out of both dataDir and dataLogDir, keep myid, and start the server again.',
  restoreSnapshot:
    'If the other servers have no quorum, copy a valid snapshot and its transaction logs from a backup or from another server.',
  repairedCopy:
    'If the server is standalone, or no other server has the data, write a repaired copy of the last recoverable state. The original files are not modified.',
} as const;

export const STARTUP_PREDICTION_DISCLAIMER =
  'This result assumes that the server uses the same ZooKeeper release and settings as when it wrote the files. File permissions and the rest of the server configuration were not checked.';
