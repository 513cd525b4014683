/**
 * Decodes the output of Java's `ObjectOutputStream` into class names and fields. It relies only on the stream grammar,
 * so it needs no classes and runs no code. The constants are named after `ObjectStreamConstants`.
 */

import { SequentialByteReader, hasMagicBytes, magicStringToBytes } from '../byte-streams.ts';
import { ValueError, assertWellFormed } from '../value-error.ts';
import { decodeJavaBlockData, simplifyJavaObject } from './java-library.ts';
import { readJavaUtf } from './java-utf.ts';
import { MAX_DECODE_DEPTH, toShortestFloat32, type DecodedBinaryValue, type BinaryFormatReader } from './reader.ts';

const STREAM_MAGIC = magicStringToBytes('\xac\xed\x00\x05');
const END_BLOCK_DATA = Uint8Array.of(0x78);
const RESET = Uint8Array.of(0x79);
const TC = {
  null: 0x70,
  reference: 0x71,
  classDesc: 0x72,
  object: 0x73,
  string: 0x74,
  array: 0x75,
  class: 0x76,
  blockData: 0x77,
  blockDataLong: 0x7a,
  longString: 0x7c,
  proxyClassDesc: 0x7d,
  enum: 0x7e,
} as const;
const SC = { writeMethod: 1, externalizable: 4, blockData: 8 } as const;
const BASE_WIRE_HANDLE = 0x7e0000;

interface JavaClass {
  readonly name: string;
  readonly flags: number;
  readonly fields: readonly { readonly type: string; readonly name: string }[];
  /** The superclasses, starting with the most general. */
  readonly ancestors: readonly JavaClass[];
}

/**
 * An object or class description that has already been read. A later part of the stream can refer back to it by its
 * handle number.
 */
interface Handle {
  datum: DecodedBinaryValue;
  described?: JavaClass;
}

/** Data that a class writes in addition to its fields: an object, or a block of primitives. */
type Content = { readonly block: Uint8Array } | { readonly datum: DecodedBinaryValue };

const toDatum = (content: Content): DecodedBinaryValue =>
  'block' in content ? decodeJavaBlockData(content.block) : content.datum;

class ObjectStream {
  readonly #input: SequentialByteReader;
  #handles: Handle[] = [];

  constructor(bytes: Uint8Array) {
    this.#input = new SequentialByteReader(bytes);
  }

  readAll(): DecodedBinaryValue {
    assertWellFormed(this.#input.skipMagic(STREAM_MAGIC));
    const all: DecodedBinaryValue[] = [];
    while (this.#input.remaining > 0) {
      if (this.#input.skipMagic(RESET)) this.#handles = [];
      else all.push(toDatum(this.#content(0)));
    }
    return all.length === 1 ? (all[0] ?? null) : all;
  }

  #content(depth: number): Content {
    const tag = this.#input.byte();
    if (tag !== TC.blockData && tag !== TC.blockDataLong) return { datum: this.#object(depth, tag) };
    return { block: this.#input.take(this.#input.readUintBE(tag === TC.blockData ? 1 : 4)) };
  }

  #annotation(depth: number): Content[] {
    const contents: Content[] = [];
    while (!this.#input.skipMagic(END_BLOCK_DATA)) contents.push(this.#content(depth + 1));
    return contents;
  }

  #newHandle(datum: DecodedBinaryValue): Handle {
    const handle = { datum };
    this.#handles.push(handle);
    return handle;
  }

  #object(depth: number, tag = this.#input.byte()): DecodedBinaryValue {
    switch (tag) {
      case TC.null:
        return null;
      case TC.reference:
        return this.#reference();
      case TC.string:
        return this.#newHandle(readJavaUtf(this.#input)).datum;
      case TC.longString:
        return this.#newHandle(readJavaUtf(this.#input, 8)).datum;
      case TC.classDesc:
      case TC.proxyClassDesc:
        return this.#class(depth, tag)?.name ?? null;
      case TC.object:
      case TC.array:
      case TC.enum:
      case TC.class:
        return this.#instance(depth, tag);
      default:
        throw new ValueError('malformed');
    }
  }

  /**
   * Objects may form cycles, so a reference to an earlier object is shown as `@ref` instead of repeating the object.
   */
  #reference(): DecodedBinaryValue {
    const id = this.#input.readUintBE(4) - BASE_WIRE_HANDLE;
    const datum = this.#handles[id]?.datum;
    assertWellFormed(datum !== undefined);
    if (!(datum instanceof Map)) return datum;
    datum.set('@id', id);
    return new Map([
      ['@class', datum.get('@class') ?? null],
      ['@ref', id],
    ]);
  }

  #class(depth: number, tag = this.#input.byte()): JavaClass | null {
    const input = this.#input;
    assertWellFormed(depth < MAX_DECODE_DEPTH);
    if (tag === TC.null) return null;
    if (tag === TC.reference) {
      const described = this.#handles[input.readUintBE(4) - BASE_WIRE_HANDLE]?.described;
      assertWellFormed(described !== undefined);
      return described;
    }

    assertWellFormed(tag === TC.classDesc || tag === TC.proxyClassDesc);
    const handle = this.#newHandle(null);
    const own = tag === TC.classDesc ? this.#ordinaryClass(depth) : this.#proxyClass();
    this.#annotation(depth);
    const parent = this.#class(depth + 1);

    handle.datum = own.name;
    handle.described = { ...own, ancestors: parent === null ? [] : [...parent.ancestors, parent] };
    assertWellFormed(handle.described.ancestors.length < MAX_DECODE_DEPTH);
    return handle.described;
  }

  #ordinaryClass(depth: number): Omit<JavaClass, 'ancestors'> {
    const input = this.#input;
    const name = readJavaUtf(input);
    input.take(8); // serialVersionUID
    const flags = input.byte();
    const fields = Array.from({ length: input.readUintBE(2) }, () => {
      const field = { type: String.fromCharCode(input.byte()), name: readJavaUtf(input) };
      if (field.type === 'L' || field.type === '[') this.#object(depth + 1);
      return field;
    });
    return { name, flags, fields };
  }

