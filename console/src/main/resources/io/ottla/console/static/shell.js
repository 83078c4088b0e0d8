import { consoleApi, hasCredentials, session, signOut } from './core/api.js';
import { inUtc } from './core/format.js';
import { usePolling } from './core/polling.js';
import { pageUrl, route } from './core/router.js';
import { activeTheme, toggleTheme } from './core/theme.js';
import { h, useErrorBoundary, useLayoutEffect, useRef } from './core/view.js';
import { CLUSTER_SECTIONS } from './pages/cluster/sections.js';
import { ConnectorPage } from './pages/connectors/connector.js';
import { ConnectorsPage } from './pages/connectors/list.js';
import { GroupPage } from './pages/groups/group.js';
import { GroupsPage } from './pages/groups/list.js';
import { LinkPage } from './pages/mirrors/link.js';
import { MirrorsPage } from './pages/mirrors/list.js';
import { OverviewPage } from './pages/overview.js';
import { SchemasPage } from './pages/schemas/list.js';
import { SubjectPage } from './pages/schemas/subject.js';
import { ApplicationPage, StreamsPage } from './pages/streams/applications.js';
import { TopicsPage } from './pages/topics/list.js';
import { TopicPage } from './pages/topics/topic.js';
import { brand, button, notice, pageHeader } from './widgets/blocks.js';
import { Overlays } from './widgets/dialog.js';

/** For each section: its label, the page of its list, the page of one item, and its icon. */
const SECTIONS = [
  ['Overview', OverviewPage, OverviewPage, 'M3 12h4l3-8 4 16 3-8h4'],
  ['Topics', TopicsPage, TopicPage, 'M3 5h18v5H3zM3 14h18v5H3zM9 5v5m6 4v5'],
  ['Groups', GroupsPage, GroupPage, 'M9 4a4 4 0 100 8 4 4 0 000-8M2 21c1-8 13-8 14 0m1-16c3 1 3 5 0 6m2 5c2 1 3 3 3 5'],
  ['Schemas', SchemasPage, SubjectPage, 'M9 4C3 4 9 12 3 12c6 0 0 8 6 8m6-16c6 0 0 8 6 8-6 0 0 8-6 8'],
  ['Connectors', ConnectorsPage, ConnectorPage, 'M9 3v5m6-5v5M6 8h12v3a6 6 0 01-12 0zm6 9v4'],
  ['Mirrors', MirrorsPage, LinkPage, 'M9 9h12v12H9zM5 15H3V3h12v2'],
  ['Streams', StreamsPage, ApplicationPage, 'M2 9h6v6H2zm14-6h6v6h-6zm0 12h6v6h-6zM8 12h4m4-6h-4v12h4'],
  ...CLUSTER_SECTIONS,
].map(([label, list, item, icon]) => ({ id: label.toLowerCase(), label, list, item, icon }));

function Sidebar({ current, problems }) {
  const { user, secured, node_id: node } = session.get();
  const entry = ({ id, label, icon }) =>
    h(
      'a',
      { href: pageUrl(id), 'aria-current': id === current ? 'page' : undefined },
      h('svg', { viewBox: '0 0 24 24', 'aria-hidden': true }, h('path', { d: icon })),
      label,
      id === 'overview' && problems > 0 && h('span.badge.warning', { title: 'Problems' }, problems),
    );
  return h(
    'aside.sidebar',
    null,
    brand(),
    h('nav', { 'aria-label': 'Main' }, SECTIONS.map(entry)),
    h(
      'footer',
      null,
      h('small', null, `${user ?? 'Connected'} on node ${node}`),
      button(activeTheme.use() === 'dark' ? 'Light theme' : 'Dark theme', toggleTheme),
      hasCredentials() ? button('Sign out', signOut) : secured && !user && button('Sign in', signOut),
    ),
  );
}

function Content({ section, query, overview }) {
  const [error, retry] = useErrorBoundary((caught) => console.error(caught));
  if (error)
    return notice('critical', 'This page cannot be shown.', h('p', null, error.message), button('Retry', retry));
  if (!section) return pageHeader('Page not found', 'Choose a section from the menu.');
  return h(query.name ? section.item : section.list, { name: query.name, query, overview });
}

export function Shell() {
  const { page, query } = route.use();
  const section = SECTIONS.find(({ id }) => id === page);
  const plots = page === 'overview';
  const overview = usePolling(consoleApi('overview', { history: plots }), plots ? 3000 : 5000, { keep: true });
  const main = useRef();
  inUtc.use();
  useLayoutEffect(() => {
    document.title = [query.name, section?.label, 'Ottla'].filter(Boolean).join(' · ');
    main.current.focus();
    scrollTo(0, 0);
  }, [page, query.name]);
  return h(
    'div.shell',
    null,
    button('Skip to content', () => main.current.focus(), { class: 'skip' }),
    h(Sidebar, { current: page, problems: overview.data?.problems.length }),
    h(
      'main',
      { ref: main, tabIndex: -1 },
      overview.error?.status === 0 &&
        notice(
          'critical',
          `Node ${session.get().node_id} does not answer. Reconnecting…`,
          'This is the last known state. The other nodes serve the same console.',
        ),
      h(Content, { key: `${page}/${query.name}`, section, query, overview }),
    ),
    h(Overlays),
  );
}
