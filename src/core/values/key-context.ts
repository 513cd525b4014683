/** Reads the context of a `key` from the text around it. The text may be broken, and the time must stay linear. */

import { readKeyName, type KeyContext } from './key-identifiers.ts';

/** Siblings are looked for within this many characters. A more distant one is unknown, so the key stays a secret. */
const REACH = 600;

/** Matches the end of the text before the value of an XML attribute or element, and of a field in braces. */
const XML_ATTRIBUTE = /<[\w:.-]+\s(?:[^<>]*\s)?key ?= ?["']$/;
const XML_ELEMENT = /<key>\s*$/;
const IN_BRACES = /[{,]\s*(?:\\?["']key\\?["']\s*: *|key: +)(?:\\?["'])?$/;
/** Captures the indentation with any comment sign and dash, before `key: `. */
const IN_YAML = /^([ #]*(?:- +)?)["']?key["']?: +["']?$/;
const IN_PROPERTIES = /^[ \t#]*((?:[^\s=:]+\.)?key) *[=:] *["']?$/;
/** Captures the indentation, a dash and the name of a YAML line. */
const YAML_LINE = /^([ #]*)(- +)?(?:["']?([\w.-]+)["']?:(?: |$))?/;
/** Matches a string, a bracket, or a name with its colon. */
const FLOW_TOKEN = /\\?["']?([\w.-]+)\\?["']?\s*:|"(?:[^"\\\n]|\\.)*"|[[\]{}]/g;
const DUBBO_FIELD = /^(configVersion|conditions|tags|configs|force|runtime|scope):/gm;

const toContext = (siblings: readonly string[], parent = '', isListItem = false): KeyContext => ({
  parent,
  isListItem,
  hasSibling: (name) => siblings.includes(name),
});

/** Lists the lines' names at `column`, as far as they belong to one map. */
function readYamlSiblings(lines: readonly string[], column: number, direction: 'up' | 'down') {
  const names: string[] = [];

  for (const [at, line] of lines.entries()) {
    const [, margin = '', dash = '', name = ''] = YAML_LINE.exec(line) ?? [];
    if (line.startsWith('---')) break;
    if (margin.length >= column) {
      if (margin.length === column && dash === '') names.push(name);
    } else if (line.trim() !== '' && !line.trimStart().startsWith('#')) {
      const isListItem = direction === 'up' && dash !== '' && margin.length + dash.length === column;
      return { names: isListItem ? [...names, name] : names, isListItem, rest: lines.slice(at) };
    }
  }
  return { names, isListItem: false, rest: [] };
}

/** @param lead The text before `key` on its line. */
function readYamlContext(above: readonly string[], lead: string, below: readonly string[]): KeyContext {
  const column = lead.length;
  const upwards = above.toReversed();
  const before = lead.includes('-')
    ? { names: [], isListItem: true, rest: [lead, ...upwards] }
    : readYamlSiblings(upwards, column, 'up');

  // The dashes of a list may have the indentation of its name.
  const parent = before.rest
    .map((line) => YAML_LINE.exec(line) ?? [])
    .find(([, margin = '', dash = '', name]) => name !== undefined && margin.length + dash.length < column);
  const siblings = [...before.names, ...readYamlSiblings(below, column, 'down').names];
  return toContext(siblings, parent?.[3], before.isListItem);
}

function readFlowContext(before: string, after: string): KeyContext {
  const open: { name: string; isList: boolean; fields: string[] }[] = [{ name: '', isList: false, fields: [] }];
  let lastName = '';
  for (const { 0: token, 1: name } of before.matchAll(FLOW_TOKEN)) {
    if (name !== undefined) open.at(-1)?.fields.push((lastName = name));
    else if ('[{'.includes(token)) open.push({ name: lastName, isList: token === '[', fields: [] });
    else if (']}'.includes(token) && open.length > 1) open.pop();
  }

  const map = open.at(-1);
  const outer = open.at(-2);
  const siblings = map?.fields ?? [];
  let depth = 0;
  for (const { 0: token, 1: name } of after.matchAll(FLOW_TOKEN)) {
    if (name !== undefined && depth === 0) siblings.push(name);
    else if ('[{'.includes(token)) depth++;
    else if (']}'.includes(token) && depth-- === 0) break;
  }

  return outer?.isList === true ? toContext(siblings, outer.name, true) : toContext(siblings, map?.name);
}

function readXmlContext(before: string, after: string): KeyContext {
  if (XML_ELEMENT.test(before)) {
    const isPair = /^\s*<\/key>\s*<value>/.test(after) || /<\/value>\s*<key>\s*$/.test(before);
    return toContext(isPair ? ['value'] : []);
  }

  // In `<entry key="a">b</entry>`, the content is the value.
  const tag = before.slice(before.lastIndexOf('<')) + after.slice(0, after.indexOf('>') + 1);
  const hasValue = /\svalue(?:-ref)? ?=/.test(tag) || /^<(?:entry|prop)\s/.test(tag);
  return toContext(hasValue ? ['value'] : [], /^<(\S*)/.exec(tag)?.[1]);
}

/** Returns a function that gives the context of a value, or null if its setting is not named `key`. */
export function createKeyContextReader(text: string): (start: number, end: number) => KeyContext | null {
  let rootFields: string[] | undefined;

  return (start, end) => {
    const before = text.slice(Math.max(0, start - REACH), start);
    const after = text.slice(end, end + REACH);
    const lastTag = before.slice(Math.max(0, before.lastIndexOf('<')));
    if (XML_ATTRIBUTE.test(lastTag) || XML_ELEMENT.test(lastTag)) return readXmlContext(before, after);
    if (IN_BRACES.test(before.slice(-100))) return readFlowContext(before, after.replace(/^\\?["']/, ''));

    // A line that the reach has cut has lost its indentation.
    const above = before.split(/\r?\n/).slice(start > REACH ? 1 : 0);
    const line = above.pop() ?? '';
    const below = after.split(/\r?\n/).slice(1);

    const lead = IN_YAML.exec(line)?.[1];
    if (lead !== undefined) {
      const context = readYamlContext(above, lead, below);
      if (lead !== '') return context;

      // The fields of a Dubbo rule can be far apart.
      const fields = (rootFields ??= [...new Set(Array.from(text.matchAll(DUBBO_FIELD), ([, name = '']) => name))]);
      return { ...context, hasSibling: (name) => context.hasSibling(name) || fields.includes(name) };
    }

    const name = IN_PROPERTIES.exec(line)?.[1];
    if (name === undefined) return null;

    const prefix = name.slice(0, -'key'.length);
    const names = [...above, ...below].map((each) => each.replace(/^[ \t#]*/, ''));
    const hasSibling = (sibling: string): boolean =>
      names.some((each) => each.startsWith(prefix + sibling) && /^[ =:[]/.test(each.slice((prefix + sibling).length)));
    return readKeyName(`.${name}`, hasSibling);
  };
}
