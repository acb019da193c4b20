import { approvalCodec } from '../../src/approvals/store/store';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { accepted } from '../../test/support/story';
import { measured } from '../usage';
import { type Backlog, dailyPoints } from './backlog';
import { type Company, openCompany, type Subject } from './company';
import { awaitHour, HOUR, planHour, secondsUntilSeen, WORK_ITEMS } from './plan';
import { type Charge, createTimeline } from './timeline';
import { openPanel, watchPanel } from './viewers';
import { request } from './work';

const WHOLE_HOUR = { fromMs: 0, forMs: HOUR_MS };

/** Plays the busiest hour of 500 people on a site with space roles, and then watches panels in which nothing changes. */
export async function playBusiestHour() {
  const company = await openCompany({ definitions: 10, items: WORK_ITEMS });
  const { sandbox, story, desk } = company;
  // Routing first takes over the work that is already assigned.
  await sandbox.travel(2 * HOUR_MS);
  const daily = { open: story.stored('assignment').length, points: await dailyPoints(company) };
  const backlog = await awaitHour(company, WHOLE_HOUR);

  const timeline = createTimeline(sandbox);
  const scene = planHour({ company, timeline }, backlog, WHOLE_HOUR);
  const { tally, store } = scene;
  await timeline.play(HOUR_MS - 1);

  const units = [...store.minutes].map(([minute, { reads }]) => {
    const title = tally.titleUnits.get(minute) ?? 0;
    return { title, others: reads - title };
  });
  const estimate = accepted(await story.admin('site/usage'));
  const states = new Map(story.stored('assignment').map(({ key, value }) => [key, value.state]));
  const closed = tally.routed.filter(
    ({ item, holder }) => desk.assignee(item.id) === holder && states.get(`asg-${item.id}`) === 'closed',
  );
  const approved = story
    .stored('approval')
    .map(({ value }) => approvalCodec.parse(value).state)
    .filter(
      ({ status, subject }) => status === 'approved' && tally.requested.some((each) => each.subject.id === subject.id),
    );
  const passed = backlog.gated.filter(({ id }) => sandbox.jira.workItem(id)?.status === 'Done');
  const hour = {
    charges: timeline.charges,
    daily,
    /** The units that were read from the store in each minute, by the byline's title and by all else. */
    units,
    estimate,
    loads: tally.loads,
    routed: { planned: HOUR.routed, done: closed.length },
    approvals: { planned: tally.requested.length, done: approved.length },
    gates: { planned: backlog.gated.length, done: passed.length },
    secondsUntilSeen: secondsUntilSeen(scene),
    unchanged: await watchUnchanged(company, backlog),
    pointsSavedByRoles: await pointsSavedByRoles(company, backlog, timeline.charges),
  };
  await sandbox.close();
  return hour;
}

/** Watches each view after it was opened for a little over an hour, so that an hourly reload counts. */
async function watchUnchanged(company: Company, { held, pending }: Backlog) {
  async function watch(subjects: readonly Subject[]) {
    const [subject, by] = [company.oneOf(subjects), company.anyone()];
    const first = await openPanel(company, subject, by);
    const timeline = createTimeline(company.sandbox);
    watchPanel({ company, timeline }, { subject, by, first, forMs: HOUR_MS + MINUTE_MS, cause: 'pending' });
    await timeline.play(0);
    return timeline.charges.reduce((sum, each) => sum + (each.cause === 'pending' ? each.invocation.restPoints : 0), 0);
  }
  return {
    'panel with a pending approval': await watch(pending.filter(({ kind }) => kind === 'work-item')),
    'byline with a pending approval': await watch(pending.filter(({ kind }) => kind === 'page')),
    'panel with accepted work': await watch(held),
  };
}

/** Without roles, Baton reads a space's permissions wherever it has read its roles. One more start shows their price. */
async function pointsSavedByRoles(company: Company, { reviews }: Backlog, charges: readonly Charge[]): Promise<number> {
  const { sandbox, desk } = company;
  sandbox.confluence.setRoles(false);
  const { invocations } = await measured(sandbox, () => desk.after(request(company, reviews.bySpaceAdmins())));
  const without = invocations.flatMap(({ restCalls }) => restCalls);
  const withRoles = charges.flatMap(({ invocation }) => invocation.restCalls);
  const pointsOf = (calls: typeof without, path: RegExp): number =>
    calls.reduce((all, { label, points }) => all + (path.test(label) ? points : 0), 0);

  const permissions = pointsOf(without, /\/spaces\/.+\/permissions$/);
  if (permissions === 0) throw new Error('the start read no permissions');
  const reads = withRoles.filter(({ label }) => label.endsWith('/space-roles')).length;
  return reads * permissions - pointsOf(withRoles, /\/(space-roles|role-assignments)$/);
}
