/**
 * Tab completion for command names, flags and znode names. A znode with very many children is never listed for
 * completion.
 */

import { isWideParent } from '#core/model/read-cost.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ConsoleCompletions } from '../contract.ts';
import type { CommandToken } from '#core/model/command-tokenizer.ts';
import { ZooError } from '#core/model/errors.ts';
import { unescapeDisplayText, escapeForDisplay } from '#core/model/display-escape.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import { CommandArguments } from './arguments.ts';
import { parseCommandUsage } from './usage.ts';
import { CONSOLE_COMMAND_NAMES, getConsoleCommand } from './commands/registry.ts';
import { completeArgumentWithQuoting } from './completion-quoting.ts';
import { ConsoleError } from './console-error.ts';
import { resolveConsolePath } from './paths.ts';
import { tokenizeCommandsWithQuotingMode } from './quoting.ts';
import type { ConsoleShellState } from './shell-state.ts';

const MAX_COMPLETIONS = 200;
const LISTING_CACHE_TTL_MS = 5_000;
const REPLY_TIMEOUT_MS = 2_000;
const PATH_PARAMETERS = new Set(['path', 'src', 'dst', 'filter', 'subject']);

export class ConsoleCompleter {
  readonly #state: ConsoleShellState;
  #listing: { readonly path: string; readonly atMs: number; readonly names: readonly string[] } | null = null;

  constructor(state: ConsoleShellState) {
    this.#state = state;
  }

  /** Discards the cached child list, because the tree may have changed. */
  clearCache(): void {
    this.#listing = null;
  }

  /**
   * Returns the completions for the end of `text`. The list is empty if the line is invalid or the server does not
   * reply in time.
   */
  async complete(text: string, signal: CancelSignal): Promise<ConsoleCompletions> {
    const { quoting } = this.#state;
    const { commands, open } = tokenizeCommandsWithQuotingMode(text, quoting);
    const before = [...(commands.at(-1) ?? [])];
    const word = before.at(-1)?.end === text.length ? before.pop() : undefined;
    const start = word?.start ?? text.length;
    const typed = word?.text ?? '';
    try {
      const matching = await withTimeout(
        this.#state.host.clock,
        REPLY_TIMEOUT_MS,
        signal,
        (timeoutSignal) => this.#findCandidates(before, typed, timeoutSignal),
        [],
      );
      // If there are too many completions, truncate the list but keep its last entry. The list is sorted, so its common
      // prefix then stays the same.
      const offered =
        matching.length > MAX_COMPLETIONS
          ? [...matching.slice(0, MAX_COMPLETIONS - 1), ...matching.slice(-1)]
          : matching;
      const partial = { source: text.slice(start), text: typed, open, quoting };
      return { start, words: offered.flatMap((each) => completeArgumentWithQuoting(partial, each) ?? []) };
    } catch (error) {
      if (error instanceof ConsoleError || error instanceof ZooError) return { start, words: [] };
      throw error;
    }
  }

  async #findCandidates(
    [first, ...words]: readonly CommandToken[],
    typed: string,
    signal: CancelSignal,
  ): Promise<string[]> {
    const matching = (all: Iterable<string>): string[] => [...all].filter((each) => each.startsWith(typed)).sort();
    if (first === undefined || getConsoleCommand(first.text).name === 'help') return matching(CONSOLE_COMMAND_NAMES);
    const syntax = parseCommandUsage(getConsoleCommand(first.text).command);
    if (typed.startsWith('-')) return matching(syntax.flags.keys());
    if (!PATH_PARAMETERS.has(new CommandArguments(syntax, words).nextSlot?.name ?? '')) return [];
    const folder = typed.slice(0, typed.lastIndexOf('/') + 1);
    const names = await this.#listChildren(this.#resolve(folder), signal);
    const found = matching(names.map((name) => folder + this.#formatName(name, typed.slice(folder.length))));
    if (found.length !== 1 || found[0] !== typed) return found;
    // If the name is already complete and the znode has children, append a slash.
    return (await this.#countChildren(this.#resolve(typed), signal)) > 0 ? [`${typed}/`] : found;
  }

  #resolve(typed: string): string {
    return resolveConsolePath(this.#state.directory, this.#state.quoting === 'zkcli' ? escapeForDisplay(typed) : typed);
  }

  /**
   * Escapes a child name for use as a completion. The prefix that the user has already typed is kept as typed, provided
   * that the completion still parses to the same name.
   */
  #formatName(name: string, typed: string): string {
    if (this.#state.quoting === 'zkcli') return name;
    const displayed = escapeForDisplay(name);
    if (displayed.startsWith(typed) || !name.startsWith(typed)) return displayed;
    const mixed = typed + escapeForDisplay(name.slice(typed.length));
    return unescapeDisplayText(mixed) === name ? mixed : displayed;
  }

  async #countChildren(path: string, signal: CancelSignal): Promise<number> {
    const { client } = await this.#state.session(signal);
    return (await client.exists(path, { signal })).stat?.numChildren ?? 0;
  }

  async #listChildren(path: string, signal: CancelSignal): Promise<readonly string[]> {
    const atMs = this.#state.host.clock.monotonicMs();
    if (this.#listing?.path === path && atMs - this.#listing.atMs < LISTING_CACHE_TTL_MS) return this.#listing.names;
    const { client } = await this.#state.session(signal);
    const { stat } = await client.exists(path, { signal });
    const isListed = stat !== null && stat.numChildren > 0 && !isWideParent(stat.numChildren);
    const names = isListed ? (await client.bulk.getChildren(path, { signal, stat })).children : [];
    this.#listing = { path, atMs, names };
    return names;
  }
}
