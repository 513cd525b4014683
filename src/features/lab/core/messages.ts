/** The Lab's errors: invalid scripts, failed steps and unreadable trace files. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const labErrors = defineMessages('lab', {
  atLine: 'line {line}: “{text}”: {cause}',
  atStep: 'step “{text}” failed: {cause}',
  moreErrors: 'the script has more errors. Only the first {n} are shown',
  unknownStep:
    'unknown step. A line must start with one of {verbs}, or with a client name and a request, such as “A get /x”',
  mistypedStep: 'invalid step. Did you mean “{line}”?',
  unknownExpectation: 'an expect step must contain one of these keywords: {keywords}',
  usage: 'invalid syntax. Expected “{usage}”',
  helpWho: 'WHO is a server ID, leader, follower, observer, a name, or “server of NAME”',
  helpGroup: 'GROUP is a comma-separated list, such as 1,2',
  helpTime: 'TIME is a duration of at most one day, such as 200ms, 5s or 2min',
  helpPercent: 'PERCENT must be from 0% to 99%',
  helpQuotes: '{placeholder} must be quoted if it contains spaces',
  curlyQuotes: 'curly quotes are not supported. Use straight quotes, as in "a b"',
  unterminated: 'the line has an unclosed quote or a trailing backslash ({open})',
  mergedArguments:
    'a directory name ends with a backslash, which escapes the next space and joins two arguments. Remove the backslash',
  misplacedSetting: 'ensemble settings must come before the first step',
  scriptTooLong: 'the script exceeds the limit of {n} characters',
  unknownName: 'the name “{name}” is not defined. Define it with “client”, “spawn” or “as”',
  mistypedName: 'the name “{name}” is not defined. Did you mean “{suggestion}”?',
  aliasOfClient:
    'the name “{name}” is not defined, because “as” can name only a server. Use “name server of {client} as {name}”',
  notServer: '{name} is not a server. To refer to the server that it is connected to, use “server of {name}”',
  cannotRestart: '{name} is not a server. To start it again, use a “{verb}” step',
  notClientOrProgram: '{name} is not a client or a program',
  notProgram: '{name} is not a program',
  notClient:
    '{name} is a program, so the script cannot send requests through it. Use a “client” step to create a client',
  ownSuccessor: 'the “after” clause must name a client or program other than {name}',
  programInWindow: 'the app cannot start programs. Run this script with “zooscope lab run”',

  timedOut: 'timed out after {seconds} s: {cause}',
  serverNotFound: 'server {server} does not exist ({servers})',
  noServerWithRole: 'no server has the role “{role}” ({servers})',
  noLeader: 'no leader has a quorum ({servers})',
  stillLeader: 'the ensemble still has a leader ({servers})',
  wrongRole: 'server {id} does not have the role “{role}” ({servers})',
  noSession: 'client {name} cannot establish a session ({servers})',
  noReply: 'the request timed out after {seconds} s ({servers})',
  notAllServing: 'not all servers are serving requests ({servers})',
  notConnected: '{name} is not connected to any server ({servers})',
  severalServers: '{name} is connected to more than one server: {ids}',
  notRunning: 'server {id} is not running',
  cannotPauseClient:
    'cannot pause or resume client {name}, because it has no process of its own. Use “cut {name}” and “heal {name}” instead',
  cannotPauseOnWindows: 'cannot pause a process on Windows. Use “cut {name}” and “heal {name}” instead',
  stillStarting: 'cannot pause server {id} while it is starting. Try again later',
  sameEndpoints: 'a network link needs two different endpoints',
  linkBetweenClients: 'there is no network link between two clients. One endpoint must be a server',
  unhealthy:
    'cannot add or remove a server while another server is down or a link is cut. Start all servers and heal all links first',
  tooManyVoters: 'a local ensemble can have at most {n} voting members',
  tooManyObservers: 'a local ensemble can have at most {n} observers',
  tooFewVoters: 'cannot remove the server, because the Lab needs at least two voting members',
  dynamicConfig:
    'the Lab cannot change the members of an ensemble that uses a dynamic configuration or groups. Use reconfig in the console',
  configNotUpdated: 'cannot update the servers’ configuration files: {cause}',
  tooManyClients: 'the limit of {n} clients and programs has been reached. Reuse an existing name',
  lockNotHeld: 'the client does not hold the lock {path}',
  notOpen: 'the Lab is not open on this ensemble',
  unavailable: 'the Lab is not available on this host',
  standalone: 'the Lab needs more than one server. Create a local ensemble with three servers',
  rootInUse:
    'walkthroughs write under {path}, but another client has created that znode. Move the znode, or use another ensemble',

  noServerResponds: 'no server responds',
  znodeMissing: 'znode {path} does not exist',
  znodeExists: 'znode {path} exists, with the data “{data}”',
  childCount: 'znode {path} has {n} {n|child|children}',
  notPrinted: '{name} has not printed the expected text',
  printedEarlier:
    '{name} printed the text earlier, but not recently enough. Only output after the previous match and after the last fault injection or removal counts',
  printedTimes: '{name} printed the text {n} {n|time|times}',
  printedAfterAction: '{name} printed “{text}” {seconds} s after a fault was last injected or removed',
  printedAfterStart: '{name} printed “{text}” {seconds} s after it started',
  printedAfterSuccessor: '{name} printed “{text}” {seconds} s after {successor} printed “{first}”',
  withLastLine: '{cause} (last output: “{text}”)',
  withoutOutput: '{cause} (no output)',
  ended: '{name} is no longer running',
  stillRunning: '{name} is still running',
  exited: '{name} exited with status {status}',

  traceTooLarge: 'the trace file exceeds the limit of {n} MiB. Split the file, and open one part',
  traceTooNew:
    'the trace file has format version {version}, which this version of Zooscope cannot read. Upgrade Zooscope',
  traceEmpty:
    'the file contains no events. Open a trace that the Lab saved, or a file that was written with --events. Each event must be a JSON object on its own line',

  leader: 'server {id} is the leader',
  follower: 'server {id} is a follower',
  observer: 'server {id} is an observer',
  looking: 'server {id} is LOOKING',
  stopped: 'server {id} is stopped',
  starting: 'server {id} is starting',
  paused: 'server {id} is paused',
  killed: 'server {id} was killed',
  failed: 'server {id} has crashed',
});
