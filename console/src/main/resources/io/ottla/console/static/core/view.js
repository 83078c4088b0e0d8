// Preact's hooks module imports a bare name, which needs an inline import map. So the page loads the UMD builds.
export const { render } = globalThis.preact;
export const { useEffect, useErrorBoundary, useId, useLayoutEffect, useMemo, useRef, useState } = globalThis.preactHooks;

/** Creates an element from a component or from "tag.class.class". Strings among the children stay text. */
export function h(type, props, ...children) {
  if (typeof type !== 'string') return globalThis.preact.h(type, props, ...children);
  const [tag, ...classes] = type.split('.');
  const names = [...classes, props?.class].filter(Boolean).join(' ');
  return globalThis.preact.h(tag, { ...props, class: names || undefined }, ...children);
}

/** A value that components share. Its hook `use` renders the component again when the value changes. */
export function createStore(value) {
  const listeners = new Set();
  return {
    get: () => value,
    set(next) {
      value = next;
      listeners.forEach((listener) => listener(next));
    },
    use() {
      const [, update] = useState(value);
      useLayoutEffect(() => {
        listeners.add(update);
        return () => listeners.delete(update);
      }, []);
      return value;
    },
  };
}
