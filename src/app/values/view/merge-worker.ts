/** The entry point of the worker that merges. It replies to three texts with the merged text or the conflict. */

import { mergeText, type MergeRequest } from '../core/merge-text.ts';

self.addEventListener('message', ({ data }: MessageEvent<MergeRequest>) => {
  // A rejection, such as for a parser that cannot be loaded, would not reach the window.
  mergeText(data.texts, data.name).then((result) => self.postMessage(result), reportError);
});
