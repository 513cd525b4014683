/** A TCP proxy that cuts the connection at the next create request, before or after the server receives it. */

import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** The opcodes of create, create2, createContainer and createTTL. */
const CREATE_OPCODES = [1, 15, 19, 21];

interface Fault {
  readonly lose: 'request' | 'reply';
  /** A callback that runs just before the proxy closes the client's connection. */
  readonly meanwhile: (() => Promise<unknown>) | undefined;
}

export interface CreateRequestFaultProxy {
  readonly connectString: string;
  loseNext(lose: Fault['lose'], meanwhile?: Fault['meanwhile']): void;
  close(): void;
}

export async function startCreateRequestFaultProxy(port: number): Promise<CreateRequestFaultProxy> {
  const sockets = new Set<Socket>();
  let fault: Fault | null = null;

  const server = createServer((client) => {
    const upstream = connect(port, '127.0.0.1');
    for (const socket of [client, upstream]) {
      sockets.add(socket.setNoDelay().on('error', () => undefined));
      socket.on('close', () => [client, upstream].forEach((each) => sockets.delete(each.destroy())));
    }
    upstream.pipe(client);
    const cut = ({ meanwhile }: Fault): void => void Promise.resolve(meanwhile?.()).finally(() => client.destroy());
    client.once('data', (first: Buffer) => isFourLetterCommand(first) && upstream.write(first));
    readFrames(client, (frame, index) => {
      const hit = index > 0 && CREATE_OPCODES.includes(frame.readInt32BE(8)) ? fault : null;
      if (hit === null) return void upstream.write(frame);
      fault = null;
      upstream.unpipe(client);
      if (hit.lose === 'request') return cut(hit);
      const xid = frame.readInt32BE(4);
      readFrames(upstream, (reply) => reply.readInt32BE(4) === xid && cut(hit));
      upstream.resume().write(frame);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));

  return {
    connectString: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    loseNext: (lose, meanwhile) => void (fault = { lose, meanwhile }),
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

const isFourLetterCommand = (bytes: Buffer): boolean => /^[a-z]{4}/.test(bytes.toString('latin1'));

function readFrames(socket: Socket, onFrame: (frame: Buffer, index: number) => unknown): void {
  let pending = Buffer.alloc(0);
  let index = 0;
  socket.on('data', (chunk: Buffer) => {
    pending = Buffer.concat([pending, chunk]);
    while (pending.length >= 4 && pending.length >= 4 + pending.readInt32BE(0)) {
      const end = 4 + pending.readInt32BE(0);
      onFrame(pending.subarray(0, end), index++);
      pending = pending.subarray(end);
    }
  });
}
