/** Defines the error for a value that cannot be decoded or encoded. */

export type ValueErrorKind =
  'malformed' | 'tooLarge' | 'tooDeep' | 'dictionary' | 'character' | 'notText' | 'unknownLayer';

const MESSAGES: Readonly<Record<ValueErrorKind, (form: string, detail: string) => string>> = {
  malformed: (form) => `The value is no ${form}, or it is damaged or cut short.`,
  tooLarge: (form, detail) => `Taking off ${form} gives more than ${detail} bytes, which is the limit.`,
  tooDeep: (form, detail) => `${form} lies below ${detail} other layers, which is the limit.`,
  dictionary: (form) => `The value is ${form} that needs the dictionary of the program that wrote it.`,
  character: (form, detail) => `${form} has no character "${detail}". Remove it, or use another encoding.`,
  notText: (form) => `Only UTF-8 text can be written as ${form}. An encoding is the last of the layers.`,
  unknownLayer: (form, detail) => `There is no layer "${form}". There are: ${detail}.`,
};

/** The only error that value codecs and readers throw. */
export class ValueError extends Error {
  override readonly name = 'ValueError';
  readonly fault: ValueErrorKind;
  /** The exceeded limit or the unsupported character, depending on `fault`. */
  readonly detail: string;
  /** The label of the encoding layer, such as gzip, that failed. It is empty while that layer is not known yet. */
  readonly form: string;

  constructor(fault: ValueErrorKind, detail = '', form = '') {
    super(MESSAGES[fault](form, detail));
    this.fault = fault;
    this.detail = detail;
    this.form = form;
  }
}

/**
 * The error for malformed input. It is created only once, because format detection fails many times per value, and
 * capturing a stack trace each time would be slow.
 */
const MALFORMED = new ValueError('malformed');

/** @throws ValueError if the condition is false, which means that the input is malformed. */
export function assertWellFormed(condition: boolean): asserts condition {
  if (!condition) throw MALFORMED;
}

/** Returns the function's result, or the ValueError that it threw. Other errors are bugs and are rethrown. */
export function catchValueError<T>(work: () => T): T | ValueError {
  try {
    return work();
  } catch (thrown) {
    if (thrown instanceof ValueError) return thrown;
    throw thrown;
  }
}

/** Returns the function's result, or null if it threw a ValueError. */
export function returnNullOnValueError<T>(work: () => T): T | null {
  const result = catchValueError(work);
  return result instanceof ValueError ? null : result;
}
