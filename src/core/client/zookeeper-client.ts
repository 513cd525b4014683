/**
 * Implements the public `ZooKeeper` interface. Each operation validates its arguments, encodes the request and submits
 * it to the engine.
 */

import { OPEN_ACL, type Acl } from '../model/acl.ts';
import { listFeaturesRequiredByAcl, type Feature } from '../model/capabilities.ts';
import { CreateMode, isContainerMode, isTtlMode } from '../model/create-mode.ts';
import type { Stat } from '../model/stat.ts';
import { AddWatchMode, type WatcherType } from '../model/watch.ts';
import type { CreateTtlRequest } from '../wire/operations/create-ttl.ts';
import type { PathWatchRequest } from '../wire/operations/exists.ts';
import type { PathRecord } from '../wire/operations/get-acl.ts';
import type {
  CallOptions,
  CreateOptions,
  MultiOp,
  MultiReadOp,
  MultiResult,
  ReadOptions,
  ReplyInfo,
  ReconfigChange,
  Watcher,
  WithStat,
  ZooKeeper,
} from './api.ts';
import { ClientCall, type ClientCallOptions, type RequestDefinition } from './call.ts';
import * as kinds from './call-kinds.ts';
import {
  checkAclArgument,
  checkCreatePath,
  checkDataArgument,
  checkOptionsArgument,
  checkMultiOps,
  checkPath,
  checkTtl,
  checkVersionArgument,
  checkWatcherArgument,
} from './argument-checks.ts';
import { addChrootToOps, toServerPathWithChroot } from './chroot.ts';
import { getStatAtCreation } from './create-stat.ts';
import { encodeRequestFrame } from './request-frame.ts';
import type { ReplySize } from './request-size.ts';
import { removeWatches } from './remove-watches.ts';
import { NO_OPTIONS, SessionView } from './session-view.ts';
import type { WatchKind } from './zk-watch-manager.ts';

type CreateResult = WithStat & { readonly path: string };
type DataResult = WithStat & { readonly data: Uint8Array | null };
type MultiCallResult = { readonly results: readonly MultiResult[]; readonly reply: ReplyInfo };

export class ZooKeeperClient extends SessionView implements ZooKeeper {
  create(path: string, data: Uint8Array | null, options: CreateOptions = NO_OPTIONS): Promise<CreateResult> {
    const mode = options.mode ?? CreateMode.PERSISTENT;
    const kind: RequestDefinition<CreateResult, CreateTtlRequest> = isTtlMode(mode)
      ? kinds.CREATE_TTL_REQUEST_DEFINITION
      : isContainerMode(mode)
        ? kinds.CREATE_CONTAINER_REQUEST_DEFINITION
        : kinds.CREATE_REQUEST_DEFINITION;
    return new Promise((resolve, reject) => {
      checkOptionsArgument(options);
      checkCreatePath(path, mode);
      checkDataArgument(data);
      const acl = options.acl ?? OPEN_ACL;
      checkAclArgument(acl);
      const ttl = checkTtl(mode, options.ttlMs);

      const { chroot } = this;
      const serverPath = toServerPathWithChroot(chroot, path);
      const request = { path: serverPath, data, acl: [...acl], flags: mode, ttl };
      const frame = encodeRequestFrame(kind.code, kind.request, request, this.engine.juteMaxBuffer);

      const onCreated = (value: unknown): void => {
        const created = value as CreateResult | (Omit<CreateResult, 'stat'> & { readonly stat: null });
        if (created.stat !== null) return resolve(created);
        const znode = { ...created, mode, dataLength: data?.length ?? 0 };
        resolve(getStatAtCreation(this, znode, options).then((stat) => ({ ...created, stat })));
      };
      const init = { kind, path, serverPath, chroot, frame, watch: null, features: listFeaturesRequiredByAcl(acl) };
      this.submit(new ClientCall(init, { resolve: onCreated, reject }), options);
    });
  }

