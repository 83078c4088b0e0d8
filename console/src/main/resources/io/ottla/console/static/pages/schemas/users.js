import { consoleApi, path } from '../../core/api.js';
import { usePolling } from '../../core/polling.js';
import { pageUrl, withQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { card, linkTo, loaded } from '../../widgets/blocks.js';
import { column, proseColumn, table } from '../../widgets/table.js';

const MAX_SHOWN = 50;

export const versionLink = ({ subject, version }) =>
  h('a', { href: pageUrl('schemas', { name: subject, right: version }) }, `${subject}, version ${version}`);

/** Ids count within a context, which the subject names. */
const useVersionsOf = (id, subject) => usePolling(id && withQuery(path`schemas/ids/${id}/versions`, { subject }), 0);

function Referrer({ id, subject }) {
  const versions = useVersionsOf(id, subject).data ?? [];
  return versions.length > 0 ? versions.map((one) => h('div', null, versionLink(one))) : `Schema id ${id}`;
}

/** Serializers name a subject after its topic: with key, value or a record's full name behind a hyphen. */
export const topicOf = (subject) => subject.match(/^([\w.-]+)-(key|value|\w+(\.\w+)+)$/)?.[1];

/** The subjects of a topic that the user may see. */
export function useSubjectsOf(topic, hasSchemas) {
  const { data = [] } = usePolling(hasSchemas && withQuery('subjects', { subjectPrefix: `${topic}-` }), 30_000);
  return data.filter((subject) => topicOf(subject) === topic);
}

const COLUMNS = [proseColumn('Name', (row) => row.link), column('How', (row) => row.how)];

/** What depends on a version: its topic, the schemas that refer to it, and other subjects with the same schema. */
export function UsersCard({ subject, version, id, deleted }) {
  const topic = topicOf(subject);
  const topics = usePolling(topic && consoleApi('topics', { search: topic, internal: true, page_size: 1000 }), 0);
  const twins = useVersionsOf(!deleted && id, subject).data ?? [];
  const referrers = usePolling(!deleted && path`subjects/${subject}/versions/${version}/referencedby`, 0);
  function list(ids) {
    const rows = [
      ...(topics.data?.data ?? [])
        .filter(({ name }) => name === topic)
        .map(() => ({ link: linkTo('topics', topic), how: 'The topic of this subject' })),
      ...ids.map((other) => ({ link: h(Referrer, { key: other, id: other, subject }), how: 'Refers to this version' })),
      ...twins.filter((one) => one.subject !== subject).map((one) => ({ link: versionLink(one), how: 'Has the same schema' })),
    ];
    return [
      table('Used by', COLUMNS, rows.slice(0, MAX_SHOWN), 'No topic and no other schema that you may see uses it.'),
      rows.length > MAX_SHOWN && h('p.pager.padded', null, `And ${rows.length - MAX_SHOWN} more.`),
    ];
  }
  return card('Used by', null, deleted ? list([]) : loaded(referrers, list));
}
