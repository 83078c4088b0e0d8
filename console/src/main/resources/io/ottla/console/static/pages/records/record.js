import { consoleApi, path } from '../../core/api.js';
import { formatBytes, formatExactTime } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { changeQuery, changedUrl } from '../../core/router.js';
import { h, useState } from '../../core/view.js';
import { resetOffsets } from '../groups/reset.js';
import { downloadRecord, sendRecordBack } from './bulk.js';
import { formatSelects } from './formats.js';
import { produceAgain } from './produce.js';
import { badge, button, codeBlock, linkTo, loaded, notice } from '../../widgets/blocks.js';
import { Modal } from '../../widgets/dialog.js';
import { jsonView } from '../../widgets/json.js';
import { proseColumn, table } from '../../widgets/table.js';

export const placeOf = ({ partition, offset }) => `${partition}:${offset}`;

function headerValue({ value }) {
  if (!value) return badge('null');
  if (value.text.includes('\n')) return codeBlock(value.text + (value.truncated ? '…' : ''));
  return [
    h('code', null, value.text, value.truncated && '…'),
    ' ',
    value.guess && h('span.badge', { title: value.guess }, `${value.format}?`),
  ];
}

const HEADERS = [proseColumn('Header', (header) => header.name), proseColumn('Value', headerValue)];

/** Browsers offer the clipboard only on https and on localhost. */
function CopyButton({ what, text }) {
  const [label, setLabel] = useState('Copy');
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => setLabel('Copied'),
      () => setLabel('Not allowed'),
    );
  return (
    navigator.clipboard && button(label, copy, { 'aria-label': `Copy the ${what}`, onBlur: () => setLabel('Copy') })
  );
}

function schemaName({ id, subject, version, message }) {
  return h(
    'small',
    null,
    subject && [linkTo('schemas', subject), ` version ${version}, `],
    `schema ${id}`,
    message && `, ${message}`,
  );
}

function payloadView(title, payload, absent) {
  if (!payload) return h('div.row', null, h('h3', null, title), badge(absent));
  const { format, size, text, problem, guess, omitted, truncated, schema } = payload;
  return [
    h(
      'div.spread',
      null,
      h(
        'div.row',
        null,
        h('h3', null, title),
        badge(format),
        h('small', null, formatBytes(size)),
        schema && schemaName(schema),
      ),
      !truncated && h(CopyButton, { what: title.toLowerCase(), text }),
    ),
    problem && notice('warning', problem),
    omitted && notice(null, 'Some fields are not shown.', `${omitted}.`),
    guess && notice(null, `Reading this as ${format} is a guess.`, guess),
    truncated && notice(null, `Only the start of ${formatBytes(size)} is shown.`, 'Download has all of it.'),
    format === 'text' || format === 'hex' ? codeBlock(text) : jsonView(text),
  ];
}

function content({ timestamp, key, value, headers, header_count: total }) {
  return [
    h('p', null, formatExactTime(timestamp)),
    payloadView('Key', key, 'no key'),
    payloadView('Value', value, 'tombstone'),
    total > 0 && table('Headers', HEADERS, headers),
    total > headers.length && h('small', null, `The first ${headers.length} of ${total} headers. Download has all.`),
  ];
}

/** One record beside the list, with its neighbours in that list a click away. */
export function RecordPanel({ topic, place, formats, undecodable, rows }) {
  const { name } = topic.summary;
  const [partition, offset] = place.split(':');
  const url = consoleApi(path`topics/${name}/partitions/${partition}/records/${offset}`, { ...formats, undecodable });
  const result = usePolling(url, 0);
  const record = result.data;
  const close = () => changeQuery({ record: null });
  const index = rows.findIndex((row) => placeOf(row) === place);
  const turn = (label, row) =>
    button(label, () => location.replace(changedUrl({ record: placeOf(row) })), { disabled: index < 0 || !row });
  return h(
    Modal,
    { title: `Partition ${partition}, offset ${offset}`, onClose: close },
    h(
      'div.record-panel.spread',
      null,
      h('div.row', null, turn('Previous', rows[index - 1]), turn('Next', rows[index + 1]), button('Close', close)),
      h('div.row', null, formatSelects(formats, record ? [record] : [])),
    ),
    loaded(result, content),
    record &&
      h(
        'footer.row',
        null,
        record.dead_letter_of && button('Send back', () => sendRecordBack(name, record)),
        button('Produce again', () => produceAgain(topic, record)),
        button('Download', () => downloadRecord(name, record, formats)),
        button('Reset a group to here', () => resetOffsets({ topic: name, partition, offset, to: 'offset' })),
      ),
  );
}
