/**
 * Tab completion for command names, flags and znode names. A znode with very many children is never listed for
 * completion.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ConsoleOffers } from '../contract.ts';
import type { CommandWord } from '../../../core/model/command-words.ts';
import { ZooError } from '../../../core/model/errors.ts';
import { readVisible, visible } from '../../../core/model/visible-text.ts';
import { withTimeout } from '../../../core/tasks/cancel.ts';
import { Arguments, syntaxOf } from './arguments.ts';
import { COMMAND_NAMES, commandNamed } from './commands/table.ts';
import { spellCompletion } from './completion-spelling.ts';
import { ConsoleError } from './console-error.ts';
import { resolvePath } from './paths.ts';
import { splitByMode } from './quoting.ts';
import type { ShellState } from './shell-state.ts';

export const COMPLETED_CHILDREN_MAX = 20_000;
const OFFERS_MAX = 200;
const LISTING_LIFE_MS = 5_000;
const ANSWER_WITHIN_MS = 2_000;
const PATH_SLOTS = new Set(['path', 'src', 'dst', 'filter', 'subject']);

export class Completer {
  readonly #state: ShellState;
  #listing: { readonly path: string; readonly atMs: number; readonly names: readonly string[] } | null = null;

  constructor(state: ShellState) {
    this.#state = state;
  }

  /** Discards the cached child list, because the tree may have changed. */
  forget(): void {
    this.#listing = null;
  }

  /**
   * Returns the completions for the end of `text`. The list is empty if the line is invalid or the server does not
   * reply in time.
   */
  async offers(text: string, signal: CancelSignal): Promise<ConsoleOffers> {
    const { quoting } = this.#state;
    const { commands, open } = splitByMode(text, quoting);
    const before = [...(commands.at(-1) ?? [])];
    const word = before.at(-1)?.end === text.length ? before.pop() : undefined;
    const start = word?.start ?? text.length;
    const typed = word?.text ?? '';
    try {
      const fitting = await withTimeout(
        this.#state.host.clock,
        ANSWER_WITHIN_MS,
        signal,
        (own) => this.#candidates(before, typed, own),
        [],
      );
      // Keep the last candidate, so that the truncated list has the same common prefix as the full sorted list.
      const offered =
        fitting.length > OFFERS_MAX ? [...fitting.slice(0, OFFERS_MAX - 1), ...fitting.slice(-1)] : fitting;
      const partial = { source: text.slice(start), text: typed, open, quoting };
      return { start, words: offered.flatMap((each) => spellCompletion(partial, each) ?? []) };
    } catch (error) {
      if (error instanceof ConsoleError || error instanceof ZooError) return { start, words: [] };
      throw error;
    }
  }

  async #candidates([first, ...words]: readonly CommandWord[], typed: string, signal: CancelSignal): Promise<string[]> {
    const fitting = (all: Iterable<string>): string[] => [...all].filter((each) => each.startsWith(typed)).sort();
    if (first === undefined || commandNamed(first.text).name === 'help') return fitting(COMMAND_NAMES);
    const syntax = syntaxOf(commandNamed(first.text).command);
    if (typed.startsWith('-')) return fitting(syntax.flags.keys());
    if (!PATH_SLOTS.has(new Arguments(syntax, words).nextSlot?.name ?? '')) return [];
    const folder = typed.slice(0, typed.lastIndexOf('/') + 1);
    const names = await this.#children(this.#resolve(folder), signal);
    const found = fitting(names.map((name) => folder + this.#spellName(name, typed.slice(folder.length))));
    if (found.length !== 1 || found[0] !== typed) return found;
    // If the name is already complete and the znode has children, append a slash.
    return (await this.#count(this.#resolve(typed), signal)) > 0 ? [`${typed}/`] : found;
  }

  #resolve(typed: string): string {
    return resolvePath(this.#state.directory, this.#state.quoting === 'zkcli' ? visible(typed) : typed);
  }

  /**
   * Returns a name in its escaped display form. A prefix that the user typed literally stays unescaped if it still
   * parses to the same name.
   */
  #spellName(name: string, typed: string): string {
    if (this.#state.quoting === 'zkcli') return name;
    const displayed = visible(name);
    if (displayed.startsWith(typed) || !name.startsWith(typed)) return displayed;
    const mixed = typed + visible(name.slice(typed.length));
    return readVisible(mixed) === name ? mixed : displayed;
  }

  async #count(path: string, signal: CancelSignal): Promise<number> {
    const { client } = await this.#state.session(signal);
    return (await client.exists(path, { signal })).stat?.numChildren ?? 0;
  }

  async #children(path: string, signal: CancelSignal): Promise<readonly string[]> {
    const atMs = this.#state.host.clock.monotonicMs();
    if (this.#listing?.path === path && atMs - this.#listing.atMs < LISTING_LIFE_MS) return this.#listing.names;
    const count = await this.#count(path, signal);
    const { client } = await this.#state.session(signal);
    const names =
      count === 0 || count > COMPLETED_CHILDREN_MAX ? [] : (await client.getChildren(path, { signal })).children;
    this.#listing = { path, atMs, names };
    return names;
  }
}
