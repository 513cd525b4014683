/** Proposes merged texts where the sides' edits overlap: it applies one side's changed settings to the other's text. */

import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { changeFields } from '#core/values/fields/change-fields.ts';
import { differsBesidesSettings, listChanges, pairSettings } from '#core/values/fields/diff-settings.ts';
import type { Settings } from '#core/values/fields/read-settings.ts';
import { findJsonSyntaxProblem } from '#core/values/json-text.ts';
import type { Sides } from './conflict.ts';

/** Yields nothing if that would drop a side's change of a comment or of the layout. JSON's layout may be dropped. */
export function* proposeBySettings([base, mine, theirs]: Sides<Settings>): Generator<Settings> {
  const directions = [
    { source: mine, target: theirs, dropsLayout: false },
    { source: theirs, target: mine, dropsLayout: false },
  ];
  const hasNoComments = base.syntax === 'json' && [base, mine].every(({ text }) => !findJsonSyntaxProblem(text));
  if (hasNoComments) directions.push({ source: mine, target: theirs, dropsLayout: true });

  for (const { source, target, dropsLayout } of directions) {
    const edited = pairSettings(source, base);
    const differing = pairSettings(source, target);
    if (typeof edited === 'string' || typeof differing === 'string') return;
    if (!dropsLayout && differsBesidesSettings({ source, target: base, pairs: edited })) continue;

    const ids = new Set(edited.map(({ id }) => id));
    const changes = listChanges(differing.filter(({ id }) => ids.has(id)));
    const merged = runSlicedTaskWithoutPausing(changeFields(target, changes));
    if (!('reason' in merged)) yield merged;
  }
}
