/** The words of a command, read by its line of usage: that line is the only place where its flags and words are named. */

import type { CommandWord } from '../../../core/model/command-words.ts';
import { dropPrefix } from '../../../core/model/windows-words.ts';
import { misuse } from './console-error.ts';

export interface Usage {
  /** `[-s]` a flag, `[-t ttl]` one with a value, `path` a word, `[data]` one that may be left out, `path...` all that follow. */
  readonly usage: string;
  /** Words behind those, as zk_shell and zkCli 3.4 take them: by their place, or as `name=value`. */
  readonly older?: string;
}

export interface Slot {
  readonly name: string;
  readonly required: boolean;
  readonly many: boolean;
}

export interface Syntax {
  /** Whether each takes a value. */
  readonly flags: ReadonlyMap<string, boolean>;
  readonly slots: readonly Slot[];
}

/** Every command takes them. */
const COMMON_FLAGS = '[--json] [--yes] [-y] [--dry-run]';
/** People's own text stands here: `version=3` is a value, and no label. */
const FREE_TEXT = new Set(['data', 'value', 'content']);
const TRUTHS = new Map([
  ['true', true],
  ['watch', true],
  ['1', true],
  ['false', false],
  ['0', false],
]);

export function syntaxOf({ usage, older = '' }: Usage): Syntax {
  const flags = new Map<string, boolean>();
  const slots: Slot[] = [];
  for (const [part] of `${usage} ${older.replace(/\S+/g, '[$&]')} ${COMMON_FLAGS}`.matchAll(/\[[^\]]+\]|\S+/g)) {
    const [name = '', value] = part.replace(/[[\].]/g, '').split(' ');
    if (name.startsWith('-')) flags.set(name, value !== undefined);
    else slots.push({ name, required: !part.startsWith('['), many: part.includes('...') });
  }
  return { flags, slots };
}

export class Arguments {
  readonly #given = new Map<string, CommandWord[]>();
  readonly #slots: Slot[];

  /** @throws ConsoleError for a flag or a word that the syntax does not have */
  constructor({ flags, slots }: Syntax, words: readonly CommandWord[]) {
    this.#slots = [...slots];
    let flagsEnded = false;
    for (let at = 0; at < words.length; at++) {
      const word = words[at] as CommandWord;
      if (flagsEnded) this.#place({ ...word, plain: false });
      else if (!word.plain || (!/^-[a-zA-Z?-]/.test(word.text) && !flags.has(word.text))) this.#place(word);
      else if (word.text === '--') flagsEnded = true;
      else at += this.#flag(flags, word, words[at + 1]);
    }
  }

  /** What one more word would be. */
  get nextSlot(): Slot | undefined {
    return this.#slots[0];
  }

  /** The first word that is needed and not there. */
  get missing(): string | undefined {
    return this.#slots.find(({ name, required }) => required && !this.has(name))?.name;
  }

  has(...names: readonly string[]): boolean {
    return this.word(...names) !== undefined;
  }

  words(name: string): readonly CommandWord[] {
    return this.#given.get(name) ?? [];
  }

  texts(name: string): string[] {
    return this.words(name).map(({ text }) => text);
  }

  /** The first of these that was given. */
  word(...names: readonly string[]): CommandWord | undefined {
    return names.flatMap((name) => this.words(name).slice(-1))[0];
  }

  /** Empty where none was given. */
  text(...names: readonly string[]): string {
    return this.word(...names)?.text ?? '';
  }

  /** Whether one of these flags is there, or one of these words says true. */
  on(...names: readonly string[]): boolean {
    return names
      .filter((name) => this.has(name))
      .some((name) => {
        const truth = name.startsWith('-') || TRUTHS.get(this.text(name).toLowerCase());
        if (truth === undefined) throw misuse('notBoolean', { name, word: this.text(name) });
        return truth;
      });
  }

  integer(least: number, ...names: readonly string[]): number | undefined {
    const name = names.find((each) => this.has(each));
    if (name === undefined) return undefined;
    const word = this.text(name);
    if (!/^-?\d{1,15}$/.test(word) || Number(word) < least) throw misuse('notInteger', { name, word, least });
    return Number(word);
  }

  #add(name: string, word: CommandWord): void {
    const words = this.#given.get(name) ?? [];
    words.push(word);
    this.#given.set(name, words);
  }

  #place(word: CommandWord): void {
    const next = this.nextSlot;
    if (word.plain && /^(?:\|\|?|>>?|<|&&)$/.test(word.text) && next?.name !== 'filter')
      throw misuse('noPipes', { word: word.text });
    if (next === undefined) throw misuse('extraWord', { word: word.text });
    const mayBeLabelled = word.plain && !next.required && !next.many && !FREE_TEXT.has(next.name);
    const labelled = mayBeLabelled ? this.#slots.find(({ name }) => word.text.startsWith(`${name}=`)) : undefined;
    const slot = labelled ?? next;
    this.#add(slot.name, labelled === undefined ? word : dropPrefix(word, slot.name.length + 1));
    if (!slot.many) this.#slots.splice(this.#slots.indexOf(slot), 1);
  }

  /** @returns how many of the following words it took */
  #flag(flags: Syntax['flags'], word: CommandWord, following: CommandWord | undefined): number {
    const [, flag = '', value] = /^([^=]+)(?:=([^]*))?$/.exec(word.text) ?? [];
    if (flags.get(flag) === true) {
      const given = value === undefined ? following : dropPrefix(word, flag.length + 1);
      if (given === undefined) throw misuse('flagNeedsValue', { flag });
      this.#add(flag, given);
      return value === undefined ? 1 : 0;
    }
    const together = flags.has(word.text) ? [word.text] : [...word.text.slice(1)].map((letter) => `-${letter}`);
    if (together.some((each) => flags.get(each) !== false)) throw misuse('unknownFlag', { flag });
    for (const each of together) this.#add(each, word);
    return 0;
  }
}
