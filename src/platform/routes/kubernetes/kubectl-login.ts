/**
 * Shows what kubectl waits for. A credential plugin writes to kubectl's standard error, for example a device code, and
 * then waits for the user. Some open a browser and print nothing.
 */

import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import type { ProcessTree } from '../../processes/process-tree.ts';
import type { DialError } from '../dial.ts';
import { LOGIN_NOTICE_DELAY_MS, LOGIN_TIMEOUT_MS, LoginWait, type LoginNoticeChannels } from '../login-wait.ts';
import { createKubernetesError, extractPluginOutput } from './kubectl-failures.ts';

/** Output that kubectl follows with its own exit within this time is an error message, and needs no notice. */
const OUTPUT_DELAY_MS = 1_000;

export interface WaitingKubectl {
  getStderrTail(): string;
  /** Whether kubectl has started another program, which is then its credential plugin. Null if that is unknown. */
  isRunningPlugin(): boolean | null;
  stop(reason: DialError): void;
}

export interface KubectlLoginOptions extends LoginNoticeChannels {
  /** Called before a plugin's notice is shown. Returns false if the notice must not be shown. */
  readonly claimLogin?: () => boolean;
}

/** Whether a tree has more processes than kubectl's own. Null if the processes cannot be listed. */
export const hasPluginProcess = ({ size }: ProcessTree, ownCount: number): boolean | null =>
  size === null || size === 0 ? null : size > ownCount;

/** Stops kubectl if it times out or the user cancels. Call the returned function when kubectl has a result. */
export function superviseKubectlLogin(
  kubectl: WaitingKubectl,
  context: string,
  { ask, logNotice, claimLogin = () => true }: KubectlLoginOptions,
): () => void {
  let isPluginWaiting = false;
  const seconds = LOGIN_TIMEOUT_MS / 1_000;
  const createTimeoutError = (): DialError => {
    if (!isPluginWaiting) return createKubernetesError('KubeUnreachable', kubernetesMessages.timedOut({ seconds }));
    const detail = extractPluginOutput(kubectl.getStderrTail()).replace(/\s+/g, ' ');
    const message =
      detail === ''
        ? kubernetesMessages.silentLoginTimedOut({ seconds, context })
        : kubernetesMessages.loginTimedOut({ seconds, context, detail });
    return createKubernetesError('KubeLogin', message);
  };
  const wait = new LoginWait({
    ask,
    logNotice,
    through: context,
    onTimeout: () => kubectl.stop(createTimeoutError()),
    onCancelled: () => kubectl.stop(createKubernetesError('KubeLogin', kubernetesMessages.loginCancelled())),
  });
  let polls = 0;
  let lastOutput = '';
  let handledOutput = '';
  const timer = setInterval(() => {
    const output = extractPluginOutput(kubectl.getStderrTail());
    const isComplete = output === lastOutput;
    lastOutput = output;
    const isOverdue = ++polls % ((2 * LOGIN_NOTICE_DELAY_MS) / OUTPUT_DELAY_MS) === 0;
    if (!isOverdue && (!isComplete || output === handledOutput)) return;
    handledOutput = output;
    // The output stays after the plugin has exited, and kubectl then waits for the cluster.
    isPluginWaiting = kubectl.isRunningPlugin() ?? output !== '';
    if (!isPluginWaiting) {
      if (isOverdue) wait.show('cluster', output);
    } else if (claimLogin()) wait.show('kubectlPlugin', output);
  }, OUTPUT_DELAY_MS / 2).unref();
  return () => {
    clearInterval(timer);
    wait.end();
  };
}

/** Lets the kubectl processes of one route log in one at a time, so that the user gets one device code and not several. */
export class KubectlLoginQueue {
  readonly channels: LoginNoticeChannels;
  #current: { readonly owner: object; readonly ended: Promise<DialError | null> } | null = null;
  #loginCount = 0;
  /** After the user has cancelled a login, the route starts no other. */
  #cancellation: DialError | null = null;

  constructor(channels: LoginNoticeChannels) {
    this.channels = channels;
  }

  /**
   * Returns the `claimLogin` of a process that starts now. The claim fails if another process is logging in, or has
   * done so in the meantime.
   *
   * @param result Resolves with the process's error, or with null on success.
   */
  enter(result: Promise<DialError | null>): () => boolean {
    const earlierLogins = this.#loginCount;
    return () => {
      if (this.#loginCount !== earlierLogins) return false;
      this.#current ??= { owner: result, ended: result.then((error) => this.#end(error)) };
      return this.#current.owner === result;
    };
  }

  /** Waits for the login in progress, and returns its failure. */
  async waitForTurn(): Promise<DialError | null> {
    return this.#cancellation ?? (await this.#current?.ended) ?? null;
  }

  #end(error: DialError | null): DialError | null {
    this.#current = null;
    this.#loginCount++;
    const code = error?.failure.code;
    if (code === 'KubeLogin' && this.channels.ask !== undefined) this.#cancellation = error;
    return code === 'KubeLogin' || code === 'KubeDenied' ? error : null;
  }
}
