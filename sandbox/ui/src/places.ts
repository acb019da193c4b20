import { useSyncExternalStore } from 'react';
import { placeOfPageUrl } from '../../confluence/addresses';

/** The open work item, page or Baton page. The URL stores it, so that it can be linked to. */
export const usePlace = (): string => useSyncExternalStore(subscribe, () => location.hash.slice(1));

/**
 * The rest of the visitor's place, which is in the URL's query. `as` is a person's first or full name. `tab` and `route`
 * say where the visitor went in the product's window after the last link.
 */
type Choices = { chapter?: string; as?: string; tab?: string; route?: string };

export const useChoices = (): Choices =>
  Object.fromEntries(new URLSearchParams(useSyncExternalStore(subscribe, () => location.search)));

const CHOSEN = 'chosen';

/** Changes the given choices. An empty text removes one. */
export function setChoices(choices: Choices): void {
  const url = new URL(location.href);
  for (const [name, value] of Object.entries(choices)) {
    if (value) url.searchParams.set(name, value);
    else url.searchParams.delete(name);
  }
  history.replaceState(CHOSEN, '', url);
  dispatchEvent(new Event(CHOSEN));
}

/** Opens a place in its own tab, even if the URL still names it. */
export function goTo(href: string): void {
  location.hash = href;
  showLinkedPlace();
}

function showLinkedPlace(): void {
  followed += 1;
  setChoices({ tab: '', route: '' });
}

export const CREATE_PAGE = 'create-page';

export const hrefOf = (key: string): string => `#${key}`;
export const hrefOfPage = (id: string): string => `#page-${id}`;

export const pageIdOf = (place: string): string | undefined => /^page-(\d+)(?:\/\d+)*$/.exec(place)?.[1];

/** One version of a page, two to compare, or none for the current one. */
export const pageVersionsOf = (place: string): readonly number[] =>
  pageIdOf(place) === undefined ? [] : place.split('/').slice(1).map(Number);

export const hrefOfSettings = (route: string): string => `#settings/${route}`;
export const settingsRouteOf = (place: string): string | undefined => /^settings\/(.*)$/.exec(place)?.[1];

/** The key of the Jira space whose settings are open. */
export const settingsSpaceOf = (place: string): string | undefined => /^space\/([^/]*)/.exec(place)?.[1];

/** The route below Baton's page in a Jira space's settings. */
export const spaceRouteOf = (place: string): string | undefined => /^space\/[^/]*\/(.+)$/.exec(place)?.[1];

export const hrefOfPortal = (key = ''): string => `#portal/${key}`;
/** The key of the request that is open in the portal, or an empty text for the portal's form. */
export const portalKeyOf = (place: string): string | undefined => /^portal\/(.*)$/.exec(place)?.[1];

export const MY_APPROVALS = 'my-approvals';

/** The route below Baton's global page in Jira; undefined for other places. */
export const globalRouteOf = (place: string): string | undefined =>
  place.startsWith(MY_APPROVALS) ? place.slice(MY_APPROVALS.length + 1) : undefined;

/** One of the app's full pages in Confluence. `route` is the part of the address below the module's own route. */
export type WikiApp = { type: 'globalPage' | 'spacePage' | 'spaceSettings'; spaceKey?: string; route?: string };

export const hrefOfWikiApp = ({ type, spaceKey = '', route = '' }: WikiApp): string =>
  `#wiki/${type}/${spaceKey}/${route}`;

export function wikiAppOf(place: string): WikiApp | undefined {
  const [, type, spaceKey, route] = /^wiki\/(globalPage|spacePage|spaceSettings)\/([^/]*)\/(.*)$/.exec(place) ?? [];
  return type === undefined ? undefined : { type: type as WikiApp['type'], spaceKey: spaceKey || undefined, route };
}

