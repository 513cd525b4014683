/**
 * Defines the structure of a walkthrough, which is a guided lesson in the Lab. Each step's script verifies what the
 * step's text claims, so an unexpected run fails instead of teaching something wrong. Steps must not depend on how long
 * the user pauses between them.
 */

/** The parent of all znodes that walkthroughs create. */
export const WALKTHROUGH_ROOT = '/walkthrough';
/** The walkthrough texts assume this number of voting servers. */
export const WALKTHROUGH_VOTER_COUNT = 3;
/**
 * The name by which scripts refer to an observer that a walkthrough adds. This observer is removed when the user leaves
 * the walkthrough.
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

/**
 * The texts of one walkthrough step in one language. A placeholder such as `{old}` is replaced with the id of the
 * server that the script named `old`.
 */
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
  /**
   * The kind of event that shows the answer to the step's question. By default, the clients' output shows the answer.
   */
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
