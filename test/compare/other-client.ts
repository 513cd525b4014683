/**
 * The application beside the command: it watches a scenario's tree recursively, writes to it, and reads it at the end.
 * It connects directly, and does not use the client under test.
 */

import { formatPerms } from '#core/model/acl.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { connectRaw, juteEncoders, parseReply, type RawClient, type RawReply } from '../support/raw-client.ts';
import type { ServerHandle } from '../support/server-process.ts';
import type { FinalZnode } from './results.ts';
import type { OtherWrite } from './scenario.ts';

export const SUPERUSER_CREDENTIALS = 'super:secret';

const { int, string, bool, vector, acl } = juteEncoders;

const SESSION_TIMEOUT_MS = 3_600_000;
const NOTIFICATION_XID = -1;
const AUTH_XID = -4;
const PERSISTENT_RECURSIVE_WATCH = 1;
const ANY_VERSION = -1;
const CREATE_FLAGS = { create: 0, createEphemeral: 1, createSequential: 2 };
const OPEN_ACL = vector([acl(31, 'world', 'anyone')]);
const STAT_BYTES = 68;
const STAT_OFFSETS = { version: 32, cversion: 36, ephemeralOwner: 44, dataLength: 52, numChildren: 56 };
const READ_BATCH_SIZE = 200;
/** Larger values are read one after the other, because the server may be short of memory. */
const MAX_BATCHED_VALUE_BYTES = 16_384;

function createReader(body: Buffer) {
  let offset = 0;
  const readInt = (): number => body.readInt32BE((offset += 4) - 4);
  const readString = (): string => {
    const length = readInt();
    return body.toString('utf8', offset, (offset += length));
  };
  const readVector = <T>(readItem: () => T): T[] => Array.from({ length: readInt() }, readItem);
  return { readInt, readString, readVector };
}

export class OtherClient implements AsyncDisposable {
  /** The number of watch events so far. */
  events = 0;
  readonly #raw: RawClient;
  readonly #root: string;
  readonly #pending = new Map<number, (reply: RawReply) => void>();
  /** Rejects when the connection is lost. */
  readonly #receiving: Promise<never>;
  #largeRead: Promise<unknown> = Promise.resolve();
  #xid = 0;

  private constructor(raw: RawClient, root: string) {
    this.#raw = raw;
    this.#root = root;
    this.#receiving = this.#receive();
    this.#receiving.catch(() => undefined);
  }

  static async open(server: ServerHandle, root: string): Promise<OtherClient> {
    const raw = await connectRaw(server.host, server.clientPort);
    await raw.connectSession({ timeoutMs: SESSION_TIMEOUT_MS });

    const client = new OtherClient(raw, root);
    await client.#send(OpCode.auth, [int(0), string('digest'), string(SUPERUSER_CREDENTIALS)], AUTH_XID);
    await client.#read(OpCode.addWatch, '', int(PERSISTENT_RECURSIVE_WATCH));
    return client;
  }

  /** Resolves when the events of all earlier writes have arrived. */
  async sync(): Promise<void> {
    await this.#read(OpCode.sync, '');
  }

  /** Returns ZooKeeper's error code, which is 0 for a success. */
  async write([operation, relative, data = '']: OtherWrite): Promise<number> {
    const path = string(`${this.#root}/${relative}`);
    if (operation === 'delete') return (await this.#send(OpCode.delete, [path, int(ANY_VERSION)])).err;
    if (operation === 'set') return (await this.#send(OpCode.setData, [path, string(data), int(ANY_VERSION)])).err;
    return (await this.#send(OpCode.create, [path, string(data), OPEN_ACL, int(CREATE_FLAGS[operation])])).err;
  }

  async readTree(): Promise<FinalZnode[]> {
    const znodes: FinalZnode[] = [];
    const queue = [''];
    const visit = async (path: string): Promise<void> => {
      const { znode, names } = await this.#readZnode(path);
      znodes.push(znode);
      queue.push(...names.map((name) => `${path}/${name}`));
    };

    while (queue.length > 0) await Promise.all(queue.splice(0, READ_BATCH_SIZE).map(visit));
    return znodes;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#send(OpCode.closeSession, []).catch(() => undefined);
    this.#raw.destroy();
  }

  async #readZnode(path: string): Promise<{ znode: FinalZnode; names: string[] }> {
    const aclReply = await this.#read(OpCode.getAcl, path);
    const { readInt, readString, readVector } = createReader(aclReply);
    const entries = readVector(() => {
      const perms = formatPerms(readInt());
      return `${readString()}:${readString()}:${perms}`;
    });

    const stat = aclReply.subarray(-STAT_BYTES);
    const childCount = stat.readInt32BE(STAT_OFFSETS.numChildren);
    const znode = {
      path: path || '/',
      data: await this.#readData(path, stat.readInt32BE(STAT_OFFSETS.dataLength)),
      acl: entries.join(),
      // The stat's cversion counts both creations and deletions.
      counter: (stat.readInt32BE(STAT_OFFSETS.cversion) + childCount) / 2,
      version: stat.readInt32BE(STAT_OFFSETS.version),
      isEphemeral: stat.readBigInt64BE(STAT_OFFSETS.ephemeralOwner) !== 0n,
    };
    if (childCount === 0) return { znode, names: [] };

    const list = createReader(await this.#read(OpCode.getChildren, path, bool(false)));
    return { znode, names: list.readVector(list.readString) };
  }

  async #readData(path: string, length: number): Promise<Buffer | null> {
    const read = async (): Promise<Buffer | null> => {
      const body = await this.#read(OpCode.getData, path, bool(false));
      return body.readInt32BE(0) < 0 ? null : body.subarray(4, -STAT_BYTES);
    };
    if (length <= MAX_BATCHED_VALUE_BYTES) return read();

    const data = this.#largeRead.then(read);
    this.#largeRead = data;
    return data;
  }

  async #read(opcode: number, relative: string, ...rest: Buffer[]): Promise<Buffer> {
    const path = this.#root + relative;
    const { err, body } = await this.#send(opcode, [string(path), ...rest]);
    if (err !== 0) throw new Error(`The other client's operation ${opcode} on ${path} failed with error ${err}.`);
    return body;
  }

  #send(opcode: number, fields: readonly Buffer[], xid = ++this.#xid): Promise<RawReply> {
    const reply = new Promise<RawReply>((resolve) => this.#pending.set(xid, resolve));
    this.#raw.sendFrame(Buffer.concat([int(xid), int(opcode), ...fields]));
    return Promise.race([reply, this.#receiving]);
  }

  async #receive(): Promise<never> {
    for (;;) {
      const reply = parseReply(await this.#raw.readFrame(SESSION_TIMEOUT_MS));
      if (reply.xid === NOTIFICATION_XID) this.events++;
      this.#pending.get(reply.xid)?.(reply);
      this.#pending.delete(reply.xid);
    }
  }
}
