/** Error messages about a server's snapshots and transaction logs. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const dataDirErrors = defineMessages('dataDir', {
  changedSinceIndexed: '{file} has changed since it was indexed. Open the data directory again',
  beforeFirstTxn:
    'the transaction logs begin after the requested time. To see which period they cover, check the timeline or run zooscope inspect',
  nothingReadable:
    '{path} contains no valid snapshot and no readable transaction. Run zooscope inspect to check each file',
  zxidNotFound: 'zxid {zxid} was not found in the snapshots or transaction logs',
  zxidNotFoundAfter:
    'zxid {zxid} was not found in the snapshots or transaction logs. The closest earlier zxid is {nearest}',
  recordedPointDamaged:
    'the tree at zxid {zxid} cannot be rebuilt, because a snapshot or transaction log is damaged. Run zooscope backup verify to find the file',
  partialTree:
    'no snapshot is available for zxid {zxid}, so data and ACLs are missing. Add an older snapshot and its transaction logs',
  lostTransactions:
    'the transaction logs are damaged or missing after zxid {zxid}, so later changes are lost. Use the files of another server, or choose that zxid, which a zooscope command takes as --at {zxid}',
  noSessionChanges:
    'the transaction logs contain no changes by session {session} to persistent znodes in the subtree {path}',
  gapInSession: "cannot undo the session's changes, because transactions after zxid {zxid} are missing from the logs",
  noDataDirSetting: '{file} does not set dataDir',
  tooManyFiles: '{archive} exceeds the limit of {limit} files',
  noDiskSpace:
    'not enough disk space in {folder} to extract {name}. Extract {archive} to another disk, and open the extracted folder',
  extractManually: 'Extract the archive manually, and open the extracted folder',
  sparseOrLink:
    '{name} in {archive} is a sparse file or a link, which is not supported. Extract the archive manually, and open the extracted folder',
  outputInOriginal:
    'cannot write to {folder}, because it is inside the original data directory {original}. Specify a folder outside that directory',
  outputInVersion2:
    'cannot write to {folder}, because the path contains version-2. Specify a new dataDir, in which Zooscope will create version-2',
  outputNotEmpty: '{folder} is not empty. Specify a new or empty folder',
  epochTooLow:
    'epoch {epoch} is too low, because the servers have already reached epoch {highest}. Specify a higher epoch',
  severalServers: '{path} contains the files of several servers. Specify one of these folders: {folders}',
  noFiles:
    'no snapshot or transaction log was found in {path}. ZooKeeper stores these files in version-2, under the dataDir and dataLogDir that zoo.cfg sets',
  textLog: '{path} is not a snapshot or a transaction log. To analyse a text log, use zooscope diagnose',
  notOpen: 'the data directory is no longer open',
  unsupported: 'this installation of Zooscope cannot read data directories',
  noZnode: '{path} did not exist at zxid {zxid}',
  outsideChroot: '{path} is outside the chroot {chroot} of the target connection. Use a connection without a chroot',
  tooManyZnodes:
    'the session changed more than {limit} znodes, which is the limit for a restore in the app. Use zooscope copy --undo-session, which has no limit',
});
