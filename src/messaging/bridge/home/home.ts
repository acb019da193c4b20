import type { HomeView, KnownBlock } from '@slack/types';
import type { Clock, Log, Store } from '../../../base/ports';
import type { AccountId, PersonId, SlackTeamId, SlackUserId } from '../../../base/shared/brand';
import { describeError, PermanentError } from '../../../base/shared/errors';
import { isSameJson } from '../../../base/shared/same-json';
import type { SlackClient } from '../../../clients/slack/client';
import type { DelegationRule } from '../../../site/people/core/delegation';
import {
  BACK,
  CHANGE,
  DELEGATE_FORM,
  DIGEST,
  DIGEST_FORM,
  END_DELEGATION,
  REFRESH,
  SETTINGS,
  SETTINGS_FORM,
} from '../../blocks/actions';
import { markIfTitlesOnly } from '../../blocks/titles-only';
import type { SlackBehavior } from '../../core/delivery';
import { type Inbox, type InboxLoader, namedIn, peopleIn } from '../../core/inbox';
import { createOutages } from '../../delivery/failures/outages';
import { HOME_OPEN_MS, type OpenHome, openHomeIn, openHomeRef, saveOpenHome } from '../../delivery/open-homes';
import type { Connections } from '../../workspaces/connections';
import type { Connection } from '../../workspaces/model';
import type { ActionRunner } from '../clicks/action-runner';
import type { Senders } from '../clicks/senders';
import type { Forms, ModalRequest } from '../forms';
import type { PauseTexts } from '../pause';
import type { FollowUp } from '../requests/enqueue';
import type { HomeClick, SlackOrigin } from '../requests/parse';
import type { AwayCommands } from './away';
import { awayForm, delegateForm } from './away-form';
import { delegationRefused, type HomeFormDeps, type OwnForms } from './forms';
import { type HomeContent, renderHome, SHOWN_REQUESTS, SHOWN_TASKS } from './render';

type Client = Pick<SlackClient, 'publishHome'>;

/** The outcome of the last action, shown at the top of the page, and the token for its Undo button. */
type Reply = { readonly said?: string; readonly token?: string };

/** `account` is undefined if the Slack user isn't linked to one. */
type Page = { readonly account?: AccountId; readonly view: HomeView };

type PeopleLoader = HomeFormDeps['loadKnownPeople'];

const MAX_CORRECTIONS = 3;

export type AppHomeDeps = Pick<HomeFormDeps, 'delegations' | 'ownSettings' | 'loadKnownPeople'> & {
  clock: Clock;
  log: Log;
  store: Store;
  senders: Pick<Senders, 'resolveLink'>;
  behavior: () => Promise<SlackBehavior>;
  loadInbox: InboxLoader;
  /** Also asks Jira and Slack, and leaves out the people about whom they don't answer. */
  fetchPeople: PeopleLoader;
  away: Pick<AwayCommands, 'setBack'>;
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Client;
  followUp: FollowUp;
  pause: Pick<PauseTexts, 'hiddenItems' | 'until'>;
  actionRunner: Pick<ActionRunner, 'buildOnwardButtons'>;
  forms: Pick<Forms, 'openForm' | 'openFilled'>;
  ownForms: Pick<OwnForms, 'resolveDecidingAccount'>;
};

