/** Error messages about the backups that the app runs. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const backupSetupErrors = defineMessages('backupSetup', {
  title: 'backup settings',
  unsupported: 'this installation of Zooscope cannot run backups',
  notSetUp: 'the connection has no backup source. Select one in the backup settings',
  alreadySetUp: 'the connection already has a backup to {archive}. Change it in the backup settings',
  notAbsolute: '{path} is not an absolute path. Enter the full path',
  archiveInUse: '{archive} is already the archive of the connection {name}. Select another folder',
  otherEnsemble:
    'the files of {path} belong to another ensemble, because their transactions contradict the znodes of {name}. Enter the zoo.cfg of one of this connection’s servers',
  uncompared: 'Saved, but Zooscope could not confirm that the backup source belongs to {name}: {cause}',
  noFiles: 'an AdminServer has no files to compare',
  notConnected: 'the connection has no session',
  nothingShared: 'the files and the live znodes have no transaction that can be compared',
  alreadyRunning: 'this task is already running for {archive}. Wait until it ends, or cancel it',
  keyInArchive: 'the private key must not be stored in the archive {archive}. Select a file in another folder',
  keyExists: '{file} already exists. Enter the name of a new file',
  restoreNotRecorded:
    'the test restore succeeded, but its result cannot be saved in {archive}. Check that the folder is writable',
  checksumsNotRecorded:
    'the checksums match, but the result cannot be saved in {archive}. Check that the folder is writable',
  processEnded: 'the backup process ended unexpectedly ({status}). Start it again',
  backupTitle: 'backup: {archive}',
  verifyTitle: 'backup verification: {archive}',
  restoreTitle: 'restore from backup: {archive}',
});
