import { consoleApi, hasCredentials, session, signOut } from './core/api.js';
import { inUtc } from './core/format.js';
import { usePolling } from './core/polling.js';
import { pageUrl, route } from './core/router.js';
import { activeTheme, toggleTheme } from './core/theme.js';
import { h, useErrorBoundary, useEffect, useLayoutEffect, useRef, useState } from './core/view.js';
import { OverviewPage } from './pages/overview.js';
import { brand, button, notice, pageHeader } from './widgets/blocks.js';
import { ClusterTag, useCluster } from './widgets/cluster.js';
import { Overlays } from './widgets/dialog.js';

/** For each section: its label, the names of the pages for its list and for one item, and its icon. */
const SECTIONS = [
  ['Overview', 'OverviewPage', 'OverviewPage', 'M3 12h4l3-8 4 16 3-8h4'],
  ['Topics', 'TopicsPage', 'TopicPage', 'M3 5h18v5H3zM3 14h18v5H3zM9 5v5m6 4v5'],
  [
    'Groups',
    'GroupsPage',
    'GroupPage',
    'M9 4a4 4 0 100 8 4 4 0 000-8M2 21c1-8 13-8 14 0m1-16c3 1 3 5 0 6m2 5c2 1 3 3 3 5',
  ],
  ['Schemas', 'SchemasPage', 'SubjectPage', 'M9 4C3 4 9 12 3 12c6 0 0 8 6 8m6-16c6 0 0 8 6 8-6 0 0 8-6 8'],
  ['Connectors', 'ConnectorsPage', 'ConnectorPage', 'M9 3v5m6-5v5M6 8h12v3a6 6 0 01-12 0zm6 9v4'],
  ['Mirrors', 'MirrorsPage', 'LinkPage', 'M9 9h12v12H9zM5 15H3V3h12v2'],
  ['Streams', 'StreamsPage', 'ApplicationPage', 'M2 9h6v6H2zm14-6h6v6h-6zm0 12h6v6h-6zM8 12h4m4-6h-4v12h4'],
  ['Clients', 'ClientsPage', 'ClientPage', 'M3 5h18v11H3zM8 20h8m-4-4v4'],
  ['Nodes', 'NodesPage', 'NodePage', 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9'],
  ['Balance', 'BalancePage', 'BalancePage', 'M12 4v16m-4 0h8M5 7h14M5 7l-3 7h6zm14 0l-3 7h6z'],
  ['Transactions', 'TransactionsPage', 'TransactionsPage', 'M7 4H4v16h3M17 4h3v16h-3M8 12l3 3 5-6'],
  ['Access', 'AccessPage', 'AccessPage', 'M5 11h14v10H5zM8 11V7a4 4 0 018 0v4'],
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
    h('header', null, brand(), h(ClusterTag)),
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

/** The other pages follow the first view at once, so that they are there if the node then stops. */
function usePages(wanted) {
  const [pages, setPages] = useState({ OverviewPage });
  useEffect(() => {
    if (!wanted) return;
    import('./pages/all.js').then(
      (others) => setPages({ OverviewPage, ...others }),
      () => setPages({ OverviewPage, failed: true }),
    );
  }, [wanted]);
  return pages;
}

function Content({ pages, section, query, overview }) {
  const [error, retry] = useErrorBoundary((caught) => console.error(caught));
  if (error)
    return notice('critical', 'This page cannot be shown.', h('p', null, error.message), button('Retry', retry));
  if (!section) return pageHeader('Page not found', 'Choose a section from the menu.');
  const Page = pages[query.name ? section.item : section.list];
  if (Page) return h(Page, { name: query.name, query, overview });
  const reload = button('Reload', () => location.reload());
  return pages.failed ? notice('critical', 'This page was not loaded.', reload) : h('p.muted', null, 'Loading…');
}

export function Shell() {
  const { page, query } = route.use();
  const section = SECTIONS.find(({ id }) => id === page);
  const plots = page === 'overview';
  const overview = usePolling(consoleApi('overview', { history: plots }), plots ? 3000 : 5000, { keep: true });
  const pages = usePages(!plots || Boolean(overview.data));
  const main = useRef();
  inUtc.use();
  const { cluster_name: cluster, cluster_colour: colour } = useCluster();
  useLayoutEffect(() => {
    document.title = [cluster, query.name, section?.label, 'Ottla'].filter(Boolean).join(' · ');
  }, [cluster, page, query.name]);
  useLayoutEffect(() => {
    main.current.focus();
    scrollTo(0, 0);
  }, [page, query.name]);
  return h(
    'div.shell',
    { 'data-colour': colour },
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
      h(Content, { key: `${page}/${query.name}`, pages, section, query, overview }),
    ),
    h(Overlays),
  );
}
