/** Decodes the server's handshake response. A rejection may arrive in the form of an ordinary reply header. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';
import type { ServerProduct } from '../model/capabilities.ts';
import { getServerErrorText } from '../model/error-code.ts';
import { decodeJute } from '../wire/jute/encode.ts';
import { ConnectResponse } from '../wire/records/connect.ts';
import { ReplyHeader } from '../wire/records/headers.ts';

export type HandshakeResult =
  | { readonly kind: 'welcome'; readonly response: ConnectResponse; readonly product: ServerProduct }
  /** The server refused to create a session. `reason` is a short, human-readable explanation. */
  | { readonly kind: 'refused'; readonly reason: KeyedMessage };

const HEADER_BYTES = 16;
/** ClickHouse Keeper sends this protocol version to reject a session (KeeperTCPHandler::sendHandshake). */
const KEEPER_REJECTION = 42;

/**
 * Decodes the first frame from the server. A read-only server without local sessions sends only a reply header with the
 * error NotReadOnly (observed on Apache 3.8.0).
 *
 * @throws WireError if the frame is neither a ConnectResponse nor such a header.
 */
export function readHandshake(payload: Uint8Array): HandshakeResult {
  if (payload.length === HEADER_BYTES) {
    const { xid, err } = decodeJute(ReplyHeader, payload);
    if (xid === 0 && err < 0)
      return { kind: 'refused', reason: clientMessages.sessionRejected({ cause: getServerErrorText(err) }) };
  }
  const response = decodeJute(ConnectResponse, payload);
  if (response.protocolVersion === KEEPER_REJECTION) {
    return { kind: 'refused', reason: clientMessages.keeperHasNoLeader() };
  }
  // Detect ClickHouse Keeper: unlike ZooKeeper, it omits the read-only flag and returns a password of all zeros.
  const isKeeper = response.readOnly === null && response.password?.every((byte) => byte === 0) === true;
  return { kind: 'welcome', response, product: isKeeper ? 'keeper' : 'zookeeper' };
}
