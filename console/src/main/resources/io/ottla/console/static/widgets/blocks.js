import { formatTime } from '../core/format.js';
import { pageUrl, route } from '../core/router.js';
import { h } from '../core/view.js';

const TONES = [
  ['good', /^(up|running|stable|active|mirroring|in sync|writable)$/],
  ['critical', /down|fail|error|offline|unavailable|diverged|gap|stale|stalled|lost/],
  ['warning', /rebalanc|restarting|reconciling|assign|under|paused|stopping|changed|not answering|not ready/],
];

export const brand = () => h('div.brand', null, h('img', { src: 'console/static/logo.svg', alt: '' }), 'Ottla');
export const linkTo = (page, name) => h('a', { href: pageUrl(page, { name }) }, name);
export const button = (label, onClick, props) => h('button', { type: 'button', onClick, ...props }, label);
export const dangerButton = (label, onClick) => button(label, onClick, { class: 'critical' });
export const primaryButton = (label, onClick) => button(label, onClick, { class: 'primary' });
export const codeBlock = (text) => h('pre', { tabIndex: 0 }, text);

export function badge(state) {
  const words = state
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll('_', ' ')
    .toLowerCase();
  return h('span.badge', { class: TONES.find(([, pattern]) => pattern.test(words))?.[0] }, words);
}

export function notice(tone, title, ...details) {
  return h(
    'div.notice',
    { class: tone, role: tone === 'critical' ? 'alert' : 'status' },
    h('strong', null, title),
    ...details,
  );
}

/** The field `stalled` of a connector's task, a flow or a link, in words. */
export const stallText = ({ since, reason }) => `Since ${formatTime(Date.parse(since))}: ${reason}`;

export function pageHeader(title, subtitle, ...actions) {
  return h(
    'header.spread',
    null,
    h('div.title', null, h('h1', null, title), h('p.muted', null, subtitle)),
    h('div.row', null, ...actions),
  );
}

export function card(title, tools, ...content) {
  return h('section.card', null, h('header.spread', null, h('h2', null, title), h('div.row', null, tools)), ...content);
}

export function figures(values) {
  return h(
    'dl.card.figures',
    null,
    Object.entries(values).map(([label, value]) => h('div', null, h('dt', null, label), h('dd', null, value))),
  );
}

/** Labelled figures on one line, for a page whose content should begin near the top. */
export const figureLine = (values) =>
  h(
    'dl.figure-line',
    null,
    Object.entries(values).map(([label, value]) => h('div', null, h('dt', null, label), h('dd', null, value))),
  );

/** Links to the tabs of a page, and the content of the current one. */
export function tabs(views) {
  const { page, query } = route.get();
  const labels = Object.keys(views);
  const current = labels.find((label) => label.toLowerCase() === query.tab) ?? labels[0];
  const tab = (label) =>
    h(
      'a',
      {
        href: pageUrl(page, { name: query.name, tab: label.toLowerCase() }),
        'aria-current': label === current ? 'page' : undefined,
      },
      label,
    );
  return [
    h('nav.tabs', { 'aria-label': 'Sections' }, labels.map(tab)),
    h('div.stack', { key: current }, views[current]()),
  ];
}

/** Shows a polled result: its error if any, and the last data. The shell reports a node that does not answer. */
export function loaded({ data, error }, content) {
  return [
    error &&
      (error.status !== 0 || error.timedOut || !data) &&
      notice('warning', error.message, data && 'This is the last known state.'),
    data ? content(data) : !error && h('p.padded.muted', { role: 'status' }, 'Loading…'),
  ];
}
