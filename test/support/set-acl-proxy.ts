/** A TCP proxy in front of a local ZooKeeper server that can lose a setACL request or its reply. */

import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

const SET_ACL_OPCODE = 7;

export interface InjectedSetAclFault {
  readonly lose: 'request' | 'reply';
  /** The number of setACL requests that pass before the one that fails. */
  readonly after?: number;
  /** A callback that runs after the request or reply is lost, just before the proxy closes the connection. */
  readonly meanwhile?: () => Promise<unknown>;
}

export interface SetAclFaultProxy {
  readonly connectString: string;
  /** Makes the proxy lose one setACL request or reply, and then close the connection. */
  failOnce(fault: InjectedSetAclFault): void;
  close(): Promise<void>;
}

/**
 * Splits a socket's data into length-prefixed frames. Calls `onHandshake` for the first frame, and `onFrame` for each
 * later one.
 */
function readFrames(socket: Socket, onHandshake: (frame: Buffer) => void, onFrame: (frame: Buffer) => void): void {
  let buffer = Buffer.alloc(0);
  let handle = onHandshake;
  socket.on('data', (chunk: Buffer) => {
    buffer = Buffer.concat([buffer, chunk]);
    while (buffer.length >= 4 && buffer.length >= 4 + buffer.readInt32BE(0)) {
      const length = 4 + buffer.readInt32BE(0);
      handle(buffer.subarray(0, length));
      handle = onFrame;
      buffer = buffer.subarray(length);
    }
  });
}

export async function startSetAclFaultProxy(upstreamPort: number): Promise<SetAclFaultProxy> {
  const sockets = new Set<Socket>();
  let fault: InjectedSetAclFault | null = null;
  let passed = 0;

  const server = createServer((client) => {
    const upstream = connect(upstreamPort, '127.0.0.1');
    const cut = (): void => [client, upstream].forEach((socket) => socket.destroy());
    for (const socket of [client, upstream]) sockets.add(socket.on('error', cut).on('close', cut));
    let failing: { readonly xid: number; readonly fault: InjectedSetAclFault } | null = null;
    let isSilent = false;
    const fail = ({ meanwhile }: InjectedSetAclFault): void => {
      isSilent = true;
      void Promise.resolve(meanwhile?.()).finally(cut);
    };
    // Forward a four-letter command and its response directly, because they have no length prefix.
    client.once('data', (chunk: Buffer) => {
      if (!/^[a-z]{4}/.test(chunk.toString('latin1'))) return;
      upstream.removeAllListeners('close').pipe(client);
      upstream.write(chunk);
    });

    readFrames(
      client,
      (frame) => upstream.write(frame),
      (frame) => {
        if (fault !== null && frame.readInt32BE(8) === SET_ACL_OPCODE && passed++ === (fault.after ?? 0)) {
          failing = { xid: frame.readInt32BE(4), fault };
          if (fault.lose === 'request') fail(fault);
          fault = null;
        }
        if (!isSilent) upstream.write(frame);
      },
    );
    readFrames(
      upstream,
      (frame) => client.write(frame),
      (frame) => {
        if (frame.readInt32BE(4) === failing?.xid) fail(failing.fault);
        if (!isSilent) client.write(frame);
      },
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));

  return {
    connectString: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    failOnce(next) {
      fault = next;
      passed = 0;
    },
    close() {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
}
