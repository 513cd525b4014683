/** Runs commands in a container with `kubectl exec`. */

import { spawn } from 'node:child_process';
import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import type { KubectlTunnelSettings } from '#app/shared/service/access-ports.ts';
import { ProcessTree } from '../../processes/process-tree.ts';
import { prepareSpawnArguments } from '../../processes/windows-command.ts';
import type { DialError } from '../dial.ts';
import type { LoginNoticeChannels } from '../login-wait.ts';
import type { RemoteProcess, RemoteProcessStarter } from '../remote-process.ts';
import { createKubernetesError, parseKubectlError } from './kubectl-failures.ts';
import { hasPluginProcess, superviseKubectlLogin } from './kubectl-login.ts';
import { buildKubectlAccessArgs, getKubectlProgram, STDERR_GRACE_MS } from './kubectl.ts';
import { resolveKubernetesContext, type KubernetesAccessWithExplicitContext } from './lookups.ts';

const MAX_STDERR_LENGTH = 2_048;
/** Matches the line that kubectl adds if the remote command, and not the connection, has failed. */
const REMOTE_EXIT_LINE = /^command terminated with exit code \d+\s*$/m;

/**
 * Returns a starter for commands in a pod. It keeps the context that was current at the first start, so that
 * `kubectl config use-context` cannot move a later command to another cluster.
 *
 * @param container The container, or null for the pod's default container.
 */
export function createKubectlProcessStarter(
  access: KubectlTunnelSettings,
  pod: string,
  container: string | null,
  channels: LoginNoticeChannels,
): RemoteProcessStarter {
  const closed = new AbortController();
  let pinned: KubernetesAccessWithExplicitContext | null = null;
  return {
    async start(command) {
      pinned ??= await resolveKubernetesContext(access, closed.signal);
      const target = [`pod/${pod}`, ...(container === null ? [] : [`--container=${container}`])];
      const args = ['exec', '--stdin', ...buildKubectlAccessArgs(pinned), ...target, '--', ...command];
      return spawnKubectl(args, pinned.context, channels);
    },
    close: () => closed.abort(),
  };
}

function spawnKubectl(args: readonly string[], context: string, channels: LoginNoticeChannels): RemoteProcess {
  const program = getKubectlProgram();
  const { platform, env } = process;
  const plan = prepareSpawnArguments(program, args, { platform, cwd: process.cwd(), env });
  const child = spawn(plan.command, plan.args, { ...plan.options, detached: platform !== 'win32', windowsHide: true });

  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-MAX_STDERR_LENGTH)));
  child.once('exit', () => setTimeout(() => child.stderr.destroy(), STDERR_GRACE_MS).unref());

  const tree = new ProcessTree(child);
  let stopReason: DialError | undefined;
  let hasClosed = false;
  let isLoggingIn = true;
  const stop = (reason?: DialError): void => {
    stopReason ??= reason;
    if (hasClosed) return;
    if (isLoggingIn || platform === 'win32') tree.kill('SIGTERM');
    else tree.killDescendants('SIGTERM');
  };

  const waiting = { getStderrTail: () => stderr, isRunningPlugin: () => hasPluginProcess(tree, 1), stop };
  const endSupervision = superviseKubectlLogin(waiting, context, channels);
  child.once('error', endSupervision).once('close', endSupervision);
  child.stdout.once('data', () => {
    isLoggingIn = false;
    endSupervision();
  });

  return {
    stdin: child.stdin.on('error', () => undefined),
    stdout: child.stdout,
    ended: new Promise<DialError | string>((resolve) => {
      child.on('error', () =>
        resolve(createKubernetesError('NoKubectl', kubernetesMessages.kubectlNotFound({ program }))),
      );
      child.once('close', (code) => {
        hasClosed = true;
        if (stopReason !== undefined) return resolve(stopReason);
        const messages = stderr.replace(/^Defaulted container .*\n/m, '');
        const hasCommandEnded = code === 0 || REMOTE_EXIT_LINE.test(messages);
        resolve(hasCommandEnded ? messages.replace(/\s+/g, ' ').trim() : parseKubectlError(messages));
      });
    }),
    isLoggingIn: () => isLoggingIn,
    stop: () => stop(),
  };
}
