/**
 * Stores an ensemble's dynamic configuration next to zoo.cfg, under Apache's file names
 * (QuorumPeerConfig.writeDynamicConfig, editStaticConfig). A proposed configuration is `<zoo.cfg>.dynamic.next`. A
 * committed one is `<zoo.cfg>.dynamic.<version>`, and zoo.cfg is updated to refer to it. The previous zoo.cfg is saved
 * as `.bak`.
 */

import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { decodePropertiesFile, encodePropertiesFile } from '../../core/values/text-file.ts';
import type { DynamicConfigFiles } from '../../server/peer/quorum-config-tracker.ts';
import { formatDynamicConfigFile } from '../../server/replication/quorum/lenient-membership.ts';
import { formatMembership } from '../../server/replication/quorum/membership.ts';
import type { QuorumServerSpec } from '../../server/replication/quorum/server-spec.ts';
import { escapePathForJavaProperties } from '../../features/local-ensemble/node/layout.ts';
import { replaceFileAtomicallySync } from '../../platform/files/replace-file.ts';

/** Matches the lines of zoo.cfg that the dynamic file replaces. */
const MEMBERSHIP_LINE = /^\s*(server\.|group|weight|dynamicConfigFile|peerType)/;
const CLIENT_LINE = /^\s*(clientPort|clientPortAddress)\s*[=:\s]/;
const SECURE_CLIENT_LINE = /^\s*(secureClientPort|secureClientPortAddress)\s*[=:\s]/;
const PERMISSION_MASK = 0o777;
const DYNAMIC_VERSION = /\.dynamic\.([0-9a-f]{1,16})$/i;

/** Returns the configuration version in the name of a dynamic file, or 0 if the name has none. */
export function parseDynamicConfigVersion(name: string): bigint {
  const hex = DYNAMIC_VERSION.exec(name)?.[1];
  return hex === undefined ? 0n : BigInt(`0x${hex}`);
}

/**
 * Manages the dynamic configuration files of one zoo.cfg. File errors are only logged, because the configuration is
 * also in the data tree and the transaction log.
 *
 * @param sid The id of the server that the zoo.cfg belongs to.
 */
export function createDynamicConfigFiles(file: string, sid: bigint, logger: Logger): DynamicConfigFiles {
  // Use an absolute path, so that the reference to the dynamic file works from any working directory.
  const configFile = resolve(file);
  const attempt = (fileName: string, write: () => void, verb = 'write'): void => {
    try {
      write();
    } catch (error) {
      logger.log('error', `cannot ${verb} ${fileName}`, { error });
    }
  };
  const next = `${configFile}.dynamic.next`;
  return {
    saveNext(text) {
      attempt(next, () => replaceFileAtomicallySync(next, text));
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
    deleteNext() {
      attempt(next, () => rmSync(next, { force: true }), 'delete');
    },
    saveCurrent(membership) {
      const dynamic = `${configFile}.dynamic.${BigInt.asUintN(64, membership.version).toString(16)}`;
      attempt(dynamic, () => {
        replaceFileAtomicallySync(dynamic, formatDynamicConfigFile(membership));
        updateStaticConfig(configFile, dynamic, membership.members.get(sid));
        if (existsSync(next) && readFileSync(next, 'utf8').trim() === formatMembership(membership).trim()) rmSync(next);
      });
    },
  };
}

/**
 * Rewrites zoo.cfg so that it refers to the dynamic configuration file.
 *
 * @param ownSpec This server's `server.N` entry. If the entry has a client address, the matching client port settings
 *   are removed from zoo.cfg.
 */
function updateStaticConfig(configFile: string, dynamic: string, ownSpec: QuorumServerSpec | undefined): void {
  const bytes = readFileSync(configFile);
  const before = decodePropertiesFile(bytes, configFile);
  // Preserve the file's permissions, because it may contain passwords.
  const mode = statSync(configFile).mode & PERMISSION_MASK;
  const movedLinePatterns = [
    MEMBERSHIP_LINE,
    ...(ownSpec?.client == null ? [] : [CLIENT_LINE]),
    ...(ownSpec?.secureClient == null ? [] : [SECURE_CLIENT_LINE]),
  ];
  const remainingLines = before.text.split('\n').filter((line) => !movedLinePatterns.some((kind) => kind.test(line)));
  while (remainingLines.at(-1) === '') remainingLines.pop();
  const text = `${[...remainingLines, `dynamicConfigFile=${escapePathForJavaProperties(dynamic)}`].join('\n')}\n`;
  replaceFileAtomicallySync(`${configFile}.bak`, bytes, mode);
  replaceFileAtomicallySync(configFile, encodePropertiesFile({ ...before, text }), mode);
}
