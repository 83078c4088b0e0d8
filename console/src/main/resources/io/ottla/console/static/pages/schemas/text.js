import { h } from '../../core/view.js';
import { codeBlock } from '../../widgets/blocks.js';
import { jsonView } from '../../widgets/json.js';

const MAX_COLOURED_CHARS = 200_000;
const PROTOBUF =
  /(\/\/.*|\/\*[^]*?\*\/|"(?:[^"\\\n]|\\.)*"|\b\d+\b|(?<=^ *)(?:syntax|edition|package|import|option|message|enum|oneof|repeated|optional|required|reserved|extend|service|rpc)\b)/m;
const CLASSES = { '/': 'muted', '"': 'string' };

/** A schema's text in colours. */
export function schemaView({ schema, schemaType }) {
  if (schemaType !== 'PROTOBUF') return jsonView(schema);
  if (schema.length > MAX_COLOURED_CHARS) return codeBlock(schema);
  const coloured = (part) => h('span', { class: CLASSES[part[0]] ?? (/^\d/.test(part) ? 'literal' : 'name') }, part);
  return h(
    'pre.json',
    { tabIndex: 0 },
    schema.split(PROTOBUF).map((part, index) => (index % 2 ? coloured(part) : part)),
  );
}