/** App Home is published when a person opens it, after each action in it, and when one of its buttons stops working. */
export function createHome(deps: AppHomeDeps) {
  const { clock, log, senders, behavior, loadKnownPeople, loadInbox, connections, clientOf, followUp, forms } = deps;
  const { delegations, ownSettings, ownForms, away, pause } = deps;

  /** `replaced` is the page to update if Baton, and not the person, has caused this. */
  async function publish(team: SlackTeamId, user: SlackUserId, reply?: Reply, replaced?: OpenHome): Promise<void> {
    const connection = await connections.findByTeam(team);
    if (connection === undefined) return;
    const until = replaced?.until ?? clock.now() + HOME_OPEN_MS;
    const home = { team, user, until, hash: replaced?.hash, said: reply?.said, token: reply?.token };
    try {
      await createOutages(deps, 'slack').watchRefusals({ team, surface: 'home' }, () =>
        publishUntilCurrent(clientOf(connection), home),
      );
    } catch (error) {
      // Don't retry: after a conflict, the other writer corrects the page, and other permanent errors would recur.
      if (!(error instanceof PermanentError)) throw error;
      if (error.code !== 'hash_conflict') log.warn('home-not-published', { ...describeError(error) });
    }
  }

  /**
   * Publishes the page to show that a click's check is delayed. Does nothing if no click is delayed any more, so that a
   * late task doesn't remove the answer.
   */
  async function showDelay(team: SlackTeamId, user: SlackUserId): Promise<void> {
    const content = await buildContent({ team, user }, loadKnownPeople);
    if (content.linked && hasDelayedClick(content.inbox)) await publish(team, user);
  }

  /** Publishes an open page again, with its answer, if it has a button that it would no longer get. */
  async function updateIfStale(team: SlackTeamId, user: SlackUserId): Promise<void> {
    const account = (await senders.resolveLink(team, user))?.account;
    const open = account && openHomeIn(await deps.store.getMany([openHomeRef(account)]), account, clock.now());
    if (!open) return;
    const offered = new Set(buttonsIn((await buildPage(open, loadKnownPeople)).view));
    if (open.buttons.some((button) => !offered.has(button))) await publish(open.team, open.user, open, open);
  }

  /**
   * Publishes the page, renders it again, and corrects it until the two agree, because it may have overwritten a newer
   * page from another invocation. The first rendering uses only stored names, so that a slow or failing lookup can't
   * hold back the page.
   */
  async function publishUntilCurrent(client: Client, home: Omit<OpenHome, 'buttons'>): Promise<void> {
    async function show({ account, view }: Page, replacedHash: string | undefined): Promise<string | undefined> {
      const { hash } = await client.publishHome(home.user, view, replacedHash);
      // This precedes the next rendering, so that either that or delivery notices a change in between.
      if (account !== undefined) await saveOpenHome(deps.store, account, { ...home, hash, buttons: buttonsIn(view) });
      return hash;
    }

    let shown = await buildPage(home, loadKnownPeople);
    let hash = await show(shown, home.hash);
    for (let correction = 1; correction <= MAX_CORRECTIONS; correction += 1) {
      const latest = await buildPage(home, deps.fetchPeople);
      if (isSameJson(latest.view, shown.view)) return;
      shown = latest;
      hash = await show(shown, hash);
    }
  }

  async function buildPage(home: Pick<OpenHome, 'team' | 'user'> & Reply, loadPeople: PeopleLoader): Promise<Page> {
    const content = await buildContent(home, loadPeople, home);
    const view = markIfTitlesOnly(renderHome(content), await behavior());
    return { account: content.linked ? content.account : undefined, view };
  }

  async function buildContent(
    { team, user }: Pick<SlackOrigin, 'team' | 'user'>,
    loadPeople: PeopleLoader,
    { said, token }: Reply = {},
  ): Promise<HomeContent> {
    const linked = await senders.resolveLink(team, user);
    if (linked === undefined) return { linked: false, said };
    const { account, trust } = linked;
    const sender = { team, user, userTeam: team, enterprise: undefined };
    const [inbox, rules, settings, slackBehavior] = await Promise.all([
      loadInbox(account, { tasks: SHOWN_TASKS, requests: SHOWN_REQUESTS }),
      delegations.loadRules([account]),
      ownSettings.load(account),
      behavior(),
    ]);
    const unexpiredRules = (rules.get(account) ?? []).filter(({ until }) => until > clock.now());
    return {
      linked: true,
      said,
      undo: token === undefined ? undefined : (await deps.actionRunner.buildOnwardButtons(sender, token)).undo,
      account,
      trust,
      at: clock.now(),
      inbox,
      overviews: await Promise.all((inbox.overviews ?? []).map((load) => load())),
      delegations: unexpiredRules,
      preferences: settings,
      people: await loadPeople(team, [account, ...namesIn(inbox, unexpiredRules)]),
      behavior: slackBehavior,
      paused: await pause.hiddenItems(),
      pausedUntil: hasDelayedClick(inbox) ? await pause.until() : undefined,
    };
  }

  /** Handles a button that doesn't belong to an engine. Returns the reply to show to the person, if any. */
  async function handleClick(request: ModalRequest & { click: HomeClick }): Promise<string | undefined> {
    const { team, user, action, token } = request.click;
    switch (action) {
      case REFRESH:
        await followUp({ type: 'home', team, user });
        return undefined;
      case SETTINGS:
        return forms.openForm(request, SETTINGS_FORM);
      case DIGEST:
        return forms.openForm(request, DIGEST_FORM);
      case END_DELEGATION:
        return token === BACK ? away.setBack(request.click) : endDelegation(request.click, token);
      default:
        return undefined;
    }
  }

  /** Opens the delegation form from App Home, or from a message that asks the person for something. */
  function openDelegation(request: ModalRequest): Promise<string | undefined> {
    const { kind, token } = request.click;
    if (kind === 'button') return forms.openFilled(request, delegateForm(token));
    return token === CHANGE ? forms.openForm(request, DELEGATE_FORM) : forms.openFilled(request, awayForm());
  }

  async function endDelegation(sender: SlackOrigin, ruleId: string): Promise<string> {
    const account = await ownForms.resolveDecidingAccount(sender);
    if (!account.ok) return delegationRefused(account.error);
    const removed = await delegations.remove(account.value, ruleId);
    if (!removed.ok) return 'That has already ended.';
    await followUp({ type: 'delegations', whose: account.value });
    return 'Removed.';
  }

  return { publish, showDelay, updateIfStale, handleClick, openDelegation };
}

export type AppHome = ReturnType<typeof createHome>;

/** A button's block ID is part of it, because that says which content a decision is about. */
const buttonsIn = ({ blocks }: HomeView): string[] =>
  (blocks as KnownBlock[]).flatMap((block) => {
    const accessories = block.type === 'section' && block.accessory ? [block.accessory] : [];
    return (block.type === 'actions' ? block.elements : accessories).flatMap((element) =>
      element.type === 'button' && element.value ? [[element.value, element.action_id, block.block_id].join(' ')] : [],
    );
  });

const hasDelayedClick = ({ tasks }: Inbox): boolean => tasks.some(({ click }) => click?.isDelayed);

const namesIn = (
  { tasks, requests }: Inbox,
  delegations: readonly DelegationRule[],
): readonly (PersonId | AccountId)[] => [
  ...new Set([
    ...peopleIn(tasks.slice(0, SHOWN_TASKS)),
    ...namedIn(requests.slice(0, SHOWN_REQUESTS).flatMap(({ waitingFor }) => waitingFor ?? [])),
    ...delegations.flatMap(({ to }) => to),
  ]),
];
