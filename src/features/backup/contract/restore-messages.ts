/** Messages about reading, verifying and restoring a backup archive. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const restoreMessages = defineMessages('backupRestore', {
  noRecoveryPoint: 'the archive has no recovery point yet. Run the backup until it has copied a snapshot',
  point: '{zxid} ({time})',
  beforeWindow: '{requested} is before the recovery window. The earliest recovery point is {next}',
  afterWindow: '{requested} is after the recovery window. The latest recovery point is {previous}',
  inGap: '{requested} is in a gap of the archive. The nearest recovery points are {previous} and {next}',
  noTransaction: 'no transaction has the zxid {requested}. The nearest recovery points are {previous} and {next}',
  needsIdentity: '{path} is encrypted. Specify its age identity file with --identity',
  provisional:
    'the transactions from zxid {zxid} on are provisional: the server logged them, but the archive cannot prove that they were committed',
  nothingCopiedAfter:
    'no transaction was copied after {time}, so this is the state at that time. Either no client wrote after it, or the source server was down',
  endsInGap: 'the archive ends in a gap. The source had transactions after zxid {zxid} that cannot be restored',
  fromExport: 'this state comes from an export. Container and TTL znodes appear as persistent znodes',
  exportNotConsistent: 'the export is not consistent: it may mix states that never existed together',
  onlySubtree: 'the export has only the subtree {path}, so a server that is restored from it has no other znodes',
  unreadableZnodes: 'the export lacks {n} {n|subtree|subtrees} that its client was not allowed to read',
  completeExport: 'the archive also has a complete export. To restore it instead, select the time {time}',
  maskedAcls:
    'the export lacks the password hashes in the ACLs of {n} {n|znode|znodes}, so a restore locks their users out',
  inexact: 'the snapshot was written during writes, so this state may include some later changes',
  keptSessions:
    'the sessions are kept. A client can resume its session on the old data, and two clients can believe that they hold the same lock',
  bypassed: '{problem}. The restore did not need this file',

  wrongSize:
    '{file} is damaged: it has {actual} bytes instead of {expected}. Replace it with the file from another copy of the archive',
  wrongChecksum:
    '{file} is damaged: its SHA-256 checksum does not match. Replace it with the file from another copy of the archive',
  invalidContent: '{file} is damaged: {detail}. Replace it with the file from another copy of the archive',
  differsFromManifest:
    'the content of {file} differs from its description in manifest.json. Replace both with the files from another copy of the archive',
  missingTransactions:
    'manifest.json lists no transaction log after zxid {zxid}, and records no gap there. A file such as {name} is missing. Use another copy of the archive',
  digestMismatch:
    'after zxid {zxid} in {file}, the tree that was restored from {snapshot} does not match the digest that the server wrote. Check the source server for digest mismatches, and start a new archive from another server',
  restoreDigestMismatch:
    'the tree at zxid {zxid} does not match the digest that the server wrote. Verify the archive to find the first mismatch, and restore an earlier point. If there is none, zooscope inspect ARCHIVE --repair-to FOLDER --epoch N writes the newest tree without this check, including its sessions',
  verificationEnded: 'the verification process ended without a result ({detail}). Verify the archive again',

  incomplete: 'cannot restore a whole ensemble from this archive: {reasons}',
  hasData:
    '{directory} already contains data. Stop the server and move that folder elsewhere, or specify another data directory',
  insideArchive: 'cannot write to {folder}, because it is inside the archive. Specify a folder outside the archive',

  stepStop: 'Stop every server of the ensemble, including observers.',
  stepCopy:
    'Move the old version-2 folder of each server aside, and keep it. Copy {directory} into the dataDir of every server, or run zooscope backup restore there with {options}.',
  stepLogDir: 'If zoo.cfg sets dataLogDir, move the version-2 folder in that directory aside too.',
  stepMyid: 'In an ensemble, check that the dataDir of each server has its own myid file.',
  stepOwner: 'Give ownership of the new folders and files to the user that runs ZooKeeper.',
  stepConfiguration:
    'The backup does not set the members. Check that zoo.cfg, or the dynamic configuration file, lists the same members on every server.',
  stepMembers:
    'The backup does not set the members. Check that zoo.cfg, or the dynamic configuration file, lists the same members on every server. The archive has this list: {members}.',
  stepStart: 'Start the servers.',
  stepNewArchive:
    'Back up the restored ensemble to a new archive. The old archive cannot receive new backups, but you can still restore from it.',
  provisionalOmitted:
    'later transactions are not included, because the ensemble may have discarded them. To include them, select zxid {zxid}',
  epochUsed:
    'an earlier restore has used epoch {previous}. If clients have used its result, zxids will repeat and they cannot connect. In that case, restore every server with epoch {next}',
  epochShared:
    'this point was recently restored to another folder, so this server also gets epoch {previous}. If you are replacing that restore instead, restore every server with epoch {next}',
  epochRaised:
    'an earlier restore has used epoch {previous}, so this one gets a higher epoch. Do not mix the files of the two in one ensemble',
  restoresUnknown:
    '{file} is damaged or cannot be read or written, so other restores may use the same epoch. Give each later restore an epoch above the one that the servers have reached',
  stepEpoch:
    'If the ensemble was restored before from another archive or copy, check that its old currentEpoch was below {epoch}. Otherwise, repeat this restore with a higher epoch.',
});
