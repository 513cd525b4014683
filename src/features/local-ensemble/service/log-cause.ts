/** Picks the line of a server's log that most likely explains why it exited. */

const CAUSE_CHARS_MAX = 400;
/** The generic lines that the JVM prints after every specific reason for failing to start. */
const JVM_REFRAIN = /^Error: (Could not create the Java Virtual Machine|A fatal exception has occurred)/m;
/** Matches the embedded server's log lines, except its routine info and debug output. */
const OWN = /^zooscope: (?!(?:info|debug): )/;

/**
 * @param logTail The end of the log of the embedded server or of Apache ZooKeeper.
 * @returns One line without its final period, truncated if it is long. Null if no line looks like a cause.
 */
export function logCause(logTail: string): string | null {
  const lines = logTail
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !JVM_REFRAIN.test(line));
  const last = (pattern: RegExp): string | undefined => lines.filter((line) => pattern.test(line)).at(-1);
  const own = last(OWN)?.replace(OWN, '');
  const java = last(/^Caused by: /) ?? last(/^([\w$]+\.)+[\w$]*(Exception|Error)\b/) ?? last(/ ERROR |\bError\b/);
  // A JVM that rejects an option names it just before its generic startup error.
  const option = JVM_REFRAIN.test(logTail) ? lines.at(-1) : undefined;
  const cause = (own ?? option ?? java)?.replace(/\.$/, '');
  if (cause === undefined) return null;
  return cause.length > CAUSE_CHARS_MAX ? `${cause.slice(0, CAUSE_CHARS_MAX)}...` : cause;
}
