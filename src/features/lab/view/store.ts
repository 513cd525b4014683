/** The lab's stage of each local ensemble: how it stands, its events, what was done by hand, and how far a walkthrough is. */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { StageState } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { switchScript, writeScript } from '../core/by-hand.ts';
import { EVENTS_FILE_BYTES_MAX, readRecording, type ReadRecording } from '../core/timeline/events-file.ts';
import { keptEvents } from '../core/timeline/kept-events.ts';
import { Recorder } from '../core/recorder.ts';
import { SCRIPT_BYTES_MAX, scriptText } from '../core/script/parse.ts';
import { mendingScript } from '../core/standing.ts';
import type { WalkthroughStep } from '../core/walkthroughs/walkthrough.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { LabEvent } from '../../../core/model/server-events.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';

export interface StageShown {
  /** null: it is not open. */
  state: StageState | null;
  events: readonly LabEvent[];
  /** The last event before a walkthrough began or was left: the live picture begins anew there. */
  sceneAfter: number;
  /** A file of events that is shown in the place of the stage. */
  saved: (ReadRecording & { readonly name: string }) | null;
  /** Why the file of events that was chosen last is not shown. */
  unopened: Failure | null;
  script: string;
  /** How far the person's script is, until something else is done. */
  played: 'running' | 'done' | 'cancelled' | 'failed' | null;
  busy: number;
  failure: Failure | null;
  /** The step of a walkthrough that was tried last, and the last event before it. */
  tried: { readonly after: number; readonly step: WalkthroughStep } | null;
  /** `guesses`: one for each step that is done. */
  walk: {
    readonly index: number;
    readonly guesses: readonly number[];
    readonly phase: 'preparing' | 'ready' | 'broken';
  } | null;
}

const AT_FIRST: StageShown = {
  state: null,
  events: [],
  sceneAfter: 0,
  saved: null,
  unopened: null,
  script: '',
  played: null,
  busy: 0,
  failure: null,
  tried: null,
  walk: null,
};

async function read(labId: string, shown: StageShown): Promise<void> {
  const last = (): number => shown.events.at(-1)?.seq ?? 0;
  // The window says by itself when its host is lost.
  const answer = await backend()
    .call('lab.read', { labId, after: last() })
    .catch(() => undefined);
  if (answer === undefined) return;
  const fresh = answer?.events.filter(({ seq }) => seq > last()) ?? [];
  if (shown.state !== null && shown.state.openedAt !== answer?.state.openedAt)
    Object.assign(shown, { events: [], sceneAfter: 0, walk: null, tried: null });
  else if (fresh.length > 0) shown.events = keptEvents([...shown.events, ...fresh]);
  shown.state = answer?.state ?? null;
}

/** Reads a file, but only one byte more than may be taken. @param where a failure is kept */
async function takeFile(
  shown: StageShown,
  file: File | null,
  bytesMax: number,
  where: 'failure' | 'unopened',
  take: (bytes: Uint8Array, name: string) => Partial<StageShown>,
): Promise<void> {
  if (file === null) return;
  try {
    Object.assign(shown, take(new Uint8Array(await file.slice(0, bytesMax + 1).arrayBuffer()), file.name), {
      [where]: null,
    });
  } catch (thrown) {
    const failure = { ...failureOf(thrown), path: file.name };
    if (thrown instanceof DOMException) shown[where] = { ...failure, kind: 'usage', code: 'FileFailed', hint: null };
    // The disk has done its part: it is the content.
    else
      shown[where] =
        thrown instanceof UsageError && thrown.code === 'FileFailed'
          ? { ...failure, code: 'BadLabEvents', hint: null }
          : failure;
  }
}

/** Runs the person's script, and keeps how it ended. */
async function play(shown: StageShown, run: (script: string) => Promise<boolean>): Promise<void> {
  const running = run(shown.script);
  Object.assign(shown, { played: 'running', tried: null });
  shown.played = (await running)
    ? 'done'
    : shown.failure === null
      ? 'cancelled'
      : shown.failure.code === 'BadLabScript'
        ? null
        : 'failed';
}

