/**
 * One key of the configuration: how it is read, and what the page about it says (docs/server-configuration.md). Both
 * come from here, so that they cannot differ.
 */

/** What a key may hold. A hexWhole may also be hexadecimal, as Java reads its properties; yesNo is as old as skipACL. */
export type KeyKind = 'text' | 'whole' | 'hexWhole' | 'port' | 'decimal' | 'flag' | 'yesNo';

/** What becomes of it here; `ensemble`: a server alone heeds it not. */
export type Standing = 'honoured' | 'ensemble' | 'no effect' | 'refused';

export interface KeyRow {
  readonly key: string;
  readonly kind: KeyKind;
  /** What it holds without being set, as one would write it; null: nothing. A refused key may have this value and no other. */
  readonly standard: string | null;
  readonly here: Standing;
  /** In Markdown, for the page. */
  readonly does: string;
  /** The least that a number may be. */
  readonly min?: number;
  /**
   * As a property it has `zookeeper.` before it unless this says otherwise. With `both` names the short one counts; `in
   * file`: zoo.cfg has a place for it, and it is no property.
   */
  readonly named?: 'alone' | 'both' | 'in file';
  /** Without effect, but not without a word in the log where it is set: whoever did may count on it. */
  readonly told?: true;
  /** It is refused only where the part is on that it belongs to, by that part's reader. */
  readonly byPart?: true;
}

type Options = Pick<KeyRow, 'min' | 'named'> & { readonly of?: 'ensemble' };
type MakeRow = (key: string, standard: string | null, does: string, options?: Options) => KeyRow;

const heeded =
  (kind: KeyKind): MakeRow =>
  (key, standard, does, { of, ...options } = {}) => ({ key, kind, standard, here: of ?? 'honoured', does, ...options });
const passedOver =
  (here: Standing): MakeRow =>
  (key, standard, does) => ({ key, kind: 'text', standard, here, does });

export const text = heeded('text');
export const whole = heeded('whole');
export const hexWhole = heeded('hexWhole');
export const port = heeded('port');
export const decimal = heeded('decimal');
export const flag = heeded('flag');
export const yesNo = heeded('yesNo');
/** It tunes or watches a part that is built in another way here. What it says is not even read. */
export const withoutEffect = passedOver('no effect');
/** It belongs to something that is not here and that a server can do without. */
export const leftOut: MakeRow = (key, standard, does) => ({ ...withoutEffect(key, standard, does), told: true });
export const refused = passedOver('refused');
export const refusedByPart: MakeRow = (key, standard, does, { named } = {}) => ({
  ...refused(key, standard, does),
  byPart: true,
  ...(named === undefined ? {} : { named }),
});
