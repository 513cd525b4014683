/**
 * One connection to one server, looked at layer by layer on its way: what each layer showed, or where the way ended.
 * Must hold: it is closed when it was looked at, whatever happened.
 */

import type { Connection, ServerAddress, Transport, WayFailure, WayStep } from '../../../core/client/transport.ts';

export type Layer = WayStep['layer'];

/** How a layer ended. */
export type LayerEnd =
  /** @property step null where the transport does not tell this layer */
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

  /** Resolves when the layer is behind us, or the way ended before or in it. */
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
    // What a refused handshake showed is told as a step, too: the refusal counts.
    if (ended !== null && ended !== 'open' && (ended.failure?.layer === layer || !this.#passed(layer)))
      return { ok: false, ...ended };
    if (ended === 'open' || this.#passed(layer)) return { ok: true, step: this.#seen.get(layer) ?? null };
    return null;
  }

  /** Whether this layer or a later one was told of. A certificate is shown before it is judged. */
  #passed(layer: Layer): boolean {
    return layer !== 'tls' && ORDER.slice(ORDER.indexOf(layer)).some((each) => this.#seen.has(each));
  }
}
