/**
 * Configurations of an ensemble beside zoo.cfg, under Apache's names (QuorumPeerConfig.writeDynamicConfig,
 * editStaticConfig): `<zoo.cfg>.dynamic.next` for one that is proposed, `<zoo.cfg>.dynamic.<version>` for one that is in
 * force, which zoo.cfg names from then on; the zoo.cfg before is kept as `.bak`.
 */

import { closeSync, existsSync, fsyncSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { decodeTextFile, encodeTextFile } from '../../core/base/text-file.ts';
import type { ConfigFiles } from '../../server/peer/configurations.ts';
import { formatForFile } from '../../server/replication/quorum/agreed.ts';
import { formatMembership } from '../../server/replication/quorum/membership.ts';
import type { ServerSpec } from '../../server/replication/quorum/server-spec.ts';
import { propertyValue } from '../../features/local-ensemble/node/layout.ts';
import { renameWithRetrySync } from '../../platform/files/rename.ts';

/** Lines of zoo.cfg that the dynamic file stands for. */
const MEMBERSHIP_LINE = /^\s*(server\.|group|weight|dynamicConfigFile|peerType)/;
const CLIENT_LINE = /^\s*(clientPort|clientPortAddress)\s*[=:\s]/;
const SECURE_CLIENT_LINE = /^\s*(secureClientPort|secureClientPortAddress)\s*[=:\s]/;
const PERMISSIONS = 0o777;
const DYNAMIC_VERSION = /\.dynamic\.([0-9a-f]{1,16})$/i;

/** The version that a dynamic file's name tells; 0 when it tells none. */
export function versionOfDynamicFile(name: string): bigint {
  const hex = DYNAMIC_VERSION.exec(name)?.[1];
  return hex === undefined ? 0n : BigInt(`0x${hex}`);
}

/**
 * The files beside one zoo.cfg. What cannot be written is logged: the tree and the log have it all the same.
 *
 * @param sid of the server whose zoo.cfg it is
 */
export function configFilesOf(file: string, sid: bigint, logger: Logger): ConfigFiles {
  // zoo.cfg has to lead to the dynamic file wherever the server is started next.
  const configFile = resolve(file);
  const attempt = (what: string, write: () => void, done = 'written'): void => {
    try {
      write();
    } catch (error) {
      logger.log('error', `${what} could not be ${done}`, { error });
    }
  };
  const next = `${configFile}.dynamic.next`;
  return {
    saveNext(text) {
      attempt(next, () => writeWhole(next, text));
    },
    next() {
      let text: string | null = null;
      attempt(
        next,
        () => {
          if (existsSync(next)) text = readFileSync(next, 'utf8');
        },
        'read',
      );
      return text;
    },
    forgetNext() {
      attempt(next, () => rmSync(next, { force: true }), 'removed');
    },
    saveCurrent(membership) {
      const dynamic = `${configFile}.dynamic.${BigInt.asUintN(64, membership.version).toString(16)}`;
      attempt(dynamic, () => {
        writeWhole(dynamic, formatForFile(membership));
        nameDynamicFile(configFile, dynamic, membership.members.get(sid));
        if (existsSync(next) && readFileSync(next, 'utf8').trim() === formatMembership(membership).trim()) rmSync(next);
      });
    },
  };
}

/** @param own this server's line: where it says how clients find the server, zoo.cfg does not */
function nameDynamicFile(configFile: string, dynamic: string, own: ServerSpec | undefined): void {
  const bytes = readFileSync(configFile);
  const before = decodeTextFile(bytes);
  // It may hold passwords: who could not read it before cannot afterwards.
  const mode = statSync(configFile).mode & PERMISSIONS;
  const inside = [
    MEMBERSHIP_LINE,
    ...(own?.client == null ? [] : [CLIENT_LINE]),
    ...(own?.secureClient == null ? [] : [SECURE_CLIENT_LINE]),
  ];
  const kept = before.text.split('\n').filter((line) => !inside.some((kind) => kind.test(line)));
  while (kept.at(-1) === '') kept.pop();
  const text = `${[...kept, `dynamicConfigFile=${propertyValue(dynamic)}`].join('\n')}\n`;
  writeWhole(`${configFile}.bak`, bytes, mode);
  writeWhole(configFile, encodeTextFile({ ...before, text }), mode);
}

/** All or nothing, and on disk when it returns. */
function writeWhole(file: string, content: string | Uint8Array, mode?: number): void {
  const temporary = `${file}.tmp`;
  const handle = openSync(temporary, 'w', mode);
  try {
    writeFileSync(handle, content);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
  renameWithRetrySync(temporary, file);
}
