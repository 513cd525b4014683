/** Error messages about the files of a backup archive. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const backupArchiveErrors = defineMessages('backupArchive', {
  notAnArchive: '{path} is not a backup archive, because it has no manifest.json. Specify the folder of an archive',
  newerVersion: '{file} has format version {version}, which needs a newer Zooscope. Upgrade Zooscope',
  damagedDocument: '{file} is damaged. Replace it with the file from another copy of the archive',
  checksumMismatch:
    '{file} is damaged or was edited, because it does not match its checksum. A formatter that reorders JSON keys also causes this. Replace it with the original file, or with the file from another copy of the archive',
  ownerOnly:
    'Only the owner of an archive can use it. Run Zooscope as that user, or change the owner of the folder and its files',
  missingFile: '{file} is missing from the archive. Replace it with the file from another copy of the archive',
  removedFile: '{file} was removed by the running backup while it was being read. Open the archive again',
  damagedFile: '{file} is damaged. Replace it with the file from another copy of the archive',
  needsIdentity: '{file} is encrypted. Specify its age identity file with --identity',
  wrongIdentity: 'none of the identities can decrypt {file}. Specify the identity file for one of its recipients',
  badIdentityFile: '{file} is not an age identity file. It must contain a line that begins with AGE-SECRET-KEY-',
  badRecipient:
    'a recipient is neither an age public key nor a file of such keys. Specify a key that begins with age1, as age-keygen prints it',
  badRecipientFile: '{file} must contain only age public keys, which begin with age1, one per line',
  mixedRecipients:
    'the recipients mix post-quantum and classic age keys, which would weaken the encryption. Specify only keys of one kind',
  manifestRecovered:
    "{file} is damaged, missing or outdated, so manifest.copy.json was used. A backup run repairs it. Check the archive's disk",
  manifestOutdated:
    '{archive} has files that are newer than its manifest, so the latest recovery points are unavailable. Use the newest manifest.json from another copy of the archive. A backup run keeps these files as data/NUMBER.unlisted-TIME, and copies what the source still has',
});
