import { type MouseEvent, useEffect, useState } from 'react';
import { type ShownWorld, useAction } from '../api';
import { TestControls, useTestControl } from '../controls';
import { OutOfSight } from '../out-of-sight';
import { Portrait, RealApp, WindowBar } from '../parts';
import { keyOfScreen, type SlackArrival, useWindowOrder } from './arrivals';
import { openHome, uninstallApp } from './calls';
import { EntryBox, Messages } from './conversation';
import { type Directory, openDecisions } from './elements';
import type { Conversation, Screen } from './schema';
import { Home, Modal } from './views';

type Workspace = ShownWorld['workspaces'][number];

type Props = {
  world: ShownWorld;
  screens: readonly Screen[];
  involves: (screen: Screen) => boolean;
  arrivals: readonly SlackArrival[];
};

/** The open chapter's people, and anyone with new messages. Test controls adds all who have to decide. */
export function SlackWindow({ world, screens, involves, arrivals }: Props) {
  const [chosen, choose] = useState<string>();
  const isTesting = useTestControl();
  const [showsAll, setShowsAll] = useState(false);
  // The most recently used window stays open, so that it doesn't vanish when a click settles its request.
  const [lastUsed, setLastUsed] = useState<string>();
  const uninstall = useAction(uninstallApp);
  const workspace = world.workspaces.find(({ teamId }) => teamId === chosen) ?? world.workspaces[0];
  const isMain = workspace === world.workspaces[0];
  const all = screens.filter(({ team }) => team.id === workspace?.teamId);
  const cast = isMain ? all.filter(involves) : all;
  const isIdle = lastUsed === undefined && cast.every(isEmpty);
  const order = useWindowOrder(cast.map(keyOfScreen), arrivals, isIdle);
  if (workspace === undefined) return null;
  const { teamId, name, installed, members } = workspace;
  const others = world.people.filter((person) => !members.some((member) => member.name === person.name));
  const extras = all.filter(
    (screen) => showsAll || (isTesting && (isAsked(screen, world.past?.until) || screen.user.id === lastUsed)),
  );
  const keys = isMain ? [...new Set([...order, ...extras.map(keyOfScreen)])] : all.map(keyOfScreen);

  function paneOf(key: string) {
    const arrival = arrivals.find((each) => each.key === key);
    const screen = screens.find((each) => keyOfScreen(each) === key);
    const home = world.workspaces.find((each) => each.teamId === screen?.team.id);
    if (screen === undefined || home === undefined) return null;
    return (
      <SlackPane
        key={key}
        screen={screen}
        workspace={home}
        isAdmin={world.people.some((person) => person.admin && person.name === screen.user.name)}
        newestAt={arrival?.lastAt}
        onUse={setLastUsed}
      />
    );
  }

  return (
    <section className="slack" aria-label="Slack">
      {world.workspaces.length < 2 ? null : (
        <TestControls>
          <nav className="workspaces" aria-label="Workspaces">
            {world.workspaces.map((each) => (
              <button
                key={each.teamId}
                type="button"
                aria-pressed={each.teamId === teamId}
                onClick={() => choose(each.teamId)}
              >
                {each.name}
              </button>
            ))}
            {cast.length < all.length ? (
              <button type="button" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
                Show everyone
              </button>
            ) : null}
            {installed ? (
              <button type="button" disabled={uninstall.isPending} onClick={() => uninstall.mutate(teamId)}>
                Remove Baton from {name}
              </button>
            ) : (
              <span className="quiet">Baton is not installed in {name}: connect it on Baton’s Slack settings.</span>
            )}
          </nav>
        </TestControls>
      )}
      <div className="panes">{keys.map(paneOf)}</div>
      {others.length > 0 && installed ? (
        <TestControls>
          <p className="quiet">
            {others.map((person) => person.name).join(', ')} has no Slack user: look into the mailbox below.
          </p>
        </TestControls>
      ) : null}
    </section>
  );
}

const isAsked = ({ conversations }: Screen, since = 0): boolean =>
  conversations
    .flatMap(({ kind, messages }) => (kind === 'dm' ? messages : []))
    .some(({ blocks, postedAt }) => postedAt >= since && openDecisions(blocks).length > 0);

const isEmpty = ({ conversations }: Screen): boolean => conversations.every(({ messages }) => messages.length === 0);

const HOME = 'home';

type PaneProps = {
  screen: Screen;
  workspace: Workspace;
  isAdmin: boolean;
  newestAt?: number;
  onUse: (userId: string) => void;
};

