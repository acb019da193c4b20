import type { WorkItemView } from '../../../sandbox/jira/jira';
import type { Sandbox } from '../../../sandbox/sandbox';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import type { JiraLog, Shown, Written } from './jira-log';

/** All that the second computation knows of a site: its setup, what people did, and what Jira and Slack have shown. */

export type Span = { readonly from: number; readonly to: number };

/**
 * Something that a person did to a work item, and the time in which it took effect. `kinds` lists all that it may have
 * counted as. With `isSure`, it is known to have been the first of them. People are account IDs.
 */
export type Deed = Span & { readonly kinds: readonly DeedKind[]; readonly by?: string; readonly isSure?: boolean };
export type DeedKind =
  'accept' | 'decline' | 'choose' | 'go away' | 'assign in Jira' | 'unassign' | 'start' | 'edit' | 'drift';

/** Minutes after midnight. */
export type Hours = Span & { readonly utcOffsetMs?: number; readonly skipsWeekends?: boolean };

export type KnownPool = {
  readonly id: string;
  readonly name: string;
  readonly capacity: number;
  readonly members: readonly string[];
  readonly formerMembers: readonly string[];
  readonly hours?: Hours;
  readonly ownHours: ReadonlyMap<string, Hours>;
  /** The keys of the spaces in which routing is on, and whose rules name the pool. */
  readonly spaces: readonly string[];
  /** False if the summary may have no reader whom Baton can reach. */
  readonly isLeadReachable: boolean;
};

export type KnownRule = {
  readonly name: string;
  readonly pool?: string;
  readonly fallbackPool?: string;
  readonly isOnCall: boolean;
  readonly suggests?: boolean;
  readonly startMinutes?: number;
};

export type KnownWork = {
  readonly id: string;
  readonly titles: readonly string[];
  readonly createdAt: number;
  /** Baton heard of its creation, and a live rule applied. */
  readonly isRoutedAtOnce: boolean;
  /** It was deleted, or hidden from Baton, so Jira may lack a state altogether. */
  readonly wasOutOfReach?: boolean;
  /** All pools that it may ever have been in, if they are known. */
  readonly pools?: readonly string[];
  readonly deeds: readonly Deed[];
};

/** How a work item stands with routing. `unsure` if Baton may not know its state, such as after a lost event. */
export type Standing = 'followed' | 'unsure' | 'ignored';

export type Setting = {
  readonly pools: readonly KnownPool[];
  readonly rules: readonly KnownRule[];
  readonly work: readonly KnownWork[];
  /** The times in which faults can delay Baton. At all others, Jira and Slack show a change within a minute. */
  readonly troubles: readonly Span[];
  /** The time in which any call can fail or be held, so that a question can end before its message is sent. */
  readonly storm?: Span;
  /** When something changed for all work, such as a switch or an absence. */
  readonly changes: readonly number[];
  /** Whether questions reach the person in Slack or by email, while no fault strikes. */
  isReachable(person: string): boolean;
  /** The person of each direct message channel. */
  readonly readerOf: (channel: string) => string | undefined;
  /** Whether the person was a member who could take the work, and wasn't away, for the whole time. */
  couldTake(person: string, pool: string, workId: string, span: Span): boolean;
  standingOf(item: WorkItemView, now: number): Standing;
  waitsForOthers(item: WorkItemView): boolean;
  /** The first rule with a pool that matches now. It isn't live if it, or its pool, is in shadow mode. */
  ruleFor(item: WorkItemView): (KnownRule & { readonly isLive: boolean }) | undefined;
  /** Whether a "not yet" rule matches. `pool` is set if the work surely waits for that pool. */
  heldBack(item: WorkItemView): { readonly pool?: string } | undefined;
};

export type Question = { readonly to: string; readonly at: number };

export type History = KnownWork & {
  readonly setting: Setting;
  readonly now: number;
  readonly shown: readonly Shown[];
  readonly written: readonly Written[];
  /** The direct messages that arrived with a button to accept, and the emails with such a link. */
  readonly questions: readonly Question[];
  /** When an assignee was first reminded to start. */
  readonly remindedAt?: number;
  /** One entry for each offer that may have begun and ended between two values of the property. */
  readonly blindSpots: readonly Span[];
};

export const LAG_MS = MINUTE_MS;
const COPY_MS = 3_000;
export const SHORTEST_OFFER_MS = 5 * MINUTE_MS;

export const overlaps = (one: Span, other: Span): boolean => one.from <= other.to && other.from <= one.to;
export const contains = ({ from, to }: Span, at: number): boolean => from <= at && at <= to;
export const isTroubled = ({ troubles }: Setting, span: Span): boolean => troubles.some((each) => overlaps(each, span));

export const overlapsStorm = ({ storm }: Setting, span: Span): boolean => storm !== undefined && overlaps(storm, span);

