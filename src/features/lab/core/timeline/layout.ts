/**
 * Where marks are drawn, in px. The axis keeps the order of time and not its measure: a write takes a millisecond and a
 * timeout ten seconds, and both have to be read. Must hold: later is further right; labels of a lane do not overlap.
 */

import { inOrder } from './kept-events.ts';
import { OTHER_CLIENTS, type Mark } from './marks.ts';

const STEP = 10;
const MARGIN = 16;
const GAP_WIDTH = 64;
const TICK_WIDTH = 150;
/** Silence from which on the axis is broken. */
const GAP_MS = 400;

export interface Placed {
  readonly mark: Mark;
  readonly x: number;
  /** Where a packet arrives. */
  readonly endX: number | null;
  readonly label: string;
  readonly labelLane: string;
}

export interface Layout {
  readonly placed: readonly Placed[];
  readonly gaps: readonly { readonly x: number; readonly ms: number }[];
  readonly ticks: readonly { readonly x: number; readonly at: number }[];
  readonly width: number;
}

export const isServerLane = (lane: string): boolean => /^\d+$/.test(lane);

/** At 11 px, on the wide side. */
export const labelWidth = (text: string): number =>
  [...text].reduce((sum, char) => sum + (char > '\u2e7f' ? 11.5 : /[A-Z]/.test(char) ? 7.6 : 6), 0);

/** Servers by their numbers, as their cards stand; then the clients. */
export function laneOrder(marks: readonly Mark[], servers: readonly number[]): string[] {
  const all = [...new Set([...servers.map(String), ...marks.flatMap(({ lane, to = '' }) => [lane, to])])].filter(
    (lane) => lane !== '',
  );
  const numbered = all.filter(isServerLane).sort((a, b) => Number(a) - Number(b));
  const named = all.filter((lane) => !isServerLane(lane) && lane !== OTHER_CLIENTS).sort();
  return [...numbered, ...named, ...all.filter((lane) => lane === OTHER_CLIENTS)];
}

/** Places marks that are in the order of time. */
export function layOut(marks: readonly Mark[], labelOf: (mark: Mark) => string): Layout {
  const labelled = marks.map((mark) => ({
    mark,
    label: labelOf(mark),
    labelLane: mark.event.kind === 'reply' ? (mark.to ?? '') : mark.lane,
  }));
  const byEvent = new Map(labelled.map((each) => [each.mark.event, each]));
  const xOf = new Map<number, number>();
  const freeFrom = new Map<string, number>();
  const gaps: Layout['gaps'][number][] = [];
  const ticks: Layout['ticks'][number][] = [];
  let x = MARGIN;
  let lastAt = Infinity;
  for (const event of inOrder(
    marks.flatMap(({ event, arrival }) => (arrival === undefined ? [event] : [event, arrival])),
  )) {
    x += STEP;
    if (event.at - lastAt >= GAP_MS) {
      x = Math.max(x, ...freeFrom.values()) + GAP_WIDTH;
      gaps.push({ x: x - GAP_WIDTH / 2, ms: event.at - lastAt });
    }
    const { label = '', labelLane = '' } = byEvent.get(event) ?? {};
    if (label !== '') {
      x = Math.max(x, freeFrom.get(labelLane) ?? 0);
      freeFrom.set(labelLane, x + labelWidth(label) + STEP);
    }
    if (x - (ticks.at(-1)?.x ?? -Infinity) >= TICK_WIDTH) ticks.push({ x, at: event.at });
    xOf.set(event.seq, x);
    // Arrows leave the leader at once, and would cross its label.
    if (event.kind === 'proposed' || event.kind === 'quorum') x += Math.max(0, labelWidth(label) - STEP);
    lastAt = event.at;
  }
  const placed = labelled.map((each) => ({
    ...each,
    x: xOf.get(each.mark.event.seq) ?? 0,
    endX: xOf.get(each.mark.arrival?.seq ?? -1) ?? null,
  }));
  return { placed, gaps, ticks, width: Math.max(x + GAP_WIDTH, ...freeFrom.values()) + MARGIN };
}
