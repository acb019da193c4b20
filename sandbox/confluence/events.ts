import { type Actor, APP_ACCOUNT, type People } from '../atlassian/people';
import type { SandboxClock } from '../clock';
import type { ProductEvent } from '../twin';
import type { Attachment, ConfluenceStore, Label, PageCommentRecord, PageRecord, Version } from './store';
import { isVisible } from './visibility';

export type ConfluenceEvents = ReturnType<typeof createConfluenceEvents>;

type Deps = { store: ConfluenceStore; people: People; clock: SandboxClock; emit(event: ProductEvent): void };

/** Events that contain nothing but the page. */
export type PageEvent =
  'created' | 'archived' | 'unarchived' | 'trashed' | 'restored' | 'deleted' | 'permissions_updated';

const typeOf = ({ kind }: PageRecord) => (kind === 'blogpost' || kind === 'folder' ? kind : 'page');

/** Live docs have their own events for creation and updates. */
function nameOf(what: PageEvent | 'updated', page: PageRecord): string {
  if (page.kind === 'live' && what === 'created') return 'initialized:page';
  if (page.kind === 'live' && what === 'updated') {
    return page.version.number === 2 ? 'started:page' : 'snapshotted:page';
  }
  return `${what}:${typeOf(page)}`;
}

const iso = (at: number) => new Date(at).toISOString();

/** Events in Forge's format: https://developer.atlassian.com/platform/forge/events-reference/confluence/ */
export function createConfluenceEvents({ store, people, clock, emit }: Deps) {
  // The name fields are filled with the account ID instead of a name.
  const user = (accountId: string) => ({
    type: 'known',
    username: accountId,
    accountId,
    accountType: people.find(accountId)?.type ?? 'atlassian',
    email: accountId,
    publicName: accountId,
    profilePicture: { path: `/wiki/aa-avatar/${accountId}`, width: 48, height: 48, isDefault: false },
    displayName: accountId,
    isExternalCollaborator: false,
  });

  const history = (author: string, created: number) => {
    return { latest: true, createdBy: user(author), ownedBy: user(author), createdDate: iso(created) };
  };
  const version = ({ number, by, at }: Version) => ({ by: user(by), when: iso(at), number });

  function space(id: string) {
    const { key = '', name = '', isArchived = false } = store.spaces.get(id) ?? {};
    const icon = { path: '/images/logo/default-space-logo-256.png', width: 48, height: 48, isDefault: false };
    // The space ID is a number in events, but a string in the REST API.
    return { id: Number(id), key, alias: key, name, icon, type: 'global', status: isArchived ? 'archived' : 'current' };
  }

  const content = (page: PageRecord) => ({
    id: page.id,
    type: typeOf(page),
    ...(page.kind === 'live' && { subType: 'live' }),
    status: page.status,
    title: page.title,
    space: space(page.spaceId),
    history: history(page.author, page.created),
    version: version(page.version),
  });

  /** The app gets no events for pages that it can't see. Label events lack two flags that the others have. */
  function sendEvent(name: string, actor: Actor, page: PageRecord, more: Record<string, unknown>): void {
    if (!isVisible(store, APP_ACCOUNT, page)) return;
    const eventCreatedDate = iso(clock.now());
    emit({ eventType: `avi:confluence:${name}`, atlassianId: actor.accountId, eventCreatedDate, ...more });
  }

  const send = (name: string, actor: Actor, page: PageRecord, more = {}, suppressNotifications = false) =>
    sendEvent(name, actor, page, { suppressNotifications, selfGenerated: actor.throughApp, ...more });

  return {
    page: (what: PageEvent, actor: Actor, page: PageRecord) =>
      send(nameOf(what, page), actor, page, { content: content(page) }),
    /** A minor edit is one that notifies no watchers. */
    updated: (actor: Actor, page: PageRecord) =>
      send(
        nameOf('updated', page),
        actor,
        page,
        { content: content(page), updateTrigger: 'edit_page' },
        page.version.minorEdit,
      ),
    /** Sent when a live doc is converted to a page. */
    published: (actor: Actor, page: PageRecord) =>
      send('published:page', actor, page, { content: content(page), updateTrigger: 'unknown' }),
    copied: (actor: Actor, page: PageRecord, original: PageRecord) =>
      send('copied:page', actor, page, { content: content(page), originContentId: original.id }),
    moved: (actor: Actor, page: PageRecord, before: PageRecord) =>
      send('moved:page', actor, page, { content: content(page), prevContent: content(before) }),
    spaceUpdated: (id: string) =>
      emit({ eventType: 'avi:confluence:updated:space:V2', eventCreatedDate: iso(clock.now()), space: space(id) }),
    /** The event's `content.labels` lists only the page's other labels. */
    label(what: 'added' | 'removed', actor: Actor, page: PageRecord, label: Label): void {
      const labels = page.labels.filter(({ id }) => id !== label.id);
      sendEvent(`${what}:label`, actor, page, { label, content: { ...content(page), labels } });
    },
    attachment(what: 'created' | 'updated' | 'trashed', actor: Actor, page: PageRecord, file: Attachment): void {
      const { space: where, ...container } = content(page);
      send(`${what}:attachment`, actor, page, {
        attachment: {
          id: file.id,
          type: 'attachment',
          status: what === 'trashed' ? what : 'current',
          title: file.name,
          space: where,
          history: history(file.version.by, file.version.at),
          version: version(file.version),
          container,
        },
      });
    },
    comment(what: 'created' | 'updated', actor: Actor, page: PageRecord, comment: PageCommentRecord): void {
      const { space: where, ...container } = content(page);
      send(`${what}:comment`, actor, page, {
        content: {
          id: comment.id,
          type: 'comment',
          status: 'current',
          title: `Re: ${page.title}`,
          space: where,
          history: history(comment.version.by, comment.version.at),
          version: version(comment.version),
          ancestors: [],
          container: { ...container, space: where },
          extensions: { location: 'footer' },
        },
      });
    },
  };
}
