/**
 * A minimal ZooKeeper client on a raw socket, for tests that fill and compare trees many times. It uses no code from
 * src/, so it is an independent check of the embedded server. Unlike kazoo, it needs no separate process.
 */

import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { connectRaw, juteEncoders, parseReply, type RawClient } from './raw-client.ts';
import type { ServerHandle } from './server-process.ts';

const OP = { create: 1, getData: 4, getAcl: 6, getChildren: 8, sync: 9, closeSession: -11 } as const;
const NODE_EXISTS = -110;
const OPEN_ACL = juteEncoders.vector([juteEncoders.acl(31, 'world', 'anyone')]);
const STAT_BYTES = 68;
/** The offset of numChildren in a serialized Stat. */
const NUM_CHILDREN_OFFSET = 56;
const TIMEOUT_MS = 30_000;
const RECONNECT_MS = 100;
const BATCH_SIZE = 30;

/** A znode in a form that can be compared between servers. */
export interface ZnodeSummary {
  readonly dataSha1: string;
  /** The serialized Stat, in hexadecimal. */
  readonly stat: string;
  /** The serialized ACL. */
  readonly acl: string;
}

/** One session on one server. Requests may be pipelined. They fail if the connection is lost. */
export class MinimalZooKeeperSession implements AsyncDisposable {
  readonly #raw: RawClient;
  #xid = 0;

  private constructor(raw: RawClient) {
    this.#raw = raw;
  }

  /** Opens a session. It retries while the server is starting or in an election. */
  static async open(server: ServerHandle): Promise<MinimalZooKeeperSession> {
    const deadline = Date.now() + TIMEOUT_MS;
    for (;;) {
      let raw: RawClient | undefined;
      try {
        raw = await connectRaw(server.host, server.clientPort);
        await raw.connectSession({ timeoutMs: TIMEOUT_MS });
        return new MinimalZooKeeperSession(raw);
      } catch (cause) {
        raw?.destroy();
        if (Date.now() > deadline) throw new Error(`${server.kind} server ${server.id} grants no session`, { cause });
        await delay(RECONNECT_MS);
      }
    }
  }

  async sync(): Promise<void> {
    await this.#request(OP.sync, '/');
  }

  async create(path: string, data: string): Promise<void> {
    await this.#request(OP.create, path, [juteEncoders.string(data), OPEN_ACL, juteEncoders.int(0)]);
  }

  /** Creates the path and its ancestors, unless they exist. */
  async ensurePath(path: string): Promise<void> {
    let ancestor = '';
    for (const name of path.split('/').slice(1)) {
      ancestor += `/${name}`;
      await this.#request(OP.create, ancestor, [juteEncoders.string(''), OPEN_ACL, juteEncoders.int(0)], NODE_EXISTS);
    }
  }

  async getData(path: string): Promise<{ readonly data: Buffer; readonly stat: Buffer }> {
    const body = await this.#request(OP.getData, path, [juteEncoders.bool(false)]);
    return { data: body.subarray(4, -STAT_BYTES), stat: body.subarray(-STAT_BYTES) };
  }

  /** Reads every znode except `/zookeeper/config`, which each server writes for itself. */
  async readTree(): Promise<Record<string, ZnodeSummary>> {
    const tree: Record<string, ZnodeSummary> = {};
    const queue = ['/'];
    const visit = async (path: string): Promise<void> => {
      const [{ data, stat }, acl] = await Promise.all([this.getData(path), this.#request(OP.getAcl, path)]);
      tree[path] = {
        dataSha1: createHash('sha1').update(data).digest('hex'),
        stat: stat.toString('hex'),
        acl: acl.subarray(0, -STAT_BYTES).toString('latin1'),
      };
      if (stat.readInt32BE(NUM_CHILDREN_OFFSET) === 0) return;
      const children = (await this.#getChildren(path)).map((name) => `${path === '/' ? '' : path}/${name}`);
      queue.push(...children.filter((child) => child !== '/zookeeper/config'));
    };
    while (queue.length > 0) await Promise.all(queue.splice(0, BATCH_SIZE).map(visit));
    return tree;
  }

  /** Closes the session. If the connection is already lost, the session is left to expire. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#raw.request(OP.closeSession, undefined, ++this.#xid).catch(() => undefined);
    this.#raw.destroy();
  }

  async #getChildren(path: string): Promise<string[]> {
    const body = await this.#request(OP.getChildren, path, [juteEncoders.bool(false)]);
    let offset = 4;
    return Array.from({ length: body.readInt32BE(0) }, () => {
      const start = offset + 4;
      offset = start + body.readInt32BE(offset);
      return body.toString('utf8', start, offset);
    });
  }

  /** Sends a request whose body starts with a path, and returns the body of the reply. */
  async #request(opcode: number, path: string, rest: readonly Buffer[] = [], acceptedError = 0): Promise<Buffer> {
    const xid = ++this.#xid;
    this.#raw.sendFrame(
      Buffer.concat([juteEncoders.int(xid), juteEncoders.int(opcode), juteEncoders.string(path), ...rest]),
    );
    const reply = parseReply(await this.#raw.readFrame(TIMEOUT_MS));
    if (reply.xid !== xid) throw new Error(`expected the reply to request ${xid}, but received ${reply.xid}`);
    if (reply.err !== 0 && reply.err !== acceptedError)
      throw new Error(`operation ${opcode} on ${path} failed with error ${reply.err}`);
    return reply.body;
  }
}
