/** The installed kubectl as a process; ZOOSCOPE_KUBECTL names another. Must hold: none outlives this process, however that ends. */

import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { onCancel, type CancelSignal } from '../../../core/base/signal.ts';
import { CancelledError } from '../../../core/model/errors.ts';
import type { KubernetesAccess } from '../../../app/service/access-ports.ts';
import { homeFolder } from '../../files/home-folder.ts';
import { waitForLoginPath } from '../../processes/login-path.ts';
import { killChild, planSpawn } from '../../processes/windows-command.ts';
import type { DialError } from '../dial.ts';
import { kubeError, kubectlFailure } from './kubectl-failures.ts';

/** A plug-in for credentials may wait for a login in the browser. */
export const KUBECTL_TIMEOUT_MS = 60_000;
const OUTPUT_MAX = 64 * 1024 * 1024;
const COMPLAINTS_MAX = 8_192;
/** What a shell ends with where it cannot run or find a program. */
const NOT_RUN: readonly (number | null)[] = [126, 127];
/** kubectl does not notice that its parent is gone: this ends it and its plug-ins when their input closes. Windows does so by itself. */
const WITH_PARENT = 'exec 3<&0; (read -r line <&3; kill 0) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';

export interface Kubectl {
  readonly stdout: Readable;
  /** Why it has ended; null: it went well. */
  readonly ended: Promise<DialError | null>;
  /** The end of what it has written to stderr. */
  complaints(): string;
  /** @param why what `ended` is to say */
  stop(why?: DialError): void;
}

/** Starts it with the options of a connection, which no shell reads. */
export function startKubectl({ context, namespace, kubeconfig }: KubernetesAccess, words: readonly string[]): Kubectl {
  const { ZOOSCOPE_KUBECTL: named = '' } = process.env;
  const program = named === '' ? 'kubectl' : named;
  const options = Object.entries({
    context,
    namespace,
    kubeconfig: kubeconfig === null ? null : homeFolder.expand(kubeconfig),
  });
  const args = [...words, ...options.flatMap(([name, value]) => (value === null ? [] : `--${name}=${value}`))];
  const plan = planSpawn(program, args, { platform: process.platform, cwd: process.cwd(), env: process.env });
  const child =
    process.platform === 'win32'
      ? spawn(plan.command, plan.args, { ...plan.options, windowsHide: true })
      : spawn('/bin/sh', ['-c', WITH_PARENT, 'sh', program, ...args], { detached: true });
  let complaints = '';
  let stoppedFor: DialError | undefined;
  child.stderr
    .setEncoding('utf8')
    .on('data', (text: string) => (complaints = (complaints + text).slice(-COMPLAINTS_MAX)));
  const missing = kubeError('NoKubectl', `${program} was not found: install kubectl, or name it in ZOOSCOPE_KUBECTL`);
  return {
    stdout: child.stdout.setEncoding('utf8'),
    ended: new Promise((resolve) => {
      child.on('error', () => resolve(missing));
      child.once('close', (code) => {
        if (NOT_RUN.includes(code)) resolve(missing);
        else resolve(stoppedFor ?? (code === 0 ? null : kubectlFailure(complaints)));
      });
    }),
    complaints: () => complaints,
    stop(why) {
      stoppedFor = why;
      // Only a batch file needs its whole process tree ended.
      if (plan.command === program) child.kill();
      else killChild(child, 'SIGTERM');
    },
  };
}

/** What a kubectl is stopped for when its time is up. */
export const tooLate = (): DialError =>
  kubeError('KubeUnreachable', `kubectl got no answer from the cluster in ${KUBECTL_TIMEOUT_MS / 1_000} seconds`);

/** Runs it to its end. @throws DialError; CancelledError */
export async function kubectlJson(
  access: KubernetesAccess,
  words: readonly string[],
  signal: CancelSignal,
): Promise<unknown> {
  await waitForLoginPath();
  const kubectl = startKubectl(access, [...words, '--output=json']);
  let output = '';
  kubectl.stdout.on('data', (text: string) => {
    if (output.length < OUTPUT_MAX) output += text;
    else kubectl.stop(kubeError('KubectlFailed', 'the namespace has too much to list: type the names of the servers'));
  });
  const timer = setTimeout(() => kubectl.stop(tooLate()), KUBECTL_TIMEOUT_MS);
  const stopHearing = onCancel(signal, () => kubectl.stop());
  const failure = await kubectl.ended;
  clearTimeout(timer);
  stopHearing();
  if (signal.aborted) throw new CancelledError();
  if (failure !== null) throw failure;
  try {
    return JSON.parse(output);
  } catch {
    throw kubeError('KubectlFailed', 'kubectl answered with something that is no JSON');
  }
}
