/**
 * The history of the commands that the user typed. A line is never written to disk if it contains credentials,
 * a likely secret or a value for a custom format, starts with whitespace, or runs in a znode whose path suggests a secret.
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { readJsonVersion } from '#core/base/json-version.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { maskEmbeddedPasswords } from '#core/model/connect-string.ts';
import { ZooError } from '#core/model/errors.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import { prependChroot } from '#core/model/znode-path.ts';
import { findSecretSpans, isSecretName } from '#core/values/secrets.ts';
import { isSecretValue } from '#core/values/znode-secrets.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';
import { maskCommandPasswords } from '../core/mask-command.ts';

export const MAX_COMMAND_HISTORY_LINES = 1_000;
const RECORD_VERSION = 1;
const MAX_LINE_LENGTH = 4_096;

const WRITE_COMMAND = /\b(?:set|create)\b/i;

const isPrivate = (line: string): boolean =>
  /^\s|add_?auth|digest:|auth:|:\/\/[^/\s]*@/i.test(line) ||
  maskCommandPasswords(line) !== line ||
  findSecretSpans(line).length > 0 ||
  /--field[\s=]+\S*(?:digest|auth|key.?data)/i.test(line) ||
  (WRITE_COMMAND.test(line) &&
    (line.includes('--format') || line.split(/[\s'"]+/).some((word) => isSecretValue(word)))) ||
  line
    .split(/[\s=:]+/)
    .slice(1)
    .some(isSecretName);

interface WorkingDirectories {
  readonly directory: string;
  readonly previousDirectory: string;
}

/** A relative path hides the znode's name from `isPrivate`, and so does `cd -` earlier in the same line. */
const runsInSecretZnode = (
  line: string,
  { directory, previousDirectory }: WorkingDirectories,
  chroot: string,
): boolean =>
  isSecretName(directory) ||
  (WRITE_COMMAND.test(line) && isSecretValue(prependChroot(chroot, directory))) ||
  (/\bcd\s[\s'"\\]*-/.test(line) && isSecretName(previousDirectory));

/** Parses one log record of the form `{"version":1,"line":"ls /"}`. Returns an empty array if the record is invalid. */
function parseLogRecord(stored: string): string[] {
  try {
    const { line } = JSON.parse(stored) as { line?: unknown };
    return typeof line === 'string' ? [line] : [];
  } catch {
    return [];
  }
}

const toLogRecord = (line: string): string => JSON.stringify({ version: RECORD_VERSION, line });

/** Ignores a storage error, because the console also works without a stored history. */
function ignoreStorageError(error: unknown): void {
  if (!(error instanceof ZooError)) throw error;
}

export class CommandHistory {
  /** The command lines, oldest first. */
  readonly lines: string[] = [];
  /** The history number of `lines[0]`, as used by `redo`. */
  first = 0;
  /** The chroot of the console's session, whose name may show that a written value is a secret. */
  chroot = '';
  #log: AppendOnlyLog | null = null;

  /**
   * Loads the stored history of a profile, and appends later commands to the same log.
   *
   * @returns A notice if the log is from a newer release. Commands are then kept only in memory.
   */
  async open(folder: LogFolder, profileId: string): Promise<KeyedMessage | null> {
    const file = storedFileMessages.inDataFolder({ name: `console/typed/${profileId}.log` });
    try {
      this.#log = folder.log(`${profileId}.log`);
      const stored: string[] = [];
      for await (const line of this.#log.read()) {
        const cause = describeNewerFile(file, readJsonVersion(line), RECORD_VERSION);
        if (cause !== null) {
          this.#log = null;
          return storedFileMessages.unavailable({ title: storedFileMessages.commands(), cause });
        }
        stored.push(...parseLogRecord(line));
      }
      this.lines.unshift(...stored.slice(-MAX_COMMAND_HISTORY_LINES));
      if (stored.length > 2 * MAX_COMMAND_HISTORY_LINES)
        await this.#log.replace(stored.slice(-MAX_COMMAND_HISTORY_LINES).map(toLogRecord));
    } catch (error) {
      ignoreStorageError(error);
    }
    return null;
  }

  async add(line: string, directories: WorkingDirectories): Promise<void> {
    if (line.trim() === '' || line.length > MAX_LINE_LENGTH) return;
    if (this.lines.push(line) > MAX_COMMAND_HISTORY_LINES) this.first += this.lines.splice(0, 1).length;
    if (!isPrivate(line) && !runsInSecretZnode(line, directories, this.chroot) && maskEmbeddedPasswords(line) === line)
      await this.#log?.append([toLogRecord(line)]).catch(ignoreStorageError);
  }
}
