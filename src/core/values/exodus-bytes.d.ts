/**
 * The part of @exodus/bytes that the pure layers use. tsconfig.pure.json substitutes this file for the package's own
 * declarations, which would load Node's types and so let timers and sockets compile there.
 */

export function getBOMEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null;

export class TextDecoder {
  constructor(label: string, options: { fatal: boolean });
  decode(bytes: Uint8Array, options?: { stream: boolean }): string;
}
