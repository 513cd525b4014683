/**
 * Asks for the secrets that a connection needs and that are not stored. In: any call that the app refused for want of
 * them. Out: the same call again once they are given. Must hold: whatever opens a session asks, since it is the answer
 * of the app that makes the question, and no place in the view.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { Need } from '../../contract/connections.ts';
import { ApiError, type Api } from '../api/api-client.ts';
import { backend } from './backend.ts';

/** What is asked now. */
export interface SecretsQuestion {
  readonly profileId: string;
  readonly name: string;
  readonly needs: readonly Need[];
}

type Ask = (profileId: string, name: string) => Promise<boolean>;

/** The api, whose calls ask for what is missing and go on; given up, they fail as cancelled. */
export function askingForSecrets(api: Api, ask: Ask): Api {
  const call: Api['call'] = async (name, params, options) => {
    for (;;) {
      try {
        return await api.call(name, params, options);
      } catch (thrown) {
        const missing = missingOf(thrown);
        if (missing === null) throw thrown;
        if (!(await ask(missing.profileId, missing.name))) throw givenUp(thrown as ApiError);
      }
    }
  };
  return {
    call,
    on: (event, listener) => api.on(event, listener),
    get linkState() {
      return api.linkState;
    },
    onLinkState: (listener) => api.onLinkState(listener),
    reconnect: () => api.reconnect(),
    close: () => api.close(),
  };
}

function missingOf(thrown: unknown): { readonly profileId: string; readonly name: string } | null {
  if (!(thrown instanceof ApiError) || thrown.failure.code !== 'SecretsMissing') return null;
  const { profileId, name } = thrown.failure.reason?.params ?? {};
  return typeof profileId === 'string' ? { profileId, name: String(name) } : null;
}

const givenUp = ({ failure }: ApiError): ApiError => new ApiError({ ...failure, kind: 'cancelled', code: 'Cancelled' });

export const useSecretsStore = defineStore('secrets', () => {
  const question = shallowRef<SecretsQuestion | null>(null);
  /** By profile: two calls for one profile are one question. */
  const asked = new Map<string, Promise<boolean>>();
  let turn: Promise<unknown> = Promise.resolve();
  let settle: (given: boolean) => void = () => undefined;

  /** What a profile needs and is not stored. @throws ApiError */
  const needsOf = (profileId: string): Promise<readonly Need[]> => backend().call('connections.needs', { profileId });

  async function askNow(profileId: string, name: string): Promise<boolean> {
    const needs = (await needsOf(profileId)).filter(({ answered }) => !answered);
    if (needs.length === 0) return true;
    const answer = new Promise<boolean>((resolve) => {
      settle = resolve;
    });
    question.value = { profileId, name, needs };
    return answer.finally(() => {
      question.value = null;
    });
  }

  /** Asks, one profile after the other. @returns false when the person gave it up @throws ApiError */
  function ask(profileId: string, name: string): Promise<boolean> {
    const pending = asked.get(profileId);
    if (pending !== undefined) return pending;
    const mine = turn.then(() => askNow(profileId, name)).finally(() => asked.delete(profileId));
    asked.set(profileId, mine);
    turn = mine.catch(() => undefined);
    return mine;
  }

  /** Hands over what was typed, by need; what is not there is left out. @throws ApiError */
  async function give(typed: ReadonlyMap<string, string>, keep: boolean): Promise<void> {
    const { value: asking } = question;
    if (asking === null) return;
    const secrets = asking.needs.map(({ id }) => ({ id, secret: typed.get(id) ?? null }));
    await backend().call('connections.give', { profileId: asking.profileId, secrets, keep });
    settle(true);
  }

  const giveUp = (): void => settle(false);
  /** Something else may have brought what is asked for: the call is made again, and asks for what it still lacks. */
  const lookAgain = (): void => settle(true);

  return { question, needsOf, ask, give, giveUp, lookAgain };
});
