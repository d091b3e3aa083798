// The dialog of every change: a form, then the command with its plan, then the outcome.

import { messageOf, post, setup } from '../lib/api.js';
import { h, submitted, use } from '../lib/dom.js';
import { revision } from '../lib/poll.js';
import { store } from '../lib/store.js';
import { commandLine } from './command.js';
import { field } from './field.js';
import { notice } from './page.js';

const { useEffect, useRef, useState } = preactHooks;

const opened = store(/** @type {Change | null} */ (null));

/** @type {(change: Change) => void} */
export const openChange = (change) => opened.set(change);

/**
 * A button that opens the dialog. A read-only console has none.
 * @param {string} text
 * @param {Change} change
 * @param {string} [style] its classes, such as `.primary`
 * @returns {Child}
 */
export function changeButton(text, change, style = '') {
  return !setup.get().readOnly && h(`button${style}`, { type: 'button', onClick: () => openChange(change) }, text);
}

/**
 * A field whose name begins with -- is that option, and one called `name` is the command's argument.
 * @param {Change} change
 * @param {Record<string, string>} values
 * @returns {ChangeRequest}
 */
function requestOf({ command, names = [], options = {}, fields = [], complete }, values) {
  const typed = fields.filter(({ name }) => name.startsWith('--') && values[name]).flatMap(({ name, type, convert = String }) =>
    (type === 'lines' ? values[name].split(/\r?\n/).filter((line) => line.trim()) : [values[name]]).map((value) => ({ name, value: convert(value) })));
  const more = complete?.(values) ?? {};
  const fixed = Object.entries({ ...options, ...more.options }).map(([name, value]) => ({ name, value }));
  return { command, names: values.name ? [...names, values.name] : names, options: [...fixed, ...typed], input: more.input };
}

/** @type {(text: string, label: string) => Element_} */
const output = (text, label) => h('pre.output', { tabIndex: 0, role: 'region', 'aria-label': label }, text);

/**
 * @param {Plan} plan
 * @param {ChangeRequest} request
 * @returns {Child}
 */
function review({ command, description, dryRun, confirmation }, { input }) {
  return [
    h('p', description.split('`').map((part, index) => (index % 2 ? h('code', part) : part))),
    h('h3', 'Command'),
    commandLine(command),
    input && [h('h3', 'Its input'), output(input.slice(0, 2000), 'Input')],
    dryRun && [h('h3', dryRun.succeeded ? 'Plan' : 'It would fail'), output(dryRun.output || 'Nothing would change.', 'Plan')],
    confirmation !== null && dryRun?.succeeded !== false
      && field({ name: 'confirmation', label: `Type ${confirmation} to confirm`, required: true }),
  ];
}

/**
 * @param {{change: Change}} props
 * @returns {Element_}
 */
function Dialog({ change }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [values, setValues] = useState(/** @type {Record<string, string>} */ ({}));
  const [state, setState] = useState(/** @type {{plan?: Plan, outcome?: Outcome, error?: string, busy?: boolean}} */ ({}));
  const { plan, outcome, error, busy } = state;

  /** @type {(step: Promise<typeof state>) => Promise<void>} */
  const advance = async (step) => {
    setState({ plan, busy: true });
    setState(await step.catch((failure) => ({ plan, error: messageOf(failure) })));
  };
  /** @type {(entered: Record<string, string>) => void} */
  const next = (entered) => {
    if (outcome) {
      dialog.current?.close();
    } else if (plan) {
      advance(post('change', { ...requestOf(change, values), ...entered }).then((result) => ({ plan, outcome: result })));
    } else {
      setValues(entered);
      advance(post('plan', requestOf(change, entered)).then((result) => ({ plan: result })));
    }
  };
  const onClose = () => {
    opened.set(null);
    revision.set(revision.get() + 1);
    if (outcome?.succeeded && change.then) location.hash = change.then;
  };
  useEffect(() => {
    dialog.current?.showModal();
    if (!change.fields) next({});
  }, []);
  useEffect(() => {
    /** @type {HTMLElement | null | undefined} */ (dialog.current?.querySelector('input, select, textarea, [type=submit]'))?.focus();
  }, [plan, outcome]);

  let body = plan ? review(plan, requestOf(change, values)) : change.fields?.map((one) => field({ ...one, value: values[one.name] ?? one.value }));
  if (outcome) {
    body = [notice(outcome.succeeded ? 'Done.' : 'The command has failed.', outcome.succeeded ? 'good' : 'critical'), output(outcome.output, 'Output')];
  }
  const stage = outcome ? 'Close' : (plan ? change.title : 'Review');
  return h('dialog', { ref: dialog, onClose, 'aria-labelledby': 'change-title' },
    h('form', { onSubmit: submitted((entered) => busy || next(entered)), 'aria-busy': Boolean(busy) },
      h('h2', { id: 'change-title' }, change.title),
      h('div.stack', { key: stage }, body, error && notice(error, 'critical')),
      h('footer',
        plan && change.fields && !outcome?.succeeded && h('button.back', { type: 'button', onClick: () => setState({}) }, 'Back'),
        !outcome && h('button', { type: 'button', onClick: () => dialog.current?.close() }, 'Cancel'),
        h(`button.${plan?.confirmation && !outcome ? 'destructive' : 'primary'}`,
          { type: 'submit', disabled: !outcome && plan?.dryRun?.succeeded === false }, busy ? 'Working…' : stage))));
}

/** @returns {Child} */
export function ChangeDialog() {
  const change = opened.use();
  return change && use(Dialog, { change });
}
