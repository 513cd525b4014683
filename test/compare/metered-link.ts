/** The proxy between a command and its server. It records the traffic, and can stop it at a given request. */

import { startFaultProxy, type FaultProxy } from '../support/fault-proxy.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { TrafficMeter, type ConnectionTap, type Exchange } from '../support/traffic-meter.ts';
import { isRequest, isWrite } from './costs.ts';
import type { Interference } from './scenario.ts';

/** With a delay, a command's own limits decide how much is outstanding, and not the speed of the server. */
const ONE_WAY_DELAY_MS = 5;

class NotifyingMeter extends TrafficMeter {
  /** Called before the proxy forwards the bytes. */
  onSent: (() => void) | undefined;

  override openTap(): ConnectionTap {
    const tap = super.openTap();
    return {
      onSent: (bytes) => {
        tap.onSent(bytes);
        this.onSent?.();
      },
      onReceived: (bytes) => tap.onReceived(bytes),
    };
  }
}

function isDue({ at }: Interference, exchanges: readonly Exchange[]): boolean {
  if ('write' in at) return exchanges.filter(isWrite).length >= at.write;
  return exchanges.filter(isRequest).length >= at.request;
}

export class MeteredLink implements AsyncDisposable {
  readonly proxy: FaultProxy;
  readonly #meter: NotifyingMeter;

  private constructor(proxy: FaultProxy, meter: NotifyingMeter) {
    this.proxy = proxy;
    this.#meter = meter;
    proxy.setLatency(ONE_WAY_DELAY_MS);
  }

  static async open(server: ServerHandle): Promise<MeteredLink> {
    const meter = new NotifyingMeter();
    return new MeteredLink(await startFaultProxy({ port: server.clientPort }, { meter }), meter);
  }

  /** Returns the traffic during `task`, and the number of interferences whose request never came. */
  async record(
    task: () => Promise<void>,
    interferences: readonly Interference[],
    perform: (action: Interference['action']) => Promise<void>,
  ): Promise<{ exchanges: Exchange[]; missed: number }> {
    using recording = this.#meter.record();
    const waiting = [...interferences];
    let performing = Promise.resolve();

    this.#meter.onSent = () => {
      const [next] = waiting;
      if (next === undefined || !isDue(next, recording.exchanges)) return;
      waiting.shift();
      this.proxy.blackhole('toServer');
      performing = performing.then(() => perform(next.action)).finally(() => this.#resume());
      // A failure is thrown below, when the task has ended.
      performing.catch(() => undefined);
    };
    await task();
    this.#meter.onSent = undefined;
    await performing;

    return { exchanges: recording.exchanges, missed: waiting.length };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.proxy.close();
  }

  async #resume(): Promise<void> {
    await this.proxy.heal();
    this.proxy.setLatency(ONE_WAY_DELAY_MS);
  }
}
