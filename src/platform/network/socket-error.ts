/** Converts socket errors to short messages for the user. */

import {
  getErrorText,
  joinMessages,
  toEnglish,
  type KeyedMessage,
  type MessageText,
} from '../../core/base/keyed-message.ts';
import { networkMessages } from '../../core/messages/network.ts';

const MESSAGES_BY_CODE: Readonly<Record<string, () => KeyedMessage>> = {
  ECONNREFUSED: networkMessages.refused,
  ECONNRESET: networkMessages.reset,
  EPIPE: networkMessages.brokenPipe,
  ETIMEDOUT: networkMessages.timedOut,
  // Since macOS 15, this is also the error of an app that may not use the local network.
  EHOSTUNREACH: () =>
    process.platform === 'darwin' ? networkMessages.hostUnreachableOnMac() : networkMessages.hostUnreachable(),
  ENETUNREACH: networkMessages.networkUnreachable,
  ENETDOWN: networkMessages.networkDown,
  EADDRNOTAVAIL: networkMessages.addressUnavailable,
  EACCES: networkMessages.forbidden,
  EPERM: networkMessages.forbidden,
  ENOTFOUND: networkMessages.hostNotFound,
  EAI_AGAIN: networkMessages.dnsNoResponse,
  EAI_NODATA: networkMessages.hostHasNoAddress,
};

/**
 * Describes a socket error in one clause that the UI can translate.
 *
 * @param error Node's error, which may be an AggregateError for several addresses.
 */
export function getSocketErrorText(error: Error): MessageText {
  const { code } = error as Error & { readonly code?: unknown };
  const causes = error instanceof AggregateError ? (error.errors as readonly unknown[]) : [];
  if (causes.length > 0) {
    const texts = causes.map((cause) => (cause instanceof Error ? getSocketErrorText(cause) : String(cause)));
    return joinMessages('semicolon', [...new Map(texts.map((text) => [toEnglish(text), text])).values()]);
  }
  const describe =
    typeof code === 'string' && Object.hasOwn(MESSAGES_BY_CODE, code) ? MESSAGES_BY_CODE[code] : undefined;
  if (describe !== undefined) return describe();
  if (error.message !== '') return getErrorText(error);
  return typeof code === 'string' ? code : networkMessages.unknownError();
}

/** Describes a socket error in English, for logs. */
export const describeSocketError = (error: Error): string => toEnglish(getSocketErrorText(error));
