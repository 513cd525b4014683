/**
 * Runs the UI's stores, the backend and the embedded server in one process and in simulated time. A second client
 * changes the znodes and tells what the server holds.
 */

import { createPinia, setActivePinia } from 'pinia';
import { expect, onTestFinished, vi } from 'vitest';
import { createCallDispatcher } from '#app/backend/node/dispatcher.ts';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useChildrenTable } from '#app/explorer/view/stores/children-table.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { getCurrentNodeData, useNodeStore } from '#app/znodes/view/stores/node.ts';
import { ZnodeTreeController } from '#app/tree/view/stores/tree-session.ts';
import { silentLogger } from '#core/base/logger.ts';
import { createSeededRandom } from '#core/base/random.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { Transport } from '#core/client/transport.ts';
import { Perms, type Acl } from '#core/model/acl.ts';
import { createProfileDraft } from '../../unit/app/shared/service/service-harness.ts';
import { mount } from '../../unit/app/shared/view/connected-stores.ts';
import { createFakeApi, toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import { LongRunSimulation } from '../week-world.ts';

export const OWNER = { scheme: 'digest', user: 'owner', secret: 'secret' };
/** Only the second client has access. */
export const OWNER_ACL: readonly Acl[] = [{ perms: Perms.ALL, id: { scheme: 'auth', id: '' } }];
/** The app can read the ACL, but not the data. */
export const ADMIN_ACL: readonly Acl[] = [...OWNER_ACL, { perms: Perms.ADMIN, id: { scheme: 'world', id: 'anyone' } }];

export const toText = (data: Uint8Array | null | undefined): string => new TextDecoder().decode(data ?? undefined);

/** The network between the app and the server. */
class AppNetwork {
  receivedBytes = 0;
  #held: (() => void)[] | null = null;
  #isDown = false;
  readonly #cuts = new Set<() => void>();

  wrap(transport: Transport): Transport {
    return {
      connect: (server, events) => {
        const connection = transport.connect(this.#isDown ? { ...server, port: 1 } : server, {
          onOpen: () => {
            this.#cuts.add(cut);
            this.#deliver(() => events.onOpen());
          },
          onClose: (reason) => this.#deliver(() => events.onClose(reason)),
          onData: (bytes) => {
            this.receivedBytes += bytes.length;
            this.#deliver(() => events.onData(bytes));
          },
        });
        const close = (): void => {
          this.#cuts.delete(cut);
          connection.close();
        };
        const cut = (): void => {
          close();
          events.onClose('reset');
        };
        return { ...connection, close };
      },
    };
  }

  #deliver(event: () => void): void {
    if (this.#held === null) event();
    else this.#held.push(event);
  }

  setDown(isDown: boolean): void {
    this.#isDown = isDown;
    if (isDown) for (const cut of this.#cuts) cut();
  }

  /** Holds back everything that the server sends, until the returned function is called. It returns the count. */
  holdReplies(): () => number {
    const held = (this.#held = [] as (() => void)[]);
    return () => {
      this.#held = null;
      for (const deliver of held) deliver();
      return held.length;
    };
  }
}

/** Connects the stores to the backend, and returns a function that opens or closes that link. */
function linkStores({ services }: LongRunSimulation): (isOpen: boolean) => void {
  const api = createFakeApi();
  let dispatcher = createCallDispatcher(services);
  let calls = 0;
  api.call = async (name, params, options) => {
    const id = String(++calls);
    options?.signal?.addEventListener('abort', () => dispatcher.cancel(id));
    const outcome = await dispatcher.call(id, name, params);
    if (!outcome.ok) throw new ApiError(outcome.failure);
    return outcome.value as never;
  };
  provideBackend(api);
  setActivePinia(createPinia());
  const app = useAppStore();
  return (isOpen) => {
    dispatcher.close();
    if (isOpen) {
      dispatcher = createCallDispatcher(services);
      dispatcher.onEvent((name, payload) => queueMicrotask(() => api.emit(name as never, payload as never)));
      api.simulateReconnect();
    }
    app.link = { ...app.link, kind: isOpen ? 'open' : 'lost', opened: app.link.opened + Number(isOpen) };
  };
}

export class SubscriptionWorld {
  readonly network = new AppNetwork();
  /** The operation and path of each request that the app's session has sent, without pings. */
  readonly requests: string[] = [];
  readonly #simulation = new LongRunSimulation((options) => {
    const client = connectZooKeeper({ ...options, transport: this.network.wrap(options.transport) });
    client.requests.on(({ operation, path }) => void this.requests.push(`${operation} ${path ?? ''}`.trim()));
    return client;
  });
  readonly setLinkOpen = linkStores(this.#simulation);
  other!: ZooKeeper;
  connectionId = '';

  /** @param paths The znodes to create, parents first. Each holds the text `one`. */
  static async start(paths: readonly string[], chroot = ''): Promise<SubscriptionWorld> {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
    const world = new SubscriptionWorld();
    const simulation = world.#simulation;
    onTestFinished(() => {
      vi.useRealTimers();
      expect(simulation.errors).toEqual([]);
    });
    await simulation.startServer();
    const connectString = `127.0.0.1:2181${chroot}`;
    const { clock, transport } = simulation;
    const auth = [{ scheme: 'digest', auth: toUtf8Bytes(`${OWNER.user}:${OWNER.secret}`) }];
    const random = createSeededRandom(1);
    world.other = connectZooKeeper({ connectString, clock, transport, random, auth, logger: silentLogger });
    await world.create(...(chroot === '' ? [] : ['/']), ...paths);
    world.setLinkOpen(true);
    const connections = useConnectionsStore();
    await connections.start();
    const profile = await simulation.openWindow().call('profiles.save', createProfileDraft({ connectString }));
    world.connectionId = (await world.run(connections.open(profile.id))).connectionId;
    await world.advance(500);
    return world;
  }

  get nowMs(): number {
    return this.#simulation.clock.nowMs;
  }

  async advance(ms: number): Promise<void> {
    const stepMs = ms > 500 ? 250 : 10;
    for (let passedMs = 0; passedMs < ms; passedMs += stepMs) {
      await this.#simulation.advance(stepMs);
      vi.advanceTimersByTime(stepMs);
    }
    await this.#simulation.advance(0.001);
  }

  /** Lets the backend and the server run until `work` settles. */
  run<T>(work: Promise<T>): Promise<T> {
    return this.#simulation.runUntilSettled(work);
  }

  async create(...paths: readonly string[]): Promise<void> {
    await this.run(Promise.all(paths.map((path) => this.other.create(path, toUtf8Bytes('one')))));
  }

  readonly set = (path: string, text: string) => this.run(this.other.setData(path, toUtf8Bytes(text), -1));
  readonly setAcl = (path: string, acl: readonly Acl[]) => this.run(this.other.setACL(path, acl, -1));
  readonly delete = (path: string) => this.run(this.other.delete(path, -1));

  async countWatches(): Promise<number> {
    const { clock, transport } = this.#simulation;
    const reply = await this.run(sendFourLetterCommand(transport, clock, { host: '127.0.0.1', port: 2181 }, 'mntr'));
    return Number(/zk_watch_count\t(\d+)/.exec(reply)?.[1]);
  }

  /** Returns the requests that the app sends during `work`. */
  async recordRequests(work: () => Promise<unknown>): Promise<string[]> {
    const before = this.requests.length;
    await work();
    return this.requests.slice(before);
  }

  /** Returns the number of sequential round trips that `work` waits for. A TCP handshake is one. */
  async countRoundTrips(work: () => Promise<unknown>): Promise<number> {
    let release = this.network.holdReplies();
    const progress = { isSettled: false };
    const result = work().finally(() => (progress.isSettled = true));
    let count = 0;
    for (await this.advance(20); !progress.isSettled; await this.advance(20)) {
      if (release() > 0) count++;
      release = this.network.holdReplies();
    }
    release();
    await result;
    return count;
  }

  openEditor(path: string, isShown = () => true) {
    const { connectionId } = this;
    const nodes = useNodeStore();
    const getDoc = () => nodes.doc(connectionId, path) ?? expect.unreachable();
    return mount(() => ({
      data: nodes.use(connectionId, path, isShown),
      acl: useAclStore().use(connectionId, path, isShown),
      getDoc,
      getText: () => toText(getCurrentNodeData(getDoc())),
      type: (text: string) => nodes.edit(connectionId, path, toUtf8Bytes(text)),
      save: () => nodes.save(connectionId, path),
    }));
  }

  openChildren(path: string, isShown = () => true) {
    const table = mount(() => useChildrenTable(this.connectionId, path, isShown));
    table.visibleRange.value = [0, 39];
    return table;
  }

  createTree() {
    const tree = mount(() => new ZnodeTreeController({ connectionId: this.connectionId, saveState: () => undefined }));
    tree.shownViews.value = 1;
    tree.setVisibleRows(0, 39);
    return tree;
  }

  async openTree(expanded: readonly string[]) {
    const tree = this.createTree();
    await this.run(tree.start(expanded, []));
    await this.advance(100);
    return tree;
  }
}
