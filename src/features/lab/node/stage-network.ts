/**
 * The lab's sockets: the proxy between its processes, and the port to which servers send their events.
 * Must hold: it listens on 127.0.0.1, and connects to nothing but the ports there that the stage names.
 */

import { connect, createServer, type Server, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { concatBytes } from '../../../core/base/bytes.ts';
import { seededRandom } from '../../../core/base/random.ts';
import type { ForwardedPort, Route, StageNetwork, StagePort } from '../service/stage-ports.ts';
import { LOOPBACK } from '../../local-ensemble/node/layout.ts';
import { listenExclusively } from '../../../platform/network/listen-exclusively.ts';
import { faultyPipe } from './faulty-pipe.ts';
import { socksReply, socksRequest } from '../../../platform/network/socks.ts';

export class NodeStageNetwork implements StageNetwork {
  readonly #servers = new Set<Server>();
  readonly #sockets = new Map<Socket, () => void>();
  /** Seeded, so that a script meets the same row of losses in every run. */
  readonly #losses = seededRandom(1);

  events(onLine: (line: string) => void): Promise<StagePort> {
    return this.#listen((input) =>
      createInterface({ input })
        .on('line', onLine)
        .on('error', () => undefined),
    );
  }

  socks(routeTo: (port: number) => Route | null): Promise<StagePort> {
    return this.#listen(
      (caller) =>
        void socksRequest(caller).then(
          (port) => {
            const route = routeTo(port);
            if (route === null) caller.end(socksReply(false));
            else this.#carry(caller, route, (connected) => caller.write(socksReply(connected)));
          },
          () => caller.destroy(),
        ),
    );
  }

  async forward(route: () => Route): Promise<ForwardedPort> {
    const callers = new Set<Socket>();
    const port = await this.#listen((caller) => {
      callers.add(caller.once('close', () => callers.delete(caller)));
      this.#carry(caller, route(), () => undefined);
    });
    // A server that does not serve takes a connection too, and closes it without a word.
    return { ...port, inUse: () => [...callers].some((caller) => caller.writable && caller.bytesWritten > 0) };
  }

  changed(): void {
    for (const wake of [...this.#sockets.values()]) wake();
  }

  close(): void {
    for (const server of this.#servers) server.close();
    this.#servers.clear();
    for (const socket of this.#sockets.keys()) socket.destroy();
  }

  async #listen(accept: (socket: Socket) => void): Promise<StagePort> {
    const server = createServer({ noDelay: true }, (socket) => accept(this.#keep(socket)));
    this.#servers.add(server);
    const port = await listenExclusively(server, { host: LOOPBACK, port: 0 });
    // close() may have been called while the address was being probed.
    if (!this.#servers.has(server)) server.close();
    server.once('close', () => this.#servers.delete(server));
    return { port, close: () => void server.close() };
  }

  #keep(socket: Socket): Socket {
    this.#onChange(socket, () => undefined);
    return socket.on('error', () => undefined).once('close', () => this.#sockets.delete(socket));
  }

  #onChange(socket: Socket, wake: () => void): void {
    if (!socket.destroyed) this.#sockets.set(socket, wake);
  }

  #carry(caller: Socket, { port, fault }: Route, answer: (connected: boolean) => void): void {
    // Read while it waits, or its giving up would not be noticed.
    const early: Buffer[] = [];
    const hold = (bytes: Buffer): void => {
      if (early.push(bytes) > 64) caller.pause();
    };
    caller.on('data', hold).resume();
    const call = (): void => {
      if (fault().cut) return;
      this.#onChange(caller, () => undefined);
      const callee = this.#keep(connect({ host: LOOPBACK, port, noDelay: true }));
      const refused = (): void => {
        answer(false);
        caller.destroySoon();
      };
      callee.once('close', refused).once('connect', () => {
        answer(true);
        caller.off('data', hold).pause();
        if (early.length > 0 && caller.readable) caller.unshift(concatBytes(early));
        this.#onChange(callee.off('close', refused), faultyPipe(caller, callee, fault, this.#losses));
        this.#onChange(caller, faultyPipe(callee, caller, fault, this.#losses));
      });
    };
    this.#onChange(caller, call);
    call();
  }
}
