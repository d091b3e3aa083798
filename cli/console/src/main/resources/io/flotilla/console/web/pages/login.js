import { logIn, messageOf, setup } from '../lib/api.js';
import { h, submitted } from '../lib/dom.js';
import { field } from '../parts/field.js';
import { notice } from '../parts/page.js';
import { brand } from '../parts/shell.js';

const { useState } = preactHooks;

/** @returns {Element_} */
export function Login() {
  const [error, setError] = useState('');
  const onSubmit = submitted((credentials) => logIn(credentials).catch((failure) => setError(messageOf(failure))));
  return h('main.login', h('form.card.stack', { onSubmit },
    brand(),
    h('h1', 'Log in'),
    setup.get().login === 'password'
      ? [
        field({ name: 'user', label: 'User of the cluster', required: true, autocomplete: 'username' }),
        field({ name: 'password', label: 'Password', type: 'password', required: true, autocomplete: 'current-password' }),
        error && notice(error, 'critical'),
        h('button.primary', { type: 'submit' }, 'Log in'),
      ]
      : h('p', 'Open the URL that ', h('code', 'flotilla console'), ' printed when it started. It has the key that logs you in.')));
}
