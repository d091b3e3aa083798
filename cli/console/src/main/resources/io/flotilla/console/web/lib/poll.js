// Keeps the data of a page current. A hidden tab does not poll, and neither does a paused one.

import { get, messageOf } from './api.js';
import { queryOf } from './route.js';
import { store } from './store.js';

const { useEffect, useState } = preactHooks;

export const paused = store(false);

/** Increased to make every page load its data at once. */
export const revision = store(0);

/** @returns {boolean} */
export function isPolling() {
  return !document.hidden && !paused.get();
}

/**
 * Loads data, and again after each interval. After a failure, the last data stays.
 * @template {keyof Queries} N
 * @param {N} name
 * @param {Parameters_} [params]
 * @param {number} [intervalMillis] 0 to load it once
 * @returns {Loaded<Queries[N]>}
 */
export function usePoll(name, params = {}, intervalMillis = 2000) {
  const [state, setState] = useState(/** @type {Loaded<Queries[N]>} */ ({}));
  useEffect(() => {
    let active = true;
    let timer = 0;
    /** @type {(polling?: 1) => Promise<void>} a repetition does not keep the session alive */
    const load = async (polling) => {
      try {
        const data = await get(name, { ...params, polling });
        if (active) setState({ data });
      } catch (failure) {
        if (active) setState((last) => ({ data: last.data, error: messageOf(failure) }));
      }
      wait();
    };
    const wait = () => {
      if (active && intervalMillis) timer = setTimeout(() => (isPolling() ? load(1) : wait()), intervalMillis);
    };
    load();
    return () => {
      active = false;
      clearTimeout(timer);
    };
  }, [name, queryOf(params), revision.use()]);
  return state;
}
