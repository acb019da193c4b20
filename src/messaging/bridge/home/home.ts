import type { HomeView } from '@slack/types';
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

/** App Home is published when a person opens it, and again after each action in it. */
export function createHome(deps: AppHomeDeps) {
  const { clock, log, senders, behavior, loadKnownPeople, loadInbox, connections, clientOf, followUp, forms } = deps;
  const { delegations, ownSettings, ownForms, away, pause } = deps;

  async function publish(team: SlackTeamId, user: SlackUserId, reply?: Reply): Promise<void> {
    const connection = await connections.findByTeam(team);
    if (connection === undefined) return;
    try {
      await createOutages(deps, 'slack').watchRefusals({ team, surface: 'home' }, () =>
        publishUntilCurrent(clientOf(connection), user, async (loadPeople) =>
          markIfTitlesOnly(renderHome(await buildContent({ team, user }, loadPeople, reply)), await behavior()),
        ),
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

  /**
   * Publishes the page, renders it again, and corrects it until the two agree, because it may have overwritten a newer
   * page from another invocation. The first rendering uses only stored names, so that a slow or failing lookup can't
   * hold back the page.
   */
  async function publishUntilCurrent(
    client: Client,
    user: SlackUserId,
    render: (loadPeople: PeopleLoader) => Promise<HomeView>,
  ): Promise<void> {
    let shown = await render(loadKnownPeople);
    let { hash } = await client.publishHome(user, shown);
    for (let correction = 1; correction <= MAX_CORRECTIONS; correction += 1) {
      const latest = await render(deps.fetchPeople);
      if (isSameJson(latest, shown)) return;
      shown = latest;
      ({ hash } = await client.publishHome(user, shown, hash));
    }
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

  return { publish, showDelay, handleClick, openDelegation };
}

export type AppHome = ReturnType<typeof createHome>;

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
