/** Reads the shapes of consecutive lines quickly, by assuming that a line has the same kind of prefix as the last. */

import { createLineShape, readLineShape, readPlainShape, type BodyShape } from './line-shape.ts';

export class ShapeReader {
  readonly #shape = createLineShape();
  /** The length of the latest prefix, or 0. */
  #prefixLength = 0;
  /** The part of that prefix that must be repeated: the origin with its delimiters, or else the first character. */
  #marker = '';
  #markerOffset = 0;

  /** The result is valid until the next call. */
  read(text: string, start: number, end: number): BodyShape {
    const shape = this.#shape;
    const bodyStart = start + this.#prefixLength;
    const isRepeated =
      this.#prefixLength > 0 && bodyStart < end && text.startsWith(this.#marker, start + this.#markerOffset);
    if (isRepeated && readPlainShape(text, bodyStart, shape)) return shape;

    readLineShape(text, start, shape);
    const prefix = shape.prefix?.[0] ?? '';
    this.#prefixLength = prefix.length;
    if (prefix === '') return shape;

    const originStart = prefix.indexOf(shape.origin ?? '');
    this.#markerOffset = Math.max(0, originStart - 1);
    this.#marker = prefix.slice(this.#markerOffset, originStart + (shape.origin?.length ?? 0) + 1);
    return shape;
  }
}
