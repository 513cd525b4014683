/** Messages for choosing and unlocking the password storage. */

export const passwordsMessages = {
  kept: {
    macKeychain: 'Saved passwords are protected by the macOS keychain.',
    windowsKeychain: 'Saved passwords are protected by Windows Credential Manager.',
    linuxKeychain: 'Saved passwords are protected by the system keychain.',
    desktopKeychain: 'Saved passwords are protected by the system keychain and are available only in the desktop app.',
    passphraseFile: 'Passwords are saved in a file that is encrypted with your passphrase.',
    memory: 'Passwords are remembered only until Zooscope exits.',
  },
  change: 'Change…',
  title: 'Password storage',
  text: 'This setting applies to all connections. When you change it, Zooscope moves your saved passwords to the new storage.',
  kinds: {
    keychain: 'System keychain',
    passphrase: 'Encrypted file',
    memory: 'Do not save passwords',
  },
  hints: {
    keychain: 'The keychain unlocks automatically while you are logged in.',
    passphrase: 'You enter the passphrase once each time you start Zooscope.',
    memory:
      'Switching to this option deletes all saved passwords. You must enter your passwords again each time you start Zooscope.',
  },
  noKeychain: 'The system keychain is unavailable: {why}',
  passphrase: 'Passphrase',
  current: 'Current passphrase',
  new: 'New passphrase',
  repeat: 'Confirm passphrase',
  differs: 'The passphrases do not match.',
  startOver: 'I forgot my passphrase',
  startOverHint: 'If you reset the passphrase, all saved passwords will be lost. Your connections are kept.',
  keepFailed: 'Failed to change the password storage',
  keychainWaitTitle: 'Waiting for the system keychain',
  keychainWaitText:
    'If the keychain asks you to unlock it, do so now. Its window may be behind this one. If you cancel, no password is read or saved.',
  unlockTitle: 'Unlock saved passwords',
  unlockText: 'Enter your passphrase to decrypt the saved passwords. They stay unlocked until Zooscope exits.',
  unlock: 'Unlock',
  unlockFailed: 'Failed to unlock the saved passwords',
  wrong: 'Incorrect passphrase.',
  notNow: 'Not now',
  forgotten: 'Forgot passphrase?',
};
