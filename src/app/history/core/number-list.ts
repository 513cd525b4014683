/**
 * A growing list of numbers outside the JavaScript heap. V8 lets that heap grow to four times its live size, so an
 * ordinary array with an element for each of a million znodes costs several times its own memory.
 */

type NumberArray = Int32Array | Float64Array;

const INITIAL_CAPACITY = 16;

export class NumberList {
  readonly #ArrayType: new (length: number) => NumberArray;
  #buffer: NumberArray;
  #length = 0;

  constructor(ArrayType: new (length: number) => NumberArray) {
    this.#ArrayType = ArrayType;
    this.#buffer = new ArrayType(INITIAL_CAPACITY);
  }

  /** A view of the numbers so far. */
  get values(): NumberArray {
    return this.#buffer.subarray(0, this.#length);
  }

  push(value: number): void {
    if (this.#length === this.#buffer.length) {
      const grown = new this.#ArrayType(2 * this.#length);
      grown.set(this.#buffer);
      this.#buffer = grown;
    }
    this.#buffer[this.#length++] = value;
  }
}