  #proxyClass(): Omit<JavaClass, 'ancestors'> {
    const interfaces: string[] = [];
    for (let left = this.#input.readUintBE(4); left > 0; left--) interfaces.push(readJavaUtf(this.#input));
    return { name: `Proxy(${interfaces.join(', ')})`, flags: 0, fields: [] };
  }

  #instance(depth: number, tag: number): DecodedBinaryValue {
    const described = this.#class(depth);
    assertWellFormed(described !== null);
    const members = new Map<string, DecodedBinaryValue>([['@class', described.name]]);
    const handle = this.#newHandle(members);
    if (tag === TC.class) handle.datum = `${described.name}.class`;
    else if (tag === TC.enum) handle.datum = this.#object(depth + 1);
    else if (tag === TC.array) handle.datum = this.#array(described.name[1] ?? '', depth);
    else handle.datum = this.#members(described, members, depth);
    const { datum } = handle;
    // If this array contains objects or arrays, later references to it must not repeat its content. Such repetition
    // could nest without limit.
    if (Array.isArray(datum) && datum.some((item) => item instanceof Map || Array.isArray(item)))
      handle.datum = members;
    return datum;
  }

  #array(type: string, depth: number): DecodedBinaryValue {
    const length = this.#input.readUintBE(4);
    if (type === 'B') return this.#input.take(length);
    const items: DecodedBinaryValue[] = [];
    while (items.length < length) items.push(this.#field(type, depth));
    return items;
  }

  #members(described: JavaClass, members: Map<string, DecodedBinaryValue>, depth: number): DecodedBinaryValue {
    const external = (described.flags & SC.externalizable) !== 0;
    assertWellFormed(!external || (described.flags & SC.blockData) !== 0);
    const written = (external ? [described] : [...described.ancestors, described]).flatMap((owner) => {
      for (const { type, name } of owner.fields)
        members.set(members.has(name) ? `${owner.name}.${name}` : name, this.#field(type, depth));
      return external || (owner.flags & SC.writeMethod) !== 0 ? this.#annotation(depth) : [];
    });
    if (written.length > 0) members.set('@data', written.map(toDatum));
    return simplifyJavaObject(
      described.name,
      members,
      written.flatMap((content) => ('datum' in content ? [content.datum] : [])),
    );
  }

  #field(type: string, depth: number): DecodedBinaryValue {
    const input = this.#input;
    switch (type) {
      case 'B':
        return input.view(1).getInt8(0);
      case 'C':
        return String.fromCharCode(input.readUintBE(2));
      case 'D':
        return input.view(8).getFloat64(0);
      case 'F':
        return toShortestFloat32(input.view(4).getFloat32(0));
      case 'I':
        return input.readUintBE(4) | 0;
      case 'J':
        return input.view(8).getBigInt64(0);
      case 'S':
        return input.view(2).getInt16(0);
      case 'Z':
        return input.byte() !== 0;
      default:
        return this.#object(depth + 1);
    }
  }
}

/**
 * The reader for serialized Java objects. Each object shows its class under `@class`, and any data from its own
 * `writeObject` under `@data`.
 */
export const javaSerializationReader: BinaryFormatReader = {
  label: 'Java Serializable',
  hasMagic: (bytes) => hasMagicBytes(bytes, STREAM_MAGIC),
  read: (bytes) => new ObjectStream(bytes).readAll(),
};
