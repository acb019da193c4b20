import type { Instant } from '../../../../src/base/shared/brand';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../src/base/shared/durations';
import type { Message } from './baton';
import type { Deeds } from './deeds';
import { ORDINARY_ACCEPT_MINUTES } from './setup';
import type { Site } from './site';

/** Every case in which the promises ask less than their words say. None may be a case that harms a user. */

/** Outside a rotation's hours, the team has chosen not to be woken. After a change, paging may wait for them. */
export function whenSomeoneIsOnCall({ rota }: Site, at: Instant): Instant {
  const { people, until } = rota.at(at);
  return people.length === 0 ? until : at;
}

/** A person who is asked just as the two hours end gets five minutes to answer, and so does their backup. */
export const LEAD_GRACE_MS = 15 * MINUTE_MS;

/** The lead's last hourly question may be due just as the day ends. */
export const DAY_GRACE_MS = 5 * MINUTE_MS;

/** The fallback pool isn't disturbed if someone in the rule's own pool begins work within the time to accept. */
export function isFirstPoolAboutToStart(site: Site): boolean {
  const absent = site.membersOf('Support').filter((id) => !site.isAvailable(id, site.now));
  const deadline = site.now + ORDINARY_ACCEPT_MINUTES * MINUTE_MS;
  for (let at = site.nextChangeAfter(site.now); at <= deadline; at = site.nextChangeAfter(at))
    if (absent.some((id) => site.isAvailable(id, at))) return true;
  return false;
}

type Page = {
  readonly site: Site;
  readonly deeds: Deeds;
  readonly message: Message;
  readonly isRepeat: boolean;
  readonly isOffDuty: boolean;
};

const PAGES: Readonly<Record<string, (page: Page) => boolean>> = {
  // An ordinary offer goes to a person who was chosen by name at any hour, and waits for their quiet hours to end.
  'the person was chosen by name': ({ deeds: { request }, message, isRepeat }) =>
    !isRepeat && request?.type === 'reassign' && request.to === message.to,

  // The yes stands, so nothing repeats. But a hand-over that a colleague asks for has to reach the person on call.
  'someone asked for a hand-over despite the yes': ({ site, deeds: { yes, request }, message, isRepeat }) =>
    !isRepeat && yes !== undefined && request !== undefined && site.isOnCall(message.to, message.at),

  // After a failed hand-over, for example, an ordinary search can follow that asks the same people. A third time is paging.
  'a person at work is asked a second time': ({ deeds, message, isOffDuty }) => {
    const runDownAt = deeds.firstPageAt(deeds.latestSince) + DAY_MS + DAY_GRACE_MS;
    const from = Math.max(deeds.lastDeedAt, message.at - 2 * HOUR_MS, runDownAt < message.at ? runDownAt : 0);
    const earlier = deeds.messages.filter(
      ({ to, kind, at }) => to === message.to && kind === message.kind && at >= from,
    );
    return !isOffDuty && (deeds.yes === undefined || deeds.request !== undefined) && earlier.length < 2;
  },

  // Baton reads no work item for a setting that is undone at once, and takes a new priority under new rules for a raise.
  'not only a setting made the work urgent': ({ deeds: { isUrgent, yes, latestSince, hasReasonBesideSettings } }) =>
    isUrgent && hasReasonBesideSettings && (yes === undefined ? latestSince === undefined : yes.isAssumed === true),

  // Such a rule gives work to the person on call at any hour. It makes one offer instead if a person's say is needed.
  'the rule assigns without asking': ({ site, message, isRepeat }) =>
    !isRepeat && site.matchingOnCallRule()?.needsAcceptance === false && site.isOnCall(message.to, message.at),

  // Work with a yes still has its time to start, and work under such a rule any due time. Someone has to be there for it.
  'the assignee is off duty before a due time': ({ site, deeds: { isUrgent, yes, messages, lastDeedAt }, message }) => {
    const { assignee } = site.item.fields;
    const hasYesAndDueTime = isUrgent && yes !== undefined && site.setup.hasTimeToStart === true;
    if (assignee === undefined || !(hasYesAndDueTime || site.matchingOnCallRule()?.needsAcceptance === false))
      return false;
    const firstAt = messages.find(({ at }) => at >= (yes?.at ?? lastDeedAt))?.at ?? message.at;
    return [firstAt, message.at].some((at) => !site.isOnCall(assignee, at) || site.wasAway(assignee, at));
  },
};

export const isPageExcused = (page: Page): boolean => Object.values(PAGES).some((holds) => holds(page));
