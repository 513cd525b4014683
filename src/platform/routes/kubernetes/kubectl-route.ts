/**
 * Opens streams to the services and pods of a Kubernetes cluster. If a kubectl process has exited, the next stream
 * starts a new one.
 */

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import { getErrorText } from '#core/base/keyed-message.ts';
import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import type { ServerAddress, ConnectProgressStep } from '#core/client/transport.ts';
import type { KubectlTunnelSettings } from '#app/shared/service/access-ports.ts';
import { DialError, type ClosableDialer } from '../dial.ts';
import { DeferredStream } from '../deferred-stream.ts';
import type { LoginNoticeChannels } from '../login-wait.ts';
import { createKubernetesError } from './kubectl-failures.ts';
import { KubectlLoginQueue } from './kubectl-login.ts';
import { resolveKubernetesContext, type KubernetesAccessWithExplicitContext } from './lookups.ts';
import { KubectlPortForward } from './port-forward.ts';

/**
 * The maximum number of `kubectl port-forward` processes per server. When one forwarded connection fails, kubectl
 * closes all the others. The session therefore uses one process, and the four-letter commands use another.
 */
const FORWARDS_PER_SERVER = 2;
/** After a failure, new attempts fail immediately for this long, so that retries do not overload the cluster's API. */
const FAILURE_BACKOFF_MS = 5_000;
/**
 * How long to wait for kubectl's error message after a connection has closed. The message arrives separately, on
 * standard error.
 */
const STDERR_WAIT_MS = 200;

interface ServerForwardState {
  forwards: KubectlPortForward[];
  failure: { readonly error: DialError; readonly untilMs: number } | null;
  wasReached: boolean;
}

/** Creates a route through `kubectl port-forward`. No process is started until the first stream is opened. */
export function createKubectlRoute(access: KubectlTunnelSettings, channels: LoginNoticeChannels): ClosableDialer {
  const logins = new KubectlLoginQueue(channels);
  const destinations = new Map<string, ServerForwardState>();
  const closed = new AbortController();
  let pinned: Promise<KubernetesAccessWithExplicitContext> | null = null;
  const getPinnedAccess = (): Promise<KubernetesAccessWithExplicitContext> =>
    (pinned ??= resolveKubernetesContext(access, closed.signal).catch((error: unknown) => {
      pinned = null;
      throw error;
    }));

  function selectForward(destination: ServerForwardState, server: ServerAddress): KubectlPortForward {
    const running = destination.forwards.filter(({ ended }) => !ended);
    const forward =
      running.find(({ isFree }) => isFree) ??
      running[FORWARDS_PER_SERVER - 1] ??
      new KubectlPortForward(getPinnedAccess(), server, logins);
    destination.forwards = [...new Set([...running, forward])];
    return forward;
  }

  return {
    dial(server, onStep) {
      const key = `${server.host} ${server.port}`;
      const destination = destinations.get(key) ?? { forwards: [], failure: null, wasReached: false };
      destinations.set(key, destination);
      const stream = new DeferredStream();
      if (destination.failure !== null && performance.now() < destination.failure.untilMs)
        return stream.destroy(destination.failure.error);
      const forward = selectForward(destination, server);
      const fail = (error: unknown): void => {
        forward.close();
        stream.destroy(recordFailure(destination, error as Error));
      };
      stream.once('close', forward.acquire()).once('connect', () => (destination.wasReached = true));
      Promise.resolve()
        .then(() => attach(stream, forward, onStep, fail))
        .catch(fail);
      return stream;
    },
    close() {
      closed.abort();
      for (const { forwards } of destinations.values()) for (const forward of forwards) forward.close();
    },
  };
}

function recordFailure(destination: ServerForwardState, cause: Error): Error {
  if (!(cause instanceof DialError))
    return createKubernetesError('PodUnreachable', kubernetesMessages.podUnreachable({ detail: getErrorText(cause) }));
  // If the pod was reachable before, treat "not found" as a transient error. A pod is missing for a short time while
  // Kubernetes replaces it.
  const error =
    destination.wasReached && cause.failure.code === 'KubeNotFound'
      ? createKubernetesError('PodUnreachable', cause.text)
      : cause;
  destination.failure = { error, untilMs: performance.now() + FAILURE_BACKOFF_MS };
  return error;
}

async function attach(
  stream: DeferredStream,
  forward: KubectlPortForward,
  onStep: (step: ConnectProgressStep) => void,
  fail: (error: DialError) => void,
): Promise<void> {
  if (!stream.closed) onStep({ layer: 'tunnel', detail: 'kubectl port-forward', waits: true });
  const { port, detail } = await forward.listening;
  if (stream.destroyed) return;
  onStep({ layer: 'tunnel', detail });
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  stream.once('close', () => socket.destroy());
  await once(socket, 'connect');
  stream.attach(
    withDelayedEnd(socket, () => {
      const refusal = forward.findRefusalError();
      if (refusal !== null) fail(refusal);
    }),
  );
}

/**
 * Wraps a socket to kubectl. If the socket closes before it has received any data, the wrapper waits briefly before it
 * ends the stream. In that time, kubectl's error message can arrive and be reported as the cause.
 */
function withDelayedEnd(socket: Socket, checkForRefusal: () => void): Duplex {
  const readable = new PassThrough();
  const writable = new PassThrough();
  writable.pipe(socket).pipe(readable, { end: false });
  // Ignore socket errors. They concern the local connection to kubectl and say nothing about the server.
  socket
    .on('error', () => undefined)
    .once('close', () => {
      if (socket.bytesRead > 0) return void readable.end();
      setTimeout(() => {
        checkForRefusal();
        readable.end();
      }, STDERR_WAIT_MS);
    });
  return Duplex.from({ readable, writable });
}
