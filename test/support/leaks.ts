/** Looks for planted passwords in whatever a program writes, sends and shows, in the forms in which text travels. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

export interface Trace {
  /** Where it comes from, for the message. */
  readonly where: string;
  readonly bytes: Buffer;
}

/** Each place that has one of the passwords, as `"..." as base64 in ...`. */
export function leaksIn(passwords: readonly string[], traces: readonly Trace[]): string[] {
  const wanted = passwords.flatMap((password) => formsOf(password).map((form) => ({ password, ...form })));
  return traces.flatMap(({ where, bytes }) =>
    wanted
      .filter(({ form }) => bytes.includes(form))
      .map(({ password, name }) => `"${password}" as ${name} in ${where}`),
  );
}

function formsOf(password: string): { readonly name: string; readonly form: Buffer }[] {
  const plain = Buffer.from(password);
  const text = {
    text: password,
    JSON: JSON.stringify(password).slice(1, -1),
    'part of a URL': encodeURIComponent(password),
    'form data': encodeURIComponent(password).replaceAll('%20', '+'),
  };
  const forms = Object.entries(text).map(([name, form]) => ({ name, form: Buffer.from(form) }));
  forms.push(
    { name: 'UTF-16', form: Buffer.from(password, 'utf16le') },
    { name: 'hex', form: Buffer.from(plain.toString('hex')) },
  );
  // What stands before it decides how a password looks in base64; its ends are shared with what is around it.
  for (const before of [0, 1, 2]) {
    const whole = Buffer.concat([Buffer.alloc(before), plain])
      .toString('base64')
      .replace(/=+$/, '');
    forms.push({ name: 'base64', form: Buffer.from(whole.slice(before === 0 ? 0 : before + 1, -1)) });
  }
  return forms;
}

/** Every file below a folder, unpacked where it is compressed. */
export function filesBelow(folder: string): Trace[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => {
      const where = join(entry.parentPath, entry.name);
      const bytes = readFileSync(where);
      return { where, bytes: bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes };
    });
}

/**
 * Looks at the list of processes again and again: command lines, and with what environment each was started.
 *
 * @param given those whose environment the test itself has made, by a part of their command line
 */
export function watchProcesses(given: RegExp): { seen(): Trace[] } {
  const seen = new Map<string, Buffer>();
  const look = (): void => {
    for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
      try {
        const line = readFileSync(`/proc/${pid}/cmdline`);
        const where = line.toString().replaceAll('\0', ' ').slice(0, 200);
        seen.set(`the list of processes: ${where}`, line);
        if (!given.test(where)) seen.set(`the environment of ${where}`, readFileSync(`/proc/${pid}/environ`));
      } catch {
        // It has ended meanwhile.
      }
    }
  };
  const timer = setInterval(look, 25);
  return {
    seen() {
      clearInterval(timer);
      look();
      return [...seen].map(([where, bytes]) => ({ where, bytes }));
    },
  };
}
