/**
 * The history of the commands that the user typed. A line is never written to disk if it contains credentials or a
 * likely secret, or starts with whitespace.
 */

import { maskLogins } from '../../../core/model/connect-string.ts';
import { ZooError } from '../../../core/model/errors.ts';
import type { AppendLog } from '../../../core/transfer/ports.ts';
import { isSecret } from '../../../core/values/secrets.ts';
import type { LogFolder } from '../../../app/service/ports.ts';

export const TYPED_LINES_MAX = 1_000;
const STORED_CHARACTERS_MAX = 4_096;

const isPrivate = (line: string): boolean =>
  /^\s|add_?auth|digest:|auth:|:\/\/[^/\s]*@/i.test(line) ||
  line
    .split(/[\s=:]+/)
    .slice(1)
    .some(isSecret);

/** Parses one log record of the form `{"version":1,"line":"ls /"}`. Returns an empty array if the record is invalid. */
function lineIn(stored: string): string[] {
  try {
    const { line } = JSON.parse(stored) as { line?: unknown };
    return typeof line === 'string' ? [line] : [];
  } catch {
    return [];
  }
}

const storedAs = (line: string): string => JSON.stringify({ version: 1, line });

/** Ignores a storage error, because the console also works without a stored history. */
function passOver(error: unknown): void {
  if (!(error instanceof ZooError)) throw error;
}

export class TypedHistory {
  /** The command lines, oldest first. */
  readonly lines: string[] = [];
  /** The history number of `lines[0]`, as used by `redo`. */
  first = 0;
  #log: AppendLog | null = null;

  /** Loads the stored history of a profile, and appends later commands to the same log. */
  async open(folder: LogFolder, profileId: string): Promise<void> {
    try {
      this.#log = folder.log(`${profileId}.log`);
      const stored: string[] = [];
      for await (const line of this.#log.read()) stored.push(...lineIn(line));
      this.lines.unshift(...stored.slice(-TYPED_LINES_MAX));
      if (stored.length > 2 * TYPED_LINES_MAX) await this.#log.replace(stored.slice(-TYPED_LINES_MAX).map(storedAs));
    } catch (error) {
      passOver(error);
    }
  }

  async add(line: string): Promise<void> {
    if (line.trim() === '' || line.length > STORED_CHARACTERS_MAX) return;
    if (this.lines.push(line) > TYPED_LINES_MAX) this.first += this.lines.splice(0, 1).length;
    if (!isPrivate(line) && maskLogins(line) === line) await this.#log?.append([storedAs(line)]).catch(passOver);
  }
}
