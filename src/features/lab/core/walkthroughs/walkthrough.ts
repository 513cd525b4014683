/**
 * Defines the structure of a walkthrough. Each script asserts what its text claims, so an unexpected run fails instead
 * of teaching something wrong. Steps must not depend on how long the user pauses between them.
 */

/** The parent of all znodes that walkthroughs create. */
export const WALKTHROUGH_ROOT = '/walkthrough';
/** The walkthrough texts assume this number of voting servers. */
export const WALKTHROUGH_VOTER_COUNT = 3;
/**
 * The script name of an observer that a walkthrough adds. The observer is removed when the user leaves the walkthrough
 * at any step.
 */
export const WALKTHROUGH_OBSERVER_NAME = 'guest';

export const GLOSSARY_TERMS = [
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
export type GlossaryTerm = (typeof GLOSSARY_TERMS)[number];

type Translated<T> = Readonly<Record<'en' | 'zh-CN', T>>;

/** In these texts, a placeholder such as `{old}` is replaced with the id of the server that the script named `old`. */
export interface WalkthroughStepTexts {
  readonly action: string;
  readonly question: string;
  readonly answers: readonly string[];
  readonly why: string;
}

export interface WalkthroughStep extends Translated<WalkthroughStepTexts> {
  readonly script: readonly string[];
  /** The zero-based index of the correct answer. */
  readonly right: number;
  /** The kind of event that answers the question, if the clients' output does not. */
  readonly decidedBy?: 'watch';
}

export interface Walkthrough {
  readonly title: Translated<string>;
  readonly terms: readonly GlossaryTerm[];
  readonly setup: readonly string[];
  readonly steps: readonly WalkthroughStep[];
}

/** Replaces each `{name}` placeholder with the id that the named server has in this run. */
export const interpolateServerIds = (text: string, names: Readonly<Record<string, number>>): string =>
  text.replace(/\{(\w+)\}/g, (_whole, name: string) => String(names[name] ?? '?'));
