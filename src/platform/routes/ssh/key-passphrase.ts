/** Asks ssh-keygen whether a secret is the passphrase of a private key. Nothing leaves this machine. */

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { openAskDoor } from './ask-door.ts';
import type { SshVariant } from './askpass-command.ts';
import { PLAIN_WORDS } from './ssh-command.ts';
import type { TunnelParts } from './tunnel.ts';

const TIMEOUT_MS = 30_000;

/** @returns false also for keys that ssh-keygen cannot read, and if it is not installed */
export async function isKeyPassphrase(
  { ssh, node, folder }: TunnelParts,
  variant: SshVariant,
  keyFiles: readonly string[],
  secret: string,
): Promise<boolean> {
  const keygen = basename(ssh.program) === ssh.program ? 'ssh-keygen' : join(dirname(ssh.program), 'ssh-keygen');
  for (const file of keyFiles.filter((each) => existsSync(each))) {
    // A key without a passphrase is read without a prompt.
    const prompts: string[] = [];
    const listener = await openAskDoor(folder.path, node, variant, ({ prompt }) => {
      prompts.push(prompt);
      return Promise.resolve(secret);
    });
    const options = {
      env: { ...process.env, ...PLAIN_WORDS, ...listener.env },
      timeout: TIMEOUT_MS,
      windowsHide: true,
    };
    const isRead = await new Promise<boolean>((resolve) => {
      execFile(keygen, ['-y', '-f', file], options, (error) => resolve(error === null)).stdin?.end();
    }).finally(() => listener.close());
    if (isRead && prompts.length > 0) return true;
  }
  return false;
}
