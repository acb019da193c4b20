import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { account, nameOf } from '../../test/support/help-desk';
import { step } from '../../test/support/story';
import { sum } from '../usage';
import { type Company, type Review, type Subject, times } from './company';
import { createTimeline } from './timeline';
import { accept, press, report, request, type Wanted } from './work';

export type Backlog = Awaited<ReturnType<typeof createBacklog>>;

/** The transition from In review to Done. */
export const FINISH = '21';
/** The share of loads, edits and approvals that are on Confluence pages. */
const PAGE_SHARE = 0.2;

/** Spreads the pages evenly among the work items. */
export const kindOf = (nth: number): Subject['kind'] => (nth % Math.round(1 / PAGE_SHARE) === 1 ? 'page' : 'work-item');

/** The points of an idle day, apart from those that every hour takes. */
export async function dailyPoints({ sandbox }: Company): Promise<number> {
  const hours: number[] = [];
  while (hours.length < 24) {
    const timeline = createTimeline(sandbox);
    // The sandbox keeps only its latest invocations, so the timeline has to count often.
    for (let ms = 0; ms < HOUR_MS; ms += 5 * MINUTE_MS) await timeline.play(5 * MINUTE_MS);
    hours.push(sum(timeline.charges.map(({ invocation }) => invocation)).points);
  }
  return hours.reduce((all, points) => all + points - Math.min(...hours), 0);
}

/** Returns a function for each kind of approver, which chooses the next subject and its definition. */
async function defineReviews({ story, desk, groups, definitions, oneOf, takeSubject, spaceOf }: Company) {
  const define = (name: string, asks: object) =>
    desk.after(story.define(name, [step([], { asks, quorum: { type: 'any' } })]));
  const firstOf = (accounts: readonly string[] = []) => [nameOf(accounts[0]) ?? ''];
  const boards: Review[] = [];
  for (const { members, ...group } of groups) {
    boards.push({ id: await define(group.name, { type: 'group', groups: [group] }), approvers: firstOf(members) });
  }
  const id = await define('Policy', { type: 'space-permission', permission: 'administer-space' });
  return {
    byPeople: (kind: Subject['kind']): Wanted => ({ subject: takeSubject(kind), review: oneOf(definitions) }),
    byGroup: (): Wanted => ({ subject: takeSubject('work-item'), review: oneOf(boards) }),
    bySpaceAdmins(): Wanted {
      const subject = takeSubject('page');
      return { subject, review: { id, approvers: firstOf(spaceOf(subject)?.admins) } };
    },
  };
}

const subjectsOf = (all: readonly Wanted[]): readonly Subject[] => all.map(({ subject }) => subject);

/**
 * The morning's work: what stays open all hour, approved pages, and work items in review, with a gate or without.
 * `gates` and `done` are the numbers of those.
 */
export async function createBacklog(company: Company, { gates, done }: Record<'gates' | 'done', number>) {
  const { scale, sandbox, routedSpaces, unroutedSpaces, takeSubject } = company;
  const { after } = company.desk;
  const reviews = await defineReviews(company);

  const held: Subject[] = [];
  while (held.length < 30 * scale) {
    const item = await after(report(company, routedSpaces));
    await after(accept(company, item));
    held.push(item);
  }

  const review = company.oneOf(company.definitions);
  const gate = { module: 'approval-gate', configuration: { definitionId: review.id } };
  const gatedSpaces = unroutedSpaces.slice(0, scale);
  for (const project of gatedSpaces) sandbox.jira.setValidators({ project, transition: FINISH }, [gate]);
  const gated = times(gates, () => ({ subject: takeSubject('work-item', gatedSpaces), review }));
  const inReview = times(done, () => takeSubject('work-item', [...routedSpaces, ...unroutedSpaces.slice(scale)]));
  for (const { id } of [...subjectsOf(gated), ...inReview])
    await after(sandbox.jira.start(id, account(company.anyone())));

  const signed = times(5 * scale, () => reviews.byPeople('page'));
  const pending = [
    ...times(15 * scale, (nth) => reviews.byPeople(kindOf(nth))),
    ...times(scale, reviews.byGroup),
    ...times(scale, reviews.bySpaceAdmins),
  ];
  for (const each of [...gated, ...signed, ...pending]) {
    await request(company, each);
    // Requests that come faster reach their approvers as one list, which has no buttons.
    await sandbox.travel(MINUTE_MS / 2);
  }
  for (const each of [...gated, ...signed]) {
    for (const by of each.review.approvers) await after(press(company, by, each.subject, 'approve'));
  }

  return {
    reviews,
    held,
    pending: subjectsOf(pending),
    gated: subjectsOf(gated),
    withMacro: subjectsOf([...signed, ...pending]).filter(({ kind }) => kind === 'page'),
    inReview,
  };
}