/** Slack as one member sees it. Opens the conversation with the latest message until the visitor chooses another. */
function SlackPane({ screen, workspace, isAdmin, newestAt, onUse }: PaneProps) {
  const { team, user, conversations } = screen;
  const member = { team: team.id, user: user.id };
  const [chosen, choose] = useState<string>();
  // Until the next click, a new message elsewhere doesn't replace the messages under the pointer.
  const [pointedAt, setPointedAt] = useState<string>();
  const visit = useAction(openHome);
  const isTesting = useTestControl();
  const listed = conversations.filter(({ kind, messages }) => isTesting || kind === 'dm' || messages.length > 0);
  const latestFirst = listed.toSorted((one, other) => latestIn(other) - latestIn(one));
  const open = conversations.find(({ id }) => id === (chosen ?? pointedAt)) ?? latestFirst[0];
  const isHome = chosen === HOME;
  const directory = directoryOf(workspace, conversations);
  const modal = screen.views.at(-1);
  const restriction = restrictionOf(screen, workspace);
  // Shows an unknown id as it is, like Slack, so that mistakes are visible.
  const nameOf = (userId: string) => screen.names[userId] ?? userId;
  const shared = { member, directory, nameOf };

  function showHome(): void {
    choose(HOME);
    visit.mutate(member);
  }

  // Get started, which only an admin can open, links to the app.
  useEffect(() => {
    function follow({ origin, data }: MessageEvent): void {
      if (isAdmin && origin === location.origin && data?.data?.url?.includes('/app_redirect?app=')) showHome();
    }
    addEventListener('message', follow);
    return () => removeEventListener('message', follow);
  });

  /** Follows a deep link to App Home, as Slack's own clients do. */
  function noteClick(event: MouseEvent): void {
    onUse(user.id);
    setPointedAt(undefined);
    if (!(event.target instanceof Element) || !event.target.closest('a[href^="slack://app"]')) return;
    event.preventDefault();
    showHome();
  }
  return (
    <section
      className="pane"
      aria-label={`Slack of ${user.name}`}
      onClickCapture={noteClick}
      onPointerEnter={() => setPointedAt(open?.messages.length ? open.id : undefined)}
      onPointerLeave={() => setPointedAt(undefined)}
    >
      <OutOfSight label={`New message for ${user.name}`} newestAt={newestAt} />
      <WindowBar product="Slack">
        <Portrait name={user.name} />
        {user.name}
        {restriction && <span className="status">{restriction.label}</span>}
      </WindowBar>
      {restriction && <p className="quiet outsider-note">{restriction.note}</p>}
      <nav
        aria-label={`Conversations of ${user.name}`}
        hidden={!(isHome || isTesting || listed.some(({ kind }) => kind === 'channel'))}
      >
        {screen.hasApp ? (
          <button type="button" aria-pressed={isHome} onClick={showHome}>
            Home of Baton
          </button>
        ) : null}
        {listed.map((conversation) => {
          const waiting = conversation.messages.filter(({ blocks }) => openDecisions(blocks).length > 0).length;
          return (
            <button
              key={conversation.id}
              type="button"
              aria-pressed={!isHome && conversation.id === open?.id}
              onClick={() => choose(conversation.id)}
            >
              {labelOf(conversation)}
              {waiting > 0 ? <span className="count">{waiting}</span> : null}
            </button>
          );
        })}
      </nav>
      {isHome ? (
        <RealApp>
          <Home view={screen.home} {...shared} />
        </RealApp>
      ) : (
        <>
          <Messages conversation={open} {...shared} />
          <TestControls>
            {open && <EntryBox key={open.id} conversation={open} screen={screen} member={member} />}
          </TestControls>
        </>
      )}
      {modal && <Modal key={modal.id} view={modal} {...shared} />}
    </section>
  );
}

const latestIn = ({ messages }: Conversation) => Math.max(0, ...messages.map(({ postedAt }) => postedAt));

function labelOf({ kind, name, isPrivate, isArchived }: Conversation): string {
  if (kind === 'dm') return 'Baton';
  const label = isPrivate ? `${name} (private)` : `# ${name}`;
  return isArchived ? `${label} (archived)` : label;
}

const directoryOf = ({ members }: Workspace, conversations: readonly Conversation[]): Directory => ({
  people: members
    .filter(({ bot, deactivated }) => !(bot || deactivated))
    .map(({ userId, name }) => ({ value: userId, text: name })),
  channels: conversations.map((conversation) => ({ value: conversation.id, text: labelOf(conversation) })),
});

/** Explains why Baton refuses some requests from a guest or a member of another company. */
function restrictionOf({ user, team, conversations }: Screen, { enterprise, name, members }: Workspace) {
  const member = members.find(({ userId }) => userId === user.id);
  if (member?.guest === true || member?.singleChannel === true) {
    return {
      label: 'guest',
      note: 'Baton asks a guest nothing until an admin has linked them: an email address does not prove enough.',
    };
  }
  return conversations.some((conversation) => conversation.team !== team.id)
    ? {
        label: `from ${enterprise?.name ?? name}`,
        note: 'Baton refuses what people of another company press in a shared channel: they cannot decide for this one.',
      }
    : undefined;
}
