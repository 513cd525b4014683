/** Tracks the names that a script has declared so far, so that a misused name is reported before the script runs. */

import { nearTo } from './advice.ts';
import { guestOf, ROLE_WORDS, type FormName, type Step } from './forms.ts';
import { isName, type Word } from './match.ts';

/** In these steps, WHO must be a server and not a client or a program. */
const OF_SERVERS: readonly FormName[] = ['name', 'remove', 'client', 'spawn', 'expectRole'];

export class Names {
  readonly #servers: Set<string>;
  /** Maps the name of each client or program to the verb that created it (`client` or `spawn`). */
  readonly #actors: Map<string, string>;
  /**
   * Maps each name that `as` tried to give to a client or program to that client or program. Only servers can be named
   * with `as`.
   */
  readonly #notGiven = new Map<string, string>();

  /** @param knownNames Names from earlier scripts. Each may refer to a server or to a client. */
  constructor(known: readonly string[]) {
    this.#servers = new Set(known);
    this.#actors = new Map(known.map((name) => [name, 'client']));
  }

  /** Returns an error message if the step misuses a name, and null otherwise. */
  amiss({ form, choice, who, others, client }: Step): string | null {
    const actors = [
      client,
      ...(form === 'expectSilence' ? others : []),
      ...[...who, ...others].map((each) => guestOf(each) ?? ''),
    ].filter(isName);
    const unknown = [...who, ...others, ...actors].find(
      (each) => isName(each) && !this.#servers.has(each) && !this.#actors.has(each),
    );
    if (unknown !== undefined) return this.#nobody(unknown);
    const server = actors.find((each) => !this.#actors.has(each));
    if (server !== undefined) return `${server} is no client and no program`;
    if (form === 'expectSilence' && others[0] === client) return `${client} cannot be its own successor`;
    const [first = ''] = who;
    if (!this.#isOnlyActor(first)) return null;
    if (form === 'process' && choice.endsWith('start'))
      return `${first} is no server: begin it anew with ${this.#actors.get(first)}`;
    return OF_SERVERS.includes(form)
      ? `${first} is no server: for the one that it is connected to, write “server of ${first}”`
      : null;
  }

  /** Records the name that a step declares, if any. */
  learn({ form, name, who: [first = ''] }: Step): void {
    if (name === '') return;
    if (form === 'client' || form === 'spawn') this.#actors.set(name, form);
    else if (form !== 'name' && this.#isOnlyActor(first)) this.#notGiven.set(name, first);
    else this.#servers.add(name);
  }

  /**
   * Records the names that an invalid line probably declares. Otherwise every later line that uses them would be
   * reported too.
   */
  guess(words: readonly Word[]): void {
    for (const [at, { text }] of words.entries()) {
      const before = words[at - 1]?.text.toLowerCase() ?? '';
      if (before === 'as') this.#servers.add(text);
      const [verb] = at === 1 ? nearTo(before, ['client', 'spawn']) : [];
      if (verb !== undefined) this.#actors.set(text, verb);
    }
  }

  #isOnlyActor(name: string): boolean {
    return this.#actors.has(name) && !this.#servers.has(name);
  }

  #nobody(name: string): string {
    const actor = this.#notGiven.get(name);
    if (actor !== undefined)
      return `nobody is called ${name}; only a server is named by as: write “name server of ${actor} as ${name}”`;
    const [near] = nearTo(name, [...this.#servers, ...this.#actors.keys(), ...ROLE_WORDS]);
    return near === undefined
      ? `nobody is called ${name}; names are given by client, spawn and as`
      : `nobody is called ${name}; did you mean “${near}”?`;
  }
}
