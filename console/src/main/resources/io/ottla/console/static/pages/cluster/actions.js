import { consoleApi, request } from '../../core/api.js';
import { h } from '../../core/view.js';
import { button } from '../../widgets/blocks.js';
import { column } from '../../widgets/table.js';

export const post = (name, body) => request('POST', consoleApi(name), body);

/** The columns, and a last one with each row's buttons if the user may press them. */
export const withActions = (columns, allowed, buttons) =>
  allowed
    ? [...columns, { ...column('Action', (row) => h('div.row.actions', null, buttons(row))), kind: 'action' }]
    : columns;

/** A row's button. Screen readers also hear which row it is in. */
export const rowButton = (label, subject, onClick) => button(label, onClick, { 'aria-label': `${label} ${subject}` });
