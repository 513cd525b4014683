/**
 * Accessors for the DER structures in key files. They throw an `Unreadable` error if the expected element is missing.
 */

import { keyFileMessages } from '../../core/messages/key-files.ts';
import { readDerElements, decodeDerOid, DerTag, type DerElement } from '../../core/base/der.ts';
import { Unreadable } from './contents.ts';

export const createDamagedKeyFileError = (): Unreadable => new Unreadable(keyFileMessages.corrupt());

export function getDerChildren(
  element: DerElement | null | undefined,
  createError = createDamagedKeyFileError,
): readonly DerElement[] {
  const children = element == null ? null : readDerElements(element.contents);
  if (children === null) throw createError();
  return children;
}

export function getDerContents(element: DerElement | undefined): Uint8Array {
  if (element === undefined) throw createDamagedKeyFileError();
  return element.contents;
}

/** Returns the value of an OID element, or an empty string if the element has another type. */
export function getDerOid(element: DerElement | undefined): string {
  return element?.tag === DerTag.oid ? (decodeDerOid(element.contents) ?? '') : '';
}

export function getDerPositiveInteger(element: DerElement | undefined, max: number): number {
  const value = getDerContents(element).reduce((sum, byte) => sum * 256 + byte, 0);
  if (element?.tag !== DerTag.integer || value < 1 || value > max) throw createDamagedKeyFileError();
  return value;
}
