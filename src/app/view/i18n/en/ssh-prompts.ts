/** Messages for SSH prompts, such as passwords and host key confirmations. */

export const sshPromptMessages = {
  title: {
    password: 'Password for SSH',
    passphrase: 'Passphrase of an SSH key',
    pin: 'PIN of a security key',
    code: 'SSH asks',
    hostKey: 'Is this the right SSH host?',
    confirm: 'SSH asks',
    notice: 'SSH waits for you',
  },
  forWhom: '{connection} connects through {through}.',
  password: 'Password of {about}',
  passphrase: 'Passphrase of {about}',
  pin: 'PIN of {about}',
  show: 'Show what is typed',
  keep: 'Keep it for this connection',
  keepHint: 'It is saved once it was accepted.',
  refused: 'This was not accepted. Please try again.',
  hostKeyNew: 'This computer does not know {about} yet. It shows this {keyType} key:',
  hostKeyMeaning:
    'Compare it with the fingerprint that the administrator of the host gives you. If they differ, somebody may be listening in: then cancel.',
  hostKeyKept: 'If you trust it, ssh remembers the key and tells you should it ever change.',
  trust: 'Trust it and connect',
  yes: 'Yes',
  no: 'No',
  touch: 'Touch your security key now; it may be blinking.',
  go: 'Continue',
  answerFailed: 'The answer could not be given',
};
