/** Serves the embedded server from this process on a TCP port, and lets a test hold or reject each write of the app. */

import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { createSeededRandom } from '#core/base/random.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { formatAcl } from '#core/model/acl.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { ConnectionEvents, Transport } from '#core/client/transport.ts';
import type { StandaloneServer } from '#server/standalone-server.ts';
import { FakeClock, flushPromises } from '../../../unit/core/client/fake-clock.ts';
import { SimDisk } from '../../sim-disk.ts';
import { SimFile } from '../../sim-file.ts';
import { InMemoryConnection, InMemoryNetwork, type WritingClient } from '../network.ts';

export interface Znode {
  readonly value: string;
  readonly czxid: bigint;
  readonly version: number;
  readonly aversion: number;
  readonly acl: string;
}
export type Tree = ReadonlyMap<string, Znode>;

/** Resolves to the frame that the server gets instead. The later requests of the same connection wait. */
export type WriteGate = (frame: Buffer) => Promise<Buffer>;

/** Session IDs begin with the server's start time, by which a fingerprint tells two ensembles apart. */
let startedCount = 0;

export class GatedEnsemble {
  gate: WriteGate = (frame) => Promise.resolve(frame);
  /** The client of an application. Its writes bypass the gate. */
  other!: ZooKeeper;
  address = '';
  readonly #clock = new FakeClock();
  readonly #network = new InMemoryNetwork();
  readonly #sockets = new Set<Socket>();
  readonly #listeners: Server[] = [];
  #server!: StandaloneServer;

  /** @param files The snapshots and transaction logs to start from, by name. */
  static async start(files: ReadonlyMap<string, Uint8Array> = new Map()): Promise<GatedEnsemble> {
    const ensemble = new GatedEnsemble();
    await ensemble.#start(files);
    return ensemble;
  }

  async #start(files: ReadonlyMap<string, Uint8Array>): Promise<void> {
    const clock = this.#clock;
    clock.freeze(Date.now() - clock.wallMs() + ++startedCount);

    const disk = new SimDisk(createSeededRandom(1));
    for (const [name, bytes] of files) disk.files.set(name, SimFile.of(bytes));
    disk.onWaiting = () => queueMicrotask(() => disk.step());
    this.#server = await this.#network.startServer(clock, disk);

    this.address = await this.addAddress();

    const transport: Transport = { connect: (_address, events) => this.#connect('other', events) };
    this.other = connectZooKeeper({ connectString: 'zk:2181', clock, random: createSeededRandom(2), transport });
    await this.other.ready();
  }

  /** Listens on another port, as a port forward to this ensemble would. */
  async addAddress(): Promise<string> {
    const listener = createServer({ noDelay: true }, (socket) => this.#accept(socket));
    this.#listeners.push(listener);
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(listener.address() as AddressInfo).port}`;
  }

  /** Reads the descendants of a znode from the server's memory, parents first. */
  readTree(root: string): Tree {
    const reader = this.#server.view.tree;
    const tree = new Map<string, Znode>();
    const addChildren = (parent: string): void => {
      for (const name of (reader.children(parent) ?? []).toSorted()) {
        const path = `${parent}/${name}`;
        const { data, stat, acl } = reader.getNodeForReply(path)!;
        const { czxid, version, aversion } = stat;
        const value = data === null ? '' : decodeUtf8(data);
        tree.set(path, { value, czxid, version, aversion, acl: acl.map(formatAcl).join(',') });
        addChildren(path);
      }
    };
    addChildren(root);
    return tree;
  }

  close(): void {
    for (const listener of this.#listeners) listener.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(socket: Socket): void {
    const link = this.#connect('app', {
      onOpen: () => undefined,
      onData: (bytes) => void socket.write(bytes),
      onClose: () => void socket.end(),
    });
    this.#sockets.add(socket);
    socket.on('data', link.write).on('error', () => undefined);
    socket.on('close', () => {
      this.#sockets.delete(socket);
      link.close();
    });
  }

  #connect(author: WritingClient, events: ConnectionEvents) {
    const link = new InMemoryConnection(author, events);
    let queue = Promise.resolve().then(() => link.open(this.#network.accept!));
    return {
      write: (bytes: Uint8Array): void => {
        link.send(bytes);
        queue = queue.then(() => this.#deliver(link));
      },
      close: () => link.close(false),
    };
  }

  async #deliver(link: InMemoryConnection): Promise<void> {
    while (link.frames.length > 0) {
      if (link.peekWrite() !== null) {
        this.#clock.freeze(1);
        if (link.author === 'app') await this.#passGate(link);
      }
      link.deliverNext();
    }
  }

  async #passGate(link: InMemoryConnection): Promise<void> {
    // The gate must see the effect of the earlier writes.
    await flushPromises();
    if (link.closed) return;
    const frame = await this.gate(link.frames[0]!);
    if (!link.closed) link.frames[0] = frame;
  }
}
