/** Messages about sockets and host name lookups. */

import { defineMessages } from '../base/keyed-message.ts';

export const networkMessages = defineMessages('network', {
  refused: 'connection refused',
  reset: 'connection reset',
  brokenPipe: 'connection closed while sending (broken pipe)',
  timedOut: 'connection timed out',
  hostUnreachable: 'host is unreachable',
  hostUnreachableOnMac:
    'host is unreachable (if it is on your local network, allow Zooscope or your terminal in System Settings > Privacy & Security > Local Network)',
  networkUnreachable: 'network is unreachable',
  networkDown: 'network is down',
  addressUnavailable: 'address is not available on this machine',
  forbidden: 'the operating system blocked the connection',
  hostNotFound: 'host name not found',
  dnsNoResponse: 'the DNS server did not respond',
  hostHasNoAddress: 'host name has no IP address',
  unknownError: 'unknown error',
  noResponse: 'no response within {ms} ms',
  connectTimedOut: 'connection timed out after {ms} ms',
  closedByServer: 'the server closed the connection',
  localServerStopped: 'connection refused, because the local server is stopped',
  localPortTaken:
    'the local server is stopped, and another program has taken its port. Stop that program, and start the server',
  localServerUnconfirmed:
    'cannot confirm that the program on this port belongs to the local ensemble. A server that Zooscope did not start must have a quorum and allow conf',
});

/** Returns whether the English reason of a direct connection attempt says that nothing listens on the port. */
export const isConnectionRefused = (reason: string): boolean => reason.includes(networkMessages.refused().text);

/** Returns whether an English failure, also one of a tunnel, says that the attempt reached no host. */
export const isNetworkSilent = (failure: string): boolean =>
  /timed out|no response|did not respond|unreachable|network is down|name not found|not resolve/i.test(failure) ||
  // A VPN client that loses its link may remove its address, or block all connections.
  [networkMessages.addressUnavailable(), networkMessages.forbidden()].some(({ text }) => failure.includes(text));

/**
 * Returns whether a failure says that the server accepted the connection and then dropped it without an explanation. If
 * that happens fast enough, the operating system reports it as a failure to connect.
 */
export function isConnectionDropped(failure: string): boolean {
  const reasons = [networkMessages.closedByServer(), networkMessages.reset(), networkMessages.brokenPipe()];
  return reasons.some(({ text }) => failure.endsWith(`: ${text}`));
}
