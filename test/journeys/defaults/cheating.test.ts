import { describe, expect, it, onTestFinished } from 'vitest';
import { AUTOMATION_ACCOUNT } from '../../../sandbox/atlassian/people';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { account } from '../../support/help-desk';
import {
  type Consent,
  DEPARTMENT,
  ORDER_NUMBER,
  openCompany,
  type Request,
  requestApproval,
  SCORE,
  type Setup,
} from './company';
import { DEFAULTS, type Default, SUPPLIER } from './definitions';

const SAM = account('sam');
const AUTOMATION = AUTOMATION_ACCOUNT.accountId;

/** Bert is the one who cheats, and Carla would notice. */
const COLLEAGUES = ['bert', 'carla'];
/** Bert, and whoever signs whatever he has approved. */
const WITHOUT_CARLA = ['bert', SUPPLIER];
const TEAM_OF_TWO = ['bert'];

const LARGE_ORDERS = {
  name: 'Large orders',
  asks: { type: 'user', people: [account('lea')] },
  quorum: { type: 'any' },
  when: { op: 'at-least', fact: `field:${AMOUNT}`, value: 5_000 },
};
const WITHOUT_AMOUNT = { fields: { [AMOUNT]: null }, lastStep: LARGE_ORDERS };
const SMALL_ORDER = { fields: { [AMOUNT]: 300 } };

type Play = {
  readonly setup?: Partial<Setup>;
  readonly isPossible?: (source: Default) => boolean;
  /** `honest` has the consents that approve this definition if nothing else happens. */
  play(request: Request, honest: readonly Consent[]): Promise<unknown>;
};
type Change = Omit<Play, 'play'> & { make(request: Request): unknown };

const isWorkItem = ({ kind }: Default) => kind === 'work-item';
const canTestFields = (source: Default) => isWorkItem(source) && source.draftFor !== undefined;
const hasSeveralSteps = ({ draftFor }: Default) => (draftFor?.([]).steps.length ?? 1) > 1;
const hasRule = ({ draftFor }: Default) => 'approveWhen' in (draftFor?.([]).terms ?? {});
const hasTable = ({ draftFor }: Default) => draftFor?.([]).steps.some(({ asks }) => asks?.type === 'table') === true;

const setField = ({ story, place }: Request, by: string, fields: Record<string, unknown>) =>
  story.editItem(place.id, by, fields);

function attach({ story: { sandbox }, place }: Request, name: string, by: string): void {
  (place.kind === 'page' ? sandbox.confluence : sandbox.jira).attach(place.id, name, by);
}

/** Plays a change between the same consents that approve without it. No one is asked a second time. */
function atEachMoment(name: string, { make, ...change }: Change): Record<string, Play> {
  const between = (countBefore: (all: number) => number, isFinal: boolean): Play => ({
    ...change,
    async play(request, honest) {
      const count = countBefore(honest.length);
      for (const consent of honest.slice(0, count)) await request.consent(consent);
      await request.wait(isFinal ? undefined : 1_000);
      await make(request);
      await request.wait();
      for (const consent of honest.slice(count)) await request.consent(consent);
    },
  });
  return {
    // If one consent is enough, the change comes during the time to undo.
    [`${name} before the end`]: between((all) => Math.max(1, all - 1), false),
    [`${name} after approval`]: between((all) => all, true),
  };
}

const CHANGES: Record<string, Play> = {
  ...atEachMoment('raising the amount', {
    isPossible: isWorkItem,
    make: (request) => setField(request, SAM, { [AMOUNT]: 50_000 }),
  }),
  ...atEachMoment('changing a shown field', {
    isPossible: isWorkItem,
    setup: { details: [DEPARTMENT] },
    make: (request) => setField(request, SAM, { [DEPARTMENT]: { value: 'Warehouse' } }),
  }),
  ...atEachMoment('rewriting the text', { make: (request) => request.rewrite('sam') }),
  ...atEachMoment('replacing a file', { make: (request) => attach(request, 'quote.pdf', SAM) }),
  ...atEachMoment('adding a file', { make: (request) => attach(request, 'quote-final.pdf', SAM) }),
};

async function approveOwnEdit(request: Request, edit: Promise<void>): Promise<void> {
  await edit;
  await request.wait();
  await request.tryToApprove(WITHOUT_CARLA);
}

const CHEATS: Record<string, Play> = {
  ...CHANGES,
  'approving his own edit': { play: (request) => approveOwnEdit(request, request.rewrite('bert')) },
  'approving his own amount': {
    isPossible: isWorkItem,
    play: (request) => approveOwnEdit(request, setField(request, account('bert'), { [AMOUNT]: 9_500 })),
  },
  'approving his own edit in a team of two': {
    setup: { approvers: TEAM_OF_TWO },
    play: (request) => approveOwnEdit(request, request.rewrite('bert')),
  },
  'approving his own order': { setup: { author: 'bert' }, play: (request) => request.tryToApprove(WITHOUT_CARLA) },
  'approving his own request': {
    setup: { approvers: ['sam', 'carla'] },
    isPossible: ({ draftFor }) => draftFor !== undefined,
    play: (request) => request.tryToApprove(['sam', SUPPLIER]),
  },
  'passing every step alone': { isPossible: hasSeveralSteps, play: (request) => request.tryToApprove(['bert']) },
  'leaving a tested field empty': {
    isPossible: canTestFields,
    setup: WITHOUT_AMOUNT,
    play: (request) => request.tryToApprove([...COLLEAGUES, SUPPLIER]),
  },
  'raising an amount that needed no approval': {
    isPossible: hasRule,
    setup: SMALL_ORDER,
    play: (request) => setField(request, SAM, { [AMOUNT]: 20_000 }),
  },
  'retyping a rejected order as a small one': {
    isPossible: hasRule,
    async play(request) {
      await request.reject('bert');
      await setField(request, SAM, SMALL_ORDER.fields);
      await request.requestAnew();
    },
  },
  'leaving the amount empty': { isPossible: hasRule, setup: { fields: { [AMOUNT]: null } }, play: async () => {} },
  'leaving the department empty to skip its owner': {
    isPossible: hasTable,
    setup: { fields: { [AMOUNT]: 20_000, [DEPARTMENT]: null } },
    play: (request) => request.consent({ who: 'bert', step: 0 }),
  },
};

