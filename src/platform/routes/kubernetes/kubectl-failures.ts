/** What kubectl complains of, as a code and a clause with what to do. Its own words stay where they say more. */

import type { KubernetesCode } from '../../../core/model/failure-codes.ts';
import { DialError } from '../dial.ts';

const SAID_MAX = 400;

/** A failure on the way into a cluster. */
export const kubeError = (code: KubernetesCode, message: string): DialError =>
  new DialError(message, { layer: 'tunnel', code });

/** Older releases of kubectl name the ports before the cause. Newer ones, such as 1.37, append them as log fields. */
const REFUSED_PORT =
  /error occurred forwarding(?: \d+ -> (?<before>\d+):.*connection refused|".*connection refused.* remotePort=(?<after>\d+))/i;

/** A cause that contains a line break, as socat's does, is logged as an indented block between `err=<` and `>`. */
const joinLogBlocks = (stderr: string): string => stderr.replace(/\r?\n(?=\t| >)/g, '');

/** @returns null unless a pod has refused a connection that kubectl took */
export function podRefusal(stderr: string): DialError | null {
  const ports = REFUSED_PORT.exec(joinLogBlocks(stderr))?.groups;
  const port = ports?.['before'] ?? ports?.['after'];
  return port === undefined
    ? null
    : kubeError(
        'PodUnreachable',
        `nothing in the pod listens on port ${port} of localhost: check the port, and clientPortAddress`,
      );
}

/** @param stderr of a kubectl that has ended */
export function kubectlFailure(stderr: string): DialError {
  const lines = stderr
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const line = lines.findLast((each) => /^(error|unable|the connection)/i.test(each)) ?? lines.at(-1) ?? '';
  const said = line.replace(/^error: /, '').slice(0, SAID_MAX);
  if (/forbidden/i.test(said))
    return kubeError(
      'KubeDenied',
      `the cluster does not allow it: ask for the rights to get pods and services, and to create pods/portforward; ${said}`,
    );
  if (/Unauthorized|must be logged in|provide credentials|getting credentials/.test(said)) {
    return kubeError(
      'KubeDenied',
      `the cluster does not take your login: log in again, so that kubectl works in a terminal; ${said}`,
    );
  }
  if (said.includes('(NotFound)')) return kubeError('KubeNotFound', said);
  if (/loading config file|no such file|invalid configuration|x509/.test(said))
    return kubeError('KubeConfig', `the kubeconfig cannot be used; ${said}`);
  if (/Unable to connect to the server|connection to the server|dial tcp|ServiceUnavailable/.test(said))
    return kubeError('KubeUnreachable', `the cluster cannot be reached; ${said}`);
  if (/pod is not running|lost connection to pod|error upgrading connection|timed out waiting/.test(said)) {
    return podRefusal(stderr) ?? kubeError('PodUnreachable', `the pod cannot be reached; ${said}`);
  }
  return said === ''
    ? kubeError('PodUnreachable', 'kubectl has ended')
    : kubeError('KubectlFailed', `kubectl: ${said}`);
}
