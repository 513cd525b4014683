/**
 * The console commands that search for znodes, with either the shared filter syntax or zk_shell's regular expressions.
 */

import { WORDS, type Filter } from '../../../../core/filter/filter.ts';
import { FIND_OPTIONS, joinFilter } from '../../../../core/filter/find-options.ts';
import { parseFilter } from '../../../../core/filter/parse-filter.ts';
import { containing, matching, type TextPattern } from '../../../../core/filter/text-pattern.ts';
import { findNodes } from '../../../search/service/find-nodes.ts';
import { sessionsOfMachines } from '../../../search/service/machines.ts';
import { misuse, refusal } from '../console-error.ts';
import { pathPart, statFields } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { eachListing, withWalk } from '../walking.ts';

const OPTIONS = FIND_OPTIONS.map(([flags, , words]) => ({
  flag: flags.replace(/ .*/, ''),
  usage: `[${flags.replace(/[<>]/g, '')}]`,
  words,
}));

function expressionOf(text: string, anyCase: boolean): TextPattern {
  const pattern = matching(`${anyCase ? '(?i)' : ''}${text}`);
  if (pattern === null) throw misuse('badExpression', { word: text });
  return pattern;
}

function readFilter(text: string): Filter {
  const { filter, problem } = parseFilter(text);
  if (filter === null)
    throw misuse('badFilter', {
      problem: problem.message,
      text,
      mark: `${' '.repeat(problem.start)}${'^'.repeat(Math.max(1, problem.end - problem.start))}`,
    });
  return filter;
}

async function search(call: Invocation, root: string, conditions: readonly Filter[], excerpts: boolean): Promise<void> {
  const filter: Filter = { on: 'all', of: [{ on: 'below', path: root }, ...conditions] };
  const limit = call.args.integer(1, '--limit') ?? Infinity;
  const { clock, machine } = call.host;
  const around = {
    nowMs: clock.wallMs(),
    zoneMinutes: machine.zoneMinutes(),
    ...(await sessionsOfMachines(filter, call.session.asking, call.signal)),
  };
  const { found, nodes, unopened, ownerUnknown } = await withWalk(call, (walking) =>
    findNodes(walking, filter, around, ({ path, stat, excerpt }) => {
      const where =
        excerpt === null || !excerpts
          ? []
          : [`: ${excerpt.before}`, { text: excerpt.match, strong: true as const }, excerpt.after];
      if (walking.counts.found <= limit)
        call.result([pathPart(path), ...where], { path, stat: stat && statFields(stat), excerpt });
      if (walking.counts.found >= limit) walking.control.cancel();
    }),
  );
  if (unopened !== undefined) call.note('unopened', unopened);
  if (ownerUnknown !== undefined) call.note('ownerUnknown', ownerUnknown);
  if (call.output.canAsk) call.note('found', { found: Math.min(found, limit), nodes });
  else if (found === 0 && call.name.endsWith('grep')) throw refusal('noMatch');
}

function find(call: Invocation): Promise<void> {
  const words = call.args.texts('filter');
  const [opening = ''] = (words[0] ?? '').split(' ');
  const beginsFilter =
    words.join(' ').includes(' ') && (Object.hasOwn(WORDS, opening) || /^(?:not$|[($])/.test(opening));
  const root = call.path(beginsFilter ? '' : words.shift());
  const [only = ' '] = words.length === 1 ? words : [];
  // A single argument is a regular expression for the path, as in zk_shell, unless it is not a valid one (such as
  // `*.json`).
  const isExpression = !/[\s<>]/.test(only) && matching(only) !== null;
  const rest: Filter = isExpression
    ? { on: 'path', pattern: expressionOf(only, call.name === 'ifind') }
    : readFilter(joinFilter(words));
  const options = OPTIONS.flatMap(({ flag, words: asFilter }) =>
    call.args.texts(flag).map((text) => readFilter(asFilter(text))),
  );
  return search(call, root, [rest, ...options], !call.output.piped);
}

function grep(call: Invocation): Promise<void> {
  const { args } = call;
  if (!args.has('path')) throw misuse('missingWord', { name: 'content' });
  const pattern = expressionOf(args.text('content', 'path'), call.name === 'igrep' || args.on('-i'));
  return search(
    call,
    args.has('content') ? call.path() : call.path(''),
    [{ on: 'value', pattern }],
    args.has('show_matches') ? args.on('show_matches') : !call.output.piped,
  );
}

function childMatches(call: Invocation): Promise<void> {
  const pattern = containing(call.args.text('pattern'), false);
  const inverse = call.args.on('inverse');
  return eachListing(call, call.path(), 0, ({ path, children }) => {
    if (children !== null && children.length > 0 && children.some((name) => pattern.find(name) !== null) !== inverse)
      call.result([pathPart(path)], { path });
  });
}

const finding = {
  usage: `${OPTIONS.map(({ usage }) => usage).join(' ')} [--limit hits] [--rate nodes] [filter...]`,
  run: find,
};
const grepping = { usage: '[-i] [--limit hits] [--rate nodes] [path] [content]', older: 'show_matches', run: grep };

export const searchingCommands: CommandGroup = {
  find: finding,
  ifind: finding,
  grep: grepping,
  igrep: grepping,
  child_matches: { usage: 'path pattern [inverse]', run: childMatches },
};
