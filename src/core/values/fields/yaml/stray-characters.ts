/** Finds the characters that SnakeYAML rejects, although they leave no doubt about the settings. */

import { COLLECTION_STYLE, EVENT_ID, SCALAR_STYLE, type ScalarEvent } from 'js-yaml';
import { skip } from './block-range.ts';
import { parseYamlEvents } from './parse-yaml.ts';

export interface StrayCharacter {
  readonly fault: 'strayTab' | 'strayControl' | 'strayIndicator';
  readonly at: number;
}

const UNPRINTABLE = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;
/** A text without any of these need not be parsed again. */
const MAY_BE_MISPLACED = /[\t\ufeff[{]/;
const COMMENT = /#[^\r\n]*/g;
const BLANKS = /[ \t]*/y;
/** Matches a plain scalar up to the character that is out of place: a tab that indents a later line. */
const IN_PLAIN = /[\r\n] *\t/;
/** The same between brackets, as in `[:8080]` and `[/a?b=c]`. */
const IN_FLOW_PLAIN = /^:|[^]\?|[\r\n] *\t/;

/** @param text It must have no other fault. */
export function findStrayCharacter(text: string): StrayCharacter | null {
  const unprintable = text.search(UNPRINTABLE);
  const at = unprintable === -1 ? findMisplacedCharacter(text) : unprintable;
  if (at === null) return null;

  if (text[at] === '\t') return { fault: 'strayTab', at };
  return { fault: ':?'.includes(text.charAt(at)) ? 'strayIndicator' : 'strayControl', at };
}

/** SnakeYAML accepts a tab only in a comment, in a scalar, and after a plain scalar on its line. */
function findMisplacedCharacter(text: string): number | null {
  if (!MAY_BE_MISPLACED.test(text)) return null;

  const isFlowByLevel: boolean[] = [];
  let offset = text.startsWith('\ufeff') ? 1 : 0;

  for (const event of parseYamlEvents(text)) {
    if (event.type === EVENT_ID.POP) isFlowByLevel.pop();
    if (event.type === EVENT_ID.MAPPING || event.type === EVENT_ID.SEQUENCE)
      isFlowByLevel.push(event.style === COLLECTION_STYLE.FLOW);
    if (event.type !== EVENT_ID.SCALAR || event.valueStart < 0) continue;

    const at = findBetweenScalars(text, offset, event.valueStart) ?? findInScalar(text, event, isFlowByLevel.at(-1));
    if (at !== null) return at;
    offset = event.style === SCALAR_STYLE.PLAIN ? skip(BLANKS, text, event.valueEnd) : event.valueEnd;
  }
  return findBetweenScalars(text, offset, text.length);
}

function findBetweenScalars(text: string, start: number, end: number): number | null {
  const withoutComments = text.slice(start, end).replace(COMMENT, (comment) => ' '.repeat(comment.length));
  const at = withoutComments.search(/[\t\ufeff]/);
  return at === -1 ? null : start + at;
}

function findInScalar(text: string, { style, valueStart, valueEnd }: ScalarEvent, isInFlow = false): number | null {
  if (style !== SCALAR_STYLE.PLAIN) return null;

  const match = (isInFlow ? IN_FLOW_PLAIN : IN_PLAIN).exec(text.slice(valueStart, valueEnd));
  return match && valueStart + match.index + match[0].length - 1;
}
