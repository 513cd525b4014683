/** Unlocks the saved passwords by prompting for their passphrase on the terminal. */

import { UsageError } from '../../../core/model/errors.ts';
import type { Vault } from '../../../platform/secrets/vault.ts';
import type { Terminal } from '../terminal.ts';

const TRIES = 3;

/** Makes the vault prompt for its passphrase when the passphrase is first needed. Has no effect without a terminal. */
export function openedAt(terminal: Terminal, vault: Vault): Vault {
  if (!terminal.isTty) return vault;
  let asking = false;
  vault.keeping.changed.on(({ asked }) => {
    if (!asked || asking) return;
    asking = true;
    void ask(terminal, vault).finally(() => (asking = false));
  });
  return vault;
}

async function ask(terminal: Terminal, vault: Vault): Promise<void> {
  for (let tries = 0; tries < TRIES; tries++) {
    const passphrase = await terminal.askHidden('The passphrase of the saved passwords: ');
    if (passphrase === null || passphrase === '') break;
    try {
      await vault.keeping.unlock(passphrase);
      return;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      terminal.say(`${error.message}\n`);
    }
  }
  await vault.keeping.unlock(null);
}
