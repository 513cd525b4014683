/** What ssh asks through its askpass program, read: which kind of question it is, and what it is about. Pure. */

import type { WayQuestion } from '../../../app/service/ports.ts';

export type Prompt = Pick<WayQuestion, 'kind' | 'about' | 'text' | 'fingerprint'>;

/** @param hint SSH_ASKPASS_PROMPT, which ssh sets for some (8.2 and newer) */
export function readPrompt(text: string, hint: string): Prompt {
  const asked = text.trim();
  const plain = { about: null, text: asked, fingerprint: null };
  if (hint === 'none') return { ...plain, kind: 'notice' };
  const hostKey = readHostKey(asked);
  if (hostKey !== null) return { ...hostKey, text: asked, kind: 'hostKey' };
  if (hint === 'confirm' || /\(yes\/no[^)]*\)/.test(asked)) return { ...plain, kind: 'confirm' };
  const passphrase = /^Enter passphrase for (?:key )?'?(.+?)'?(?: \([^)]*\))?:$/.exec(asked);
  if (passphrase !== null) return { ...plain, kind: 'passphrase', about: passphrase[1] ?? null };
  const pin = /^Enter PIN for (.+?):$/.exec(asked);
  if (pin !== null) return { ...plain, kind: 'pin', about: pin[1] ?? null };
  // `user@host's password:` is ssh's own; `(user@host) Password:` comes from the server's login modules.
  const password = /^(.+)'s password:$/.exec(asked) ?? /^\((.+?)\) Password(?: for .*)?:$/i.exec(asked);
  if (password !== null) return { ...plain, kind: 'password', about: password[1] ?? null };
  return { ...plain, kind: 'code', about: /^\((\S+@\S+?)\) /.exec(asked)?.[1] ?? null };
}

function readHostKey(text: string): Pick<Prompt, 'about' | 'fingerprint'> | null {
  const host = /authenticity of host '([^']+)' can't be established/.exec(text);
  const key = /(\S+) key fingerprint is:? ((?:SHA256|MD5):\S+?)\.?$/m.exec(text);
  if (host === null || key === null) return null;
  return { about: host[1] ?? null, fingerprint: { keyType: key[1] ?? '', value: key[2] ?? '' } };
}
