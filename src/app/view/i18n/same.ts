/** Types that hold the languages together. */

/** The same keys all the way down, with texts for texts. */
export type Same<T> = { readonly [K in keyof T]: T[K] extends string ? string : Same<T[K]> };

/** Technical causes: by the English clause, with `{name}` for what differs. */
export type Causes = Readonly<Record<string, string>>;

/** Every key that leads to a text, joined with dots. */
export type KeysOf<T> = {
  [K in keyof T & string]: T[K] extends string ? K : `${K}.${KeysOf<T[K]>}`;
}[keyof T & string];
