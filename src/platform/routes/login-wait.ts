/**
 * Supervises ssh or kubectl until it has logged in. The wait has a deadline, except while the user sees a prompt or a
 * notice, which they can cancel.
 */

import type { RoutePromptRequest, RouteSettings } from '#app/shared/service/ports.ts';

export const LOGIN_TIMEOUT_MS = 60_000;
/** After this long without progress, the user is told what the login waits for. */
export const LOGIN_NOTICE_DELAY_MS = 8_000;

export type LoginNoticeChannels = Pick<RouteSettings, 'ask' | 'logNotice'>;

export interface LoginWaitOptions {
  readonly ask: RouteSettings['ask'];
  readonly logNotice: RouteSettings['logNotice'];
  /** The SSH destination or the Kubernetes context. */
  readonly through: string;
  readonly onTimeout: () => void;
  /** Called if the user cancels a notice. */
  readonly onCancelled: () => void;
}

export class LoginWait {
  readonly #options: LoginWaitOptions;
  #deadline: NodeJS.Timeout | undefined;
  #notice: { readonly key: string; readonly abort: AbortController } | null = null;
  #openPrompts = 0;
  #hasEnded = false;

  constructor(options: LoginWaitOptions) {
    this.#options = options;
    this.#restartDeadline();
  }

  get isPrompting(): boolean {
    return this.#openPrompts > 0;
  }

  /** Shows or replaces the notice. If nobody can be prompted, it is only logged, and the deadline still applies. */
  show(waitsFor: NonNullable<RoutePromptRequest['waitsFor']>, text: string): void {
    const key = `${waitsFor} ${text}`;
    if (this.#hasEnded || this.#notice?.key === key) return;
    this.hide();
    const { ask, logNotice, through, onCancelled } = this.#options;
    const abort = new AbortController();
    this.#notice = { key, abort };
    const details = { about: null, fingerprint: null, refused: false, canKeep: false };
    const notice = { kind: 'notice', waitsFor, through, text, ...details } as const;
    // A cluster is not a person, so the wait for one keeps its deadline and needs no dialog.
    if (ask === undefined || waitsFor === 'cluster') return logNotice?.(notice);
    void this.waitForUser(ask(notice, abort.signal)).then(() => abort.signal.aborted || onCancelled());
  }

  hide(): void {
    this.#notice?.abort.abort();
    this.#notice = null;
  }

  /** Suspends the deadline until the user has answered. */
  waitForUser<T>(answer: Promise<T>): Promise<T> {
    this.#openPrompts++;
    clearTimeout(this.#deadline);
    return answer.finally(() => --this.#openPrompts === 0 && this.#restartDeadline());
  }

  /** Call this when the login has succeeded or the process has exited. Idempotent. */
  end(): void {
    this.#hasEnded = true;
    clearTimeout(this.#deadline);
    this.hide();
  }

  #restartDeadline(): void {
    if (!this.#hasEnded) this.#deadline = setTimeout(this.#options.onTimeout, LOGIN_TIMEOUT_MS).unref();
  }
}
