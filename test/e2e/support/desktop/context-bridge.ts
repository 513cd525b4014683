/**
 * What may cross from Electron's preload to the page and back, by the rules of its context bridge
 * (shell/renderer/api/electron_api_context_bridge.cc): each world has objects of its own; plain ones are copied member
 * by member, functions are stood in for, and all else goes through the serializer, which refuses a Proxy.
 */

import { types } from 'node:util';
import { compileFunction, createContext, runInContext } from 'node:vm';

type Call = (args: readonly unknown[]) => unknown;

/** Where scripts run that share their intrinsics: the page's own, or the preload's. */
export class World {
  readonly #context = createContext({});
  readonly makeFunction = this.run('(call) => function (...args) { return call(args); }') as (call: Call) => unknown;
  readonly makeError = this.run('(message) => new Error(message)') as (message: string) => Error;
  readonly makeArray = this.run('(items) => [...items]') as (items: readonly unknown[]) => unknown;
  readonly makeBytes = this.run('(bytes) => new Uint8Array(bytes)') as (bytes: Uint8Array) => unknown;
  readonly makeFrozen = this.run('(entries) => Object.freeze(Object.fromEntries(entries))') as (
    entries: readonly (readonly [string, unknown])[],
  ) => unknown;
  readonly makeObject = this.run('(entries) => Object.fromEntries(entries)') as typeof this.makeFrozen;

  run(code: string): unknown {
    return runInContext(code, this.#context);
  }
  /** As a module whose names are the given ones. */
  load(code: string, names: Readonly<Record<string, unknown>>): void {
    compileFunction(code, Object.keys(names), { parsingContext: this.#context })(...Object.values(names));
  }
  /** Seen by its scripts under this name. */
  expose(name: string, value: unknown): void {
    (
      this.run('(name, value) => Object.defineProperty(globalThis, name, { value })') as (
        name: string,
        value: unknown,
      ) => void
    )(name, value);
  }
}

const isPlain = (value: object): boolean =>
  !types.isProxy(value) && Object.prototype.toString.call(value) === '[object Object]';

/** @returns what the other world gets. @throws DataCloneError */
export function pass(value: unknown, from: World, to: World): unknown {
  if (typeof value === 'function') {
    return to.makeFunction((args) => {
      const passed = args.map((arg) => pass(arg, to, from));
      let result: unknown;
      try {
        result = Reflect.apply(value, undefined, passed);
      } catch (error) {
        throw to.makeError((error as Error).message);
      }
      return pass(result, from, to);
    });
  }
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value) && !types.isProxy(value)) return to.makeArray(value.map((item) => pass(item, from, to)));
  if (isPlain(value))
    return to.makeObject(Object.entries(value).map(([name, member]) => [name, pass(member, from, to)]));
  const copy: unknown = structuredClone(value);
  return types.isUint8Array(copy) ? to.makeBytes(copy) : copy;
}
