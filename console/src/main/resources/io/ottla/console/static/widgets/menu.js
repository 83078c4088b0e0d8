import { h, useRef, useState } from '../core/view.js';
import { button } from './blocks.js';

function Menu({ items }) {
  const [open, setOpen] = useState(false);
  const element = useRef();
  // The focus goes to the menu's button first, so that a dialog gives it back to that.
  const close = () => {
    element.current.firstChild.focus();
    setOpen(false);
  };
  return h(
    'div.menu',
    {
      ref: element,
      onKeyDown: (event) => event.key === 'Escape' && close(),
      onfocusout: (event) => event.currentTarget.contains(event.relatedTarget) || setOpen(false),
    },
    button('More', () => setOpen(!open), { 'aria-expanded': open }),
    // Safari gives a clicked button no focus, which would close the menu before the click.
    open && h('div.card', { onClickCapture: close, onMouseDown: (event) => event.preventDefault() }, items),
  );
}

/** A button "More" that opens the given buttons. It is left out if there are none. */
export function menu(...buttons) {
  const items = buttons.flat().filter(Boolean);
  return items.length > 0 && h(Menu, { items });
}
