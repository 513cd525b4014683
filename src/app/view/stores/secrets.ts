/**
 * Prompts the user for secrets that a connection needs but that are not stored, and then retries the call that failed.
 * The prompt is triggered by the host's SecretsMissing error rather than by a component, so it covers every call that
 * opens a session.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { Need } from '../../contract/connections.ts';
import { ApiError, type Api } from '../api/api-client.ts';
import { backend } from './backend.ts';

/** The prompt for the missing secrets of one profile. */
export interface SecretsQuestion {
  readonly profileId: string;
  readonly name: string;
  readonly needs: readonly Need[];
}

type Ask = (profileId: string, name: string) => Promise<boolean>;

/**
 * Wraps the API client so that a call which lacks secrets prompts for them and is retried. If the user cancels the
 * prompt, the call fails as cancelled.
 */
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
  /** The pending prompts by profile ID, so that concurrent calls for one profile share a prompt. */
  const asked = new Map<string, Promise<boolean>>();
  let turn: Promise<unknown> = Promise.resolve();
  let settle: (given: boolean) => void = () => undefined;

  /**
   * Returns the secrets that a profile needs but that are not stored.
   *
   * @throws ApiError if the call fails.
   */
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

  /**
   * Prompts for a profile's secrets. Prompts for different profiles are shown one after another.
   *
   * @returns False if the user cancelled.
   * @throws ApiError if the required secrets cannot be determined.
   */
  function ask(profileId: string, name: string): Promise<boolean> {
    const pending = asked.get(profileId);
    if (pending !== undefined) return pending;
    const mine = turn.then(() => askNow(profileId, name)).finally(() => asked.delete(profileId));
    asked.set(profileId, mine);
    turn = mine.catch(() => undefined);
    return mine;
  }

  /**
   * Sends the entered secrets to the host.
   *
   * @param typed The secrets by ID. The connection is opened without any secret that is missing from the map.
   * @throws ApiError if the call fails.
   */
  async function give(typed: ReadonlyMap<string, string>, keep: boolean): Promise<void> {
    const { value: asking } = question;
    if (asking === null) return;
    const secrets = asking.needs.map(({ id }) => ({ id, secret: typed.get(id) ?? null }));
    await backend().call('connections.give', { profileId: asking.profileId, secrets, keep });
    settle(true);
  }

  const giveUp = (): void => settle(false);
  /**
   * Retries the call, because the secrets may have become available another way. The call prompts again for any that
   * are still missing.
   */
  const lookAgain = (): void => settle(true);

  return { question, needsOf, ask, give, giveUp, lookAgain };
});
