/**
 * What a walkthrough is made of. Its scripts expect what its texts say, so that a run which goes otherwise fails and
 * teaches nothing wrong. A reader may take any time between two steps.
 */

/** All that walkthroughs write is below it. */
export const WALKTHROUGH_ROOT = '/walkthrough';
/** Their texts count on so many. */
export const WALKTHROUGH_VOTERS = 3;
/** What they call an observer of their own: it is taken away when the walkthrough is left, at whichever step. */
export const WALKTHROUGH_GUEST = 'guest';

export const TERMS = [
  'node',
  'roles',
  'quorum',
  'epoch',
  'zxid',
  'proposal',
  'catchUp',
  'tick',
  'multi',
  'sync',
  'watch',
  'session',
  'ephemeral',
  'sequential',
  'observer',
] as const;
export type Term = (typeof TERMS)[number];

type Translated<T> = Readonly<Record<'en' | 'zh-CN', T>>;

/** `{old}` stands for the number of the server that a script has called so. */
export interface StepTexts {
  readonly action: string;
  readonly question: string;
  readonly answers: readonly string[];
  readonly why: string;
}

export interface WalkthroughStep extends Translated<StepTexts> {
  readonly script: readonly string[];
  /** Which of the answers, from 0. */
  readonly right: number;
  /** The kind of events that answers the question, where what its clients say does not. */
  readonly decidedBy?: 'watch';
}

export interface Walkthrough {
  readonly title: Translated<string>;
  readonly terms: readonly Term[];
  readonly setup: readonly string[];
  readonly steps: readonly WalkthroughStep[];
}

/** A text with the servers of this run in it. */
export const withServers = (text: string, names: Readonly<Record<string, number>>): string =>
  text.replace(/\{(\w+)\}/g, (_whole, name: string) => String(names[name] ?? '?'));
