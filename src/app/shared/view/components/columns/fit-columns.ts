/**
 * Decides which columns a table shows, and how wide they are. When room runs out, decoration goes first and then the
 * spare columns. After that, names and texts shrink to their minimum, and finally the table scrolls.
 */

import type { ColumnKind } from './column.ts';

/** The widths that a column's heading and widest cell need, including their padding. */
export interface ColumnMeasurement {
  readonly headingPx: number;
  readonly contentPx: number;
  /** The width of the content without the decoration in its cells. */
  readonly plainPx: number;
}

export interface ColumnDemand extends ColumnMeasurement {
  readonly kind: ColumnKind;
  readonly spare: boolean;
  readonly importance: number;
  /** Whether the column stays in place while the table scrolls. */
  readonly isPinned: boolean;
  /** The width that the user has set. */
  readonly chosenPx?: number | undefined;
  /** The share of `chosenPx` that is guaranteed. It is below 1 if the table has become narrower since. */
  readonly chosenScale?: number | undefined;
  /** Whether the user has shown or hidden the column. */
  readonly isChosen?: boolean | undefined;
}

export interface ColumnFit {
  /** The width of each column, or null if it is hidden. */
  readonly widths: readonly (number | null)[];
  readonly showsDecoration: boolean;
  readonly scrolls: boolean;
}

const MIN_NAME_PX = 140;
const MIN_TEXT_PX = 96;
/** A spare column is hidden before a text gets less than this. */
const PREFERRED_TEXT_PX = 200;
/** A spare column is hidden before a name gets less than this, or than `NAME_SHARE` of a narrow table. */
const PREFERRED_NAME_PX = 340;
const NAME_SHARE = 0.6;
/** A pinned column that filled the table would cover the columns that scroll behind it. */
const MAX_PINNED_SHARE = 0.8;
/** A longer heading is data, such as a key of a JSON value, and may be cut. */
const MAX_HEADING_PX = 280;
/** A table with room to spare adds up to this much to each column that is never cut. */
const SPACING_PX = 16;

/** The widths that a column takes as the table gets more room. */
interface Track {
  readonly demand: ColumnDemand;
  /** Whether the column takes a share of the room that is left over. */
  readonly grows: boolean;
  readonly minPx: number;
  readonly preferredPx: number;
  readonly fullPx: number;
  widthPx: number;
}

const sum = (tracks: readonly Track[], getPx: (track: Track) => number): number =>
  tracks.reduce((total, track) => total + getPx(track), 0);

const canCutColumn = (kind: ColumnKind): boolean => kind === 'name' || kind === 'text';

function toTrack(demand: ColumnDemand, roomPx: number, showsDecoration: boolean): Track {
  const { kind, chosenPx, chosenScale = 1, isPinned } = demand;
  const headingPx = Math.min(demand.headingPx, MAX_HEADING_PX);
  const fullPx = Math.max(headingPx, showsDecoration ? demand.contentPx : demand.plainPx);
  const limit = (px: number): number => Math.max(headingPx, Math.min(fullPx, px));
  const fix = (px: number): Track => ({ demand, grows: false, minPx: px, preferredPx: px, fullPx: px, widthPx: px });

  const reducedPx = Math.round((chosenPx ?? 0) * chosenScale);
  if (!canCutColumn(kind)) return fix(Math.max(fullPx, reducedPx));

  const usualPx = limit(kind === 'name' ? Math.min(PREFERRED_NAME_PX, roomPx * NAME_SHARE) : PREFERRED_TEXT_PX);
  if (chosenPx === undefined) {
    const minPx = limit(kind === 'name' ? MIN_NAME_PX : MIN_TEXT_PX);
    return { demand, grows: true, minPx, preferredPx: Math.max(minPx, usualPx), fullPx, widthPx: minPx };
  }

  // A column that a narrower table has reduced gets back what its content needs, up to the width that was set.
  const minPx = Math.max(headingPx, Math.min(reducedPx, isPinned ? roomPx * MAX_PINNED_SHARE : Infinity));
  const restore = (px: number): number => (chosenScale < 1 ? Math.max(minPx, Math.min(chosenPx, px)) : minPx);
  return { ...fix(minPx), preferredPx: restore(usualPx), fullPx: restore(fullPx) };
}

