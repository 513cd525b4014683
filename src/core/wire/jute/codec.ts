/** Declarative codecs for Jute records. One definition provides the reader, the writer and the TypeScript type. */

import { WireError } from '../../model/errors.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';

/** Reads and writes values of one type in Jute's binary format. */
export interface JuteCodec<T> {
  readonly name: string;
  /** The minimum encoded size of a value. */
  readonly bytesMin: number;
  /** @throws WireError if the bytes are not a valid value. */
  read(reader: JuteReader): T;
  write(writer: JuteWriter, value: T): void;
}

/** The type of the values that a codec reads and writes. */
export type InferCodecValue<C> = C extends JuteCodec<infer T> ? T : never;

export const intCodec: JuteCodec<number> = {
  name: 'int',
  bytesMin: 4,
  read: (r) => r.int(),
  write: (w, v) => w.int(v),
};

export const longCodec: JuteCodec<bigint> = {
  name: 'long',
  bytesMin: 8,
  read: (r) => r.long(),
  write: (w, v) => w.long(v),
};

export const boolCodec: JuteCodec<boolean> = {
  name: 'boolean',
  bytesMin: 1,
  read: (r) => r.bool(),
  write: (w, v) => w.bool(v),
};

/** A nullable byte array. */
export const bufferCodec: JuteCodec<Uint8Array | null> = {
  name: 'buffer',
  bytesMin: 4,
  read: (r) => r.buffer(),
  write: (w, v) => w.buffer(v),
};

/** A nullable string. */
export const nullableUstringCodec: JuteCodec<string | null> = {
  name: 'ustring?',
  bytesMin: 4,
  read: (r) => r.ustring(),
  write: (w, v) => w.ustring(v),
};

/** A string that must not be null on the wire. */
export const ustringCodec: JuteCodec<string> = {
  name: 'ustring',
  bytesMin: 4,
  read(r) {
    const text = r.ustring();
    if (text === null) throw new WireError(`unexpected null string at offset ${r.offset - 4}`);
    return text;
  },
  write: (w, v) => w.ustring(v),
};

/** A string codec that reads null as the empty string. The kazoo client writes every empty string as null. */
export const nullAsEmptyStringCodec: JuteCodec<string> = {
  name: 'ustring',
  bytesMin: 4,
  read: (r) => r.ustring() ?? '',
  write: (w, v) => w.ustring(v),
};

/** Defines the codec of a nullable vector. */
export function defineNullableVectorCodec<T>(element: JuteCodec<T>): JuteCodec<T[] | null> {
  return {
    name: `vector<${element.name}>?`,
    bytesMin: 4,
    read(r) {
      const count = r.count(element.bytesMin);
      if (count === null) return null;
      const out: T[] = new Array<T>(count);
      for (let i = 0; i < count; i++) out[i] = element.read(r);
      return out;
    },
    write(w, v) {
      if (v === null) {
        w.int(-1);
        return;
      }
      w.int(v.length);
      for (const item of v) element.write(w, item);
    },
  };
}

/** Defines the codec of a vector. A null on the wire is read as an empty vector. */
export function defineVectorCodec<T>(element: JuteCodec<T>): JuteCodec<readonly T[]> {
  const inner = defineNullableVectorCodec(element);
  return {
    name: `vector<${element.name}>`,
    bytesMin: 4,
    read: (r) => inner.read(r) ?? [],
    write(w, v) {
      w.int(v.length);
      for (const item of v) element.write(w, item);
    },
  };
}

/** A vector of strings with a faster reader, because a znode may have a million children. */
export const ustringVectorCodec: JuteCodec<readonly string[]> = {
  ...defineVectorCodec(ustringCodec),
  read(r) {
    const out = new Array<string>(r.count(ustringCodec.bytesMin) ?? 0);
    for (let i = r.shortUstrings(out, 0); i < out.length; i = r.shortUstrings(out, i + 1))
      out[i] = ustringCodec.read(r);
    return out;
  },
};

type Fields = Readonly<Record<string, JuteCodec<unknown>>>;
export type InferRecordValue<F> = { readonly [K in keyof F]: InferCodecValue<F[K]> };

/** Defines the codec of a record. The fields are encoded in the order in which they are listed. */
export function defineRecordCodec<const F extends Readonly<Record<string, unknown>>>(
  name: string,
  fields: F,
): JuteCodec<InferRecordValue<F>> {
  const entries = Object.entries(fields as Fields).map(([key, codec]) => ({ key, codec }));
  const bytesMin = entries.reduce((sum, { codec }) => sum + codec.bytesMin, 0);
  return {
    name,
    bytesMin,
    read(r) {
      const out: Record<string, unknown> = {};
      for (const { key, codec } of entries) out[key] = codec.read(r);
      return out as InferRecordValue<F>;
    },
    write(w, v) {
      for (const { key, codec } of entries) codec.write(w, (v as Record<string, unknown>)[key]);
    },
  };
}

/** A record without fields. */
export const emptyRecordCodec: JuteCodec<null> = {
  name: 'nothing',
  bytesMin: 0,
  read: () => null,
  write: () => undefined,
};
