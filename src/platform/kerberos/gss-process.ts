/**
 * Starts the helper process of one Kerberos login and exchanges messages with it. Every request gets a reply, even if
 * the process dies or hangs.
 */

import { spawn, type ChildProcess } from 'node:child_process';

export interface GssRequest {
  /** The server's principal, in the form that the system's Kerberos library expects. */
  readonly target: string;
  /** The client principal. An empty string selects the default principal. */
  readonly principal: string;
  /** The server's token in base64. It is empty in the first request. */
  readonly token: string;
}

export type GssReply =
  | { readonly kind: 'ready' }
  /** The next token for the server. `user` is the authenticated principal, and is set only with the last token. */
  | { readonly kind: 'token'; readonly token: string; readonly user: string | null }
  /** `missing` means that the Kerberos library could not be loaded. */
  | { readonly kind: 'failed' | 'missing'; readonly message: string }
  | { readonly kind: 'late' };

/** How long to wait for the KDC. The MIT library would keep trying for half a minute. */
export const KDC_TIMEOUT_MS = 7_000;
const START_TIMEOUT_MS = 30_000;

/** A running GSSAPI helper process. The caller must close it. */
export class GssHelperProcess {
  /** Resolves with the first message of the process, which says whether the Kerberos library was loaded. */
  readonly started: Promise<GssReply>;
  readonly #child: ChildProcess;
  readonly #exited: Promise<GssReply>;

  /** @param entry The path of the built script of the helper process. */
  constructor(entry: string, env: NodeJS.ProcessEnv) {
    this.#child = spawn(process.execPath, [entry], {
      env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      windowsHide: true,
    });
    this.#exited = new Promise((resolve) => {
      this.#child.on('error', ({ message }) => resolve({ kind: 'failed', message }));
      this.#child.once('close', (code, signal) =>
        resolve({ kind: 'failed', message: `the Kerberos helper process exited unexpectedly (${signal ?? code})` }),
      );
    });
    const message = `the Kerberos helper process did not start within ${START_TIMEOUT_MS / 1_000} seconds`;
    this.started = this.#nextReply(START_TIMEOUT_MS, { kind: 'failed', message });
  }

  /** Sends a request and waits for the reply. Only one request may be in flight at a time. */
  async request(request: GssRequest): Promise<GssReply> {
    const start = await this.started;
    if (start.kind !== 'ready') return start;
    this.#child.send(request);
    return this.#nextReply(KDC_TIMEOUT_MS, { kind: 'late' });
  }

  close(): void {
    this.#child.kill('SIGKILL');
  }

  #nextReply(timeoutMs: number, fallback: GssReply): Promise<GssReply> {
    let timer: NodeJS.Timeout | undefined;
    const reply = new Promise<GssReply>((resolve) => {
      this.#child.once('message', resolve);
      timer = setTimeout(resolve, timeoutMs, fallback);
    });
    return Promise.race([reply, this.#exited]).finally(() => clearTimeout(timer));
  }
}
