/** What real servers answered (test/vectors/sessions), by release, server and question. */

import { readFileSync } from 'node:fs';

export const ENGINES = ['apache-3.8.0', 'apache-3.9.5', 'embedded'] as const;
export type Place = 'alone' | 'member-1' | 'member-3';

/** @param question a four-letter word, or a command of the AdminServer with `.http` behind it: then the body alone */
export function answerOf(engine: (typeof ENGINES)[number], place: Place, question: string): string {
  const name = question.includes('.') ? question : `${question}.txt`;
  const text = readFileSync(new URL(`../../../vectors/sessions/${engine}/${place}/${name}`, import.meta.url), 'utf8');
  return name.endsWith('.http') ? text.slice(text.indexOf('\r\n\r\n') + 4) : text;
}
