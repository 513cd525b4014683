/**
 * Rejects malformed quota znodes, as PrepRequestProcessor.validateQuotaData does in 3.9.7 (CVE-2026-100300). Our tree
 * tolerates them, but they crash older Apache servers that follow our leader or start on our data directory.
 */

import { decodeUtf8 } from '../../../core/base/utf8.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import {
  getQuotaLimitsPath,
  QUOTA_ROOT,
  resolveQuotaTargetPath,
  getQuotaStatsPath,
} from '../../../core/model/quota-nodes.ts';
import { rejectRequest } from '../reject-request.ts';

/** These would describe a quota on the empty path. */
const NODES_WITHOUT_SUBJECT = [getQuotaLimitsPath(''), getQuotaStatsPath('')];

/** @throws KeeperError BadArguments if the path is a limits or stats znode that Apache's servers could not parse */
export function validateQuotaNode(path: string, data: Uint8Array | null): void {
  if (!path.startsWith(QUOTA_ROOT)) return;
  if (NODES_WITHOUT_SUBJECT.includes(path)) rejectRequest(ErrorCode.BadArguments);
  if (resolveQuotaTargetPath(path) === path) return;
  if (data === null || !splitLikeJava(decodeUtf8(data), /[,;]+/).every(isValidEntry))
    rejectRequest(ErrorCode.BadArguments);
}

/** Text after a second `=` is ignored, because the format ends the `bytes` entry with one. */
function isValidEntry(entry: string): boolean {
  const [key = '', value] = splitLikeJava(entry, /=/);
  return key !== '' && value !== undefined && (value === '' || isJavaLong(value));
}

function isJavaLong(text: string): boolean {
  return /^[+-]?0*\d{1,19}$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/** Java's String.split drops trailing empty strings. */
function splitLikeJava(text: string, separator: RegExp): string[] {
  const pieces = text.split(separator);
  while (pieces.at(-1) === '') pieces.pop();
  return pieces;
}
