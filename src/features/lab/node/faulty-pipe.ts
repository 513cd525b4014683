/**
 * One direction of a connection through the lab's proxy. Must hold, as with TCP: bytes arrive in order and without
 * holes, however late; a cut line says nothing, not even that the other end is gone.
 */

import type { Socket } from 'node:net';
import { below, type Random } from '../../../core/base/random.ts';
import type { LineFault } from '../service/stage-ports.ts';

const HELD_BYTES_MAX = 4 * 1024 * 1024;
/** Linux's least time before a lost segment is sent again; it doubles with each further loss. */
const RESEND_MS = 200;
const RESENDS_MAX = 6;

function lossMs(percent: number, random: Random): number {
  let losses = 0;
  while (percent > 0 && losses < RESENDS_MAX && below(random, 100) < percent) losses++;
  return RESEND_MS * (2 ** losses - 1);
}

/** Carries bytes until `from` closes. @returns what to call when the fault has changed */
export function faultyPipe(from: Socket, to: Socket, fault: () => LineFault, random: Random): () => void {
  let held: { readonly bytes: Buffer; readonly atMs: number; readonly lostMs: number }[] = [];
  let heldBytes = 0;
  let timer: NodeJS.Timeout | undefined;
  const flush = (): void => {
    clearTimeout(timer);
    const { cut, delayMs, lossPercent } = fault();
    // Whoever gave up behind a cut line sends nothing again.
    if (to.destroyed || (cut && from.destroyed)) {
      held = [];
      heldBytes = 0;
    }
    for (let next = held[0]; next !== undefined && !cut && !to.writableNeedDrain; next = held[0]) {
      const waitMs = next.atMs + delayMs + (lossPercent > 0 ? next.lostMs : 0) - performance.now();
      if (waitMs > 0) {
        timer = setTimeout(flush, waitMs);
        break;
      }
      held.shift();
      heldBytes -= next.bytes.length;
      to.write(next.bytes);
    }
    if (heldBytes > HELD_BYTES_MAX) from.pause();
    else from.resume();
    if (from.destroyed && !cut && held.length === 0) to.destroySoon();
  };
  from.on('close', flush).on('data', (bytes: Buffer) => {
    held.push({ bytes, atMs: performance.now(), lostMs: lossMs(fault().lossPercent, random) });
    heldBytes += bytes.length;
    flush();
  });
  to.on('drain', flush).on('close', flush);
  flush();
  return flush;
}
