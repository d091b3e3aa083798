// Runs a search of records, which is a series of short requests that each continue with the ranges that are still unread.

import { messageOf, post } from './api.js';
import { isPolling, revision } from './poll.js';

const { useEffect, useRef, useState } = preactHooks;

/** A run ends with this many hits, or when it has read this many bytes. The user can then continue. */
const RUN_HITS = 100;
const RUN_BYTES = 2 ** 30;

/** Requests in a row that may read nothing, while the server reduces how much it tries to read. */
const FRUITLESS_MAX = 14;

const ROWS_MAX = 1000;
const FOLLOW_INTERVAL_MILLIS = 1000;

/** @type {Search} */
const INITIAL = { rows: [], unread: [], unreadOffsets: '0', readBytes: 0, withoutLeader: [], running: true };

/**
 * @param {Search} search
 * @param {SearchPage} page
 * @returns {Search}
 */
function withPage(search, { records, unread, unreadOffsets, readBytes, scope, problem }) {
  return {
    rows: [...search.rows, ...records].slice(-ROWS_MAX),
    unread,
    unreadOffsets,
    readBytes: search.readBytes + readBytes,
    withoutLeader: scope?.withoutLeader ?? search.withoutLeader,
    problem: problem ?? undefined,
    running: true,
  };
}

/**
 * @param {object} query
 * @param {Search} start
 * @param {(search: Search) => boolean} publish returns false once the run is cancelled
 * @returns {Promise<void>}
 */
async function run(query, start, publish) {
  let search = start;
  let hits = 0;
  let fruitless = 0;
  do {
    const page = await post('search', { ...query, unread: search.unread });
    fruitless = page.unreadOffsets === search.unreadOffsets ? fruitless + 1 : 0;
    hits += page.records.length;
    search = withPage(search, page);
    if (fruitless >= FRUITLESS_MAX) {
      search.problem = 'the remaining records do not arrive; check that their partitions have leaders';
    }
  } while (publish(search) && search.unread.length && !search.problem && hits < RUN_HITS && search.readBytes - start.readBytes < RUN_BYTES);
  publish({ ...search, running: false });
}

/**
 * Adds the newest records every second. What a request has no time for counts as unread.
 * @param {object} query
 * @param {(search: Search) => boolean} publish
 * @param {() => boolean} isCancelled
 * @returns {Promise<void>}
 */
async function follow(query, publish, isCancelled) {
  let search = INITIAL;
  /** @type {Map<number, UnreadRange>} */
  const seen = new Map();
  while (!isCancelled()) {
    if (isPolling() || search === INITIAL) {
      const page = await post('search', { ...query, start: 'newest', after: [...seen.values()], polling: search === INITIAL ? undefined : 1 });
      page.scope?.ranges.forEach((range) => seen.set(range.partition, range));
      search = {
        ...withPage(search, page),
        rows: [...page.records, ...search.rows].slice(0, ROWS_MAX),
        unread: [],
        unreadOffsets: String(BigInt(search.unreadOffsets) + BigInt(page.unreadOffsets)),
        running: false,
      };
      publish(search);
    }
    await new Promise((resolve) => {
      setTimeout(resolve, FOLLOW_INTERVAL_MILLIS);
    });
  }
}

/**
 * @param {object} query
 * @param {boolean} following
 * @returns {{search: Search, stop: () => void, resume: () => void}}
 */
export function useSearch(query, following) {
  const [search, setSearch] = useState(INITIAL);
  const generation = useRef(0);
  /** @type {(from: Search) => void} */
  const begin = (from) => {
    const own = ++generation.current;
    const isCancelled = () => generation.current !== own;
    /** @type {(next: Search) => boolean} */
    const publish = (next) => {
      if (!isCancelled()) setSearch(next);
      return !isCancelled();
    };
    setSearch({ ...from, running: true, problem: undefined });
    (following ? follow(query, publish, isCancelled) : run(query, from, publish)).catch((failure) => {
      if (!isCancelled()) setSearch((last) => ({ ...last, running: false, failed: true, problem: messageOf(failure) }));
    });
  };
  useEffect(() => {
    begin(INITIAL);
    return () => generation.current++;
  }, [JSON.stringify(query), following, revision.use()]);
  return {
    search,
    resume: () => begin(search),
    stop() {
      generation.current++;
      setSearch({ ...search, running: false });
    },
  };
}
