/**
 * Runs the installed kubectl, or the program named by ZOOSCOPE_KUBECTL. All kubectl processes end when the app's
 * process ends, even if the app crashes.
 */

import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { CancelledError } from '#core/model/errors.ts';
import type { KubectlTunnelSettings } from '#app/shared/service/access-ports.ts';
import { localHomeDirectoryAccess } from '../../files/home-folder.ts';
import { waitForLoginEnvironment } from '../../processes/login-environment.ts';
import { ProcessTree } from '../../processes/process-tree.ts';
import { killChildProcess, prepareSpawnArguments } from '../../processes/windows-command.ts';
import type { DialError } from '../dial.ts';
import type { LoginNoticeChannels } from '../login-wait.ts';
import { createKubernetesError, parseKubectlError } from './kubectl-failures.ts';
import { hasPluginProcess, superviseKubectlLogin, type WaitingKubectl } from './kubectl-login.ts';

const MAX_STDOUT_LENGTH = 64 * 1024 * 1024;
const MAX_STDERR_LENGTH = 8_192;
/** The exit codes with which a shell reports that it cannot execute or find a program. */
const CANNOT_EXECUTE_EXIT_CODES: readonly (number | null)[] = [126, 127];
/**
 * A wrapper script that kills kubectl and its plugins if standard input closes while kubectl runs. It is needed because
 * kubectl does not notice when its parent exits. Windows needs no wrapper, because it kills the child processes
 * automatically.
 */
const EXIT_WITH_PARENT_SCRIPT =
  'exec 3<&0; (read -r line <&3; kill -0 $$ && kill 0) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';
/** How long to read standard error after kubectl has exited. A browser that its plugin has opened keeps the pipe open. */
export const STDERR_GRACE_MS = 1_000;

/** kubectl and the wrapper's subshell. */
const OWN_PROCESS_COUNT = 2;

/**
 * Prints the kubeconfig without contacting a cluster. The kubectl of the Google Cloud SDK asks the cluster for its version
 * before every command, which runs the login plugin. It skips that for an unknown user, which `config view` ignores.
 */
export const VIEW_KUBECONFIG_ARGS = ['config', 'view', '--user=zooscope-no-login'] as const;

export interface KubectlProcess extends WaitingKubectl {
  readonly stdout: Readable;
  /** Resolves when the process exits, with the error, or with null on success. */
  readonly ended: Promise<DialError | null>;
  /**
   * Stops the process and its credential plugin.
   *
   * @param reason The error with which `ended` resolves.
   */
  stop(reason?: DialError): void;
}

export function getKubectlProgram(): string {
  const { ZOOSCOPE_KUBECTL: override = '' } = process.env;
  return override === '' ? 'kubectl' : override;
}

/** Returns the options that select the context, namespace and kubeconfig of a connection. */
export function buildKubectlAccessArgs({ context, namespace, kubeconfig }: KubectlTunnelSettings): string[] {
  const options = Object.entries({
    context,
    namespace,
    kubeconfig: kubeconfig === null ? null : localHomeDirectoryAccess.expand(kubeconfig),
  });
  return options.flatMap(([name, value]) => (value === null ? [] : `--${name}=${value}`));
}

/**
 * Starts kubectl with the context, namespace and kubeconfig of a connection. The arguments are never interpreted by a
 * shell.
 */
export function startKubectl(access: KubectlTunnelSettings, commandArgs: readonly string[]): KubectlProcess {
  const program = getKubectlProgram();
  const args = [...commandArgs, ...buildKubectlAccessArgs(access)];
  const plan = prepareSpawnArguments(program, args, {
    platform: process.platform,
    cwd: process.cwd(),
    env: process.env,
  });
  const child =
    process.platform === 'win32'
      ? spawn(plan.command, plan.args, { ...plan.options, windowsHide: true })
      : spawn('/bin/sh', ['-c', EXIT_WITH_PARENT_SCRIPT, 'sh', program, ...args], { detached: true });
  let stderrTail = '';
  let stopReason: DialError | undefined;
  child.stderr
    .setEncoding('utf8')
    .on('data', (text: string) => (stderrTail = (stderrTail + text).slice(-MAX_STDERR_LENGTH)));
  child.once('exit', () => setTimeout(() => child.stderr.destroy(), STDERR_GRACE_MS).unref());
  const notFoundError = createKubernetesError('NoKubectl', kubernetesMessages.kubectlNotFound({ program }));
  return {
    stdout: child.stdout.setEncoding('utf8'),
    ended: new Promise((resolve) => {
      child.on('error', () => resolve(notFoundError));
      child.once('close', (code) => {
        if (CANNOT_EXECUTE_EXIT_CODES.includes(code)) resolve(notFoundError);
        else resolve(stopReason ?? (code === 0 ? null : parseKubectlError(stderrTail)));
      });
    }),
    getStderrTail: () => stderrTail,
    isRunningPlugin: () => hasPluginProcess(new ProcessTree(child), OWN_PROCESS_COUNT),
    stop(reason) {
      stopReason ??= reason;
      if (process.platform !== 'win32') new ProcessTree(child).killDescendants('SIGTERM');
      // If kubectl was started directly, killing it is enough. If it was started through a batch file, kill the whole
      // process tree.
      else if (plan.command === program) child.kill();
      else killChildProcess(child, 'SIGTERM');
      // A plugin that survives the signal must not delay `ended`.
      child.stdout.destroy();
      child.stderr.destroy();
    },
  };
}

/**
 * Runs kubectl with `--output=json` and returns the parsed output.
 *
 * @throws DialError if kubectl fails or times out.
 * @throws CancelledError if the signal is aborted.
 */
export async function runKubectlJson(
  access: KubectlTunnelSettings,
  commandArgs: readonly string[],
  signal: CancelSignal,
  channels: LoginNoticeChannels = {},
): Promise<unknown> {
  await waitForLoginEnvironment();
  const kubectl = startKubectl(access, [...commandArgs, '--output=json']);

  let output = '';
  kubectl.stdout.on('data', (text: string) => {
    if (output.length < MAX_STDOUT_LENGTH) output += text;
    else kubectl.stop(createKubernetesError('KubectlFailed', kubernetesMessages.tooManyObjects()));
  });

  const endSupervision = superviseKubectlLogin(kubectl, access.context ?? 'kubectl', channels);
  const removeCancelListener = onCancel(signal, () => kubectl.stop());
  const failure = await kubectl.ended;
  endSupervision();
  removeCancelListener();

  if (signal.aborted) throw new CancelledError();
  if (failure !== null) throw failure;
  try {
    return JSON.parse(output);
  } catch {
    throw createKubernetesError('KubectlFailed', kubernetesMessages.invalidJson());
  }
}
