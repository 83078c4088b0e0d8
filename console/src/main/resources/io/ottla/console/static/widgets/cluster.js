import { consoleApi, session } from '../core/api.js';
import { usePolling } from '../core/polling.js';
import { createStore, h, useLayoutEffect } from '../core/view.js';

const current = createStore(null);

/** Follows changes of the cluster's name and colour, and returns the session that has them. */
export function useCluster() {
  const { data = session.get() } = usePolling(consoleApi('session'), 15_000);
  useLayoutEffect(() => current.set(data), [data]);
  return data;
}

/** The cluster's name in its colour. A cluster without a name shows its id. */
export function ClusterTag() {
  const { cluster_name: name, cluster_colour: colour, cluster_id: id } = current.use() ?? session.get();
  const title = name ? `Cluster ${id}` : 'Name this cluster with the setting ottla.cluster.name';
  return h('span.cluster-tag', { 'data-colour': colour, class: !name && 'unnamed', title }, name ?? id);
}