/** Runs the user's manual actions one at a time and records them in the script. */
function createManualActions(shown: StageShown, run: (script: string) => Promise<boolean>) {
  const recorder = new Recorder();
  let switchedMs: number | null = null;
  let brokenByHand = false;
  let lastSwitch = Promise.resolve();

  /** Runs lines, chosen by the stage as the last switch left it, and writes them into the script, with the time since then. */
  function enqueue(linesFor: (state: StageState) => string, signal: AbortSignal): Promise<void> {
    lastSwitch = lastSwitch.then(async () => {
      if (shown.state === null || signal.aborted) return;
      const seconds = Math.min(30, Math.round((Date.now() - (switchedMs ?? Date.now())) / 1_000));
      const before = shown.state;
      const lines = linesFor(shown.state);
      shown.tried = null;
      if (!(await run(lines))) return;
      switchedMs = Date.now();
      brokenByHand = true;
      shown.script = recorder.add(shown.script, lines, [before, shown.state ?? before], seconds);
    });
    return lastSwitch;
  }

  /** Records the lines that undo the manual faults. Call it before the stage is reset. */
  function recordRepair(): void {
    // Or the script would kill a server again that it has never started.
    const mending = shown.state === null || !brokenByHand ? '' : mendingScript(shown.state);
    if (shown.state !== null && mending !== '')
      shown.script = recorder.add(shown.script, mending, [shown.state, shown.state]);
    brokenByHand = false;
  }

  return { enqueue, recordRepair, idle: (): Promise<void> => lastSwitch };
}

function createStage(labId: string) {
  const shown = shallowReactive({ ...AT_FIRST });
  let abort = new AbortController();
  /** @returns whether it went well; else its failure is shown */
  async function attempt(call: Promise<null>): Promise<boolean> {
    shown.busy++;
    Object.assign(shown, { failure: null, unopened: null, played: null });
    try {
      await call;
      return true;
    } catch (thrown) {
      if (!isCancelled(thrown)) shown.failure = failureOf(thrown);
      return false;
    } finally {
      await read(labId, shown);
      shown.busy--;
    }
  }
  const run = (script: string): Promise<boolean> =>
    attempt(backend().call('lab.run', { labId, script }, { signal: abort.signal }));
  const manual = createManualActions(shown, run);
  async function reset(walkthrough: boolean): Promise<boolean> {
    await manual.idle();
    manual.recordRepair();
    const ok = await attempt(backend().call('lab.reset', { labId, walkthrough }, { signal: abort.signal }));
    Object.assign(shown, { sceneAfter: shown.events.at(-1)?.seq ?? 0, tried: null });
    return ok;
  }
  function cancel(): void {
    abort.abort();
    abort = new AbortController();
  }
  return {
    shown,
    run,
    reset,
    cancel,
    read: () => read(labId, shown),
    open: () => attempt(backend().call('lab.open', { labId })),
    close(): Promise<boolean> {
      cancel();
      return attempt(backend().call('lab.close', { labId }));
    },
    play: () => play(shown, run),
    openSaved: (file: File | null) =>
      takeFile(shown, file, EVENTS_FILE_BYTES_MAX, 'unopened', (bytes, name) => ({
        saved: { ...readRecording(bytes), name },
      })),
    openScript: (file: File | null) =>
      takeFile(shown, file, SCRIPT_BYTES_MAX, 'failure', (bytes) => ({ script: scriptText(bytes) })),
    byHand: (line: string) => manual.enqueue((state) => switchScript(state, line), abort.signal),
    write: (id: number) => manual.enqueue((state) => writeScript(state, id, shown.events), abort.signal),
    leaveWalkthrough(): Promise<boolean> {
      shown.walk = null;
      cancel();
      return reset(false);
    },
  };
}

export const useStageStore = defineStore('stage', () => {
  const stages = new Map<string, ReturnType<typeof createStage>>();
  function of(labId: string): ReturnType<typeof createStage> {
    const stage = stages.get(labId) ?? createStage(labId);
    stages.set(labId, stage);
    return stage;
  }
  return { of };
});
