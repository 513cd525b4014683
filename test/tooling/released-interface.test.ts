/**
 * Checks that the documented interface of the last release still exists. The interop test of the same name also runs the
 * commands.
 */

import { expect, expectTypeOf, test } from 'vitest';
import type * as client from '../../src/hosts/library/client.ts';
import {
  listCliCommandsAndOptions,
  listConsoleCommandsAndOptions,
  listLibraryExports,
} from '../support/released-interface/declared.ts';
import { findMissingLines } from '../support/released-interface/recording.ts';

test('the command line accepts every released command, argument, flag and choice', () => {
  expect(findMissingLines('cli', listCliCommandsAndOptions())).toEqual([]);
});

test('the console accepts every released command, argument and flag', () => {
  expect(findMissingLines('console', listConsoleCommandsAndOptions())).toEqual([]);
});

test('zooscope/client exports every released function, class and constant', () => {
  expect(findMissingLines('library', listLibraryExports())).toEqual([]);
});

/** This test has no effect at run time. If a type is missing, the type checker reports an error. */
test('zooscope/client exports every released type, with its released options and states', () => {
  expectTypeOf<
    [
      client.Acl,
      client.AuthInfo,
      client.CallOptions,
      client.Candidate,
      client.ClientState,
      client.ConnectOptions,
      client.CreateOptions,
      client.ErrorCategory,
      client.Feature,
      client.Instance,
      client.Lock,
      client.LockOptions,
      client.LockState,
      client.MultiOp,
      client.MultiReadOp,
      client.MultiResult,
      client.NodeOptions,
      client.Queue,
      client.QueueEntry,
      client.ReadOptions,
      client.Registration,
      client.ReplyInfo,
      client.ServerCapabilities,
      client.StateChange,
      client.Support,
      client.TlsOptions,
      client.WatchedEvent,
      client.Watcher,
      client.WithStat,
      client.ZooKeeper,
    ]
  >().toBeArray();
  expectTypeOf<client.LockState>().toEqualTypeOf<'held' | 'suspended' | 'lost' | 'released'>();
  expectTypeOf<'sessionTimeoutMs' | 'auth' | 'tls' | 'canBeReadOnly' | 'proxy' | 'maxInFlight' | 'signal'>().toExtend<
    keyof client.ConnectOptions
  >();
  expectTypeOf<'trustFile' | 'certificateFile' | 'keyFile' | 'passwords'>().toExtend<keyof client.TlsOptions>();
  expectTypeOf<'signal' | 'data'>().toExtend<keyof client.LockOptions>();
  expectTypeOf<'id' | 'address' | 'port' | 'payload'>().toExtend<keyof client.Instance>();
});
