// Values that several components share.

const { useEffect, useState } = preactHooks;

/**
 * @template T
 * @param {T} initial
 * @returns {{get: () => T, set: (value: T) => void, use: () => T}} `use` is the hook that renders again after a change
 */
export function store(initial) {
  let value = initial;
  /** @type {Set<() => void>} */
  const listeners = new Set();
  return {
    get: () => value,
    set(next) {
      value = next;
      listeners.forEach((listener) => listener());
    },
    use() {
      const [, setSeen] = useState(() => value);
      useEffect(() => {
        const listener = () => setSeen(() => value);
        listeners.add(listener);
        listener();
        return () => listeners.delete(listener);
      }, []);
      return value;
    },
  };
}
