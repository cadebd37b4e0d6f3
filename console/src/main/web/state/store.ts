import { useLayoutEffect, useState } from "preact/hooks";

/** A value that lives outside the component tree. Components that use it render again when it changes. */
export class Store<T> {
  private readonly listeners = new Set<() => void>();

  constructor(public value: T) {}

  set(value: T): void {
    this.value = value;
    this.listeners.forEach((listener) => listener());
  }

  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }
}

export function useStore<T>(store: Store<T>): T {
  const [, redraw] = useState({});
  const rendered = store.value;
  useLayoutEffect(() => {
    // The effect of another component may have changed the value since this one was rendered.
    if (store.value !== rendered) redraw({});
    return store.subscribe(() => redraw({}));
  }, [store]);
  return rendered;
}
