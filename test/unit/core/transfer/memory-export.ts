/** Builds in-memory exports and random znode records. */

import { randomIntBelow, type Random } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { Acl } from '#core/model/acl.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import type { ExportHeader, ExportTrailer } from '#core/transfer/format/layout.ts';
import { readExport } from '#core/transfer/format/read.ts';
import { formatExportHeaderLine, formatExportNodeLine, formatExportTrailerLine } from '#core/transfer/format/write.ts';
import { compareInTraversalOrder } from '#core/model/relative-path.ts';
import type { ExportInput } from '#core/transfer/ports.ts';
import type { NodeKind, NodeRecord } from '#core/transfer/record.ts';

export const SAMPLE_EXPORT_HEADER: ExportHeader = {
  version: 1,
  source: 'zk1:2181,zk2:2181/chroot',
  server: 'zk1:2181',
  root: '/app',
  atMs: 1_790_000_000_000,
  zxid: 0x1_0000_0abcn,
  options: { ephemerals: false, acl: true, kinds: 'protocol' },
};

/** Wraps bytes as an export input that yields chunks of `chunkBytes` bytes. */
export function createInMemoryExportInput(bytes: Uint8Array, chunkBytes = bytes.length || 1): ExportInput {
  return {
    name: 'memory',
    async *chunks(from = 0) {
      for (let at = from; at < bytes.length; at += chunkBytes) yield bytes.slice(at, at + chunkBytes);
    },
  };
}

/** Reads a whole export, and returns its header and trailer. */
export async function validateExport(...args: Parameters<typeof readExport>) {
  const found = {} as { header: ExportHeader; trailer: ExportTrailer };
  for await (const part of readExport(...args)) {
    if (part.kind === 'header') found.header = part.header;
    if (part.kind === 'trailer') found.trailer = part.trailer;
  }
  return found;
}

/** Returns the text of an export with these records, and its trailer. */
export function buildExportText(
  records: readonly NodeRecord[],
  header = SAMPLE_EXPORT_HEADER,
): { readonly text: string; readonly trailer: ExportTrailer } {
  const hash = tools.sha256();
  const lines = [formatExportHeaderLine(header), ...records.map((record) => formatExportNodeLine(record))];
  for (const line of lines) hash.update(encodeUtf8(line));
  const trailer: ExportTrailer = {
    nodes: records.length,
    bytes: records.reduce((bytes, { data }) => bytes + (data?.length ?? 0), 0),
    changed: records.filter(({ changed }) => changed).length,
    left: { ephemeral: 3, system: 1, unreadable: 0, vanished: 2 },
    zxid: 0x1_0000_0abdn,
  };
  return { text: lines.join('') + formatExportTrailerLine(trailer, hash), trailer };
}

export function createNodeRecord(path: string, overrides: Partial<NodeRecord> = {}): NodeRecord {
  return {
    path,
    kind: 'persistent',
    ttlMs: null,
    data: new Uint8Array(0),
    acl: null,
    aclMasked: false,
    stat: null,
    changed: false,
    ...overrides,
  };
}

const NAMES = [
  'a',
  'b c',
  '%2F%20',
  'שלום',
  '配置',
  '"quoted"',
  'back\\slash',
  '..x',
  '{}',
  '￠',
  'ﷺ',
  'e\u0301',
  '=',
  ' ',
  '\u2028',
];
const IDS = ['anyone', 'bob:hash=', '10.0.0.0/8', 'CN=Bob, O=x:y', '', 'ünïcode'];

/** Generates a random tree in export order, root first, with unusual names, arbitrary data and every znode kind. */
export function generateRandomNodeRecords(random: Random, count: number): NodeRecord[] {
  const paths = new Set(['']);
  while (paths.size < count) {
    const parents = [...paths];
    const parent = parents[randomIntBelow(random, parents.length)] as string;
    const name = randomName(random);
    const path = parent === '' ? name : `${parent}/${name}`;
    if (describeInvalidPath(`/${path}`) === null) paths.add(path);
  }
  return [...paths].sort(compareInTraversalOrder).map((path) => randomRecord(random, path));
}

function randomName(random: Random): string {
  if (randomIntBelow(random, 2) === 0) return NAMES[randomIntBelow(random, NAMES.length)] as string;
  return Array.from({ length: 1 + randomIntBelow(random, 8) }, () =>
    String.fromCharCode(randomIntBelow(random, randomIntBelow(random, 2) === 0 ? 0x80 : 0x1_0000)),
  )
    .join('')
    .replaceAll('/', '-');
}

function randomRecord(random: Random, path: string): NodeRecord {
  const kind = (['persistent', 'ephemeral', 'container', 'ttl'] as const)[randomIntBelow(random, 4)] as NodeKind;
  const data = randomData(random);
  const big = (): bigint => BigInt.asIntN(64, (BigInt(random.uint32()) << 32n) | BigInt(random.uint32()));
  const int = (): number => random.uint32() | 0;
  const stat = {
    czxid: big(),
    mzxid: big(),
    ctime: big(),
    mtime: BigInt(random.uint32()),
    version: int(),
    cversion: int(),
    aversion: int(),
    ephemeralOwner: big(),
    dataLength: data?.length ?? 0,
    numChildren: int(),
    pzxid: big(),
  };
  return {
    path,
    kind,
    ttlMs: kind === 'ttl' ? BigInt(1 + random.uint32()) : null,
    data,
    acl: randomAcl(random),
    aclMasked: randomIntBelow(random, 4) === 0,
    stat: randomIntBelow(random, 4) === 0 ? null : stat,
    changed: randomIntBelow(random, 4) === 0,
  };
}

function randomData(random: Random): Uint8Array | null {
  const bytes = (length: number, top: number): Uint8Array =>
    Uint8Array.from({ length }, () => randomIntBelow(random, top));
  const length = randomIntBelow(random, 3) === 0 ? randomIntBelow(random, 400) : randomIntBelow(random, 12);
  switch (randomIntBelow(random, 7)) {
    case 0:
      return null;
    case 1:
      return new Uint8Array(0);
    case 2:
      return bytes(length, 256);
    case 3:
      return bytes(length, 0x20);
    case 4:
      return encodeUtf8(`\ufeff${randomName(random)}\n\ufffd`);
    case 5:
      return Uint8Array.from([0x1f, 0x8b, 8, ...bytes(length, 256)]);
    default:
      return encodeUtf8(`{"a":"${randomName(random)}"}`);
  }
}

function randomAcl(random: Random): Acl[] | null {
  if (randomIntBelow(random, 3) === 0) return null;
  return Array.from({ length: randomIntBelow(random, 4) }, () => ({
    perms: randomIntBelow(random, 5) === 0 ? random.uint32() | 0 : randomIntBelow(random, 32),
    id: {
      scheme: (['world', 'digest', 'ip', 'sasl', 'x509', 'a:b', ''] as const)[randomIntBelow(random, 7)] as string,
      id: IDS[randomIntBelow(random, IDS.length)] as string,
    },
  }));
}
