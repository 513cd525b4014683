/** Starts the process of one login (gss-main.ts) and talks to it. Must hold: every question gets an answer. */

import { spawn, type ChildProcess } from 'node:child_process';

export interface GssRequest {
  /** The server, as the system's library names it. */
  readonly target: string;
  /** Empty: the default one. */
  readonly principal: string;
  /** The server's, in base64; empty at first. */
  readonly token: string;
}

export type GssReply =
  | { readonly kind: 'ready' }
  /** @property user who has logged in: it comes with the last token */
  | { readonly kind: 'token'; readonly token: string; readonly user: string | null }
  /** `missing`: the library cannot be loaded. */
  | { readonly kind: 'failed' | 'missing'; readonly message: string }
  | { readonly kind: 'late' };

/** MIT's library would go on for half a minute. */
export const KDC_TIMEOUT_MS = 7_000;

/** Whoever makes one closes it. */
export class GssProcess {
  /** Whether the library is there. */
  readonly started: Promise<GssReply>;
  readonly #child: ChildProcess;
  readonly #ended: Promise<GssReply>;

  /** @param entry the built gss-main.ts */
  constructor(entry: string, env: NodeJS.ProcessEnv) {
    this.#child = spawn(process.execPath, [entry], {
      env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      windowsHide: true,
    });
    this.#ended = new Promise((resolve) => {
      this.#child.on('error', ({ message }) => resolve({ kind: 'failed', message }));
      this.#child.once('close', (code, signal) =>
        resolve({ kind: 'failed', message: `its process ended (${signal ?? code})` }),
      );
    });
    this.started = this.#reply();
  }

  /** One at a time. */
  async ask(request: GssRequest): Promise<GssReply> {
    const start = await this.started;
    if (start.kind !== 'ready') return start;
    this.#child.send(request);
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<GssReply>((resolve) => (timer = setTimeout(resolve, KDC_TIMEOUT_MS, { kind: 'late' })));
    return Promise.race([this.#reply(), late]).finally(() => clearTimeout(timer));
  }

  close(): void {
    this.#child.kill('SIGKILL');
  }

  #reply(): Promise<GssReply> {
    return Promise.race([new Promise<GssReply>((resolve) => this.#child.once('message', resolve)), this.#ended]);
  }
}
