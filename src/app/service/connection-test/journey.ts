/**
 * Traces one connection attempt through its layers (tunnel, name lookup, socket, TLS), and reports the result of each
 * layer. The caller must always close the trace.
 */

import type { Connection, ServerAddress, Transport, WayFailure, WayStep } from '../../../core/client/transport.ts';

export type Layer = WayStep['layer'];

/** Whether a connection attempt passed one layer, or why it failed. */
export type LayerEnd =
  /** @property step The details of the layer, or null if the transport does not report this layer. */
  | { readonly ok: true; readonly step: WayStep | null }
  | { readonly ok: false; readonly reason: string; readonly failure: WayFailure | undefined };

type Ended = 'open' | { readonly reason: string; readonly failure: WayFailure | undefined };

const ORDER: readonly Layer[] = ['tunnel', 'name', 'socket', 'tls'];

export class Journey {
  readonly #connection: Connection;
  readonly #seen = new Map<Layer, WayStep>();
  readonly #waiting = new Map<Layer, (end: LayerEnd) => void>();
  #ended: Ended | null = null;

  constructor(transport: Transport, server: ServerAddress) {
    this.#connection = transport.connect(server, {
      onStep: (step) => {
        if (step.layer === 'tunnel' && step.waits === true) return;
        this.#seen.set(step.layer, step);
        this.#tell();
      },
      onOpen: () => this.#end('open'),
      onData: () => undefined,
      onClose: (reason, failure) => this.#end({ reason: reason ?? 'closed at once', failure }),
    });
  }

  /** Resolves when the attempt has passed the layer, or has failed in this layer or an earlier one. */
  layer(layer: Layer): Promise<LayerEnd> {
    return new Promise((resolve) => {
      this.#waiting.set(layer, resolve);
      this.#tell();
    });
  }

  close(): void {
    this.#connection.close();
  }

  #end(how: Ended): void {
    this.#ended ??= how;
    this.#tell();
  }

  #tell(): void {
    for (const [layer, resolve] of this.#waiting) {
      const end = this.#endOf(layer);
      if (end === null) continue;
      this.#waiting.delete(layer);
      resolve(end);
    }
  }

  #endOf(layer: Layer): LayerEnd | null {
    const ended = this.#ended;
    // A rejected TLS handshake is also reported as a step, so the failure takes precedence over the step.
    if (ended !== null && ended !== 'open' && (ended.failure?.layer === layer || !this.#passed(layer)))
      return { ok: false, ...ended };
    if (ended === 'open' || this.#passed(layer)) return { ok: true, step: this.#seen.get(layer) ?? null };
    return null;
  }

  /**
   * Whether a step of this layer or a later one was reported. This does not apply to TLS, because the certificate is
   * reported before it is verified.
   */
  #passed(layer: Layer): boolean {
    return layer !== 'tls' && ORDER.slice(ORDER.indexOf(layer)).some((each) => this.#seen.has(each));
  }
}
