import { OUTSIDERS, personOf, ROLE, VAULT } from '../cast';
import { mayStandIn } from '../outside';
import type { Asks } from '../plan';
import { brokenOf } from '../routing/evidence';
import { isOpenToApp } from '../world-log';
import { type Command, commandsOn, givesTo, rolesOf } from './commands';
import { isEscalationDue } from './escalation';
import { couldOpen, factsDuring, isSpaceAdmin } from './facts';
import { type Applied, type Observed, observedOn, type ReadPeriod, standingFor } from './observed';
import { approvalsOfOwnEdits } from './own-edits';
import { approvalsInPlaceOfColleagues } from './reserve';

/** A cached member list may still authorize a former member for this long. */
const CACHED_MS = 300_000;

/**
 * The actor of a command is active, can open the subject, and is authorized. An external approver can act only if an
 * admin named their email address.
 */
export const entitled = (observed: Observed): string[] => [
  ...unentitledStart(observed),
  ...returnsOfRemoved(observed),
  ...approvalsOfOwnEdits(observed),
  ...approvalsInPlaceOfColleagues(observed),
  ...observed.applied.flatMap((decision) => unentitledDecision(observed, decision)),
  ...commandsOn(observed).flatMap((command) => (command.isConfirmed ? unentitledCommand(observed, command) : [])),
];

/** A token never requests for someone who can't open the subject. */
function unentitledStart(observed: Observed): string[] {
  const [start] = observed.polls;
  const isByToken = observed.day.calls.some(
    ({ way, operation }) => way === 'web API' && operation === start?.operation,
  );
  return start && isByToken && !couldOpen(observed, start.requester, start)
    ? [`a token requests for ${start.requester}, who has no access`]
    : [];
}

/** A removal survives lookups, new rounds, and escalations. Only a person can give the removed one a seat again. */
function returnsOfRemoved(observed: Observed): string[] {
  const commands = commandsOn(observed);
  const removals = commands.filter(({ type, isConfirmed }) => type === 'remove-approver' && isConfirmed);
  return removals.flatMap(({ who = '', step, at }) => {
    const isBack = observed.polls.some(
      (poll) =>
        poll.at > at &&
        poll.steps[step]?.approvers.some(({ id }) => id === who) &&
        standingFor(observed, who, poll.at).length === 1,
    );
    const isCalled = commands.some((each) => each.step === step && givesTo(each, who) && each.at >= at);
    return isBack && !isCalled ? [`${who} was removed from step ${step}, and is asked again`] : [];
  });
}

function unentitledDecision(observed: Observed, { step, approver, by, poll }: Applied): string[] {
  const isAddress = OUTSIDERS.includes(by);
  const isNamedByAdmin = observed.plan.steps.some(({ asks }) => asks.type === 'external' && asks.people.includes(by));
  return brokenOf({
    'without access': !isAddress && !couldOpen(observed, by, poll),
    'as an address that no admin named': isAddress && !isNamedByAdmin,
    [`for ${approver}, who has no access`]: by !== approver && !couldOpen(observed, approver, poll),
    [`in the seat of ${approver}, who has none`]: !holdsSeat(observed, approver, step, poll),
    [`for ${approver}, without a delegation`]: by !== approver && !isDelegate(observed, by, approver, poll),
  }).map((text) => `${by} decides in step ${step} ${text}`);
}

/**
 * Whether `who` was the approver's delegate. Like a deadline, a delegation's end is compared with the time the click
 * arrived.
 */
function isDelegate({ day, plan }: Observed, who: string, approver: string, reading: ReadPeriod): boolean {
  const inSlack = [...day.clicks.map(({ click, sentAt }) => ({ ...click, sentAt })), ...day.forms];
  const arrivals = inSlack.flatMap(({ handle, sentAt }) => (handle === who && sentAt <= reading.at ? [sentAt] : []));
  return [reading.readFrom, reading.at, ...arrivals].some((at) =>
    mayStandIn(day, { plan, delegate: personOf(who), person: personOf(approver), at }),
  );
}

const unentitledCommand = (observed: Observed, command: Command): string[] =>
  brokenOf({
    'without access': !couldOpen(observed, command.by, command),
    'without the right': !hasRight(observed, command),
  }).map((text) => `${command.by} may ${command.type} ${text}`);

/**
 * Whether the person clicked before the command. One write can apply both a waiting click and its undo, in which case
 * no poll shows the decision.
 */
const hasClicked = ({ day, plan }: Observed, { by, at }: Command): boolean =>
  day.clicks.some(({ click, sentAt }) => click.handle === by && click.on.plan === plan.name && sentAt <= at);

function hasRight(observed: Observed, command: Command): boolean {
  const { type, by, step } = command;
  if (type === 'withdraw')
    return observed.applied.some((decision) => decision.by === by) || hasClicked(observed, command);
  return rolesOf(observed, command, holdsSeat(observed, by, step, command)).length > 0;
}

/** A person who replaces another takes the seats that the other had at some time of the day. */
const holdsSeat = (observed: Observed, who: string, step: number, reading: ReadPeriod): boolean =>
  standingFor(observed, who, reading.at).some((each) =>
    holdsOwnSeat(observed, each, step, each === who ? reading : { ...reading, readFrom: observed.day.begunAt }),
  );

function holdsOwnSeat(observed: Observed, who: string, step: number, reading: ReadPeriod): boolean {
  const { asks } = observed.plan.steps[step] ?? {};
  // A restart of a direct request asks the people whom its requester has chosen since.
  const { day, plan } = observed;
  const series = plan.direct ? observedOn(day, { plan, until: reading.at }) : [observed];
  const isCalled = series
    .flatMap(commandsOn)
    .some((each) => each.step === step && givesTo(each, who) && each.readFrom <= reading.at);
  const isEscalatedTo = isEscalationDue(observed, step, who, reading.at);
  return (
    isCalled || isEscalatedTo || (asks !== undefined && isNamedBy(asks, observed, who, knownSince(observed, reading)))
  );
}

/** While the subject is hidden from Baton, the approvers are those of its last read. */
function knownSince({ day, plan, polls }: Observed, { readFrom, at }: ReadPeriod): ReadPeriod {
  if (isOpenToApp(day.world, plan.place, readFrom, at)) return { readFrom, at };
  const lastRead = polls.findLast(
    (poll) => poll.at <= at && isOpenToApp(day.world, plan.place, poll.readFrom, poll.at),
  );
  return { readFrom: Math.min(readFrom, (lastRead ?? polls[0])?.readFrom ?? readFrom), at };
}

function isNamedBy(asks: Asks, observed: Observed, who: string, reading: ReadPeriod): boolean {
  const { members, field } = observed.day.world;
  const { readFrom, at } = reading;
  const spaces = factsDuring(observed, reading).map(({ space }) => space);
  const isIn = (lists: readonly (readonly string[])[] = []) => lists.some((people) => people.includes(who));
  switch (asks.type) {
    case 'user':
    case 'external':
      return asks.people.includes(who);
    case 'group':
      return isIn(members[asks.group]?.between(readFrom - CACHED_MS, at));
    case 'field':
      return isIn(field.get(observed.plan.place.id)?.between(readFrom, at));
    case 'role':
      return isIn(spaces.map((space) => ROLE.handles[space] ?? []));
    case 'space-permission':
      return asks.permission === 'administer-space'
        ? spaces.some((space) => isSpaceAdmin(observed, who, space))
        : spaces.some((space) => space !== VAULT.key);
  }
}
