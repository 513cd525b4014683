/**
 * Shows what kubectl waits for. A credential plugin writes to kubectl's standard error, for example a device code, and
 * then waits for the user. Some open a browser and print nothing.
 */

import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import type { ProcessTree } from '../../processes/process-tree.ts';
import { DialError } from '../dial.ts';
import { LOGIN_NOTICE_DELAY_MS, LOGIN_TIMEOUT_MS, LoginWait, type LoginNoticeChannels } from '../login-wait.ts';
import { createKubernetesError, extractPluginOutput, parseKubectlError } from './kubectl-failures.ts';

/** Output that kubectl follows with its own exit within this time is an error message, and needs no notice. */
const OUTPUT_DELAY_MS = 1_000;
/** A kubectl that runs no plugin after this long is taken to need no login. */
const PLUGIN_START_MS = 2_000;
/** After one kubectl has logged in or needed no login, others may start concurrently for this long. */
const CONCURRENT_START_MS = 10_000;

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

/** Ends a kubectl that must start again after another one has logged in. */
const SUPERSEDED = parseKubectlError('');

export interface StartedKubectl<T> {
  readonly kubectl: WaitingKubectl;
  readonly result: Promise<T | DialError>;
}

const isLoginFailure = (result: unknown): result is DialError =>
  result instanceof DialError && ['KubeLogin', 'KubeDenied'].includes(result.failure.code);

/**
 * Lets the kubectl processes of one route log in one at a time, so that the user gets one browser tab or device code.
 * A plugin cannot be stopped before it has opened a browser, so the first kubectl runs alone.
 */
export class KubectlLoginQueue {
  readonly #channels: LoginNoticeChannels;
  /** The process for which the others wait. `ended` resolves with the failure of its login, which they share. */
  #turn: { readonly owner: WaitingKubectl; readonly ended: PromiseWithResolvers<DialError | null> } | null = null;
  #loginCount = 0;
  #concurrentUntilMs = -Infinity;
  /** After the user has cancelled a login, the route starts no other. */
  #cancellation: DialError | null = null;

  constructor(channels: LoginNoticeChannels) {
    this.#channels = channels;
  }

  /** Calls `start` when no other process may be logging in, and supervises the new process until it has a result. */
  async run<T>(context: string, start: () => StartedKubectl<T> | DialError): Promise<T | DialError> {
    while (this.#turn !== null) {
      const failure = await this.#turn.ended.promise;
      if (failure !== null) return failure;
    }
    const started = this.#cancellation ?? start();
    if (started instanceof DialError) return started;
    const result = await this.#supervise(context, started);
    return result === SUPERSEDED ? this.run(context, start) : result;
  }

  async #supervise<T>(context: string, { kubectl, result }: StartedKubectl<T>): Promise<T | DialError> {
    const earlierLogins = this.#loginCount;
    let hasClaimed = false;
    const takeTurn = (): boolean =>
      (this.#turn ??= { owner: kubectl, ended: Promise.withResolvers() }).owner === kubectl;
    if (performance.now() >= this.#concurrentUntilMs) takeTurn();
    // Processes that have started concurrently can still find that their token has just expired.
    const claimLogin = (): boolean => {
      hasClaimed ||= this.#loginCount === earlierLogins && takeTurn();
      if (!hasClaimed) kubectl.stop(SUPERSEDED);
      return hasClaimed;
    };
    // A pod that does not respond must not delay the others.
    const timer = setInterval(() => {
      if (!hasClaimed && this.#turn?.owner === kubectl && kubectl.isRunningPlugin() !== true) this.#endTurn(null);
    }, PLUGIN_START_MS).unref();
    const value = await result.finally(superviseKubectlLogin(kubectl, context, { ...this.#channels, claimLogin }));
    clearInterval(timer);
    if (hasClaimed) this.#loginCount++;
    // A denial without a login may concern only this pod or its namespace.
    if (this.#turn?.owner === kubectl) this.#endTurn(hasClaimed && isLoginFailure(value) ? value : null);
    return value;
  }

  #endTurn(failure: DialError | null): void {
    if (failure === null) this.#concurrentUntilMs = performance.now() + CONCURRENT_START_MS;
    else if (failure.failure.code === 'KubeLogin' && this.#channels.ask !== undefined) this.#cancellation = failure;
    this.#turn?.ended.resolve(failure);
    this.#turn = null;
  }
}