export const ruleNamed = ({ rules }: Setting, name: string | undefined): KnownRule | undefined =>
  rules.find((rule) => rule.name === name);

export const deedsOf = ({ deeds }: History, kind: DeedKind): readonly Deed[] =>
  deeds.filter(({ kinds }) => kinds.includes(kind));

export const isSurely = ({ isSure = false, kinds }: Deed, kind: DeedKind): boolean => isSure && kinds[0] === kind;

export const messagesOn = ({ slack }: Sandbox) =>
  slack
    .workspaces()
    .flatMap(({ teamId }) => slack.messages(teamId))
    .filter(({ ephemeralTo, botId }) => ephemeralTo === undefined && botId !== undefined);

export function historiesOn(sandbox: Sandbox, setting: Setting, log: JiraLog): readonly History[] {
  const now = sandbox.clock.now();
  const titles = setting.work.flatMap((each) => each.titles);
  const inSlack = messagesOn(sandbox).flatMap((message) => {
    const first = message.history[0] ?? message;
    const [to, text] = [setting.readerOf(message.channel), JSON.stringify(first.blocks)];
    if (to === undefined || !titles.some((title) => text.includes(title))) return [];
    const words = wordsOf(first);
    const asks = actionsOf(first).some((id) => /^accept(-all)?$/.test(id)) && !words.startsWith('Work item changed');
    return [{ to, at: message.postedAt, words, asks }];
  });
  const { people } = sandbox.jira.directory();
  const byEmail = sandbox.mail.all().flatMap(({ to: { accountId, address }, at, subject, text }) => {
    const to = accountId ?? people.find(({ email }) => email === address)?.accountId;
    const asks = text.includes('Accept or reassign in Jira') && !subject.startsWith('Work item changed');
    return to !== undefined && asks ? [{ to, at, words: text, asks }] : [];
  });
  const arrivals = [...inSlack, ...byEmail];

  return setting.work.map((work) => {
    const own = arrivals.filter(({ words }) => work.titles.some((title) => words.includes(title)));
    const shown = log.shown.filter(({ id }) => id === work.id);
    return {
      ...work,
      setting,
      now,
      shown,
      deeds: work.deeds.map((deed) => ({ ...deed, to: Math.min(deed.to, now) })).sort((a, b) => a.from - b.from),
      written: log.written.filter(({ id }) => id === work.id),
      questions: withoutCopies(own.filter(({ asks }) => asks).sort((a, b) => a.at - b.at)),
      remindedAt: own.find(({ words }) => words.includes('The time to start has passed. Move'))?.at,
      blindSpots: [undefined, ...shown].flatMap((before, index) =>
        blindSpotsAfter(before, shown[index]?.at ?? now, work, setting),
      ),
    };
  });
}

/** A person can get one question both in Slack and by email. */
const withoutCopies = (questions: readonly Question[]): readonly Question[] =>
  questions.filter(
    ({ to, at }, index) => !questions.slice(0, index).some((each) => each.to === to && at - each.at < COPY_MS),
  );

/** Jira gets only the latest state. So an offer can stay unseen if one cause has made it, and a second has ended it. */
function blindSpotsAfter(before: Shown | undefined, to: number, work: KnownWork, setting: Setting): readonly Span[] {
  const gap = { from: before?.at ?? work.createdAt, to };
  const deeds = work.deeds.filter(({ from }) => contains(gap, from));
  // A yes makes no offer.
  const makers = deeds.filter(({ kinds }) => kinds.join() !== 'accept').map(({ from }) => from);
  const timer = before === undefined ? work.createdAt : (before.acceptBy ?? 0);
  const firstAt = Math.min(...[timer, ...makers].filter((at) => contains(gap, at)));
  const rest = { from: firstAt, to };
  // Every offer leads to a write, even if that comes too late to show it.
  const lastWrite = work.wasOutOfReach ? rest : { from: to - LAG_MS, to };
  if (firstAt > to || !isTroubled(setting, lastWrite)) return [];

  const hasSecondCause =
    deeds.filter(({ from }) => from >= firstAt).length > Number(makers.includes(firstAt)) ||
    setting.changes.some((at) => contains(rest, at)) ||
    to - firstAt >= SHORTEST_OFFER_MS;
  const troubleEnd = Math.max(...setting.troubles.filter((each) => overlaps(each, lastWrite)).map((each) => each.to));
  return hasSecondCause ? [{ from: gap.from, to: Math.min(to, troubleEnd) }] : [];
}

/** When the change that the property shows at this index was made. */
export function timeOfChange({ shown, setting, createdAt }: History, index: number): Span {
  const to = shown[index]?.at ?? createdAt;
  // A write that was held up can show a state that is older than the one before it.
  const earliest = shown[index - 2]?.at ?? createdAt;
  const isLate = isTroubled(setting, { from: to - LAG_MS, to });
  return { from: isLate ? earliest : Math.max(createdAt, to - LAG_MS), to };
}
