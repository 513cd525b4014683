/** Observes the state machines of a replication scenario, and collects the events that the Lab timeline would show. */

import type { LeaderEffects, LearnerEffects } from '../../../../src/server/replication/effects.ts';
import { LeaderEventTap, emitLearnerStepEvents } from '../../../../src/server/replication/event-taps.ts';
import type { LeaderInput } from '../../../../src/server/replication/leader/leader-input.ts';
import type { LearnerInput } from '../../../../src/server/replication/learner/learner.ts';
import type { ServerEventSink, LabEvent } from '../../../../src/core/model/server-events.ts';

export class ScenarioLabEventRecorder {
  readonly events: LabEvent[] = [];
  readonly #voters: () => readonly number[];
  #tap: LeaderEventTap | null = null;
  #master = 0n;

  constructor(voters: () => readonly number[]) {
    this.#voters = voters;
  }

  leader(sid: number, input: LeaderInput, effects: LeaderEffects): LeaderEffects {
    this.#master = BigInt(sid);
    if (input.kind === 'start')
      this.#tap = new LeaderEventTap(this.#sink(sid), this.#master, () => new Set(this.#voters().map(BigInt)));
    this.#tap?.step(input, effects);
    return effects;
  }

  learner(sid: number, observer: boolean, input: LearnerInput, effects: LearnerEffects): LearnerEffects {
    emitLearnerStepEvents(this.#sink(sid), { master: this.#master, observer }, input, effects);
    return effects;
  }

  #sink(server: number): ServerEventSink {
    return (event) => void this.events.push({ ...event, server, at: this.events.length, seq: this.events.length });
  }
}
