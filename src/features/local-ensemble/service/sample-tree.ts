/** Parses the bundled sample-tree.json and writes its znodes to a new local server, parents before children. */

import * as v from 'valibot';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import { OPEN_ACL, parsePerms, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { KeeperError, UsageError } from '#core/model/errors.ts';
import { describeInvalidCreatePath } from '#core/model/znode-path.ts';
import { computeDigestId } from '#app/shared/service/znodes/digest.ts';
import type { Sha1Hasher } from '#app/shared/service/ports.ts';
import { localEnsembleErrors } from '../core/messages.ts';

const MAX_COPIES = 1_000;

const AclEntrySchema = v.object({
  perms: v.string(),
  scheme: v.string(),
  id: v.optional(v.string(), ''),
  /** For the digest scheme, the ACL id is computed from this password and the user name in `id`. */
  password: v.optional(v.string()),
});

const NodeSpec = v.object({
  path: v.string(),
  /**
   * The znode data, as plain text. At most one of `text`, `lines`, `json` and `hex` may be set. If none is set, the
   * data is null.
   */
  text: v.optional(v.string()),
  lines: v.optional(v.array(v.string())),
  json: v.optional(v.unknown()),
  hex: v.optional(v.pipe(v.string(), v.regex(/^([0-9a-f]{2})*$/i))),
  sequential: v.optional(v.boolean(), false),
  /** Whether to create a container znode, which the server deletes when its last child is deleted. */
  container: v.optional(v.boolean(), false),
  /**
   * The TTL in seconds. The server deletes a TTL znode that has no children and has not been modified for this long.
   */
  ttlSeconds: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
  acl: v.optional(v.array(AclEntrySchema)),
  /** The number of copies to create. `#` in the path and text is replaced by the copy's number, starting at 1. */
  copies: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_COPIES))),
});
type NodeSpec = v.InferOutput<typeof NodeSpec>;

const SampleTreeSchema = v.object({ about: v.optional(v.string()), nodes: v.array(NodeSpec) });

export interface SampleTreeNode {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly mode: CreateMode;
  readonly acl: readonly Acl[];
  /** The TTL in milliseconds, or null if this is not a TTL znode. */
  readonly ttlMs: bigint | null;
}

/**
 * Parses the sample tree file into the znodes to create.
 *
 * @throws UsageError (BadSampleTree), which names the problem.
 */
export async function parseSampleTree(text: string, hash: Sha1Hasher): Promise<SampleTreeNode[]> {
  const result = v.safeParse(SampleTreeSchema, parseJson(text));
  if (!result.success)
    throw createParseError(`${v.getDotPath(result.issues[0]) ?? 'document'}: ${result.issues[0].message}`);
  const out: SampleTreeNode[] = [];
  for (const node of result.output.nodes) {
    const acl = await buildAcl(node, hash);
    const mode = toCreateMode(node);
    const ttlMs = node.ttlSeconds === undefined ? null : BigInt(node.ttlSeconds) * 1_000n;
    for (let copy = 1; copy <= (node.copies ?? 1); copy++) {
      const path = insertCopyNumber(node, node.path, copy);
      const problem = describeInvalidCreatePath(path, node.sequential);
      if (problem !== null) throw createParseError(`${path}: ${problem}`);
      out.push({ path, data: buildData(node, copy), mode, acl, ttlMs });
    }
  }
  return out;
}

/**
 * Writes the sample tree, unless its first znode already exists.
 *
 * @param text The contents of sample-tree.json.
 * @returns Whether the tree was written.
 * @throws UsageError (BadSampleTree), or a ZooError if the servers reject a write.
 */
export async function installSampleTree(client: ZooKeeper, text: string, hash: Sha1Hasher): Promise<boolean> {
  const nodes = await parseSampleTree(text, hash);
  const [first] = nodes;
  if (first === undefined || (await znodeExists(client, first.path))) return false;
  await writeSampleTree(client, nodes);
  return true;
}

/**
 * Creates the znodes in order, with pipelined requests. Existing znodes are left unchanged. TTL znodes are skipped if
 * extendedTypesEnabled is off on the server.
 *
 * @throws The client's error if a create fails for any other reason.
 */
export async function writeSampleTree(client: ZooKeeper, nodes: readonly SampleTreeNode[]): Promise<void> {
  // A session's requests are executed in the order sent, so there is no need to wait for a parent before creating its
  // children.
  await Promise.all(
    nodes.map(async ({ path, data, mode, acl, ttlMs }) => {
      try {
        await client.create(path, data, { mode, acl, ...(ttlMs === null ? {} : { ttlMs }) });
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error;
        const unknownKind = error.code === 'Unimplemented' && ttlMs !== null;
        if (error.code !== 'NodeExists' && !unknownKind) throw error;
      }
    }),
  );
}

/** @throws UsageError (BadSampleTree) if more than one of `sequential`, `container` and `ttlSeconds` is set. */
function toCreateMode({ path, sequential, container, ttlSeconds }: NodeSpec): CreateMode {
  if ([sequential, container, ttlSeconds !== undefined].filter(Boolean).length > 1)
    throw createParseError(`${path}: only one of sequential, container and ttlSeconds can be set`);
  if (container) return CreateMode.CONTAINER;
  if (ttlSeconds !== undefined) return CreateMode.PERSISTENT_WITH_TTL;
  return sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw createParseError(getErrorMessage(error));
  }
}

function buildData(node: NodeSpec, copy: number): Uint8Array | null {
  if (node.hex !== undefined) return Uint8Array.fromHex(node.hex);
  if (node.json !== undefined) return encodeUtf8(`${JSON.stringify(node.json, null, 2)}\n`);
  if (node.lines !== undefined) return encodeUtf8(`${node.lines.join('\n')}\n`);
  return node.text === undefined ? null : encodeUtf8(insertCopyNumber(node, node.text, copy));
}

function insertCopyNumber(node: NodeSpec, text: string, copy: number): string {
  return node.copies === undefined ? text : text.replaceAll('#', String(copy).padStart(3, '0'));
}

async function buildAcl(node: NodeSpec, hash: Sha1Hasher): Promise<readonly Acl[]> {
  if (node.acl === undefined) return OPEN_ACL;
  const out: Acl[] = [];
  for (const { perms: letters, scheme, id, password } of node.acl) {
    const perms = parsePerms(letters);
    if (perms === null) throw createParseError(`${node.path}: invalid permissions ${letters}`);
    out.push({ perms, id: { scheme, id: password === undefined ? id : await computeDigestId(hash, id, password) } });
  }
  return out;
}

function createParseError(message: string): UsageError {
  return new UsageError('BadSampleTree', localEnsembleErrors.invalidSampleTree({ cause: message }));
}
