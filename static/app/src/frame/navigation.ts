import { view } from '@forge/bridge';
import { createContext, useContext, useLayoutEffect, useRef } from 'react';

/** Tracks which page of a module is open. The route is empty at the module's root address. */
export type Routes = {
  current: () => string;
  open: (route: string) => void;
  /** Like `open`, but replaces the current history entry. */
  replace: (route: string) => void;
  subscribe: (listener: () => void) => () => void;
};

/** Keeps the route in memory, for modules without a sidebar. */
export function localRoutes(first = ''): Routes {
  let current = first;
  const listeners = new Set<() => void>();
  function open(route: string): void {
    current = route;
    for (const listener of listeners) listener();
  }
  return {
    current: () => current,
    open,
    replace: open,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

/** Follows the product's address, which Jira's sidebar changes without reloading the frame. */
export async function sidebarRoutes(first: string): Promise<Routes> {
  const history = await view.createHistory();
  const routes = localRoutes(routeOf(history.location.pathname));
  // The page changes at once, and the product echoes each change later. An echo must not undo a newer change.
  let awaited: readonly string[] = [];
  history.listen(({ pathname }) => {
    const route = routeOf(pathname);
    awaited = awaited.includes(route) ? awaited.slice(awaited.indexOf(route) + 1) : [];
    if (awaited.length === 0) routes.open(route);
  });
  function change(method: 'push' | 'replace', route: string, search = ''): void {
    if (route === routes.current()) return;
    awaited = [...awaited, route];
    history[method](`/${route}${search}`);
    routes.open(route);
  }
  // Redirects the root address to the first page, so that the sidebar highlights it.
  if (routes.current() === '') change('replace', first, history.location.search);
  return { ...routes, open: (route) => change('push', route), replace: (route) => change('replace', route) };
}

const routeOf = (pathname: string): string => pathname.replace(/^\//, '');

/** Whether a form would still hold its edits at this address. */
export type KeepsEdits = (address: string) => boolean;

export type Navigation = {
  /** The route of the page. */
  route: string;
  /** The parts of the address after the page's route. */
  below: readonly string[];
  /** The previous address, used to restore the focus to where the viewer left off. */
  previous?: string;
  /** Asks first if that would discard edits. */
  goTo: (route: string) => void;
  /** Like `goTo`, but replaces the current history entry. */
  replace: (route: string) => void;
  /** Like `replace`, but never asks. For a form that was just saved. */
  leave: (route: string) => void;
  isUnsaved: boolean;
  /** Marks the page as having unsaved changes until the returned function is called. */
  markUnsaved: (keeps: KeepsEdits) => () => void;
};

export const NavigationContext = createContext<Navigation | undefined>(undefined);

export function useNavigation(): Navigation {
  const navigation = useContext(NavigationContext);
  if (navigation === undefined) throw new Error('The page is outside a Frame');
  return navigation;
}

/** Asks the viewer before they close the tab with unsaved changes, or open an address that `keeps` doesn't allow. */
export function useUnsaved(isUnsaved: boolean, keeps?: KeepsEdits): void {
  const { markUnsaved } = useNavigation();
  const latest = useRef(keeps);
  latest.current = keeps;
  useLayoutEffect(() => {
    if (!isUnsaved) return;
    const release = markUnsaved((address) => latest.current?.(address) ?? false);
    const warn = (event: BeforeUnloadEvent): void => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => {
      release();
      window.removeEventListener('beforeunload', warn);
    };
  }, [isUnsaved, markUnsaved]);
}
