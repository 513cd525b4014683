/** The entry point of the worker that merges. It replies to three texts with the merged text or the conflict. */

import { mergeText } from '../core/merge-text.ts';
import type { Sides } from '../core/merge/conflict.ts';

self.addEventListener('message', ({ data }: MessageEvent<Sides<string>>) => {
  // A rejection, such as for a parser that cannot be loaded, would not reach the window.
  mergeText(data).then((result) => self.postMessage(result), reportError);
});
