/** Loads the captured traffic between Apache servers. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export interface CapturedPeerConnection {
  readonly port: 'election' | 'quorum';
  readonly from: number;
  readonly to: number;
  readonly toListener: Uint8Array;
  readonly toCaller: Uint8Array;
}

const file = fileURLToPath(new URL('../../../vectors/quorum/ensemble.json', import.meta.url));

export function loadCapturedPeerConnections(): CapturedPeerConnection[] {
  interface Entry {
    readonly port: 'election' | 'quorum';
    readonly from: number;
    readonly to: number;
    readonly toListener: string;
    readonly toCaller: string;
  }
  const { connections } = JSON.parse(readFileSync(file, 'utf8')) as { connections: Entry[] };
  return connections.map((connection) => ({
    ...connection,
    toListener: Uint8Array.fromHex(connection.toListener),
    toCaller: Uint8Array.fromHex(connection.toCaller),
  }));
}

/** Yields the bytes in chunks of `size` bytes. */
export function* splitIntoChunks(bytes: Uint8Array, size: number): Generator<Uint8Array> {
  for (let offset = 0; offset < bytes.length; offset += size) yield bytes.slice(offset, offset + size);
}
