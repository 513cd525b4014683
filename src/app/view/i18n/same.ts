/** Types that keep the translations consistent with the English messages. */

/** A translation of the messages `T`. It has the same nested keys, with any string for each message. */
export type Same<T> = { readonly [K in keyof T]: T[K] extends string ? string : Same<T[K]> };

/** Translations of low-level error messages, keyed by the English text. `{name}` marks a variable part. */
export type Causes = Readonly<Record<string, string>>;

/** The dotted key of every message in `T`. */
export type KeysOf<T> = {
  [K in keyof T & string]: T[K] extends string ? K : `${K}.${KeysOf<T[K]>}`;
}[keyof T & string];
