/**
 * The znodes that the user has copied or cut. It holds only their paths, so a paste reads their current state. The
 * newest copy wins: the paths also go to the system's clipboard, and count only while they are still there.
 */

import { shallowRef } from 'vue';
import { readClipboardText, writeClipboardText } from './system-clipboard.ts';

export interface PasteSource {
  readonly kind: 'copy' | 'move';
  readonly connectionId: string;
  /** The roots of the subtrees, as `findSubtreeRoots` returns them. */
  readonly paths: ReadonlySet<string>;
}

export const znodeClipboard = shallowRef<PasteSource | null>(null);

/** The text that the last copy of znodes put on the system's clipboard, or null if the browser refused. */
let writtenText: Promise<string | null> = Promise.resolve(null);

export const forgetCopiedZnodes = (): void => void (znodeClipboard.value = null);

export function copyZnodes(source: PasteSource): void {
  const text = [...source.paths].join('\n');
  // Write first, because that can cause a copy event, on which the window forgets the znodes.
  writtenText = writeClipboardText(text).then((isWritten) => (isWritten ? text : null));
  znodeClipboard.value = source;
}

/** Forgets the znodes if any application has copied something since. A browser may refuse to say. */
export async function checkZnodeClipboard(): Promise<'current' | 'replaced' | 'unknown'> {
  const source = znodeClipboard.value;
  const expected = await writtenText;
  if (expected === null) return 'unknown';
  const text = await readClipboardText();
  if (text === null) return 'unknown';
  if (text.replaceAll('\r\n', '\n') === expected) return 'current';
  if (znodeClipboard.value === source) forgetCopiedZnodes();
  return 'replaced';
}

/** Cancels a cut. Returns false if nothing was cut. */
export function cancelCut(): boolean {
  if (znodeClipboard.value?.kind !== 'move') return false;
  znodeClipboard.value = null;
  return true;
}
