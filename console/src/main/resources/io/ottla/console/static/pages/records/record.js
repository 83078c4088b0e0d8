import { consoleApi, path } from '../../core/api.js';
import { formatBytes, formatTime, indentJson } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { changeQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { resetOffsets } from '../groups/reset.js';
import { badge, button, codeBlock, loaded, notice } from '../../widgets/blocks.js';
import { Modal } from '../../widgets/dialog.js';
import { querySelect } from '../../widgets/form.js';
import { proseColumn, table } from '../../widgets/table.js';

export const PAYLOAD_FORMATS = { auto: 'Decoded', text: 'Text', hex: 'Hex' };

const HEADERS = [
  proseColumn('Header', (header) => header.name),
  proseColumn('Value', ({ value }) => h('code', null, value?.text ?? 'null', value?.truncated && '…')),
];

function payloadView(title, payload) {
  if (!payload) return h('h3', null, `${title}: null`);
  const { format, size, text, problem, truncated } = payload;
  return [
    h('div.row', null, h('h3', null, title), badge(format), h('small', null, formatBytes(size))),
    problem && notice('warning', problem),
    truncated && notice(null, `Only the start of ${formatBytes(size)} is shown.`, 'Read all of it with ottla consume.'),
    codeBlock(format === 'text' || format === 'hex' ? text : indentJson(text)),
  ];
}

export function RecordDialog({ topic, place, format }) {
  const [partition, offset] = place.split(':');
  const result = usePolling(consoleApi(path`topics/${topic}/partitions/${partition}/records/${offset}`, { format }), 0);
  const close = () => changeQuery({ record: null });
  return h(
    Modal,
    { title: `Partition ${partition}, offset ${offset}`, wide: true, onClose: close },
    h(
      'div.spread',
      null,
      formatTime(result.data?.timestamp),
      querySelect('Show as', 'format', format, PAYLOAD_FORMATS),
    ),
    loaded(result, ({ key, value, headers, header_count: total }) => [
      payloadView('Key', key),
      payloadView('Value', value),
      total > 0 && table('Headers', HEADERS, headers),
      total > headers.length && h('small', null, `The first ${headers.length} of ${total} headers.`),
    ]),
    h(
      'footer.row',
      null,
      button('Reset a group to here', () => resetOffsets({ topic, partition, offset, to: 'offset' })),
      button('Close', close),
    ),
  );
}
