/** Unlocks the saved passwords by prompting for their passphrase on the terminal. */

import { UsageError } from '#core/model/errors.ts';
import type { SecretVault } from '#platform/secrets/vault.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';

const MAX_ATTEMPTS = 3;

/** Reports a wait for the keychain. On a terminal, also prompts for the passphrase when it is first needed. */
export function withPassphrasePrompt(terminal: Terminal, vault: SecretVault): SecretVault {
  vault.keychainWaitStarted.on(() =>
    terminal.print('zooscope: waiting for the system keychain, which may be asking you to unlock it\n'),
  );
  if (!terminal.isTty) return vault;
  let isPrompting = false;
  vault.storage.changed.on(({ isPromptOpen }) => {
    if (!isPromptOpen || isPrompting) return;
    isPrompting = true;
    void promptForPassphrase(terminal, vault).finally(() => (isPrompting = false));
  });
  return vault;
}

async function promptForPassphrase(terminal: Terminal, vault: SecretVault): Promise<void> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const passphrase = await terminal.askHidden('Passphrase for the saved passwords: ');
    if (passphrase === null || passphrase === '') break;
    try {
      await vault.storage.unlock(passphrase);
      return;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      terminal.print(`${error.message}\n`);
    }
  }
  await vault.storage.unlock(null);
}
