/** Shows that the model of mixed histories detects faults. They are planted around the app, so they fit any engine. */
// @module-tag slow

import { afterAll, expect, test } from 'vitest';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { captureFolder, type FolderState } from './undo/mixed/folder-state.ts';
import { runMixedHistory } from './undo/mixed/run.ts';
import { Site } from './undo/mixed/site.ts';

const MAX_SEEDS = 200;
/** The opcodes of delete and setData. */
const VERSIONED_OPCODES = [2, 5];

/** An app that saves its records only as an action ends. */
class LateSavingSite extends Site {
  #stateAtStart: FolderState = new Map();

  override run(...args: Parameters<Site['run']>): ReturnType<Site['run']> {
    this.#stateAtStart = captureFolder(this.home);
    return super.run(...args);
  }

  protected override captureAtKill(): FolderState {
    return this.#stateAtStart;
  }
}

/** An app that writes without the version that it has saved. The version is the last field of these requests. */
class UnversionedSite extends Site {
  protected override alterWrite(frame: Buffer): Buffer {
    if (VERSIONED_OPCODES.includes(frame.readInt32BE(8))) frame.writeInt32BE(-1, frame.length - 4);
    return frame;
  }
}

/** An app whose undo always overwrites. */
class OverwritingSite extends Site {
  override run(...[action, ...rest]: Parameters<Site['run']>): ReturnType<Site['run']> {
    return super.run(action.verb === 'undo' ? { ...action, overwrites: true } : action, ...rest);
  }
}

const folder = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(folder));

test.each([
  ['saves after it writes', LateSavingSite, /the change has no entry/],
  ['writes without a version', UnversionedSite, /cannot bring back|has lost|without restoring/],
  ['undoes over later changes', OverwritingSite, /the undo has lost/],
])('the model detects an app that %s', async (_fault, FaultySite, rule) => {
  let failure = '';
  for (let seed = 1; seed <= MAX_SEEDS && !rule.test(failure); seed++)
    failure = (await runMixedHistory(new FaultySite(folder), seed))?.split('\n')[0] ?? '';
  expect(failure).toMatch(rule);
});
