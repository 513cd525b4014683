/**
 * Parses exports from zk_shell (github.com/rgs1/zk_shell: `cp` and `mirror` to `json://...`, JSONProxy in
 * copy_util.py). The file is one JSON object that maps absolute paths, in any order, to `{ "content": base64 or null,
 * "acls": [{ "perms", "id": { "scheme", "id" } }] }`. It does not record znode kinds, and zk_shell omits ephemeral
 * znodes.
 */

import { OPEN_ACL, Perms, type Acl } from '../../model/acl.ts';
import { pathProblem } from '../../model/zpath.ts';
import { badExport } from '../format/layout.ts';
import { relativePath } from '../order.ts';
import type { Base64 } from '../ports.ts';
import { foreignRecord, type ForeignNode, type ReadPieces } from './in-order.ts';
import { JsonPieces, type JsonPiece } from './json-pieces.ts';

/** Creates a streaming parser that returns znodes with paths relative to `/`. */
export const zkShellPieces: ReadPieces = ({ base64 }) => {
  const pieces = new JsonPieces((depth) => depth === 0);
  return {
    push: (chunk) => pieces.push(chunk).map((piece) => nodeOf(piece, base64)),
    end() {
      pieces.end();
      return [];
    },
  };
};

function nodeOf({ key, value, line }: JsonPiece, base64: Base64): ForeignNode {
  const path = key ?? '';
  const refuse = (reason: string): never => {
    throw badExport(line, `${path}: ${reason}`);
  };
  const problem = pathProblem(path);
  if (problem !== null) refuse(problem);
  const entry = isObject(value) ? value : refuse('no object');
  const data = contentOf(entry['content'], base64, refuse);
  const acl = aclsOf(entry['acls'], refuse);
  const record = foreignRecord(relativePath('/', path), data, acl ?? OPEN_ACL);
  return { record: acl === null ? { ...record, defaultAcl: true } : record, line };
}

type Refuse = (reason: string) => never;
type Fields = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function contentOf(content: unknown, base64: Base64, refuse: Refuse): Uint8Array | null {
  if (content === null) return null;
  if (typeof content !== 'string') return refuse('content: neither text nor null');
  return base64.decode(content) ?? refuse('content: not base64');
}

/** Returns null if the znode has no ACL entries. Missing fields get zk_shell's defaults (ACLReader.from_dict). */
function aclsOf(acls: unknown, refuse: Refuse): readonly Acl[] | null {
  if (acls === undefined) return null;
  if (!Array.isArray(acls)) return refuse('acls: no list');
  if (acls.length === 0) return null;
  return acls.map((entry: unknown) => {
    const { perms = Perms.ALL, id = {} } = isObject(entry) ? entry : refuse('acls: no entry');
    const { scheme = 'world', id: name = 'anyone' } = isObject(id) ? id : refuse('acls: no id');
    if (!Number.isInteger(perms) || ((perms as number) | 0) !== perms) return refuse('acls: perms: no 32-bit number');
    if (typeof scheme !== 'string' || typeof name !== 'string') return refuse('acls: no id');
    return { perms: perms as number, id: { scheme, id: name } };
  });
}
