/** The entry point of the worker that finds the marks of unread changes. */

import { markValue, type MarkRequest } from './mark-value.ts';

self.addEventListener('message', ({ data }: MessageEvent<MarkRequest>) => self.postMessage(markValue(data)));
