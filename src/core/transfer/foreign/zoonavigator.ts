/**
 * Parses exports from ZooNavigator (github.com/elkozmon/zoonavigator-api: ApiController.getExportNodes, JsonCofree,
 * JsonZNodeExport, JsonAcl). The file is a list of trees, each `{ "h": node, "t": [subtrees] }`. A node is `{ "acl": [{
 * "scheme", "id", "permissions": ["create", ...] }], "path", "data": base64
 * }`. The root of each tree has the path `/name`, wherever it came from. The format has no znode kinds, and stores null
 * data as empty.
 */

import { Perms, type Acl } from '../../model/acl.ts';
import { pathProblem } from '../../model/zpath.ts';
import { badExport } from '../format/layout.ts';
import { relativePath } from '../order.ts';
import type { Base64 } from '../ports.ts';
import { foreignRecord, type ForeignNode, type ReadPieces } from './in-order.ts';
import { JsonPieces, type JsonPiece } from './json-pieces.ts';

const PERMISSIONS: Readonly<Record<string, number>> = {
  create: Perms.CREATE,
  read: Perms.READ,
  write: Perms.WRITE,
  delete: Perms.DELETE,
  admin: Perms.ADMIN,
};

export const zooNavigatorPieces: ReadPieces = ({ base64 }) => {
  const pieces = new JsonPieces((_depth, key) => key === null || key === 't');
  return {
    push: (chunk) => pieces.push(chunk).flatMap((piece) => (piece.key === 'h' ? [nodeOf(piece, base64)] : [])),
    end() {
      pieces.end();
      return [];
    },
  };
};

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {});

function nodeOf({ value, line }: JsonPiece, base64: Base64): ForeignNode {
  const { path, data, acl } = fieldsOf(value);
  if (typeof path !== 'string') throw badExport(line, 'a node without its path');
  const refuse = (reason: string): never => {
    throw badExport(line, `${path}: ${reason}`);
  };
  const problem = pathProblem(path);
  if (problem !== null) return refuse(problem);
  const bytes = typeof data === 'string' ? base64.decode(data) : null;
  if (bytes === null) return refuse('data: not base64');
  if (!Array.isArray(acl)) return refuse('acl: no list');
  return {
    record: foreignRecord(
      relativePath('/', path),
      bytes,
      acl.map((entry) => entryOf(entry, refuse)),
    ),
    line,
  };
}

function entryOf(entry: unknown, refuse: (reason: string) => never): Acl {
  const { scheme, id, permissions } = fieldsOf(entry);
  if (typeof scheme !== 'string' || typeof id !== 'string' || !Array.isArray(permissions))
    return refuse('acl: no entry');
  const perms = permissions.reduce(
    (all: number, name: unknown) =>
      all | (PERMISSIONS[String(name)] ?? refuse(`acl: ${String(name)} is no permission`)),
    0,
  );
  return { perms, id: { scheme, id } };
}
