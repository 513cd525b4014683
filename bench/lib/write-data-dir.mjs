/**
 * Writes a large data directory in the format used before ZooKeeper 3.6. The transaction logs contain setData
 * transactions on many znodes, with one snapshot at their start and one near their end.
 */
import { closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';

const VALUE_BYTES = 300;
const TXNS_PER_LOG = 100_000;
const NODES_PER_PARENT = 1_000;
const BEGIN_MS = Date.UTC(2026, 0, 1);
/**
 * Each transaction changes the znode whose index is this much higher than in the previous transaction. The step is a
 * prime number, so that the transactions reach every znode.
 */
const STRIDE = 7_919;

/** @param {number} node */
export const getBenchNodePath = (node) => `/app-${Math.floor(node / NODES_PER_PARENT)}/node-${node}`;

/** @param {Uint8Array} bytes */
function adler32(bytes, start = 1) {
  let a = start & 0xffff;
  let b = start >>> 16;
  for (let at = 0; at < bytes.length; a %= 65_521, b %= 65_521) {
    for (const end = Math.min(at + 2_000, bytes.length); at < end; at++) b += a += bytes[at] ?? 0;
  }
  return ((b << 16) | a) >>> 0;
}

const out = Buffer.alloc(64 * 1024 * 1024);
let end = 0;
/** @param {number} value */
const int = (value) => (end = out.writeInt32BE(value | 0, end));
/** @param {number} value */
const long = (value) => int(Math.floor(value / 2 ** 32)) && int(value);
/** @param {string} value */
const text = (value) => int(value.length) && (end += out.write(value, end, 'latin1'));
/** @param {number} zxid */
const valueAt = (zxid) => `{"change":${zxid}}`.padEnd(VALUE_BYTES);

/** @param {string} folder @param {number} zxid @param {Uint32Array} mzxids @param {Uint32Array} versions */
function writeSnapshot(folder, zxid, mzxids, versions) {
  const file = openSync(join(folder, `snapshot.${zxid.toString(16)}`), 'w');
  let sum = 1;
  const flush = () => {
    sum = adler32(out.subarray(0, end), sum);
    end -= writeSync(file, out, 0, end);
  };
  /** @param {string} path @param {string} value */
  const node = (path, value, mzxid = 1, version = 0) => {
    [path, value].forEach(text);
    [-1, 1, mzxid, BEGIN_MS, BEGIN_MS + mzxid * 10].forEach(long);
    [version, 0, 0, 0, 0, 0, 1].forEach(int);
    if (end > out.length / 2) flush();
  };
  [0x5a4b_534e, 2, -1, -1, 0, 0].forEach(int);
  node('', '');
  mzxids.forEach((mzxid, at) => {
    if (at % NODES_PER_PARENT === 0) node(`/app-${at / NODES_PER_PARENT}`, '');
    node(getBenchNodePath(at), valueAt(mzxid), mzxid, versions[at]);
  });
  text('/');
  flush();
  long(sum);
  text('/');
  flush();
  closeSync(file);
}

/**
 * @param {string} folder @param {number} nodes @param {number} logBytes
 * @returns {number} The last zxid.
 */
export function writeLargeDataDir(folder, nodes, logBytes) {
  mkdirSync(folder, { recursive: true });
  const mzxids = new Uint32Array(nodes).fill(1);
  const versions = new Uint32Array(nodes);
  let zxid = 1;
  const writeLog = () => {
    const file = openSync(join(folder, `log.${(zxid + 1).toString(16)}`), 'w');
    [0x5a4b_4c47, 2, 0, 0].forEach(int);
    for (let remaining = TXNS_PER_LOG; remaining > 0; remaining--) {
      const node = (++zxid * STRIDE) % nodes;
      const start = (end += 12);
      [0x0100_0000, zxid % 50, 0, 0, zxid].forEach(int);
      long(BEGIN_MS + zxid * 10);
      int(5);
      [getBenchNodePath(node), valueAt(zxid)].forEach(text);
      mzxids[node] = zxid;
      int((versions[node] = (versions[node] ?? 0) + 1));
      out.writeBigUInt64BE(BigInt(adler32(out.subarray(start, end))), start - 12);
      out.writeInt32BE(end - start, start - 4);
      out[end++] = 0x42;
    }
    const bytes = writeSync(file, out, 0, end);
    end = 0;
    closeSync(file);
    return bytes;
  };
  writeSnapshot(folder, zxid, mzxids, versions);
  for (let written = 0; written < logBytes;) written += writeLog();
  writeSnapshot(folder, zxid, mzxids, versions);
  writeLog();
  return zxid;
}
