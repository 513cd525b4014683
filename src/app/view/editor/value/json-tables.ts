/** The lists of alike objects in JSON, as tables. In: text. Out: cells as they are written, so that long numbers keep their digits. Pure. */

import { fieldText, parseJson, type JsonNode } from '../../../../core/filter/json-path.ts';

export interface JsonRow {
  /** Its place in the list, or its name in the object. */
  readonly key: string;
  readonly cells: ReadonlyMap<string, string>;
}

export interface JsonTable {
  /** As in `$.shards.replicas`. */
  readonly path: string;
  readonly columns: readonly string[];
  readonly rows: readonly JsonRow[];
}

export const TABLE_UNITS_MAX = 2_000_000;
const LONG_UNITS = 50_000;
const COLUMNS_MAX = 60;
const TABLES_MAX = 50;
const DEPTH_MAX = 8;

function membersOf({ type, children = [] }: JsonNode): (readonly [string, JsonNode])[] {
  if (type === 'array') return children.map((item, at) => [String(at), item]);
  return children.flatMap(({ children: [name, value] = [] }) =>
    value === undefined ? [] : [[String(name?.value), value] as const],
  );
}

/** Objects are alike when more than half of the table's cells are filled. @param names of each one's members @returns null where they are not */
function columnsOf(names: readonly (readonly string[])[]): string[] | null {
  const filled = names.flat();
  const columns = [...new Set(filled)];
  return columns.length <= COLUMNS_MAX && 2 * filled.length > columns.length * names.length ? columns : null;
}

function tableOf(text: string, path: string, members: ReturnType<typeof membersOf>): JsonTable | null {
  if (members.length < 2 || members.some(([, { type }]) => type !== 'object')) return null;
  const rows = members.map(([key, row]) => ({
    key,
    cells: new Map(membersOf(row).map(([name, value]) => [name, fieldText(text, value)])),
  }));
  const columns = columnsOf(rows.map(({ cells }) => [...cells.keys()]));
  return columns === null ? null : { path, columns, rows };
}

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function holdsTable(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const members: unknown[] = Object.values(value);
  if (members.length >= 2 && members.every(isObject) && columnsOf(members.map((row) => Object.keys(row))) !== null)
    return true;
  return depth < DEPTH_MAX && members.some((member) => holdsTable(member, depth + 1));
}

/** Whether `jsonTables` finds one. Of a long text it asks the engine's parser, which is far quicker and takes a doubled key once. */
export function hasJsonTable(text: string): boolean {
  if (text.length < LONG_UNITS || text.length > TABLE_UNITS_MAX) return jsonTables(text).length > 0;
  try {
    return holdsTable(JSON.parse(text), 0);
  } catch {
    return false;
  }
}

/** Of arrays, and of objects whose members are alike; the longest first. */
export function jsonTables(text: string): JsonTable[] {
  const tables: JsonTable[] = [];
  function visit(node: JsonNode, path: string, depth: number): void {
    const members = membersOf(node);
    const table = tableOf(text, path, members);
    if (table !== null) tables.push(table);
    for (const [key, member] of depth < DEPTH_MAX ? members : []) {
      if (member.children !== undefined)
        visit(member, node.type === 'array' ? `${path}[${key}]` : `${path}.${key}`, depth + 1);
    }
  }
  const root = text.length > TABLE_UNITS_MAX ? null : parseJson(text);
  if (root !== null) visit(root, '$', 0);
  return tables.sort((a, b) => b.rows.length - a.rows.length).slice(0, TABLES_MAX);
}
