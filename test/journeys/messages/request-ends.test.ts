import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { listTo } from '../../support/lists';
import { type ManyRequests, openManyRequests } from '../../support/many-requests';
import { buttonsOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type PersonName, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;

/** Each end happens to the work item or page that is named after it. */
type End = {
  readonly name: string;
  readonly definition?: 'Strict' | 'Due';
  readonly happen: (site: ManyRequests, title: string) => Promise<unknown>;
  readonly says: readonly (string | RegExp)[];
  /** What the reader can still do in Slack, besides viewing the details. */
  readonly offers?: string;
};

async function act(site: ManyRequests, title: string, ...actions: Parameters<ManyRequests['act']>[1][]): Promise<void> {
  for (const action of actions) accepted(await site.act('ada', action, site.placeOf(title)));
}

const CANCEL = { type: 'cancel', reason: 'Not needed.' } as const;
const reassign = (from: string, to: string) => ({ type: 'reassign', step: 0, from, to, reason: 'Away.' }) as const;

async function approve(site: ManyRequests, title: string, ...people: readonly PersonName[]): Promise<void> {
  for (const by of people) await site.approve(title, by, `Fine, says ${by}.`);
}

const ENDS: readonly End[] = [
  {
    name: 'decided',
    happen: (site, title) => approve(site, title, 'ben', 'cleo'),
    says: ['You approved', 'Waiting for Dev Ellis.', '2 of 3 approvals'],
    offers: 'withdraw',
  },
  {
    name: 'approved',
    happen: (site, title) => approve(site, title, 'ben', 'cleo', 'dev'),
    says: [
      'Approved',
      /You approved \(.*\): “Fine/,
      /Dev Ellis approved \(.*\): “Fine, says dev.”/,
      '3 of 3 approvals',
    ],
  },
  {
    name: 'rejected',
    happen: (site, title) => site.decide('dev', 'reject', { place: site.placeOf(title), comment: 'Too expensive.' }),
    says: ['Rejected', 'Dev Ellis rejected', '“Too expensive.”'],
  },
  {
    name: 'reassigned',
    definition: 'Strict',
    happen: (site, title) =>
      act(site, title, reassign(ben.accountId, dev.accountId), reassign(cleo.accountId, ada.accountId)),
    says: ['This approval was reassigned to'],
  },
  {
    name: 'cancelled',
    happen: (site, title) => act(site, title, CANCEL),
    says: [`<@${ada.slack}> cancelled the approval.`, 'Reason: Not needed.'],
  },
  {
    name: 'archived',
    happen: (site, title) => act(site, title, CANCEL, { type: 'archive' }),
    says: ['This approval was archived.'],
  },
  {
    name: 'deleted',
    happen: (site, title) => act(site, title, CANCEL, { type: 'delete' }),
    says: ['This approval was deleted.'],
  },
  {
    name: 'outdated',
    definition: 'Strict',
    happen: (site, title) => site.rename(title, `Now ${title}`),
    says: ['Approval outdated', 'changed from “Order outdated” to “Now Order outdated”'],
  },
  {
    name: 'hidden',
    async happen(site, title) {
      site.hide(title);
      await site.rename(title, 'Secret');
    },
    says: ['you can’t open', `Ask <@${ada.slack}> for access`],
    offers: 'check-access',
  },
  {
    name: 'expired',
    definition: 'Due',
    happen: (site) => site.hours(2),
    says: ['Expired undecided', 'Nobody decided by'],
  },
];
const titleOf = ({ name }: End): string => `Order ${name}`;

const SWITCHES = [
  { switches: 'both switches on', settings: {}, open: { single: 'Approve', list: 'Review' } },
  {
    switches: 'Actions without login off',
    settings: { actWithoutLogin: false },
    open: { single: 'Approve (link)', list: 'Review (link)' },
  },
  {
    switches: 'Action buttons off',
    settings: { actionButtons: false },
    open: { single: 'View approval (link)', list: 'View approval (link)' },
  },
];
const SITES = (['work-item', 'page'] as const).flatMap((kind) => SWITCHES.map((each) => ({ kind, ...each })));
const FORMS = ['single', 'list'] as const;

type Message = { readonly blocks: readonly unknown[] };
const labelsOf = (message: Message): string[] =>
  buttonsOf(message).map(({ text, url }) => `${Object(text).text}${url ? ' (link)' : ''}`);
const actionsIn = (message: Message): string[] =>
  buttonsOf(message).flatMap(({ url, action_id: id }) => (url || id === 'view' ? [] : [id]));

describe.each(SITES)('a request about a $kind, with $switches', ({ kind, settings, open }) => {
  let site: ManyRequests;
  const shown = {
    single: (): readonly Message[] => site.messages('cleo'),
    list: (): readonly Message[] => listTo(site, 'ben').lines.map(({ block }) => ({ blocks: [block] })),
  };

  beforeAll(async () => {
    site = await openManyRequests(ENDS.map(titleOf), { kind, settings });
    await site.define('All', [step(['ben', 'cleo', 'dev'])]);
    await site.define('Strict', [step(['ben', 'cleo'])], { terms: { changes: { onChange: 'mark' } } });
    await site.define('Due', [step(['ben', 'cleo'], { deadline: { dueInMinutes: 90, onExpiry: 'expire' } })]);
    await site.askInList((title) => ENDS.find((each) => titleOf(each) === title)?.definition ?? 'All', 30_000);
  });
  afterAll(() => site.sandbox.close());

  /** A message or a line keeps its position, but can lose its title. */
  function follow(form: (typeof FORMS)[number], title: string): () => Message {
    const position = shown[form]().findIndex((each) => wordsOf(each).includes(title));
    return () => shown[form]()[position] ?? { blocks: [] };
  }

  it.each(ENDS)('says that it is $name, in Cleo’s message and in Ben’s list', async (end) => {
    const { happen, says, offers } = end;
    const followed = FORMS.map((form) => ({ form, now: follow(form, titleOf(end)) }));
    for (const { form, now } of followed) expect(labelsOf(now()), form).toContain(open[form]);

    await happen(site, titleOf(end));
    await site.settle(1);

    const isOff = offers === 'withdraw' && Object.values(settings).includes(false);
    for (const { form, now } of followed) {
      for (const words of says) expect(wordsOf(now()), form).toMatch(words);
      expect(actionsIn(now()), form).toEqual(offers === undefined || isOff ? [] : [offers]);
      expect(labelsOf(now()).join(), form).not.toMatch(/Approve|Review/);
    }
    expect(JSON.stringify([site.messages('ben'), site.messages('cleo')])).not.toContain('Secret');
  });
});
