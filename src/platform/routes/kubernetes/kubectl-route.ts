/** Streams to the services and pods of a Kubernetes cluster. A kubectl that has ended is started anew by the next stream. */

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import type { ServerAddress, WayStep } from '../../../core/client/transport.ts';
import type { KubernetesAccess } from '../../../app/service/access-ports.ts';
import { DialError, type DialRoute } from '../dial.ts';
import { LateStream } from '../late-stream.ts';
import { kubeError } from './kubectl-failures.ts';
import { pinContext, type PinnedAccess } from './lookups.ts';
import { PortForward } from './port-forward.ts';

/** kubectl ends all its connections when one of them fails: so four-letter words get another one than the session. */
const FORWARDS_PER_SERVER = 2;
/** A failure stands this long, so that attempts do not hammer the cluster's API. */
const PAUSE_MS = 5_000;
/** What kubectl says of a connection comes by another pipe than its end. */
const COMPLAINT_MS = 200;

interface Destination {
  forwards: PortForward[];
  failure: { readonly error: DialError; readonly untilMs: number } | null;
  wasReached: boolean;
}

/** Nothing is started before its first stream. */
export function kubectlRoute(access: KubernetesAccess): DialRoute {
  const destinations = new Map<string, Destination>();
  const closed = new AbortController();
  let pinned: Promise<PinnedAccess> | null = null;
  const pin = (): Promise<PinnedAccess> =>
    (pinned ??= pinContext(access, closed.signal).catch((error: unknown) => {
      pinned = null;
      throw error;
    }));

  function forwardTo(destination: Destination, server: ServerAddress): PortForward {
    const running = destination.forwards.filter(({ ended }) => !ended);
    const forward =
      running.find(({ isFree }) => isFree) ?? running[FORWARDS_PER_SERVER - 1] ?? new PortForward(pin(), server);
    destination.forwards = [...new Set([...running, forward])];
    return forward;
  }

  return {
    dial(server, onStep) {
      const key = `${server.host} ${server.port}`;
      const destination = destinations.get(key) ?? { forwards: [], failure: null, wasReached: false };
      destinations.set(key, destination);
      const stream = new LateStream();
      if (destination.failure !== null && performance.now() < destination.failure.untilMs)
        return stream.destroy(destination.failure.error);
      const forward = forwardTo(destination, server);
      const fail = (error: unknown): void => {
        forward.close();
        stream.destroy(noteFailure(destination, error as Error));
      };
      stream.once('close', forward.use()).once('connect', () => (destination.wasReached = true));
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

function noteFailure(destination: Destination, cause: Error): Error {
  if (!(cause instanceof DialError)) return kubeError('PodUnreachable', `the pod cannot be reached; ${cause.message}`);
  // A pod that is being replaced is gone for a moment.
  const error =
    destination.wasReached && cause.failure.code === 'KubeNotFound'
      ? kubeError('PodUnreachable', cause.message)
      : cause;
  destination.failure = { error, untilMs: performance.now() + PAUSE_MS };
  return error;
}

async function attach(
  stream: LateStream,
  forward: PortForward,
  onStep: (step: WayStep) => void,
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
    withLateEnd(socket, () => {
      const refusal = forward.refusal();
      if (refusal !== null) fail(refusal);
    }),
  );
}

/** The socket, but where it ends without a byte there is time to find out why. */
function withLateEnd(socket: Socket, explain: () => void): Duplex {
  const readable = new PassThrough();
  const writable = new PassThrough();
  writable.pipe(socket).pipe(readable, { end: false });
  // Whatever it is, it is of the local stretch, and says nothing of the server.
  socket
    .on('error', () => undefined)
    .once('close', () => {
      if (socket.bytesRead > 0) return void readable.end();
      setTimeout(() => {
        explain();
        readable.end();
      }, COMPLAINT_MS);
    });
  return Duplex.from({ readable, writable });
}
