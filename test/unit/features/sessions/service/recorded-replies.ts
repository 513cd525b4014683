/** Recorded replies of real servers, by release, server and command. */

import { readFileSync } from 'node:fs';

export const RECORDED_SERVER_RELEASES = ['apache-3.8.0', 'apache-3.9.5', 'embedded'] as const;
export type RecordedServerName = 'alone' | 'member-1' | 'member-3';

/**
 * Returns a real server's recorded reply to a command.
 *
 * @param command A four-letter command, or an AdminServer command with the suffix `.http`. For an AdminServer command,
 *   only the HTTP body is returned.
 */
export function readRecordedReply(
  engine: (typeof RECORDED_SERVER_RELEASES)[number],
  server: RecordedServerName,
  command: string,
): string {
  const name = command.includes('.') ? command : `${command}.txt`;
  const text = readFileSync(
    new URL(`../../../../vectors/sessions/${engine}/${server}/${name}`, import.meta.url),
    'utf8',
  );
  return name.endsWith('.http') ? text.slice(text.indexOf('\r\n\r\n') + 4) : text;
}
