/** Autocompletion for the path bar. */

import type { Component } from 'vue';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { joinPath, describeInvalidPath } from '#core/model/znode-path.ts';
import { createNameFilter } from '#app/shared/view/names/name-filter.ts';

/** The znode whose children are suggested, and the typed start of the child's name. */
export interface PathCompletionQuery {
  readonly parent: string;
  readonly prefix: string;
}

/** Splits typed text into a parent path and a name prefix. Returns null if the text cannot be completed. */
export function parsePathCompletionQuery(input: string): PathCompletionQuery | null {
  if (!input.startsWith('/') || input.startsWith('//')) return null;
  const path = unescapeDisplayText(input);
  const slash = path.lastIndexOf('/');
  const parent = slash === 0 ? '/' : path.slice(0, slash);
  return describeInvalidPath(parent) === null ? { parent, prefix: path.slice(slash + 1) } : null;
}

/**
 * Returns the suggested paths. Names that start with the prefix come first, followed by names that contain it. Each
 * group keeps the given order.
 *
 * @param names The sorted names of the parent's children.
 */
export function getPathCompletions(names: Iterable<string>, query: PathCompletionQuery, max: number): string[] {
  const prefix = query.prefix.toLowerCase();
  const matches = createNameFilter(prefix);
  const prefixMatches: string[] = [];
  const otherMatches: string[] = [];
  for (const name of names) {
    if (prefixMatches.length >= max) break;
    if (name.toLowerCase().startsWith(prefix)) prefixMatches.push(name);
    else if (otherMatches.length < max && matches(name)) otherMatches.push(name);
  }
  return [...prefixMatches, ...otherMatches].slice(0, max).map((name) => joinPath(query.parent, name));
}

/**
 * Normalizes a typed or pasted path. Trims whitespace, removes repeated and trailing slashes, adds a missing leading
 * slash, and decodes the escapes that the UI uses for invisible characters.
 */
export function normalizeTypedPath(input: string): string {
  const path = input.trim().replace(/\/{2,}/g, '/');
  const rooted = path.startsWith('/') ? path : `/${path}`;
  return unescapeDisplayText(rooted.length > 1 && rooted.endsWith('/') ? rooted.slice(0, -1) : rooted);
}

export interface PathFieldAction {
  readonly id: string;
  readonly label: string;
  readonly icon: Component;
  /** A shortcut or a short remark, shown at the right. */
  readonly detail?: string | undefined;
  /** Whether the field keeps its focus and text while the action runs. */
  readonly staysOpen?: boolean;
  /** Explains why the action cannot run now. It is undefined for an available action. */
  readonly unavailableReason?: string | undefined;
  readonly run: () => void;
}

/** A znode path, or an action. */
export type PathFieldChoice = string | PathFieldAction;

/** What the field offers for text that is not a path. */
export interface PathFieldOffer {
  readonly choices: readonly PathFieldChoice[];
  /** Whether Enter takes the first choice. It must never take a guess, or an action that changes something. */
  readonly preselects: boolean;
  /** Whether a reply is due that may change the first choice. Enter waits for it. */
  readonly isPending?: boolean;
  readonly note?: string;
}
