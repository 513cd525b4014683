/** Errors and warnings of a backup run. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const backupRunErrors = defineMessages('backupRun', {
  noSourceFolder: "{path} is not a data directory or a zoo.cfg. Specify the server's dataDir or its zoo.cfg",
  missingSource: "{path} does not exist. Specify the server's dataDir or its zoo.cfg",
  noLogFolder: "the log directory {path} does not exist or is not a folder. Specify the server's dataLogDir",
  noDataDirSetting: "{file} does not set dataDir. Specify the server's data directory instead",
  noSourceFiles:
    "no snapshot or transaction log was found in {source}. Specify the server's dataDir, and start the server once",
  sourceEmptied:
    'no snapshot or transaction log is left in {source}. The archive is unchanged. Check the path and the volume. If all servers have lost their data, restore the archive before you start them',
  noLogs:
    'no transaction log was found in {source}, so the backup lacks all changes since the last snapshot. If the server has a dataLogDir, use its zoo.cfg as the source, or specify the log directory too. A new server writes its first log when a client connects',
  logsMissing:
    'no transaction log was found in {source}, although the archive was made from logs. If the server has a dataLogDir, use its zoo.cfg as the source, or specify the log directory too',
  noRecoveryPoint:
    "{source} has no usable snapshot for its newest transactions, so they cannot be restored. Specify the server's dataDir and any dataLogDir, or wait for its next snapshot",
  damagedSourceLog:
    '{file} in {source} is damaged at byte {offset}, so later transactions in it cannot be copied. Run zooscope inspect on that server',
  damagedSourceSnapshot: '{file} in {source} is damaged and was skipped. Run zooscope inspect on that server',
  damagedDownload: 'the snapshot from {source} is damaged or incomplete, and was not stored. Run the backup again',
  otherHistory:
    '{source} contradicts the archive, which ends at zxid {zxid}. It belongs to another ensemble, or it was wiped or restored. The archive is unchanged; back up to a new folder',
  sourceBehind:
    '{source} ends before zxid {zxid}, which the archive already has. Wait until the server has caught up. If it was wiped or restored, back up to a new folder',
  otherSourceKind: '{archive} was made from a source of another kind ({kind}). Back up to a new folder',
  otherSubtree: '{archive} holds exports of {path}. Back up another subtree to a new folder',
  archiveEncrypted: '{archive} is encrypted. Specify its public key with --encrypt-to',
  keysChanged:
    'older files in {archive} were encrypted to other keys. Keep the older identity (private key): a restore can need it together with the new one. To use only the new keys, back up to a new folder',
  archiveNotEncrypted: '{archive} is not encrypted. For an encrypted backup, specify a new folder',
  folderNotEmpty: '{archive} is neither empty nor a backup archive. Specify a new or empty folder',
  archiveInSource: "{archive} is among the server's own files. Specify a folder outside its data directory",
  archiveNotFolder: '{archive} is a file, or its path leads through one. Specify a folder',
  locked: 'another backup is writing to {archive}. Stop that run, or back up to another folder',
  lockedByHost:
    'a backup on {host} is writing to {archive}. Stop that run; if it was killed, try again in {seconds} seconds',
  lockLost: 'another backup has taken over {archive}, so this run has stopped. Run only one backup for each archive',
  tooSoon: 'the last request to {source} was too recent. To protect the server, try again in {seconds} seconds',
  hookFailed: 'the hook failed for {file} ({status}), and will run again. The backup itself is not affected',
  hookTimeout:
    'the hook did not finish for {file} within {minutes} minutes, and will run again. The backup itself is not affected',
  sourceDown:
    'the server of {source} is not serving on its client port. Its files were copied, but other servers may have newer data. Start it, or back up another server. If the backup cannot reach that port, use the dataDir as the source',
  archiveRequired: '{archive} holds no archive, so nothing was backed up. Check that its volume is mounted',
  notMounted: 'no volume is mounted at {path}, so nothing was backed up. Mount the volume of the archive',
  otherExports:
    '{source} is not the ensemble or chroot of the exports in the archive, or its data was replaced. The archive is unchanged; back up to a new folder',
  exportsUncompared:
    'the earlier exports are from {previous}, and cannot be compared with {source}. If these are two ensembles, give each its own archive',
});
