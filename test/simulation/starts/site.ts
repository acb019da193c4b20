import type { SandboxOptions } from '../../../sandbox/model';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { POLICIES } from '../../../sandbox/world/pages';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { openApi } from '../../support/api-client';
import { PEOPLE, type Place, type Story, step } from '../../support/story';
import type { SHARE_KINDS, START_KINDS } from '../own-site-tally';
import type { Random } from '../random';
import { createStory } from '../story';

export const LEGAL_LABELS = ['legal', 'contract'];
export const APPROVED_LABEL = 'legal-approved';
const LARGE_AMOUNT = 1_000;

/** What people have made of a work item or page. */
export type Subject = Place & {
  readonly name: string;
  labels: readonly string[];
  amount: number;
  text: string;
  changedAt: number;
  isTooLarge?: boolean;
};

/** Whether each definition applies: its condition holds, and so does that of its only step. */
export const APPLIES = {
  Legal: ({ labels }: Subject) => labels.some((label) => LEGAL_LABELS.includes(label)),
  Budget: ({ labels, amount }: Subject) => labels.includes('budget') && amount >= LARGE_AMOUNT,
};

export type Requester = 'ada' | 'cleo';
/** What Forge does with the events of a change. */
export type Fate = 'prompt' | 'repeated' | 'late' | 'lost';

/** A period in which a definition applies to a subject. It begins with a person's change. */
export type Spell = {
  readonly from: number;
  until: number;
  readonly by: Requester;
  readonly fate: Fate;
  /** The time by which it must have started, if a bulk change defers it. */
  deferredUntil?: number;
};

export type Series = {
  readonly subject: Subject;
  readonly definition: keyof typeof APPLIES;
  readonly spells: Spell[];
  /** The IDs of the approvals that people have requested. */
  readonly requested: string[];
  /** The approval that Ben approved last, unless a later one has ended, and the text that he approved. */
  approved?: { readonly id: string; readonly at: number; readonly text: string };
};

export type StartDay = Awaited<ReturnType<typeof openStartDay>>;
export type DayOptions = Pick<SandboxOptions, 'app'> & {
  readonly hasBulkChange?: boolean;
  /** Replaces the day's random actions, and lets every event arrive at once. */
  readonly scenario?: readonly ((day: StartDay) => Promise<unknown>)[];
};
type Kind = (typeof START_KINDS | typeof SHARE_KINDS)[number][0];

/** Saves two definitions that start automatically, on a site that already has some work items and pages. */
export async function openStartDay(story: Story, random: Random, { scenario }: DayOptions) {
  const { sandbox } = story;
  const now = () => sandbox.clock.now();
  const allSeries: Series[] = [];
  const tally = new Map<Kind, number>();
  let subjects = 0;

  function track(place: Place, name: string, labels: readonly string[] = []): Subject {
    const subject = { ...place, name, labels, amount: 0, text: name, changedAt: now() };
    const definitions = place.kind === 'page' ? (['Legal'] as const) : (['Legal', 'Budget'] as const);
    for (const definition of definitions) allSeries.push({ subject, definition, spells: [], requested: [] });
    return subject;
  }

  async function create(kind: Place['kind']): Promise<Subject> {
    subjects += 1;
    const [name, by] = [`${kind === 'page' ? 'Policy' : 'Order'} ${100 + subjects}`, PEOPLE.ada.accountId];
    const id =
      kind === 'page'
        ? sandbox.confluence.create({ spaceId: POLICIES, title: name, text: name, by })
        : await story.createItem(by, { summary: name, [AMOUNT]: 0 });
    await sandbox.drain();
    return track({ kind, id }, name);
  }

  const olderPages = [await create('page'), await create('page'), await create('page')];
  const [labeledItem, labeledPage] = [await create('work-item'), await create('page')];
  await story.labelItem(labeledItem.id, PEOPLE.ada.accountId, { add: 'legal' });
  await story.labelPage(labeledPage.id, PEOPLE.ada.accountId, 'legal');
  await sandbox.travel(MINUTE_MS);

  const terms = { undoMinutes: 0, changes: { onChange: 'mark' } };
  const when = { op: 'at-least', fact: `field:${AMOUNT}`, value: LARGE_AMOUNT };
  const definitionIds = {
    Legal: await story.define('Legal', [step(['ben'])], {
      startWhen: { op: 'is', fact: 'label', values: LEGAL_LABELS },
      terms: { ...terms, onApproved: [{ type: 'add-label', label: APPROVED_LABEL }] },
    }),
    Budget: await story.define('Budget', [step(['ben'], { when })], {
      startWhen: { op: 'is', fact: 'label', values: ['budget'] },
      terms,
    }),
  };
  const api = await openApi(story);
  await sandbox.travel(MINUTE_MS);

  return {
    story,
    sandbox,
    random,
    now,
    api,
    definitionIds,
    lines: allSeries,
    tally,
    track,
    create,
    /** Pages that are older than the definitions. */
    olderPages,
    /** These met the condition of Legal before it was saved, so no start is due. People only edit their text. */
    alreadyLabeled: [labeledItem, labeledPage],
    /** The subjects that random actions work on. */
    inUse: [] as Subject[],
    /** The periods in which Jira and Confluence were down, or Baton was paused. */
    outages: [] as { from: number; until: number }[],
    isScenario: scenario !== undefined,
    log: createStory(now),
    broken: new Set<string>(),
    count: (kind: Kind, times = 1) => void tally.set(kind, (tally.get(kind) ?? 0) + times),
  };
}

export const allSeriesOf = ({ lines: allSeries }: StartDay, subject: Subject): Series[] =>
  allSeries.filter((series) => series.subject === subject);

export const legalOn = (day: StartDay, subject: Subject): Series =>
  day.random.pick(allSeriesOf(day, subject).filter(({ definition }) => definition === 'Legal'));

export const nameOf = ({ definition, subject }: Series): string => `${definition} on ${subject.name}`;

/** What a search in Jira or Confluence finds. Looking at it doesn't make Baton read the subject. */
export function copiesOf({ sandbox }: StartDay, { id }: Place) {
  const { properties = {}, labels = [] } = sandbox.jira.workItem(id) ?? sandbox.confluence.page(id) ?? {};
  return { properties, labels };
}
