/** Messages about saved passwords. */

import { defineMessages } from '../base/keyed-message.ts';

export const secretMessages = defineMessages('secret', {
  wrongPassphrase: 'the passphrase for the saved passwords is incorrect',
  passphraseRequired: 'a passphrase is required to encrypt the saved passwords',
  currentPassphraseRequired:
    'the saved passwords are locked. Enter the current passphrase to change the password storage',
  locked: 'cannot save the password because the saved passwords are locked. Unlock them with your passphrase',
  keychainUnavailable: 'the system keychain is unavailable: {cause}',
  noKeychain: 'no keychain was found',
  waitCancelled: 'the wait for the system keychain was cancelled. Unlock the keychain, and try again',
  keyringMissing: 'the optional package @napi-rs/keyring is not installed',
  desktopOnly:
    'only the desktop app can read the saved passwords, because other programs cannot access their encryption key',
  systemKeychainFailed: 'cannot access the system keychain: {cause}',
  desktopKeychainFailed:
    "cannot access Electron's keychain: {cause}. Unlock it, and try again. If it is gone for good, move the folder secrets out of Zooscope's data folder, and enter the passwords again",
  fileFailed: 'cannot access the saved passwords file: {cause}',
  fileBusy: 'cannot save the passwords because other processes keep changing the file. Try again',
  fileUnreadable:
    'cannot read the saved passwords: {file} is corrupt. To start over without saved passwords, move the file elsewhere',
  memoryOnly: 'this build of Zooscope cannot save passwords',
  notSaved: 'Failed to save the password: {cause}',
});
