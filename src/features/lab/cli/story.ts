/** What happened in a run: all of it, and the part that explains a failure. */

import { marksOf } from '../core/timeline/marks.ts';
import { en } from '../core/narration/en.ts';
import { Narrator } from '../core/narration/narrator.ts';
import type { LabEvent } from '../../../core/model/server-events.ts';
import type { LabReport } from './report.ts';

const LAST_LINES = 40;
/** Of a longer story since the last fault, so many lines of its beginning are told before its last ones. */
const FIRST_LINES = 60;
/** A shorter run of like lines is told whole. */
const FOLDED_FROM = 4;
const MENDING: readonly string[] = ['heal', 'resume', 'start', 'add'];

export interface StoryLine {
  readonly ms: number;
  readonly text: string;
  readonly event: LabEvent;
}

/** What the ensemble, the clients and the programs did, without the single commits. */
export function storyOf(events: readonly LabEvent[], sessions: Readonly<Record<string, string>>): StoryLine[] {
  const narrator = new Narrator(en, events, sessions);
  const marks = marksOf(events, sessions);
  const news = marks.filter((mark) => narrator.isNews(mark) && mark.event.kind !== 'quorum');
  return news.map((mark) => ({
    ms: Math.round(mark.event.at - (marks[0]?.event.at ?? 0)),
    text: narrator.sentence(mark),
    event: mark.event,
  }));
}

/**
 * Of lines of one program that differ only in numbers, the first and the last stay, each at its time: so it is still seen
 * when two programs worked at once. A switch or another line of that program ends the run.
 */
function folded(story: readonly StoryLine[]): StoryLine[] {
  const runs: StoryLine[][] = [];
  const open = new Map<string, { readonly shape: string; readonly lines: StoryLine[] }>();
  for (const line of story) {
    const { event } = line;
    if (event.kind === 'action') open.clear();
    if (event.kind !== 'said') continue;
    const shape = event.text.replace(/\b(?:0x)?[\da-f]*\d[\da-f]*\b|\d+/gi, '0');
    const run = open.get(event.client);
    if (run?.shape === shape) run.lines.push(line);
    else {
      const lines = [line];
      runs.push(lines);
      open.set(event.client, { shape, lines });
    }
  }
  const long = runs.filter(({ length }) => length >= FOLDED_FROM);
  const hidden = new Set(long.flatMap((lines) => lines.slice(1, -1)));
  const ends = new Map(long.map((lines) => [lines.at(-1), `  (the last of ${lines.length} like lines)`]));
  return story
    .filter((line) => !hidden.has(line))
    .map((line) => ({ ...line, text: line.text + (ends.get(line) ?? '') }));
}

/** The end of a story, back to its last fault at least, and bounded. @returns the story itself where nothing is left out */
export function lastOf(story: readonly StoryLine[]): LabReport['story'] {
  const lines = folded(story);
  const fault = lines.findLastIndex(({ event }) => event.kind === 'action' && !MENDING.includes(event.verb));
  const told = lines.slice(Math.max(0, Math.min(fault < 0 ? Infinity : fault, lines.length - LAST_LINES)));
  const left = told.slice(FIRST_LINES, -LAST_LINES);
  if (left.length < 2) return told.length === story.length ? story : told;
  return [
    ...told.slice(0, FIRST_LINES),
    { ms: left[0]?.ms ?? 0, text: `… ${left.length} lines are left out …` },
    ...told.slice(-LAST_LINES),
  ];
}
