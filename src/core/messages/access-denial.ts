/** The sentences that explain why an ACL has denied a write. */

import { defineMessages } from '../base/keyed-message.ts';

export const accessDenialMessages = defineMessages('accessDenial', {
  sentences: '{first} {second}',
  grantedTo: 'The ACL of {path} grants {permission} only to {ids}.',
  grantedToNobody: 'The ACL of {path} grants {permission} to no client, so only a superuser has it.',
  andMore: '{ids} and {count} more',
  session: 'This session is identified as {ids}.',
  sessionInPart: 'This session has the credentials of {ids}, and the server does not report its other identities.',
  sessionUnknown: 'The server does not report the identities of this session.',
  wrongPassword: 'The password of {ids} does not match the ACL. Servers accept a wrong password without an error.',
  sasl: 'A sasl entry requires a SASL or Kerberos login as that user.',
  ip: 'An ip entry requires a connection from a matching address.',
  x509: 'An x509 entry requires a TLS client certificate with exactly that subject.',
});
