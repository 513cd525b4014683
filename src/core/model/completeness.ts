/**
 * Says whether a result is complete, and if not, why. A result that a budget, a timeout or a failure can cut short has
 * the field `incomplete`. An empty state or an all-clear may be shown only if that list is empty.
 */

import { getErrorText, joinMessages, type KeyedMessage, type MessageText } from '../base/keyed-message.ts';
import { formatByteSize, formatCount, formatDuration } from '../base/units.ts';
import { incompleteMessages as messages } from '../messages/incomplete.ts';
import { escapeControlCharacters } from './display-escape.ts';
import { CancelledError, isKeeperError, UsageError } from './errors.ts';

/** What a limit counts. `children` applies to each znode, and `results` to a list that was read whole but is cut. */
export const LIMIT_UNITS = ['requests', 'znodes', 'children', 'levels', 'folders', 'results', 'bytes'] as const;
export type LimitUnit = (typeof LIMIT_UNITS)[number];

/** What a source can lack: the ACLs, the znodes that an export omitted, transactions, or the ACL of the subtree's parent. */
export const MISSING_PARTS = ['acls', 'znodes', 'transactions', 'parent'] as const;
export type MissingPart = (typeof MISSING_PARTS)[number];

export type IncompleteReason =
  /** One of Zooscope's own limits was reached. `path` is the first znode that it affected. */
  | { readonly kind: 'limit'; readonly unit: LimitUnit; readonly max: number; readonly path?: string | undefined }
  /** Only these subtrees were read, although the result is about the whole tree. Empty if no usual path exists. */
  | { readonly kind: 'scope'; readonly paths: readonly string[] }
  | { readonly kind: 'timeout'; readonly ms: number; readonly server?: string | undefined }
  /** The session may not read `count` znodes, of which `path` is the first. */
  | { readonly kind: 'denied'; readonly count: number; readonly path: string }
  /** The servers do not allow a four-letter command. */
  | { readonly kind: 'refused'; readonly command: string; readonly servers: readonly string[] }
  | { readonly kind: 'unreachable'; readonly servers: readonly string[] }
  /** The transaction logs that were searched have gaps, or a corrupt entry at their end. */
  | { readonly kind: 'logGaps'; readonly count: number }
  | { readonly kind: 'missing'; readonly part: MissingPart }
  | { readonly kind: 'cancelled' }
  /** The read policy did not send an automatic read. */
  | { readonly kind: 'withheld'; readonly cause: MessageText; readonly path?: string | undefined }
  | { readonly kind: 'failed'; readonly cause: MessageText };

/** The reasons why a result is incomplete. The list is empty if the result is complete. */
export type IncompleteReasons = readonly IncompleteReason[];

const MAX_LISTED_NAMES = 5;

/** Returns the reason for a limit if it cut the result short, and no reason otherwise. */
export const reportLimit = (isExceeded: boolean, unit: LimitUnit, max: number, path?: string): IncompleteReasons =>
  isExceeded ? [{ kind: 'limit', unit, max, ...(path === undefined ? {} : { path }) }] : [];

/** Returns the reason for unreadable znodes, if there are any. `paths` may hold only the first of `count` znodes. */
export const reportDenied = ([path, ...others]: readonly string[], count = others.length + 1): IncompleteReasons =>
  path === undefined ? [] : [{ kind: 'denied', count, path }];

/** Returns the reason for an error that ended a read early. */
export function toIncompleteReason(error: unknown): IncompleteReason {
  if (error instanceof UsageError && error.code === 'ReadWithheld')
    return { kind: 'withheld', cause: getErrorText(error) };
  if (error instanceof CancelledError) return { kind: 'cancelled' };
  if (isKeeperError(error, 'NoAuth') && error.path !== null) return { kind: 'denied', count: 1, path: error.path };
  return { kind: 'failed', cause: getErrorText(error) };
}

const listNames = (names: readonly string[]): KeyedMessage =>
  joinMessages('list', names.length > MAX_LISTED_NAMES ? [...names.slice(0, MAX_LISTED_NAMES), '…'] : names);

function describeReason(reason: IncompleteReason): KeyedMessage {
  switch (reason.kind) {
    case 'limit': {
      const { unit, max, path } = reason;
      const limit = messages[unit]({ max: unit === 'bytes' ? formatByteSize(max) : formatCount(max) });
      return path === undefined ? limit : messages.at({ reason: limit, path });
    }
    case 'scope':
      return reason.paths.length === 0 ? messages.noScope() : messages.scope({ paths: listNames(reason.paths) });
    case 'timeout': {
      const duration = formatDuration(reason.ms);
      const { server } = reason;
      return server === undefined ? messages.timeout({ duration }) : messages.serverTimeout({ server, duration });
    }
    case 'denied': {
      const { count, path } = reason;
      return count === 1 ? messages.denied({ path }) : messages.deniedMany({ count: formatCount(count), path });
    }
    case 'refused':
      return messages.refused({ command: reason.command, servers: listNames(reason.servers) });
    case 'unreachable':
      return messages.unreachable({ servers: listNames(reason.servers) });
    case 'logGaps':
      return messages.logGaps({ count: formatCount(reason.count) });
    case 'missing':
      return {
        acls: messages.noAcls,
        znodes: messages.partialFile,
        transactions: messages.lostTransactions,
        parent: messages.unknownParent,
      }[reason.part]();
    case 'cancelled':
      return messages.cancelled();
    case 'withheld':
      return reason.path === undefined
        ? joinMessages('list', [reason.cause])
        : messages.at({ reason: reason.cause, path: reason.path });
    case 'failed':
      return messages.failed({ cause: reason.cause });
  }
}

/** Describes the reasons as clauses, for use inside another message. */
export const describeIncompleteReasons = (reasons: IncompleteReasons): KeyedMessage =>
  joinMessages('semicolon', reasons.map(describeReason));

/** Returns the sentence "Incomplete result: …", or null for a complete result. The window uses `IncompleteNote.vue`. */
export const describeIncomplete = (reasons: IncompleteReasons): KeyedMessage | null =>
  reasons.length === 0 ? null : messages.notice({ reasons: describeIncompleteReasons(reasons) });

/** Returns the line of command output for an incomplete result, and no line for a complete one. */
export function formatIncompleteLines(reasons: IncompleteReasons): string[] {
  const notice = describeIncomplete(reasons);
  return notice === null ? [] : [escapeControlCharacters(notice.text)];
}
