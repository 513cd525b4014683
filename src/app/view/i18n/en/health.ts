/**
 * Messages that say whether an ensemble can accept writes, and how many more server failures it can tolerate. `verdict`
 * has one message for each health verdict.
 */

import { SERVER_STATE_LABELS } from '../../../core/server-states.ts';

export const ensembleStatusMessages = {
  verdict: {
    all: '{up} of {all} up',
    brittle: '{up} of {all} up: one failure stops it',
    stands: '{up} of {all} up: one more may fail | {up} of {all} up: {n} more may fail',
    last: '{up} of {all} up: one more failure stops it',
    electing: '{up} of {all} up, no leader yet: nothing can be written',
    stopped: '{up} of {all} up: no majority, nothing can be written',
    seen: 'It serves, but only {up} of {all} can be reached from here',
    atLeast: 'At least {up} of {all} up: this connection does not name the others',
    adrift: '{up} of {all} up without a leader: this connection does not name the others',
    uneven: '{up} of {all} up: votes have weights, and which servers are missing is not known',
    mute: '{up} of {all} answer, but their state is unknown',
    member: 'Up, in an ensemble whose other servers are not known',
    single: 'A single server, up',
    singleDown: 'The server cannot be reached from here',
    singleHangs: 'The server takes connections and does not answer',
    singleMute: 'The server answers, but its state is unknown',
    singleLeaderless: 'The server answers, but belongs to no quorum: nothing can be written',
    apart: '{up} servers that each stand alone: they share no data',
    none: 'None of {all} can be reached from here',
    unknown: 'Servers not asked yet',
  },
  /** The health messages for an ensemble with weighted votes, where the outcome depends on which server fails. */
  weighed: {
    brittle: '{up} of {all} up: one failure can stop it',
    last: '{up} of {all} up: one more failure can stop it',
  },
  /** Short health messages for the connection's tab. */
  brief: {
    count: '{up} of {all} up',
    stopped: 'no majority',
    electing: 'no leader',
    none: 'unreachable',
    down: 'down',
    mute: '{up} of {all} answer',
    single: 'up',
  },
  note: {
    unseen:
      '{servers} cannot be reached from here, but counts as in sync | {servers} cannot be reached from here, but count as in sync',
    observers:
      '{servers} is missing: an observer, which has no vote | {servers} are missing: observers, which have no vote',
    outside: '{servers} answers, but belongs to no quorum | {servers} answer, but belong to no quorum',
    hangs: '{servers} takes connections and does not answer | {servers} take connections and do not answer',
    closes: '{servers} closes connections without a reply | {servers} close connections without a reply',
    unreachable: '{servers} cannot be reached | {servers} cannot be reached',
  },
  state: SERVER_STATE_LABELS,
  silence: {
    unresponsive: 'It accepts connections but does not reply. Check for a paused process or a stuck disk.',
    closing:
      'It closes connections without a reply. Check that it runs, its connection limit, and whether the port needs TLS.',
    refused: 'It does not allow srvr, so its state is unknown.',
    unparsed: 'Its reply to srvr was empty or could not be parsed, so its state is unknown.',
  },
  healthyObserved:
    'Healthy: {up} of {all} servers that vote are up, and 1 observer | Healthy: {up} of {all} servers that vote are up, and {n} observers',
  observers: 'plus 1 observer | plus {n} observers',
  healthy: 'Healthy: {up} of {all} servers are up',
  asOf: '{text} (at {time})',
  news: '{name}: {text}',
  alarmCount: '1 alarm | {n} alarms',
};
