/** Accessors for the DER structures in key files. Each throws Unreadable if the expected element is missing. */

import { derElements, derOid, DerTag, type DerElement } from '../../core/base/der.ts';
import { Unreadable } from './contents.ts';

export const createDamagedError = (): Unreadable => new Unreadable('it is cut off or damaged');

export function getChildren(
  element: DerElement | null | undefined,
  createError = createDamagedError,
): readonly DerElement[] {
  const children = element == null ? null : derElements(element.contents);
  if (children === null) throw createError();
  return children;
}

export function getContents(element: DerElement | undefined): Uint8Array {
  if (element === undefined) throw createDamagedError();
  return element.contents;
}

/** @returns an empty string if the element is not an object identifier */
export function getOid(element: DerElement | undefined): string {
  return element?.tag === DerTag.oid ? (derOid(element.contents) ?? '') : '';
}

export function getPositiveInteger(element: DerElement | undefined, max: number): number {
  const value = getContents(element).reduce((sum, byte) => sum * 256 + byte, 0);
  if (element?.tag !== DerTag.integer || value < 1 || value > max) throw createDamagedError();
  return value;
}
