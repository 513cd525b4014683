/**
 * Searches everything that a program writes, sends and shows for known test passwords, in all common text encodings.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

export interface CapturedOutput {
  /** A description of where the bytes came from, which is used in the failure message. */
  readonly where: string;
  readonly bytes: Buffer;
}

/** Returns one message for each occurrence of a password, in the form `"..." as base64 in ...`. */
export function findPasswordLeaks(passwords: readonly string[], outputs: readonly CapturedOutput[]): string[] {
  const needles = passwords.flatMap((password) => listEncodings(password).map((form) => ({ password, ...form })));
  return outputs.flatMap(({ where, bytes }) =>
    needles
      .filter(({ form }) => bytes.includes(form))
      .map(({ password, name }) => `"${password}" as ${name} in ${where}`),
  );
}

function listEncodings(password: string): { readonly name: string; readonly form: Buffer }[] {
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
  // A password inside longer data has three possible Base64 forms, depending on its byte offset modulo 3. The first and
  // last characters of each form also depend on the neighboring bytes, so they are removed.
  for (const before of [0, 1, 2]) {
    const whole = Buffer.concat([Buffer.alloc(before), plain])
      .toString('base64')
      .replace(/=+$/, '');
    forms.push({ name: 'base64', form: Buffer.from(whole.slice(before === 0 ? 0 : before + 1, -1)) });
  }
  return forms;
}

/** Reads every file below a folder, and decompresses the files that are gzipped. */
export function readFilesRecursively(folder: string): CapturedOutput[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => {
      const where = join(entry.parentPath, entry.name);
      const bytes = readFileSync(where);
      return { where, bytes: bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes };
    });
}

/**
 * Repeatedly reads the command lines and environments of this process and its descendants, so that a test can check
 * them for leaked secrets. Other processes are skipped: they cannot hold the test's secrets, and reading them all would
 * cost more CPU than the test itself.
 *
 * @param exemptCommands Matches the command lines of processes whose environment the test itself has set. The
 *   environments of those processes are not captured.
 */
export function pollProcessArgsAndEnvironments(exemptCommands: RegExp): { stop(): CapturedOutput[] } {
  const seen = new Map<string, Buffer>();
  // The ids of this process and its known descendants. A descendant stays in the set after its parent has exited.
  const pids = new Set([String(process.pid)]);
  const poll = (): void => {
    for (const pid of pids) {
      try {
        for (const child of listChildren(pid)) pids.add(child);
        const line = readFileSync(`/proc/${pid}/cmdline`);
        const where = line.toString().replaceAll('\0', ' ').slice(0, 200);
        seen.set(`the list of processes: ${where}`, line);
        if (!exemptCommands.test(where)) seen.set(`the environment of ${where}`, readFileSync(`/proc/${pid}/environ`));
      } catch {
        // The process has exited meanwhile, or its environment is not readable.
        if (!existsSync(`/proc/${pid}`)) pids.delete(pid);
      }
    }
  };
  const timer = setInterval(poll, 25);
  return {
    stop() {
      clearInterval(timer);
      poll();
      return [...seen].map(([where, bytes]) => ({ where, bytes }));
    },
  };
}

/**
 * Returns the ids of a process's child processes. Linux lists children per thread. Only the main thread's list is read,
 * because Node and OpenSSH start their children from the main thread.
 */
function listChildren(pid: string): string[] {
  return readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
}