  delete(path: string, version: number, options: CallOptions = NO_OPTIONS): Promise<void> {
    return this.#call(kinds.DELETE_REQUEST_DEFINITION, path, options, (serverPath) => {
      checkPath(path);
      checkVersionArgument(version);
      return { path: serverPath, version };
    });
  }

  exists(
    path: string,
    options: ReadOptions = NO_OPTIONS,
  ): Promise<{ readonly stat: Stat | null; readonly reply: ReplyInfo }> {
    return this.callWithWatch(kinds.EXISTS_REQUEST_DEFINITION, path, options, 'data');
  }

  getData(path: string, options: ReadOptions = NO_OPTIONS): Promise<DataResult> {
    return this.#read(kinds.GET_DATA_REQUEST_DEFINITION, path, options, 'data');
  }

  setData(
    path: string,
    data: Uint8Array | null,
    version: number,
    options: CallOptions = NO_OPTIONS,
  ): Promise<WithStat> {
    return this.#call(kinds.SET_DATA_REQUEST_DEFINITION, path, options, (serverPath) => {
      checkPath(path);
      checkDataArgument(data);
      checkVersionArgument(version);
      return { path: serverPath, data, version };
    });
  }

  getACL(path: string, options: CallOptions = NO_OPTIONS): Promise<WithStat & { readonly acl: readonly Acl[] }> {
    return this.#callWithPath(kinds.GET_ACL_REQUEST_DEFINITION, path, options);
  }

  setACL(path: string, acl: readonly Acl[], aversion: number, options: CallOptions = NO_OPTIONS): Promise<WithStat> {
    const build = (serverPath: string) => {
      checkPath(path);
      checkAclArgument(acl);
      checkVersionArgument(aversion);
      return { path: serverPath, acl: [...acl], version: aversion };
    };
    return this.#call(kinds.SET_ACL_REQUEST_DEFINITION, path, options, build, () => ({
      features: listFeaturesRequiredByAcl(acl),
    }));
  }

  getChildren(
    path: string,
    options: ReadOptions = NO_OPTIONS,
  ): Promise<WithStat & { readonly children: readonly string[] }> {
    return this.#read(kinds.GET_CHILDREN_REQUEST_DEFINITION, path, options, 'child');
  }

  getChildrenRaw(
    path: string,
    options: ReadOptions = NO_OPTIONS,
  ): Promise<WithStat & { readonly names: Uint8Array; readonly count: number }> {
    return this.#read(kinds.GET_CHILDREN_RAW_REQUEST_DEFINITION, path, options, 'child');
  }

  sync(path: string, options: CallOptions = NO_OPTIONS): Promise<ReplyInfo> {
    return this.#callWithPath(kinds.SYNC_REQUEST_DEFINITION, path, options);
  }

  multi(ops: readonly MultiOp[], options: CallOptions = NO_OPTIONS): Promise<MultiCallResult> {
    const paths = ops.map((op) => op.request.path);
    const build = () => {
      checkMultiOps(ops);
      return addChrootToOps(this.chroot, ops);
    };
    return this.#call(kinds.MULTI_REQUEST_DEFINITION, null, options, build, () => ({
      partPaths: paths,
      features: [...new Set(ops.flatMap(listOpFeatures))],
    }));
  }

  multiRead(ops: readonly MultiReadOp[], options: CallOptions = NO_OPTIONS): Promise<MultiCallResult> {
    const build = () => {
      for (const op of ops) checkPath(op.request.path);
      const unwatched = ops.map((op): MultiReadOp => ({
        type: op.type,
        request: { path: op.request.path, watch: false },
      }));
      return addChrootToOps(this.chroot, unwatched);
    };
    return this.#call(kinds.MULTI_READ_REQUEST_DEFINITION, null, options, build, () => ({
      partPaths: ops.map((op) => op.request.path),
    }));
  }

  addWatch(path: string, mode: AddWatchMode, watch: Watcher, options: CallOptions = NO_OPTIONS): Promise<void> {
    const kind: WatchKind = mode === AddWatchMode.PERSISTENT_RECURSIVE ? 'recursive' : 'persistent';
    return this.#call(
      kinds.ADD_WATCH_REQUEST_DEFINITION,
      path,
      options,
      (serverPath) => {
        checkPath(path);
        checkWatcherArgument(watch);
        return { path: serverPath, mode };
      },
      () => ({ watch: { kind, watcher: watch } }),
    );
  }

  removeWatches(
    path: string,
    watch: Watcher | null,
    type: WatcherType,
    options: CallOptions & { readonly local?: boolean } = NO_OPTIONS,
  ): Promise<void> {
    return removeWatches(this.engine, path, watch, type, options, (call) => this.submit(call, options));
  }

  getEphemerals(prefix: string, options: CallOptions = NO_OPTIONS): Promise<readonly string[]> {
    return this.#call(kinds.GET_EPHEMERALS_REQUEST_DEFINITION, prefix, options, (prefixPath) => {
      checkPath(prefix);
      return { prefixPath };
    });
  }

  getAllChildrenNumber(path: string, options: CallOptions = NO_OPTIONS): Promise<number> {
    return this.#callWithPath(kinds.GET_ALL_CHILDREN_NUMBER_REQUEST_DEFINITION, path, options);
  }

  whoAmI(
    options: CallOptions = NO_OPTIONS,
  ): Promise<readonly { readonly authScheme: string; readonly user: string }[]> {
    return this.#call(kinds.WHO_AM_I_REQUEST_DEFINITION, null, options, () => null);
  }

  getConfig(options: ReadOptions = NO_OPTIONS): Promise<DataResult> {
    const { configPath } = this.capabilities;
    return this.callWithWatch(kinds.GET_DATA_REQUEST_DEFINITION, configPath, options, 'data', configPath);
  }

  reconfigure(change: ReconfigChange, options: CallOptions = NO_OPTIONS): Promise<DataResult> {
    const { joiningServers = null, leavingServers = null, newMembers = null, fromConfig = -1n } = change;
    return this.#call(kinds.RECONFIG_REQUEST_DEFINITION, null, options, () => ({
      joiningServers,
      leavingServers,
      newMembers,
      curConfigId: fromConfig,
    }));
  }

  #callWithPath<Out>(kind: RequestDefinition<Out, PathRecord>, path: string, options: CallOptions): Promise<Out> {
    return this.#call(kind, path, options, (serverPath) => {
      checkPath(path);
      return { path: serverPath };
    });
  }

  /** While the rules after a loss withhold heavy reads, a read without a size must not slip past them. */
  #read<Out>(kind: RequestDefinition<Out, PathWatchRequest>, path: string, options: ReadOptions, watchKind: WatchKind) {
    const send = (size?: ReplySize) =>
      this.callWithWatch(kind, path, size ? { ...options, ...size } : options, watchKind);
    if (this.readPolicy.backoff.restriction === null || (options.replyBytes ?? options.childCount) !== undefined)
      return send();
    return this.exists(path, { signal: options.signal, ignoresChroot: options.ignoresChroot }).then(({ stat }) =>
      send(watchKind === 'child' ? { childCount: stat?.numChildren } : { replyBytes: stat?.dataLength }),
    );
  }

  protected callWithWatch<Out>(
    kind: RequestDefinition<Out, PathWatchRequest>,
    path: string,
    options: ReadOptions,
    watchKind: WatchKind,
    serverPath = options.ignoresChroot ? path : toServerPathWithChroot(this.chroot, path),
  ): Promise<Out> {
    const { watch: watcher } = options;
    return new Promise((resolve, reject) => {
      checkPath(path);
      checkOptionsArgument(options);
      if (watcher !== undefined) checkWatcherArgument(watcher);
      const frame = encodeRequestFrame(
        kind.code,
        kind.request,
        { path: serverPath, watch: watcher !== undefined },
        this.engine.juteMaxBuffer,
      );
      const watch = watcher === undefined ? null : { kind: watchKind, watcher };
      const waiter = { resolve: resolve as (value: unknown) => void, reject };
      this.submit(new ClientCall({ kind, path, serverPath, chroot: this.chroot, frame, watch }, waiter), options);
    });
  }

  /**
   * @param build Builds the request for the path with the chroot. If it throws, the call rejects.
   * @param describe Returns extra call properties. It runs after `build` has validated the arguments.
   */
  #call<Out, Req>(
    kind: RequestDefinition<Out, Req>,
    path: string | null,
    options: CallOptions,
    build: (serverPath: string) => NoInfer<Req>,
    describe?: () => Partial<Pick<ClientCallOptions, 'watch' | 'partPaths' | 'features'>>,
  ): Promise<Out> {
    return new Promise((resolve, reject) => {
      checkOptionsArgument(options);
      const serverPath = path === null ? '' : toServerPathWithChroot(this.chroot, path);
      const frame = encodeRequestFrame(kind.code, kind.request, build(serverPath), this.engine.juteMaxBuffer);
      const waiter = { resolve: resolve as (value: unknown) => void, reject };
      const call = new ClientCall(
        { kind, path, serverPath, chroot: this.chroot, frame, watch: null, ...describe?.() },
        waiter,
      );
      this.submit(call, options);
    });
  }
}

function listOpFeatures({ type, request }: MultiOp): Feature[] {
  const feature = kinds.REQUIRED_FEATURE_BY_OPCODE[type];
  return [
    ...(feature === undefined ? [] : [feature]),
    ...('acl' in request ? listFeaturesRequiredByAcl(request.acl ?? []) : []),
  ];
}
