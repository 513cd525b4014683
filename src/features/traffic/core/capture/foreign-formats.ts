/** Explains why some input is not a capture. No message quotes the input, because it may hold secrets. */

import { prefixMessage, type KeyedMessage } from '#core/base/keyed-message.ts';
import { fileMessages } from '#core/messages/files.ts';
import { captureMessages } from '../../contract/capture-messages.ts';

/** A section header whose line breaks were converted, followed by the byte order mark of pcapng. */
const CONVERTED_PCAPNG_START = /^(0d|0a){5,}.{8,24}(4d3c2b1a|1a2b3c4d)/;
const PRINTABLE_TEXT = /^\s*[ -~]{4}[\s -~]*$/;

const COMPRESSION_BY_MAGIC = {
  '28b52ffd': 'zstd',
  fd377a58: 'xz',
  '425a68': 'bzip2',
  '504b0304': 'zip',
  '04224d18': 'LZ4',
};

/** The magic numbers of pcap, pcapng and gzip in base64. */
const BASE64_MAGIC_PATTERN = /^(?:1MOyo|obLD1|TTyyo|obI8T|Cg0NC|H4sI)/;

/** @param head The first bytes of the input. */
export function explainForeignFormat(name: string, head: Uint8Array): KeyedMessage {
  const hex = head.toHex();
  const format = Object.entries(COMPRESSION_BY_MAGIC).find(([magic]) => hex.startsWith(magic))?.[1];
  if (format !== undefined) return captureMessages.compressed({ name, format });

  const hasByteOrderMark = /^(fffe|feff|efbbbf)/.test(hex);
  const text = String.fromCharCode(...head);
  const content = hasByteOrderMark ? text.replace(/^[\x80-\xff]+/, '').replaceAll('\0', '') : text;

  if (/^(tcpdump:|listening on|dropped privs)/.test(content)) return captureMessages.mixedWithMessages({ name });
  if (BASE64_MAGIC_PATTERN.test(content)) return prefixMessage(name, fileMessages.base64());

  // The magic number of pcapng consists of line breaks, so any conversion of line endings changes it.
  if (CONVERTED_PCAPNG_START.test(hex))
    return hex.startsWith('0d0a0d0a')
      ? captureMessages.reencoded({ name })
      : captureMessages.damagedStart({ name, offset: 0 });
  if (PRINTABLE_TEXT.test(content)) return captureMessages.text({ name });
  // Without a byte order mark, pcap's magic number has become replacement characters or question marks.
  if (hasByteOrderMark || /^(4d3c)?(efbfbd|3f3f)/.test(hex)) return captureMessages.reencoded({ name });
  return captureMessages.unknownFormat({ name });
}
