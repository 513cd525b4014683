/** One `kubectl port-forward`: a port of 127.0.0.1 that leads to one server. Must hold: it ends when nobody has used it for a while. */

import { createInterface } from 'node:readline';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { clusterTargets } from '../../../core/model/cluster-names.ts';
import { DialError } from '../dial.ts';
import { kubeError, kubectlFailure, podRefusal } from './kubectl-failures.ts';
import { KUBECTL_TIMEOUT_MS, startKubectl, tooLate, type Kubectl } from './kubectl.ts';
import type { PinnedAccess } from './lookups.ts';

const IDLE_MS = 60_000;

export interface Listening {
  readonly port: number;
  /** For people: where it leads. */
  readonly detail: string;
}

/** It begins at once, and is not started again. */
export class PortForward {
  /** Rejects with a DialError. */
  readonly listening: Promise<Listening>;
  #kubectl: Kubectl | null = null;
  #idle: NodeJS.Timeout | undefined;
  #streams = 0;
  #ended = false;

  constructor(access: Promise<PinnedAccess>, server: ServerAddress) {
    this.listening = access.then((pinned) => this.#open(pinned, server));
    this.listening
      .then(() => this.#kubectl?.ended)
      .then(
        () => this.close(),
        () => this.close(),
      );
  }

  get ended(): boolean {
    return this.#ended;
  }

  get isFree(): boolean {
    return this.#streams === 0;
  }

  /** Counts a stream. @returns to be called when that has closed */
  use(): () => void {
    this.#streams++;
    clearTimeout(this.#idle);
    return () => {
      if (--this.#streams === 0 && !this.#ended) this.#idle = setTimeout(() => this.close(), IDLE_MS).unref();
    };
  }

  /** kubectl takes every connection, and says afterwards that the pod did not. */
  refusal(): DialError | null {
    return podRefusal(this.#kubectl?.complaints() ?? '');
  }

  close(): void {
    this.#ended = true;
    clearTimeout(this.#idle);
    this.#kubectl?.stop();
  }

  async #open(access: PinnedAccess, { host, port }: ServerAddress): Promise<Listening> {
    const tried: string[] = [];
    for (const target of clusterTargets(host)) {
      const namespace = target.namespace ?? access.namespace;
      const found = await this.#start({ ...access, namespace }, `${target.kind}/${target.name}`, port);
      const title = `${target.kind} ${namespace}/${target.name}`;
      if (!(found instanceof DialError)) return { port: found, detail: `${title}, ${access.context}` };
      if (found.failure.code !== 'KubeNotFound') throw found;
      tried.push(title);
    }
    if (tried.length === 0)
      throw kubeError(
        'KubeNotFound',
        `${host} is no name of a service or a pod: name the servers as the cluster does, such as zookeeper:2181`,
      );
    throw kubeError(
      'KubeNotFound',
      `not found in the context ${access.context}: ${tried.join(', ')}; check the name and the namespace`,
    );
  }

  /** @returns the local port */
  async #start(access: PinnedAccess, resource: string, port: number): Promise<number | DialError> {
    if (this.#ended) return kubectlFailure('');
    const kubectl = startKubectl(access, [
      'port-forward',
      resource,
      `:${port}`,
      '--address=127.0.0.1',
      '--pod-running-timeout=5s',
    ]);
    this.#kubectl = kubectl;
    const timer = setTimeout(() => kubectl.stop(tooLate()), KUBECTL_TIMEOUT_MS);
    const listens = new Promise<number>((resolve) => {
      createInterface(kubectl.stdout).on('line', (line) => {
        const local = /^Forwarding from 127\.0\.0\.1:(\d+)/.exec(line)?.[1];
        if (local !== undefined) resolve(Number(local));
      });
    });
    const ends = kubectl.ended.then((failure) => failure ?? kubectlFailure(kubectl.complaints()));
    return Promise.race([listens, ends]).finally(() => clearTimeout(timer));
  }
}