function wikiAppAt(url: string): WikiApp | undefined {
  const found = /\/wiki(?:\/spaces\/([^/]+)(\/settings)?)?\/apps\/[^/]+\/[^/]+\/[^/?#]+\/?([^?#]*)/.exec(url);
  if (found === null) return undefined;
  const [, spaceKey, settings, route] = found;
  if (spaceKey === undefined) return { type: 'globalPage', route };
  return { type: settings === undefined ? 'spacePage' : 'spaceSettings', spaceKey, route };
}

const SPACE_MODULES: Record<string, WikiApp['type'] | undefined> = {
  'space-definitions': 'spaceSettings',
  'space-approvals': 'spacePage',
};

let followed = 0;

/** Counts the links that were followed, because one can lead to the place that the URL still names. */
export const useFollowedLinks = (): number => useSyncExternalStore(subscribe, () => followed);

function hrefOfNavigation({
  url = '',
  moduleKey = '',
  spaceKey,
  projectKey,
  path = '',
}: Record<string, string | undefined>): string {
  if (moduleKey === 'space-routing') return `#space/${projectKey}${path}`;
  const type = SPACE_MODULES[moduleKey];
  if (type !== undefined) return hrefOfWikiApp({ type, spaceKey, route: path.slice(1) });
  return /\/wiki\/|\/jira\/(settings\/)?apps\//.test(url) ? toLocal(url) : '';
}

/** Opens the places in Confluence, and the app's other modules, that the app's frames navigate to. */
export function followNavigation(): void {
  addEventListener('message', ({ origin, data }) => {
    const href = origin === location.origin && data?.cmd === 'navigate' ? hrefOfNavigation(data.data ?? {}) : '';
    if (href.startsWith('#')) goTo(href);
  });
  // A link to the place that the URL still names makes no new entry.
  addEventListener('click', ({ target }) => {
    if (target instanceof Element && target.closest('a')?.href === location.href) showLinkedPlace();
  });
  // Any other link makes an entry without a state. Back and Forward return to entries that keep their choices.
  addEventListener('popstate', () => {
    if (history.state !== CHOSEN) showLinkedPlace();
  });
}

/** Rewrites a link to the emulated site so that it opens within the sandbox page. */
export function toLocal(url: string): string {
  const wikiApp = wikiAppAt(url);
  if (wikiApp !== undefined) return hrefOfWikiApp(wikiApp);
  const [, settings, below] = /^(?:https:\/\/[^/]+)?\/jira(\/settings)?\/apps\/[^/]+\/[^/?#]+([^?#]*)/.exec(url) ?? [];
  if (settings !== undefined) return hrefOfSettings(below?.slice(1) ?? '');
  if (below !== undefined) return hrefOf(`${MY_APPROVALS}${below}`);
  // There is no search page, so a link to a search by keys opens the first work item listed.
  const key = /(?:\/browse\/|\/issues\/\?jql=key%20in%20\()([A-Z][A-Z0-9_]*-\d+)/.exec(url)?.[1];
  if (key !== undefined) return hrefOf(key);
  const file = /\/secure\/attachment\/\d+\//.exec(url)?.[0];
  if (file !== undefined) return `${location.origin}${file}`;
  const named = /\/wiki\/(?:download\/attachments\/|pages\/viewpage\.action\?spaceKey=).+/.exec(url)?.[0];
  if (named !== undefined) return `${location.origin}${named}`;
  const page = placeOfPageUrl(url);
  return page === undefined ? url : hrefOf(page);
}

/** For a link that a person wrote. Returns undefined unless it leads to the web or to an email address. */
export const toSafeHref = (url: string): string | undefined =>
  /^(https?:|mailto:)/i.test(url) ? toLocal(url) : undefined;

/** The reverse of `toLocal`, for an address that the visitor has copied from the browser. */
export const withSiteLinks = (text: string, siteUrl: string): string =>
  text
    .replace(new RegExp(`(?<=${location.origin}/)\\?[^#\\s]*`, 'g'), '')
    .replaceAll(`${location.origin}/#page-`, `${siteUrl}/wiki/pages/viewpage.action?pageId=`)
    .replaceAll(`${location.origin}/#`, `${siteUrl}/browse/`);

function subscribe(listener: () => void): () => void {
  const events = ['popstate', CHOSEN];
  for (const event of events) addEventListener(event, listener);
  return () => {
    for (const event of events) removeEventListener(event, listener);
  };
}