/** Removes spare columns, the least important first, until the others have their preferred widths. */
function dropSpareTracks(tracks: readonly Track[], roomPx: number): readonly Track[] {
  const spare = tracks
    .filter(({ demand }) => demand.spare && demand.isChosen !== true)
    .toReversed()
    .toSorted((one, other) => one.demand.importance - other.demand.importance);
  const kept = new Set(tracks);
  let neededPx = sum(tracks, ({ preferredPx }) => preferredPx);
  for (const track of spare) {
    if (neededPx <= roomPx) break;
    kept.delete(track);
    neededPx -= track.preferredPx;
  }
  return [...kept];
}

/** Widens the narrowest tracks first, each up to its limit, and returns the room that is left. */
function widen(tracks: readonly Track[], roomPx: number, getLimitPx: (track: Track) => number): number {
  const getWidthAt = (track: Track, levelPx: number): number =>
    Math.max(track.widthPx, Math.min(levelPx, getLimitPx(track)));
  const budgetPx = roomPx + sum(tracks, ({ widthPx }) => widthPx);

  let levelPx = 0;
  for (let stepPx = 2 ** 14; stepPx >= 1; stepPx /= 2) {
    const nextPx = levelPx + stepPx;
    if (sum(tracks, (track) => getWidthAt(track, nextPx)) <= budgetPx) levelPx = nextPx;
  }

  for (const track of tracks) track.widthPx = getWidthAt(track, levelPx);
  return budgetPx - sum(tracks, ({ widthPx }) => widthPx);
}

function shareRoom(tracks: readonly Track[], roomPx: number): void {
  const growing = tracks.filter(({ grows }) => grows);
  const texts = tracks.filter(({ demand }) => canCutColumn(demand.kind));
  const names = texts.filter(({ demand }) => demand.kind === 'name');
  const spaced = tracks.filter(({ demand }) => demand.kind === 'whole' && demand.chosenPx === undefined);

  let restPx = roomPx - sum(tracks, ({ widthPx }) => widthPx);
  restPx = widen(names, restPx, ({ preferredPx }) => preferredPx);
  restPx = widen(texts, restPx, ({ preferredPx }) => preferredPx);
  restPx = widen(names, restPx, ({ fullPx }) => fullPx);
  restPx = widen(texts, restPx, ({ fullPx }) => fullPx);
  restPx = widen(spaced, restPx, ({ fullPx }) => fullPx + SPACING_PX);
  widen(growing.length > 0 ? growing : spaced, restPx, () => Infinity);
}

/** The narrowest widths are of use only if they leave nothing but the texts at the end out of view. */
function sizeScrollingTracks(tracks: readonly Track[], roomPx: number): void {
  const leading = tracks.slice(0, tracks.findLastIndex(({ demand }) => demand.kind !== 'text') + 1);
  const inView = sum(leading, ({ minPx }) => minPx) <= roomPx ? leading : [];
  for (const track of tracks) if (!inView.includes(track)) track.widthPx = track.preferredPx;
  widen(inView, Math.max(0, roomPx - sum(inView, ({ minPx }) => minPx)), ({ preferredPx }) => preferredPx);
}

export function fitColumns(demands: readonly ColumnDemand[], roomPx: number): ColumnFit {
  const wanted = demands.filter(({ isChosen }) => isChosen !== false);
  const decorated = wanted.map((demand) => toTrack(demand, roomPx, true));
  const showsDecoration =
    sum(decorated, ({ demand, fullPx, preferredPx }) => (demand.kind === 'name' ? fullPx : preferredPx)) <= roomPx;

  const plain = wanted
    .filter(({ kind, isChosen }) => kind !== 'decoration' || isChosen === true)
    .map((demand) => toTrack(demand, roomPx, false));
  const tracks = showsDecoration ? decorated : dropSpareTracks(plain, roomPx);

  const scrolls = sum(tracks, ({ minPx }) => minPx) > roomPx;
  if (scrolls) sizeScrollingTracks(tracks, roomPx);
  else shareRoom(tracks, roomPx);

  const widths = new Map(tracks.map(({ demand, widthPx }) => [demand, widthPx]));
  return { widths: demands.map((demand) => widths.get(demand) ?? null), showsDecoration, scrolls };
}
