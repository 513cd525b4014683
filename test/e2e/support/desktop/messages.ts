/**
 * What the stand-in for the module `electron` (in the app's main process) and the test that holds its windows say to
 * each other, over Node's own channel between processes.
 */

/** Main process to test. */
export type FromMain =
  | {
      readonly kind: 'load';
      readonly window: number;
      readonly url: string;
      readonly preload: string;
      readonly permissions: readonly string[];
    }
  | { readonly kind: 'reload'; readonly window: number }
  /** To the page. */
  | { readonly kind: 'send'; readonly window: number; readonly channel: string; readonly args: readonly unknown[] }
  /** Asks the page by `beforeunload`, unless it is to be gone at once. */
  | { readonly kind: 'close'; readonly window: number; readonly atOnce: boolean }
  | {
      readonly kind: 'answer';
      readonly request: number;
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
      readonly body: Uint8Array;
    }
  /** Something that a person would see or decide: a dialog, a link, a notification. `reply` is null where none is waited for. */
  | { readonly kind: 'told'; readonly what: string; readonly args: readonly unknown[]; readonly reply: number | null };

/** Test to main process. */
export type ToMain =
  | { readonly kind: 'request'; readonly request: number; readonly url: string; readonly method: string }
  /** From a page; `frame` null for the main one, else its address. */
  | {
      readonly kind: 'ipc';
      readonly window: number;
      readonly channel: string;
      readonly args: readonly unknown[];
      readonly frame: string | null;
    }
  | { readonly kind: 'contents'; readonly window: number; readonly event: string; readonly args: readonly unknown[] }
  /** The page did not want to go (`beforeunload`). */
  | { readonly kind: 'heldBack'; readonly window: number }
  | { readonly kind: 'gone'; readonly window: number }
  /** The person clicks on the window's X. */
  | { readonly kind: 'closeButton'; readonly window: number }
  /** An event of a part of the module that can be prevented, such as `app` or `powerMonitor`. */
  | { readonly kind: 'event'; readonly of: string; readonly event: string; readonly args: readonly unknown[] }
  | { readonly kind: 'reply'; readonly reply: number; readonly value: unknown };
