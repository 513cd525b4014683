/** The errors of health monitoring, with keys so that the UI can translate them. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const healthErrors = defineMessages('health', {
  notMonitored: 'connection {connectionId} is not being monitored',
  invalidRules: 'invalid alert rules',
  invalidUrl: 'the URL is invalid',
  untrustedWebhook:
    'the server’s certificate is not trusted ({code}). Add its CA to the system’s certificates, or set SSL_CERT_FILE to the CA file, and restart Zooscope',
  tlsHandshake:
    'the TLS handshake failed. The server may require a client certificate, or a cipher suite or certificate type that {runtime} does not support',
  unreachable: 'cannot connect ({cause})',
  invalidProxy: "{name} is invalid ({cause}). Correct it, or add the webhook's host to NO_PROXY",
  proxyFailed: "{cause}. {name} selects the proxy {proxy}. To bypass it, add the webhook's host to NO_PROXY",
  responseTimeout: 'the request timed out after {seconds} s',
  httpStatus: 'the service responded with HTTP status {status}',
  serviceError: 'the service responded with an error',
  serviceErrorCode: 'the service responded with error {code}',
  unknownFormat: 'cannot confirm the delivery, because the response is not in the {format} format',
  suggestFormat: 'Add "{format}" after the URL, or use --webhook-format {format}',
  programTimeout: 'the program timed out after {seconds} s',
  programMissing: '{program} does not exist',
  programNotExecutable: '{program} is not executable ({code})',
  programExited: 'the program exited with code {code}',
  programKilled: 'the program was terminated by {signal}',
  probeParentMissing: '{path} does not exist (NoNode)',
  probeRejected: 'the server rejected the write under {path} ({code})',
  tooManyZnodes: 'the rule covers more than {limit} znodes',
  unparsed: 'the data of {path} is not recognised as JSON, YAML or properties, is ambiguous, or is too large to parse',
  hashHidden: 'the server hides the digest hashes of {path} without ADMIN permission',
  ownerUnknown: 'no server lists the session that owns {path}',
  noSession: 'this connection has no session, although a server is serving',
  unreadable: 'this connection cannot read {path}',
});
