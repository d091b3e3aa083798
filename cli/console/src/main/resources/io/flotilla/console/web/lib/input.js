// Converts what people type, or copy from a page, to what the commands accept.

const GROUPED = /^\d{1,3}(,\d{3})+$/;
const LOCAL_TIME = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[T ]+(\d\d?:\d\d(?::\d\d(?:\.\d+)?)?))?$/;

/**
 * Removes the separators with which pages show numbers.
 * @param {string} text
 * @returns {string}
 */
export function asNumber(text) {
  const trimmed = text.trim();
  return GROUPED.test(trimmed) ? trimmed.replaceAll(',', '') : trimmed;
}

/**
 * Like asNumber. A date without a time zone gets the viewer's, in which pages show it; the commands would take it for UTC.
 * @param {string} text
 * @returns {string}
 */
export function asPosition(text) {
  const parts = LOCAL_TIME.exec(text.trim());
  if (!parts) return asNumber(text);
  const [, year, month, day, time = '00:00'] = parts;
  const [hour, minute] = time.split(':').map(Number);
  const west = new Date(Number(year), Number(month) - 1, Number(day), hour, minute).getTimezoneOffset();
  const offset = [Math.floor(Math.abs(west) / 60), Math.abs(west) % 60].map((part) => String(part).padStart(2, '0')).join(':');
  return `${year}-${month}-${day} ${time}${west > 0 ? '-' : '+'}${offset}`;
}
