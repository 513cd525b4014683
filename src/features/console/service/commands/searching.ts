/**
 * The console commands that search for znodes. They accept either Zooscope's filter syntax or regular expressions, as
 * zk_shell does.
 */

import { RESERVED_FILTER_KEYWORDS, type NodeFilter } from '#core/filter/filter.ts';
import { CLI_FILTER_OPTION_DEFINITIONS, joinFilterArguments } from '#core/filter/find-options.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { suggestGlobCondition } from '#core/filter/suggestions.ts';
import { createContainsPattern, createRegexPattern, type TextPattern } from '#core/filter/text-pattern.ts';
import { findSessionIdsForFilteredHosts } from '#features/search/service/host-sessions.ts';
import { createUsageError, createCommandError } from '../console-error.ts';
import { toZnodeLinkSegment, toStatJson } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { forEachNodeWithChildNames, iterateNames, runConsoleScan } from '../traversal.ts';

const OPTIONS = CLI_FILTER_OPTION_DEFINITIONS.map(([flags, , words]) => ({
  flag: flags.replace(/ .*/, ''),
  usage: `[${flags.replace(/[<>]/g, '')}]`,
  words,
}));

function compileRegex(text: string, ignoreCase: boolean): TextPattern {
  const pattern = createRegexPattern(`${ignoreCase ? '(?i)' : ''}${text}`);
  if (pattern === null) throw createUsageError('badExpression', { word: text });
  return pattern;
}

function readFilter(text: string): NodeFilter {
  const { filter, problem } = parseFilter(text);
  if (filter === null)
    throw createUsageError('badFilter', {
      problem: problem.message,
      text,
      mark: `${' '.repeat(problem.start)}${'^'.repeat(Math.max(1, problem.end - problem.start))}`,
    });
  return filter;
}

async function search(
  call: CommandInvocation,
  root: string,
  conditions: readonly NodeFilter[],
  excerpts: boolean,
): Promise<void> {
  const filter: NodeFilter = { on: 'all', of: [{ on: 'below', path: root }, ...conditions] };
  const limit = call.args.integer(1, '--limit') ?? Infinity;
  const { clock, machine } = call.host;
  const filterContext = {
    nowMs: clock.wallMs(),
    zoneMinutes: machine.zoneMinutes(),
    ...(await findSessionIdsForFilteredHosts(filter, call.session.serverQueries, call.signal)),
  };

  const findMatchingNodes = await call.host.loadSearch();
  const unescape = !call.args.isEnabled('--no-unescape');
  const counts = await runConsoleScan(call, (context) =>
    findMatchingNodes(
      context,
      filter,
      filterContext,
      ({ path, stat, excerpt }) => {
        const excerptParts =
          excerpt === null || !excerpts
            ? []
            : [`: ${excerpt.before}`, { text: excerpt.match, strong: true as const }, excerpt.after];
        if (context.counts.found <= limit)
          call.printResult([toZnodeLinkSegment(path), ...excerptParts], {
            path,
            stat: stat && toStatJson(stat),
            excerpt,
          });
        if (context.counts.found >= limit) context.control.cancel();
      },
      { unescape, mayStopEarly: limit !== Infinity },
    ),
  );

  const { found, nodes, unopened, unparsed, ownerUnknown, hashHidden } = counts;
  if (unopened !== undefined) call.note('unopened', unopened);
  if (ownerUnknown !== undefined) call.note('ownerUnknown', ownerUnknown);
  if (hashHidden !== undefined) throw createCommandError('hashHidden', hashHidden);
  if (unparsed !== undefined) throw createCommandError('unparsed', unparsed);

  const condition = found === 0 ? suggestGlobCondition(filter) : null;
  if (condition !== null) call.note('useLike', { condition });

  if (call.output.canAsk) call.note('found', { found: Math.min(found, limit), nodes });
  else if (found === 0 && call.name.endsWith('grep')) throw createCommandError('noMatch');
}

/** Whether the arguments of `find` omit the path. */
function beginsWithFilter(text: string): boolean {
  const [firstTerm = '', secondTerm] = text.split(' ');
  if (secondTerm === undefined) return false;
  return RESERVED_FILTER_KEYWORDS.some((keyword) => keyword === firstTerm) || /^(?:not |[($]|field \$[.[])/.test(text);
}

function find(call: CommandInvocation): Promise<void> {
  const words = call.args.texts('filter');
  const root = call.path(beginsWithFilter(words.join(' ')) ? '' : words.shift());
  const [only = ' '] = words.length === 1 ? words : [];
  // As in zk_shell, a single argument is treated as a regular expression for the path. If it is not a valid regular
  // expression, such as `*.json`, it is parsed as a filter.
  const isExpression = !/[\s<>]/.test(only) && createRegexPattern(only) !== null;
  const rest: NodeFilter = isExpression
    ? { on: 'path', pattern: compileRegex(only, call.name === 'ifind') }
    : readFilter(joinFilterArguments(words));
  const options = OPTIONS.flatMap(({ flag, words: asFilter }) =>
    call.args.texts(flag).map((text) => readFilter(asFilter(text))),
  );
  return search(call, root, [rest, ...options], !call.output.piped);
}

function grep(call: CommandInvocation): Promise<void> {
  const { args } = call;
  if (!args.has('path')) throw createUsageError('missingWord', { name: 'content' });
  const pattern = compileRegex(args.text('content', 'path'), call.name === 'igrep' || args.isEnabled('-i'));
  return search(
    call,
    args.has('content') ? call.path() : call.path(''),
    [{ on: 'value', pattern }],
    args.has('show_matches') ? args.isEnabled('show_matches') : !call.output.piped,
  );
}

function childMatches(call: CommandInvocation): Promise<void> {
  const pattern = createContainsPattern(call.args.text('pattern'), false);
  const inverse = call.args.isEnabled('inverse');
  return forEachNodeWithChildNames(call, call.path(), 0, ({ path, children }) => {
    const names = [...iterateNames(children)];
    if (names.length > 0 && names.some((name) => pattern.find(name) !== null) !== inverse)
      call.printResult([toZnodeLinkSegment(path)], { path });
  });
}

const findCommand = {
  usage: `${OPTIONS.map(({ usage }) => usage).join(' ')} [--unescape] [--no-unescape] [--limit hits] [--rate znodes] [filter...]`,
  run: find,
};
const grepCommand = {
  usage: '[-i] [--unescape] [--no-unescape] [--limit hits] [--rate znodes] [path] [content]',
  older: 'show_matches',
  run: grep,
};

export const searchCommands: ConsoleCommandGroup = {
  find: findCommand,
  ifind: findCommand,
  grep: grepCommand,
  igrep: grepCommand,
  child_matches: { usage: 'path pattern [inverse]', run: childMatches },
};
