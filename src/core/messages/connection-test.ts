/** Messages about connection attempts and the steps of a connection test. */

import { defineMessages } from '../base/keyed-message.ts';

export const connectionTestMessages = defineMessages('connectionTest', {
  dnsTimedOut: 'the DNS lookup for {host} timed out after {ms} ms',
  dnsFailed: 'cannot resolve {host}: {cause} ({code})',
  noAddress: 'the host name {host} has no IP address',
  connectTimedOut: 'the connection to {server} timed out after {ms} ms',
  tlsTimedOut: 'the TLS handshake with {server} timed out after {ms} ms',
  localhostInContainer:
    'Zooscope runs in a container, where localhost is the container itself. For a server on your computer, use host.docker.internal (Podman: host.containers.internal). For one in another container, use its name',
  routeClosed: 'Zooscope closed the connection',
  closedImmediately: 'the server closed the connection immediately',
  sessionTimedOut: 'no session was established within {ms} ms',
  readOnlyServer: '{server} serves only reads, and its data may be outdated',
  readOnlyRefused: '{server} granted no session. In read-only mode, Apache ZooKeeper needs localSessionsEnabled=true',
  authTimedOut: 'authentication with the {scheme} scheme timed out after {ms} ms',
  passwordsMissing: 'the test skipped these credentials because no password is saved for them: {names}',
  rootTimedOut: 'reading the root znode timed out after {ms} ms',
  rootDenied: 'these credentials cannot read the root znode (NoAuth). Other paths may be readable',
  rootNamesSaslUser: 'the ACL of the root znode names {user} as a SASL user, not as a digest user',
  chrootMissing: 'the chroot {path} does not exist',
});
