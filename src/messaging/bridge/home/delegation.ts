import type { ModalView } from '@slack/types';
import { APP_COMMAND } from '../../../base/app-names';
import type { Clock } from '../../../base/ports';
import {
  type AccountId,
  accountsAmong,
  type Instant,
  type PersonId,
  type SlackTeamId,
  type SlackUserId,
} from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { err, ok, type Result } from '../../../base/shared/result';
import { firstKnownZone } from '../../../base/time/instant';
import { resolveDays, type ZonedAbsence } from '../../../site/people/absence-days';
import { currentAbsence, runningDelegation } from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { People } from '../../../site/people/core/model';
import type { DelegationRefusal, Delegations } from '../../../site/people/delegations';
import type { Senders } from '../clicks/senders';
import type { FollowUp } from '../requests/enqueue';
import type { FormSubmission } from '../requests/parse';
import type { FormFaults } from '../views';
import { type AwayEntries, awayForm, awayFormFaults, PERSON, readAwayForm } from './away-form';
import { availabilityText, plannedText, untilLastDay } from './away-words';

/** Fills in and saves the form for an absence. It is stored by the same call as the form under My settings. */

type Changes = 'setAway' | 'setBack' | 'save' | 'remove';

export type DelegationFormDeps = {
  clock: Clock;
  senders: Pick<Senders, 'resolveAccount'>;
  followUp: FollowUp;
  loadKnownPeople: (team: SlackTeamId, ids: readonly PersonId[]) => Promise<People>;
  delegations: Pick<Delegations, 'loadRules' | 'cancelPlanned'> & {
    [Name in Changes]: (...args: Parameters<Delegations[Name]>) => Promise<Result<unknown, DelegationRefusal>>;
  };
};

type AbsentPerson = { readonly account: AccountId; readonly timeZone: string };

/** The form for the current absence. It is empty if that has ended. */
export async function loadAwayForm(
  deps: DelegationFormDeps,
  team: SlackTeamId,
  { account, timeZone }: AbsentPerson,
): Promise<ModalView> {
  const rule = currentAbsence(await loadRulesOf(deps, account), deps.clock.now());
  if (rule === undefined) return awayForm();
  return awayForm({ rule, people: await deps.loadKnownPeople(team, rule.to), timeZone: zoneOrUtc(timeZone) });
}

/** Returns the reply to show to the person, or the errors for each input. */
export async function saveDelegation(
  deps: DelegationFormDeps,
  submission: FormSubmission,
  { account, timeZone: slackZone }: AbsentPerson,
): Promise<Result<string, FormFaults>> {
  const { clock, delegations, followUp } = deps;
  const read = readAwayForm(submission);
  if (!read.ok) return read;
  const entries = read.value;
  const timeZone = zoneOrUtc(slackZone);

  const isChange = entries.changes !== undefined;
  const saved = isChange ? currentAbsence(await loadRulesOf(deps, account), clock.now()) : undefined;
  if (saved?.id !== entries.changes) return err({ [PERSON]: GONE });
  const chosen = await resolveDelegates(deps, submission.team, entries.users, saved?.to ?? []);
  if (!chosen.ok) return chosen;

  const to = [...new Set([...chosen.value, ...(saved?.to.filter(entries.keeps) ?? [])])];
  const period = await resolveDays(entries, timeZone, clock.now(), saved);
  // With the modal's ID, a submission that Slack delivers twice is stored once.
  const edit = { id: saved?.id, requestId: submission.viewId, ...period, definitions: 'all', to } as const;
  const stored = await delegations.save(account, edit, account, { isWholeAbsence: isChange });
  if (!stored.ok) return err(faultsOf(stored.error, entries, timeZone));
  await followUp({ type: 'delegations', whose: account });

  if (to.length === 0)
    return ok(period.from > clock.now() ? plannedText(period) : await loadAwayText(deps, submission.team, account));
  const names = delegateNames(entries.users, to.length - new Set(chosen.value).size);
  return ok(delegatedText(names, period, saved, clock.now()));
}

const faultsOf = (refusal: DelegationRefusal, entries: AwayEntries, timeZone: string): FormFaults =>
  refusal.type === 'gone' ? { [PERSON]: GONE } : awayFormFaults(refusal.faults, entries, timeZone);

function delegatedText(names: string, period: ZonedAbsence, saved: DelegationRule | undefined, now: Instant): string {
  if (period.from > now) return `${plannedText(period)} ${names} can decide for you.`;
  const endsMidDay = saved?.endsMidDay && saved.until === period.until;
  return `${names} can decide for you ${endsMidDay ? 'until you’re back' : untilLastDay(period)}.`;
}

/** The reply to a person who has just become away. */
export async function loadAwayText(deps: DelegationFormDeps, team: SlackTeamId, account: AccountId): Promise<string> {
  const rules = await loadRulesOf(deps, account);
  const at = deps.clock.now();
  const people = await deps.loadKnownPeople(team, runningDelegation(rules, at)?.to ?? []);
  return `${availabilityText(rules, at, people)} Work offered to you goes to others.`;
}

const loadRulesOf = async (
  { delegations }: DelegationFormDeps,
  account: AccountId,
): Promise<readonly DelegationRule[]> => (await delegations.loadRules([account])).get(account) ?? [];

const zoneOrUtc = (timeZone: string): string => firstKnownZone(timeZone) ?? 'UTC';

async function resolveDelegates(
  { senders }: DelegationFormDeps,
  team: SlackTeamId,
  users: readonly SlackUserId[],
  savedDelegates: readonly PersonId[],
): Promise<Result<readonly AccountId[], FormFaults>> {
  const found = await Promise.all(
    users.map((user) => senders.resolveAccount(team, user, accountsAmong(savedDelegates))),
  );
  const index = found.findIndex((account) => !account.ok);
  const failed = found[index];
  if (failed === undefined || failed.ok) return ok(found.flatMap((account) => (account.ok ? [account.value] : [])));
  // An error is plain text, so it can't mention the person.
  const who = users.length === 1 ? 'this person' : `person ${index + 1} in this list`;
  return err({ [PERSON]: failed.error === 'still-looking' ? stillLookingText(who) : notKnownText(who) });
}

function delegateNames(users: readonly SlackUserId[], otherCount: number): string {
  const mentions = users.map((user) => `<@${user}>`);
  if (otherCount === 0) return list(mentions);
  const others = otherCount === 1 ? 'other delegate' : 'other delegates';
  return list([...mentions, `${mentions.length === 0 ? 'Your' : 'your'} ${others}`]);
}

const notKnownText = (who: string): string =>
  `Baton does not know the Atlassian account of ${who}. Ask them to type ${APP_COMMAND} link, or choose someone else.`;
const stillLookingText = (who: string): string => `Baton is still finding out who ${who} is. Save again in a minute.`;
const GONE = 'This absence has ended or was replaced. Close the form, and open it again.';
