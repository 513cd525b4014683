/**
 * Parses the prompts that ssh passes to its askpass program, to determine their kind and subject. These functions have
 * no side effects.
 */

import type { RoutePromptRequest } from '#app/shared/service/ports.ts';

export type SshPrompt = Pick<RoutePromptRequest, 'kind' | 'about' | 'text' | 'fingerprint'>;

/**
 * Determines what an ssh prompt asks for, such as a password or a host key confirmation.
 *
 * @param hint The value of SSH_ASKPASS_PROMPT, which OpenSSH 8.2 and later set for some prompts.
 */
export function parseSshPrompt(text: string, hint: string): SshPrompt {
  const trimmed = text.trim();
  const base = { about: null, text: trimmed, fingerprint: null };
  if (hint === 'none') return { ...base, kind: 'notice' };

  const hostKey = parseHostKeyPrompt(trimmed);
  if (hostKey !== null) return { ...hostKey, text: trimmed, kind: 'hostKey' };
  if (hint === 'confirm' || /\(yes\/no[^)]*\)/.test(trimmed)) return { ...base, kind: 'confirm' };

  const passphrase = /^Enter passphrase for (?:key )?'?(.+?)'?(?: \([^)]*\))?:$/.exec(trimmed);
  if (passphrase !== null) return { ...base, kind: 'passphrase', about: passphrase[1] ?? null };

  const pin = /^Enter PIN for (.+?):$/.exec(trimmed);
  if (pin !== null) return { ...base, kind: 'pin', about: pin[1] ?? null };

  // ssh itself prints `user@host's password:`, whereas `(user@host) Password:` comes from the server's login modules.
  const password = /^(.+)'s password:$/.exec(trimmed) ?? /^\((.+?)\) Password(?: for .*)?:$/i.exec(trimmed);
  if (password !== null) return { ...base, kind: 'password', about: password[1] ?? null };
  return { ...base, kind: 'code', about: /^\((\S+@\S+?)\) /.exec(trimmed)?.[1] ?? null };
}

function parseHostKeyPrompt(text: string): Pick<SshPrompt, 'about' | 'fingerprint'> | null {
  const host = /authenticity of host '([^']+)' can't be established/.exec(text);
  const key = /(\S+) key fingerprint is:? ((?:SHA256|MD5):\S+?)\.?$/m.exec(text);
  if (host === null || key === null) return null;
  // ssh prints `NAME (ADDRESS)` even if the name is the address.
  return {
    about: host[1]?.replace(/^(\S+) \(\1\)$/, '$1') ?? null,
    fingerprint: { keyType: key[1] ?? '', value: key[2] ?? '' },
  };
}
