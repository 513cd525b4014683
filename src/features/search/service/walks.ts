/**
 * Runs searches and space measurements on open sources. Each scan uses its own session, so that browsing is not slowed
 * down, and stops when its view closes.
 */

import { onCancel, type CancelSignal } from '../../../core/base/signal.ts';
import type { Params } from '../../../app/contract/contract.ts';
import { HITS_MAX, type Hit } from '../contract.ts';
import { noCounts } from '../../../app/contract/scan.ts';
import type { TransferSide } from '../../../app/contract/jobs.ts';
import { parseFilter } from '../../../core/filter/parse-filter.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import { Control } from '../../../core/transfer/control.ts';
import { Endpoint } from '../../../core/transfer/endpoint.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { HandlersOf, Tell } from '../../../app/service/context.ts';
import type { AskServer, Ports } from '../../../app/service/ports.ts';
import { askingOf } from '../../../app/service/server-queries/asking.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
import { endpointSourceOf, type SessionParts } from '../../../app/service/jobs/job-sessions.ts';
import { findNodes } from './find-nodes.ts';
import { fileGround, liveGround, type Ground, type Walking } from '../../../app/service/scan/ground.ts';
import { sessionsOfMachines } from './machines.ts';
import { measureSpace } from './measure-space.ts';
import { sampleSpace } from './sample-space.ts';

export const WALKS_MAX = 4;
const PROGRESS_INTERVAL_MS = 150;
/** More hits in one event would make the renderer drop a frame. */
const HITS_AT_ONCE_MAX = 500;

export interface WalksParts extends SessionParts {
  readonly ports: Ports;
  readonly askAdmin: AskServer;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly tell: Tell;
}

type Asked = Pick<Params<'search.run'>, 'connectionId' | 'walkId' | 'nodesPerSecondMax'>;

export class Walks {
  readonly #parts: WalksParts;
  readonly #running = new Map<Control, Asked>();

  constructor(parts: WalksParts) {
    this.#parts = parts;
    parts.connections.onClosed((closed) => {
      for (const [control, { connectionId }] of this.#running) if (connectionId === closed) control.cancel();
    });
  }

  readonly handlers: HandlersOf<'search.steer' | 'search.run' | 'search.measure'> = {
    'search.steer': ({ walkId, paused, nodesPerSecondMax }) => {
      const [control] = [...this.#running].find(([, asked]) => asked.walkId === walkId) ?? [];
      control?.setNodesPerSecondMax(nodesPerSecondMax);
      if (paused) control?.pause();
      else control?.resume();
      return null;
    },
    'search.run': (params, { signal }) => {
      const {
        ports: { clock },
        connections,
        askServer,
        askAdmin,
      } = this.#parts;
      const { filter, problem } = parseFilter(params.filter);
      if (filter === null)
        throw new UsageError('InvalidParams', `the filter, at character ${problem.start + 1}: ${problem.message}`);
      const connection = connections.find(params.connectionId);
      return this.#walk(params, signal, async (walking, onHit) => {
        const owners = await sessionsOfMachines(
          filter,
          connection === undefined ? null : askingOf(connection, askServer, clock, askAdmin),
          signal,
        );
        await findNodes(walking, filter, { nowMs: clock.wallMs(), zoneMinutes: params.zoneMinutes, ...owners }, onHit);
        return walking.counts;
      });
    },
    'search.measure': (params, { signal }) =>
      this.#walk(params, signal, (walking) =>
        params.sample
          ? sampleSpace(walking, params.path, this.#parts.ports.random)
          : measureSpace(walking, params.path),
      ),
  };

  async #stillGround(
    { file, edited = false, at }: Extract<TransferSide, { kind: 'file' }>,
    control: Control,
  ): Promise<Ground> {
    const {
      ports: {
        transfer: { files, tools },
      },
      sources,
    } = this.#parts;
    return at === undefined
      ? fileGround({ ...files.input(file), edited }, tools, control)
      : (await sources.files.pastTree(file, at, control.signal)).toScanSource();
  }

  async #walk<T>(
    asked: Asked,
    signal: CancelSignal,
    work: (walking: Walking, onHit: (hit: Hit) => void) => Promise<T>,
  ): Promise<T> {
    const {
      ports: { clock },
      connections,
      sources,
      tell,
    } = this.#parts;
    const side = sources.get(asked.connectionId).side('/');
    if ([...this.#running.keys()].filter(({ cancelled }) => !cancelled).length >= WALKS_MAX) {
      throw new UsageError('TooManyJobs', `${WALKS_MAX} searches and measurings run already: stop one`);
    }
    const control = new Control(clock, asked.nodesPerSecondMax, () => undefined);
    const counts = noCounts();
    const hits: Hit[] = [];
    let waiting = false;
    const send = (): void =>
      tell('search.progress', { walkId: asked.walkId, counts: { ...counts }, hits: hits.splice(0), waiting });
    const throttle = createThrottle(clock, PROGRESS_INTERVAL_MS, send);
    const onWaiting = (now: boolean): void => {
      waiting = now;
      throttle.request();
    };
    const release = onCancel(signal, () => control.cancel());
    this.#running.set(control, asked);
    let endpoint: Endpoint | undefined;
    try {
      const ground =
        side.kind === 'file'
          ? await this.#stillGround(side, control)
          : await liveGround(
              (endpoint = new Endpoint(
                await endpointSourceOf(this.#parts, connections.get(asked.connectionId)),
                clock,
                control.signal,
                { onWaiting },
              )),
            );
      return await work({ ground, control, counts, onStep: () => throttle.request() }, (hit) => {
        if (counts.found <= HITS_MAX && (hits.push(hit) >= HITS_AT_ONCE_MAX || counts.found === 1)) send();
      });
    } finally {
      throttle.stop();
      send();
      release();
      // Cancel first, so that reads still in flight do not open another session.
      control.cancel();
      this.#running.delete(control);
      await endpoint?.close();
    }
  }
}
