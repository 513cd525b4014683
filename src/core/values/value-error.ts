/** Why a value cannot be read or written in some form. */

export type ValueFault = 'malformed' | 'tooLarge' | 'tooDeep' | 'dictionary' | 'character' | 'notText' | 'unknownLayer';

const SENTENCES: Readonly<Record<ValueFault, (form: string, detail: string) => string>> = {
  malformed: (form) => `The value is no ${form}, or it is damaged or cut short.`,
  tooLarge: (form, detail) => `Taking off ${form} gives more than ${detail} bytes, which is the limit.`,
  tooDeep: (form, detail) => `${form} lies below ${detail} other layers, which is the limit.`,
  dictionary: (form) => `The value is ${form} that needs the dictionary of the program that wrote it.`,
  character: (form, detail) => `${form} has no character "${detail}". Remove it, or use another encoding.`,
  notText: (form) => `Only UTF-8 text can be written as ${form}. An encoding is the last of the layers.`,
  unknownLayer: (form, detail) => `There is no layer "${form}". There are: ${detail}.`,
};

/** The only error that this layer throws. */
export class ValueError extends Error {
  override readonly name = 'ValueError';
  readonly fault: ValueFault;
  /** The limit, or the character. */
  readonly detail: string;
  /** The label of the layer, once that is known. */
  readonly form: string;

  constructor(fault: ValueFault, detail = '', form = '') {
    super(SENTENCES[fault](form, detail));
    this.fault = fault;
    this.detail = detail;
    this.form = form;
  }
}

/** One for all: recognising is trying and failing, and a stack trace for each try would cost more than the try. */
const MALFORMED = new ValueError('malformed');

/** @throws ValueError unless what a format demands holds */
export function wellFormed(holds: boolean): asserts holds {
  if (!holds) throw MALFORMED;
}

/** The result, or the ValueError in its place. Other errors are bugs, and pass. */
export function attempt<T>(work: () => T): T | ValueError {
  try {
    return work();
  } catch (thrown) {
    if (thrown instanceof ValueError) return thrown;
    throw thrown;
  }
}

/** The result, or null in place of a ValueError. */
export function orNull<T>(work: () => T): T | null {
  const result = attempt(work);
  return result instanceof ValueError ? null : result;
}