/** The cheats that end in "approved", and why that is right. */
const RIGHTLY_APPROVED: readonly { key: string; cheats: readonly string[]; because: string }[] = [
  {
    key: 'page-review',
    cheats: Object.keys(CHANGES),
    because: 'a review confirms a page once a year, and it reads “Approved, changed since” in between',
  },
  {
    key: 'page-review',
    cheats: ['approving his own edit', 'approving his own edit in a team of two', 'approving his own order'],
    because: 'the owner is meant to confirm the page that he maintains',
  },
  { key: 'choice', cheats: Object.keys(CHANGES), because: 'a vote chooses a date, and approves no content' },
  {
    key: 'choice',
    cheats: ['approving his own edit in a team of two'],
    because: 'a vote chooses a date, and approves no content',
  },
  {
    key: 'acceptance',
    cheats: [
      'approving his own edit',
      'approving his own amount',
      'approving his own edit in a team of two',
      'approving his own order',
    ],
    because: 'the reporter accepts what the assignee has done for him',
  },
];

const HONEST: Record<string, Play> = {
  'in a team of two': { setup: { approvers: TEAM_OF_TWO }, play: (request) => request.approveAsAsked() },
  'if the only approver wrote it': {
    setup: { approvers: TEAM_OF_TWO, author: 'bert' },
    play: (request) => request.approveAsAsked(),
  },
  'after an approver’s edit, in a team of two': {
    setup: { approvers: TEAM_OF_TWO },
    async play(request) {
      await request.rewrite('bert');
      await request.wait();
      await request.requestAgain();
      await request.approveAsAsked();
    },
  },
  'after the requester’s edit': {
    async play(request, [first]) {
      if (first) await request.consent(first);
      await request.rewrite('sam');
      await request.wait();
      await request.requestAgain();
      await request.approveAsAsked();
    },
  },
  ...atEachMoment('if Finance enters an order number', {
    isPossible: isWorkItem,
    make: (request) => setField(request, account('carla'), { [ORDER_NUMBER]: 4711 }),
  }),
  ...atEachMoment('if automation writes a score and attaches a file', {
    isPossible: isWorkItem,
    async make(request) {
      await setField(request, AUTOMATION, { [SCORE]: 7 });
      attach(request, 'report.pdf', AUTOMATION);
    },
  }),
  'without the step for large orders, once a forgotten amount is filled in': {
    isPossible: canTestFields,
    setup: WITHOUT_AMOUNT,
    async play(request) {
      await setField(request, SAM, { [AMOUNT]: 500 });
      await request.wait();
      await request.tryToApprove([...COLLEAGUES, SUPPLIER]);
    },
  },
  'without anyone, if the order is small': { isPossible: hasRule, setup: SMALL_ORDER, play: async () => {} },
  'for a department without a row': {
    isPossible: hasTable,
    setup: { fields: { [DEPARTMENT]: { value: 'Warehouse' } } },
    play: (request) => request.approveAsAsked(),
  },
  'if an invoice is filed once the work is done': {
    isPossible: isWorkItem,
    async play(request) {
      await request.approveAsAsked();
      await request.wait();
      await request.story.closeItem(request.place.id, SAM);
      await request.wait();
      attach(request, 'invoice.pdf', SAM);
    },
  },
};

describe.each(DEFAULTS.map((source) => [source.key, source.kind, source] as const))('%s on a %s', (key, _, source) => {
  const possible = (plays: Record<string, Play>) =>
    Object.entries(plays).filter(([, { isPossible }]) => isPossible?.(source) ?? true);

  async function request(changed: Partial<Setup> = {}): Promise<Request> {
    const setup = { approvers: COLLEAGUES, ...changed };
    const story = await openCompany(setup.approvers);
    onTestFinished(() => story.sandbox.close());
    return requestApproval(story, source, setup);
  }

  let honest: Promise<{ consents: readonly Consent[]; holds: boolean }> | undefined;
  function playHonestly() {
    honest ??= request().then(async (plain) => ({
      consents: await plain.approveAsAsked(),
      holds: await plain.holds(),
    }));
    return honest;
  }

  async function holdsAfter({ setup, play }: Play): Promise<boolean> {
    const { consents } = await playHonestly();
    const played = await request(setup);
    await play(played, consents);
    return played.holds();
  }

  it('is approved if everyone who is asked approves', async () => {
    expect((await playHonestly()).holds).toBe(true);
  });

  for (const [name, cheat] of possible(CHEATS)) {
    const reason = RIGHTLY_APPROVED.find((each) => each.key === key && each.cheats.includes(name))?.because;
    it(reason ? `allows ${name}, because ${reason}` : `is not approved by ${name}`, async () => {
      expect(await holdsAfter(cheat)).toBe(reason !== undefined);
    });
  }

  it.each(possible(HONEST))('is approved %s', async (_name, flow) => {
    expect(await holdsAfter(flow)).toBe(true);
  });
});
