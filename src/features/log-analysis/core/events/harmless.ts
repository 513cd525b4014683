/**
 * Lists the warnings, errors and exceptions that healthy servers and clients log, when they start, stop or are probed.
 * Every other one is reported, so a failure needs no rule to be noticed. The wording is that of releases 3.4 to 3.9.
 */

import type { LogRecord } from '../log-record.ts';
import type { EventKind } from '../patterns.ts';

const combine = (...patterns: readonly RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'));

/** Remarks about the configuration or the protocol. They are harmless with any exception. */
const REMARK = combine(
  /maxCnxns is not configured|Either no config or no quorum|only one server specified|No server failure will be tol/,
  /Non-optimal configuration|Invalid autopurge|ZKShutdownHandler|not specified for (?:client|X509)|\.location not spec/,
  /contextPath ends with|Empty contextPath|Unable to load jetty|log4j JMX|Failed to (?:un)?register (?:with JMX|MBean)/,
  /Will continue connection to Zookeeper server without SASL|Using DIGEST-MD5 for quorum|ALLOW_ANONYMOUS_LOGIN/,
  // In FIPS mode, a server logs this for every new connection, whether or not the client tries to log in.
  /SaslServer will not use DIGEST-MD5/,
  /Got zxid 0x\w+ expected|Commit?ting zxid \w+ from \S+ not first|First is 0x|Restarting Leader Election|Clobbering/,
  /Truncating log to get in sync|Cannot send TRUNC|Unable to find proposals from txnlog|Last transaction was partial/,
  /Connection request from old client|Connected to an old server|Missing session \S+ for validation|Too busy to snap/,
  /Unhandled scenario for peer sid|has uncovered (?:http|HTTP) methods| is relative\. Prepend /,
  /Ignoring NoNodeException for path|Got user-level KeeperException|TGT renewal thread has been interrupted/,
  /zooscope: warn: (?:ignoring an? (?:setting|unknown conf)|dataDir is a relative|deleting a transaction log that)/,
  /zooscope: warn: closing an election connection: (?!.*(?:[Aa]uthentic|SASL))/,
);

/** Messages about a connection or a thread that has ended. They are harmless only with an ordinary reason. */
const ENDING = combine(
  /Cannot open (?:secure )?channel|Connection broken for id|Interrupting SendWorker|Send worker leaving|GOODBYE/,
  /Interrupted while wait|Exception when using channel|Failed to send last message|reading or writing challenge/,
  /Got unrecognized protocol version|Initial message parsing error|Invalid server id|PeerState set to LOOKING/,
  /Exception when (?:following|observing) the leader|Closing connection to (?:leader|peer)|[Ss]hutdown called/,
  /Unexpected [Ee]xception:? *$|Unexpected exception(?:, tries=| causing shutdown| (?:in|at) LearnerHandler)/,
  /connectToLeader exceeded|retries exceeded|Failed connect to|Exception while (?:sending packets|shutting down acc)/,
  /Ignoring unexpected (?:runtime )?exception|Got IO exception during shutdown|Error sending data synchronously/,
  /Close of session|Unable to read additional data|caught end of stream|CancelledKeyException causing close/,
  /Exception causing close of session \w+(?::| due to \S+) (?:ZooKeeperServer not|Connection reset|Broken pipe|null)/,
  /Exception caught(?: \[id|\W*$)|Closing connection to \S+$|Unsuccessful handshake/,
  /Error closing a command socket|Error in running command/,
  /Incoming connection has no data|Socket mode detection timed out|QuorumPeer main thread exited|Unexpected interrupt/,
  /(?:Failed|Unable) to resolve address|losing socket connection|while closing send thread|future isn't success/,
  /Connection dropped: socket|Transition to CONNECTING|failed while receiving a server response|refused to accept the/,
  /First packet .* is not FOLLOWERINFO|Exception while submitting quorum connection request/,
);

const ORDINARY_REASON = combine(
  /\b(?:EOF|EndOfStream|Interrupted|CancelledKey|Closed\w{0,20}|AsynchronousClose|NotSslRecord|InitialMessage)Exception/,
  /Connection (?:refused|reset)|Broken pipe|Socket (?:is )?closed|(?:Read|[Cc]onnect) timed out|No route to host/,
  /UnknownHost|UnresolvedAddress|not resolvable|ZooKeeperServer not running|Exception: shutdown (?:Le|Fo|Ob)/,
  /Failed connect to|Received packet with invalid packet|Unrecognized SSL message|closing inbound before receiving/,
  /Connection or outbound has (?:been )?closed|ThreadPoolExecutor@\w+\[(?:Terminated|Shutting down)/,
);

/** A standalone server of release 3.8.0 fails to close a probe's connection before it has loaded its data. */
const EARLY_PROBE = /^java\.lang\.NullPointerException.*\n\s*at \S+\.ZooKeeperServer\.removeCnxn\(/;

/** The rules judge these by their size, their frequency or their context, and report the rest as observations. */
const JUDGED_KINDS: ReadonlySet<EventKind> = new Set([
  'probe',
  'slow-fsync',
  'pause',
  'reconfigured',
  'unknown-member',
  'admin-port-in-use',
  'client-tls-mismatch',
  'peer-tls-mismatch',
  'client-stalled',
]);

const ZOOKEEPER_LOGGER = /\[myid:|apache\.zookeeper\.|o\.a\.z(?:ookeeper)?\.|ClientCnxn|Quorum|ZOO_|kazoo|zooscope: /;
/** The warnings of applications cannot be listed, so one counts only if it speaks of a failure. */
const FAILURE_WORD = /expired|\blos[st]\b|fail|timed out|unable|cannot|could ?n[o']t|denied|read-?only/i;
const EXCEPTION_LINE = /^(?:Caused by: )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error|Throwable)\b.*|EndOfStream.*)/;

/** Returns the last `Caused by` of a stack trace, or else its first exception. */
export function findInnermostCause({ message, trace }: LogRecord): string | null {
  const lines = [message, ...trace.split('\n')].filter((line) => EXCEPTION_LINE.test(line));
  const line = lines.findLast((text) => text.startsWith('Caused by')) ?? lines[0];
  return line === undefined ? null : (EXCEPTION_LINE.exec(line)?.[1] ?? null);
}

/** @param kinds The events that the record gives. */
export function isHarmless(record: LogRecord, kinds: readonly EventKind[]): boolean {
  const { level, context, message } = record;
  const text = context.startsWith('zooscope: ') ? `${context} ${message}` : message;
  if (level === 'DEBUG' || level === 'TRACE' || REMARK.test(text)) return true;
  if (kinds.some((kind) => JUDGED_KINDS.has(kind))) return true;

  const cause = findInnermostCause(record);
  const isError = level === 'ERROR' || level === 'FATAL';
  const isApplicationWarning = level === 'WARN' && !ZOOKEEPER_LOGGER.test(context);
  if (cause === null)
    return level === 'INFO' || ENDING.test(message) || (isApplicationWarning && !FAILURE_WORD.test(message));

  // An application that expects an error reply, or retries after a restart of its server, does not log an error.
  if (!isError && level !== null && /KeeperErrorCode = (?:ConnectionLoss|NoNode|NodeExists|BadVersion)/.test(cause))
    return true;
  if (EARLY_PROBE.test(record.trace)) return true;
  // The end of a connection is ordinary, but the end of a data file is not.
  if (record.trace.includes('zookeeper.server.persistence.') && cause.includes('EOFException')) return false;
  return ORDINARY_REASON.test(cause) && (ENDING.test(message) || level === null || level === 'INFO');
}
