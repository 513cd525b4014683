/**
 * Computes the pixel positions of timeline marks. The time axis preserves order but is not to scale, because a 1 ms
 * write and a 10 s timeout must both be readable. Later events are always further right, and the labels in a lane never
 * overlap.
 */

import { sortLabEventsByTime } from './event-retention.ts';
import { OTHER_CLIENTS_LANE, type TimelineMark } from './marks.ts';

const STEP_PX = 10;
const MARGIN_PX = 16;
const GAP_WIDTH = 64;
const TICK_WIDTH = 150;
/** An idle period of at least this length is drawn as a break in the axis. */
const MIN_GAP_MS = 400;

export interface PositionedTimelineMark {
  readonly mark: TimelineMark;
  readonly x: number;
  /** The x position at which a packet arrives, or null if the mark has no arrival. */
  readonly endX: number | null;
  readonly label: string;
  readonly labelLane: string;
}

export interface TimelineLayout {
  readonly placed: readonly PositionedTimelineMark[];
  readonly gaps: readonly { readonly x: number; readonly ms: number }[];
  readonly ticks: readonly { readonly x: number; readonly at: number }[];
  readonly width: number;
}

export const isServerLane = (lane: string): boolean => /^\d+$/.test(lane);

/** Estimates the width of a label in pixels at a font size of 11 px. The estimate errs on the wide side. */
export const estimateLabelWidth = (text: string): number =>
  [...text].reduce((sum, char) => sum + (char > '\u2e7f' ? 11.5 : /[A-Z]/.test(char) ? 7.6 : 6), 0);

/** Returns the timeline's lanes in display order: first the servers by id, and then the clients. */
export function sortTimelineLanes(marks: readonly TimelineMark[], servers: readonly number[]): string[] {
  const all = [...new Set([...servers.map(String), ...marks.flatMap(({ lane, to = '' }) => [lane, to])])].filter(
    (lane) => lane !== '',
  );
  const numbered = all.filter(isServerLane).sort((a, b) => Number(a) - Number(b));
  const named = all.filter((lane) => !isServerLane(lane) && lane !== OTHER_CLIENTS_LANE).sort();
  return [...numbered, ...named, ...all.filter((lane) => lane === OTHER_CLIENTS_LANE)];
}

/** Computes the position of each mark. The marks must be sorted by time. */
export function layOutTimeline(
  marks: readonly TimelineMark[],
  labelOf: (mark: TimelineMark) => string,
): TimelineLayout {
  const labelled = marks.map((mark) => ({
    mark,
    label: labelOf(mark),
    labelLane: mark.event.kind === 'reply' ? (mark.to ?? '') : mark.lane,
  }));
  const byEvent = new Map(labelled.map((each) => [each.mark.event, each]));
  const xOf = new Map<number, number>();
  const freeFrom = new Map<string, number>();
  const gaps: TimelineLayout['gaps'][number][] = [];
  const ticks: TimelineLayout['ticks'][number][] = [];
  let x = MARGIN_PX;
  let lastAt = Infinity;
  for (const event of sortLabEventsByTime(
    marks.flatMap(({ event, arrival }) => (arrival === undefined ? [event] : [event, arrival])),
  )) {
    x += STEP_PX;
    if (event.at - lastAt >= MIN_GAP_MS) {
      x = Math.max(x, ...freeFrom.values()) + GAP_WIDTH;
      gaps.push({ x: x - GAP_WIDTH / 2, ms: event.at - lastAt });
    }
    const { label = '', labelLane = '' } = byEvent.get(event) ?? {};
    if (label !== '') {
      x = Math.max(x, freeFrom.get(labelLane) ?? 0);
      freeFrom.set(labelLane, x + estimateLabelWidth(label) + STEP_PX);
    }
    if (x - (ticks.at(-1)?.x ?? -Infinity) >= TICK_WIDTH) ticks.push({ x, at: event.at });
    xOf.set(event.seq, x);
    // The leader sends packets right after this event. Move x past the event's label, so that the packets' arrows do
    // not cross the label.
    if (event.kind === 'proposed' || event.kind === 'quorum') x += Math.max(0, estimateLabelWidth(label) - STEP_PX);
    lastAt = event.at;
  }
  const placed = labelled.map((each) => ({
    ...each,
    x: xOf.get(each.mark.event.seq) ?? 0,
    endX: xOf.get(each.mark.arrival?.seq ?? -1) ?? null,
  }));
  return { placed, gaps, ticks, width: Math.max(x + GAP_WIDTH, ...freeFrom.values()) + MARGIN_PX };
}
