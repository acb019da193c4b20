import type { SandboxOptions } from '../../../sandbox/model';
import { ENGINEERING } from '../../../sandbox/world/pages';
import { APP_ID } from '../../support/atlassian-twins';
import { adfOf } from '../../support/outsiders';
import { accepted, openStory, RETURN_POLICY, step } from '../../support/story';
import {
  type Approved,
  COMMENT,
  checkArrivals,
  checkNothingElse,
  checkNotYetTold,
  checkTruth,
  type Fate,
  LISTENERS,
} from './news-promises';
import { ADA, CHANNEL, createSubject, type Day, idsOf, judgeOnOwnSite, type Outcome, passWithFaults } from './site';

/**
 * Ada requests, Ben approves, and the definition tells others. Something happens to most subjects, either while Ben can
 * still undo, or after the news is out.
 */

export const NEW_TEXT = 'The other wording.';
const UNDO_MINUTES = 10;
/** `limits.md` gives Baton a day to notice a subject that is hidden from it. The other day is for faults. */
const HOURS_TO_NOTICE = 48;

const BEFORE_FINAL: readonly Fate[] = [
  'undone',
  'approved again',
  'edited',
  'edited without an event',
  'restricted',
  'moved',
  'deleted',
];
const AFTER_NEWS: readonly Fate[] = ['edited', 'overruled', 'lapsed', 'hidden', 'archived', 'deleted'];

export const judgeNewsDay = (seed: number, app?: SandboxOptions['app']): Promise<Outcome> =>
  judgeOnOwnSite(
    async (day) => {
      await play(day);
      await undoOnBareSite(day, { seed, app });
    },
    seed,
    app,
  );

async function play(day: Day): Promise<void> {
  const { sandbox, random } = day;
  await define(day, 'Lasting');
  await define(day, 'Brief', { days: 1 });
  sandbox.confluence.setLicense(idsOf('olga').accountId, 'none');
  sandbox.jira.setActive(idsOf('yuki').accountId, false);

  // The first group is large enough for a list.
  const groups: readonly (readonly Pick<Approved, 'early' | 'late'>[])[] = [
    [{}, {}, ...random.some(AFTER_NEWS, 2).map((late) => ({ late })), { early: random.pick(BEFORE_FINAL) }],
    ...BEFORE_FINAL.map((early) => [{ early }]),
    ...AFTER_NEWS.map((late) => [{ late }]),
  ];
  const all: Approved[] = [];
  for (const group of random.some(groups, groups.length)) all.push(...(await approveTogether(day, group)));
  for (const approved of all) await bringAbout(day, approved, approved.late);
  await passWithFaults(day, 2 * UNDO_MINUTES);
  await day.story.hours(HOURS_TO_NOTICE);

  for (const approved of all) {
    checkArrivals(day, approved);
    checkTruth(day, approved);
  }
  checkNothingElse(day, all);
}

/** On a site with neither Slack nor an email service, a public comment tells the requester the outcome. */
async function undoOnBareSite(day: Day, options: SandboxOptions): Promise<void> {
  const story = await openStory({ ...options, prepare: false });
  const { sandbox } = story;
  const place = RETURN_POLICY;
  const saysApproved = () => sandbox.confluence.page(place.id)?.comments.some(({ text }) => /Approved by/.test(text));
  try {
    await story.define('Policy', [step(['ben'])], { terms: { undoMinutes: UNDO_MINUTES } });
    await story.start('Policy', { by: 'dev', place });
    accepted(await story.decide('ben', 'approve', { place }));
    await story.settle(day.random.int(1, UNDO_MINUTES - 1));
    day.count('undone outcome in a page’s comment', Number(saysApproved()));

    accepted(await story.withdraw('ben', place));
    await passWithFaults({ ...day, story, sandbox }, UNDO_MINUTES);

    day.promise(!saysApproved(), 'news: a comment on the page says "Approved", and the approval is open');
  } finally {
    await sandbox.close();
  }
}

async function define({ story, random }: Day, name: string, validity?: object): Promise<void> {
  const people = [...LISTENERS, 'ada'].map((each) => idsOf(each).accountId);
  await story.define(name, [step(['ben'])], {
    scope: { type: 'chosen', projects: ['HELP'], spaces: ['POL'] },
    terms: {
      undoMinutes: UNDO_MINUTES,
      changes: { onChange: random.pick(['mark', 'ask-again']) },
      validity,
      tell: { people, channel: CHANNEL },
    },
  });
}

async function approveTogether(
  day: Day,
  fates: readonly Pick<Approved, 'early' | 'late'>[],
): Promise<readonly Approved[]> {
  const { story, random } = day;
  const group: Approved[] = [];
  for (const fate of fates) {
    // Baton looks for hidden subjects only among pages.
    const kind = fate.late === 'hidden' ? 'page' : random.pick(['page', 'work-item'] as const);
    const subject = await createSubject(day, kind);
    await story.start(fate.late === 'lapsed' ? 'Brief' : 'Lasting', { place: subject.place });
    group.push({ ...subject, ...fate });
  }
  for (const { place } of group) accepted(await story.decide('ben', 'approve', { place, comment: COMMENT }));
  await story.settle(random.int(1, UNDO_MINUTES - 1));
  for (const approved of group) {
    checkNotYetTold(day, approved);
    await bringAbout(day, approved, approved.early);
  }
  await passWithFaults(day, UNDO_MINUTES + 1);
  return group;
}

async function bringAbout(day: Day, approved: Approved, fate?: Fate): Promise<unknown> {
  const { story, sandbox, promise } = day;
  const { place } = approved;
  const { confluence, jira } = sandbox;
  const { id } = place;
  const isPage = place.kind === 'page';
  const restrictTo = (...users: string[]) => (isPage ? confluence : jira).restrict(id, { users }, ADA);
  const undo = async () => promise((await story.withdraw('ben', place)).ok, 'news: an undo in time was refused');
  switch (fate) {
    case undefined:
    case 'lapsed':
      return;
    case 'undone':
      return undo();
    case 'approved again':
      await undo();
      return story.decide('ben', 'approve', { place });
    case 'overruled':
      await story.start('Lasting', { place });
      return accepted(await story.decide('ben', 'reject', { place, comment: COMMENT }));
    case 'archived':
      return accepted(await story.act('ada', { type: 'archive' }, place));
    case 'edited without an event':
      sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
      return bringAbout(day, approved, 'edited');
    case 'edited':
      return isPage
        ? confluence.edit(id, NEW_TEXT, ADA)
        : jira.edit(id, { fields: { description: adfOf(NEW_TEXT) } }, ADA);
    case 'restricted':
      return restrictTo(APP_ID, ...['ada', 'ben', 'ana'].map((name) => idsOf(name).accountId));
    case 'hidden':
      return restrictTo(ADA);
    case 'moved':
      return isPage ? confluence.move(id, ENGINEERING, ADA) : jira.move(id, 'SHOP', ADA);
    case 'deleted':
      return isPage ? confluence.trash(id, ADA) : jira.delete(id, ADA);
  }
}
