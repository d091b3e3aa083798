// The light and the dark theme. The system's choice applies until the user makes one.

import { store } from './store.js';

const CHOICE = 'flotilla.theme';
const system = matchMedia('(prefers-color-scheme: dark)');

export const dark = store(false);

/** @returns {void} */
function apply() {
  const theme = localStorage.getItem(CHOICE) ?? (system.matches ? 'dark' : 'light');
  document.documentElement.dataset.theme = theme;
  dark.set(theme === 'dark');
}

/** @returns {void} */
export function switchTheme() {
  localStorage.setItem(CHOICE, dark.get() ? 'light' : 'dark');
  apply();
}

system.addEventListener('change', apply);
apply();
