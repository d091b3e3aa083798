// Creates all elements. Strings only ever become text nodes, with their invisible characters spelled out.

const INVISIBLE = /([\p{Cc}\p{Cf}\p{Zl}\p{Zp}])/u;
const INVISIBLE_IN_BLOCK = /((?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}])/u;

/** Beyond this many parts, escapes are not highlighted, because each would be an element. */
const HIGHLIGHTED_MAX = 2000;

/**
 * Creates an element.
 * @param {string} selector a tag with its classes, such as `td.number`
 * @param {...(Child | Attributes)} content the attributes, if any, and then the children
 * @returns {Element_}
 */
export function h(selector, ...content) {
  const [tag, ...classes] = selector.split('.');
  const first = content[0];
  const hasAttributes = typeof first === 'object' && first !== null && !Array.isArray(first) && !preact.isValidElement(first);
  const attributes = hasAttributes ? /** @type {Attributes} */ (content.shift()) : {};
  const children = /** @type {Child[]} */ (content).map((child) => escaped(child, tag));
  return preact.h(tag, { class: classes.join(' ') || undefined, ...attributes }, ...children);
}

/**
 * @param {Child} child
 * @param {string} tag of its parent
 * @returns {Child}
 */
function escaped(child, tag) {
  if (Array.isArray(child)) {
    return child.map((item) => escaped(item, tag));
  }
  if (typeof child !== 'string') {
    return child;
  }
  const parts = child.split(tag === 'pre' ? INVISIBLE_IN_BLOCK : INVISIBLE);
  const spelled = parts.map((part, index) => (index % 2 ? `\\u${part.codePointAt(0)?.toString(16).padStart(4, '0')}` : part));
  return parts.length === 1 || parts.length > HIGHLIGHTED_MAX || tag === 'option'
    ? spelled.join('')
    : spelled.map((part, index) => (index % 2 ? preact.h('span', { class: 'escape' }, part) : part));
}

/**
 * Creates a component that has state.
 * @template {object} P
 * @param {(props: P) => Child} component
 * @param {P & {key?: string}} props
 * @returns {Element_}
 */
export function use(component, props) {
  return preact.h(/** @type {import('preact').FunctionComponent<P>} */ (component), props);
}

/**
 * Wraps the handler of a form, which is never sent by the browser itself.
 * @param {(values: Record<string, string>) => void} handler
 * @returns {(event: SubmitEvent) => void}
 */
export function submitted(handler) {
  return (event) => {
    event.preventDefault();
    const entries = [...new FormData(/** @type {HTMLFormElement} */ (event.target))];
    handler(Object.fromEntries(entries.map(([name, value]) => [name, String(value)])));
  };
}
