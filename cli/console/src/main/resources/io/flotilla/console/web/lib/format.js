// Formats values for people. The API sends 64-bit numbers as strings, and exact ones never become a Number.

export const UNKNOWN = '–';

/** The name of the viewer's time zone, in which all times are shown. */
export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** @typedef {string | number | null | undefined} Value */

/**
 * Formats a whole number exactly.
 * @param {Value} value
 * @returns {string}
 */
export function count(value) {
  return value === null || value === undefined ? UNKNOWN : BigInt(value).toLocaleString('en-US');
}

/**
 * @param {number | string} value
 * @param {string} noun
 * @returns {string}
 */
export function plural(value, noun) {
  return `${count(value)} ${noun}${String(value) === '1' ? '' : 's'}`;
}

/**
 * @param {Value} value
 * @param {number} base
 * @param {string[]} units
 * @returns {string} about three digits with their unit
 */
function scaled(value, base, units) {
  if (value === null || value === undefined) return UNKNOWN;
  const number = Number(value);
  const power = Math.max(0, Math.min(units.length - 1, Math.floor(Math.log(number) / Math.log(base))));
  const part = number / base ** power;
  return `${Number(part.toFixed(part < 100 ? 1 : 0))}${units[power]}`;
}

/** @type {(value: Value) => string} */
export const rounded = (value) => scaled(value, 1000, ['', 'k', 'M', 'G', 'T', 'P', 'E']);

/** @type {(value: Value) => string} */
export const bytes = (value) => scaled(value, 1024, [' B', ' KiB', ' MiB', ' GiB', ' TiB', ' PiB']);

/** @type {(value: Value) => string} */
export const byteRate = (value) => scaled(value, 1024, [' B/s', ' KiB/s', ' MiB/s', ' GiB/s']);

/**
 * @param {number | null | undefined} millis
 * @returns {string}
 */
export function duration(millis) {
  if (millis === null || millis === undefined) return UNKNOWN;
  if (millis === 0) return '0 s';
  if (millis < 60_000) return scaled(millis, 1000, [' ms', ' s']);
  const seconds = Math.round(millis / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 24 * 100) return `${count(Math.floor(hours / 24))} d`;
  if (hours >= 24) return `${count(Math.floor(hours / 24))} d${hours % 24 ? ` ${hours % 24} h` : ''}`;
  return hours ? `${hours} h ${minutes % 60} min` : `${minutes} min${seconds % 60 ? ` ${seconds % 60} s` : ''}`;
}

/**
 * Formats milliseconds since 1970 in the viewer's time zone. A number that is no date is shown as it is.
 * @param {Value} millis
 * @returns {string}
 */
export function instant(millis) {
  if (millis === null || millis === undefined || millis === '-1') return UNKNOWN;
  const date = new Date(Number(millis) - 60_000 * new Date(Number(millis)).getTimezoneOffset());
  return Number.isNaN(date.getTime()) ? String(millis) : date.toISOString().replace('T', ' ').slice(0, -1);
}

/** @type {(millis: Value) => string} */
export const time = (millis) => instant(millis).replace(/\.\d+$/, '');

/**
 * Turns a constant such as `under_replicated` into words.
 * @param {string} constant
 * @returns {string}
 */
export function words(constant) {
  return constant.charAt(0).toUpperCase() + constant.slice(1).replaceAll('_', ' ');
}
