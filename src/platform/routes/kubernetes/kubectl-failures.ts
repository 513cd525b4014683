/**
 * Converts kubectl's error output to an error code and a message with advice. The original text is included where it
 * adds detail.
 */

import { stripVTControlCharacters } from 'node:util';
import type { MessageText } from '#core/base/keyed-message.ts';
import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import type { KubernetesErrorCode } from '#core/model/failure-codes.ts';
import { DialError } from '../dial.ts';

const MAX_DETAIL_LENGTH = 400;

/** Creates the error for a failure to reach a server through Kubernetes. */
export const createKubernetesError = (code: KubernetesErrorCode, message: MessageText): DialError =>
  new DialError(message, { layer: 'tunnel', code });

/**
 * Matches kubectl's message that a pod refused a forwarded port. Older releases name the ports before the cause. Newer
 * ones, such as 1.37, append the ports as log fields.
 */
const REFUSED_PORT =
  /error occurred forwarding(?: \d+ -> (?<before>\d+):.*connection refused|".*connection refused.* remotePort=(?<after>\d+))/i;

/**
 * Joins multi-line log entries into single lines. kubectl logs a multi-line cause, such as an error from socat, as an
 * indented block between `err=<` and `>`.
 */
const joinLogBlocks = (stderr: string): string => stderr.replace(/\r?\n(?=\t| >)/g, '');

/** Returns an error if kubectl's output shows that the pod refused a forwarded connection. Otherwise returns null. */
export function detectConnectionRefusedByPod(stderr: string): DialError | null {
  const ports = REFUSED_PORT.exec(joinLogBlocks(stderr))?.groups;
  const port = ports?.['before'] ?? ports?.['after'];
  return port === undefined ? null : createKubernetesError('PodUnreachable', kubernetesMessages.portClosed({ port }));
}

/** Matches the lines that kubectl prints itself, except for its final error. */
const KUBECTL_LINE = /^(?:[IWEF]\d{4} \d\d:|Warning: |Defaulted container |Unable to connect to the server: )/;
/** Matches the rest of a log entry of several lines. A plugin may indent its own lines too. */
const LOG_BLOCK = /=<\r?\n(?:\t.*\r?\n)* >/g;
const MAX_PLUGIN_OUTPUT_LENGTH = 2_000;

/** Returns what a credential plugin has printed. kubectl runs a failing plugin several times, so repeats are removed. */
export function extractPluginOutput(stderr: string): string {
  const lines = stripVTControlCharacters(stderr.replace(LOG_BLOCK, ''))
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !KUBECTL_LINE.test(line));
  return [...new Set(lines)].join('\n').slice(-MAX_PLUGIN_OUTPUT_LENGTH);
}

/** Converts the standard error of an exited kubectl process to a DialError. */
export function parseKubectlError(stderr: string): DialError {
  const lines = stderr
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const line = lines.findLast((each) => /^(error|unable|the connection)/i.test(each)) ?? lines.at(-1) ?? '';
  const detail = line.replace(/^error: /, '').slice(0, MAX_DETAIL_LENGTH);

  const program = /getting credentials: exec: (?:executable (.+) not found|fork\/exec (.+): no such file)/.exec(detail);
  if (program !== null)
    return createKubernetesError(
      'KubeDenied',
      kubernetesMessages.pluginNotFound({ program: program[1] ?? program[2] ?? '' }),
    );

  const pluginOutput = detail.includes('getting credentials') ? extractPluginOutput(stderr.replace(line, '')) : '';
  if (pluginOutput !== '') {
    const output = pluginOutput.replace(/\s+/g, ' ').slice(-MAX_DETAIL_LENGTH);
    return createKubernetesError('KubeDenied', kubernetesMessages.pluginFailed({ detail: output }));
  }

  // kubectl watches pods only if a service has none, and many users have no permission for that.
  if (/cannot watch resource "pods"|^timed out waiting for the condition/.test(detail))
    return createKubernetesError('PodUnreachable', kubernetesMessages.noPods());
  if (/forbidden/i.test(detail)) return createKubernetesError('KubeDenied', kubernetesMessages.forbidden({ detail }));
  if (/Unauthorized|must be logged in|provide credentials|getting credentials/.test(detail)) {
    return createKubernetesError('KubeDenied', kubernetesMessages.unauthorized({ detail }));
  }

  if (detail.includes('(NotFound)')) return createKubernetesError('KubeNotFound', detail);
  if (/loading config file|no such file|invalid configuration|x509/.test(detail))
    return createKubernetesError('KubeConfig', kubernetesMessages.invalidKubeconfig({ detail }));
  if (/Unable to connect to the server|connection to the server|dial tcp|ServiceUnavailable/.test(detail))
    return createKubernetesError('KubeUnreachable', kubernetesMessages.clusterUnreachable({ detail }));
  if (/pod is not running|lost connection to pod|error upgrading connection|timed out waiting/.test(detail)) {
    return (
      detectConnectionRefusedByPod(stderr) ??
      createKubernetesError('PodUnreachable', kubernetesMessages.podUnreachable({ detail }))
    );
  }
  return detail === ''
    ? createKubernetesError('PodUnreachable', kubernetesMessages.exited())
    : createKubernetesError('KubectlFailed', `kubectl: ${detail}`);
}
