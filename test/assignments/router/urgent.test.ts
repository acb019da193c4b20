import { describe, expect, it } from 'vitest';
import { berlin } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, LEA } from './given-desk';
import { DEV, FRIDAY, givenNight, HIGHEST, MEDIUM, MONDAY, type Night, type NightSetup, SATURDAY } from './given-night';

const WITH_DEV = { assignee: { accountId: DEV } };
const ANY_TIME = { support: { hours: undefined } };
const SUNDAY = SATURDAY + 1;
const nothing = () => {};

const incident = (night: Night) => night.report(HIGHEST);

async function acceptedBy(night: Night, name: string, fields: object): Promise<string> {
  const id = await night.report(fields);
  accepted(await night.act(id, name, ACCEPT));
  return id;
}
const acceptedIncident = (night: Night) => acceptedBy(night, 'ana', HIGHEST);
const acceptedRoutine = (night: Night) => acceptedBy(night, 'finn', MEDIUM);
const raise = (night: Night, id: string) => night.edit(id, HIGHEST);

type Way = {
  readonly setup?: NightSetup;
  readonly given: (night: Night) => Promise<string>;
  readonly when: (night: Night, id: string) => Promise<unknown>;
  /** Who is asked in the first nine minutes. */
  readonly first: readonly string[];
};

const WAYS: Record<string, Way> = {
  'the person on call passes it to a pool that is asleep': {
    given: incident,
    when: (night, id) => night.act(id, 'ana', { type: 'reassign', pool: night.support }),
    first: ['lea'],
  },
  'she passes it to a pool that is at work': {
    setup: ANY_TIME,
    given: incident,
    when: (night, id) => night.act(id, 'ana', { type: 'reassign', pool: night.support }),
    first: ['finn'],
  },
  'she names a colleague': {
    given: incident,
    when: (night, id) => night.act(id, 'ana', { type: 'reassign', to: CHLOE }),
    first: ['chloe'],
  },
  'she accepts, and then reassigns without naming anyone': {
    given: acceptedIncident,
    when: (night, id) => night.act(id, 'ana', { type: 'reassign', reason: 'Too tired' }),
    first: ['bert'],
  },
  'she declines, and the fallback pool is asleep': {
    setup: { fallsBack: true },
    given: incident,
    when: (night, id) => night.act(id, 'ana', DECLINE),
    first: ['lea'],
  },
  'she accepts, and unassigns herself in Jira': {
    given: acceptedIncident,
    when: (night, id) => night.after(night.jira.assign(id, undefined, ANA)),
    first: ['lea'],
  },
  'she resolves it, and it is reopened an hour later': {
    async given(night) {
      const id = await acceptedIncident(night);
      await night.after(night.jira.close(id, ANA));
      await night.story.hours(1);
      return id;
    },
    when: (night, id) => night.after(night.jira.reopen(id, EVA)),
    first: ['ana'],
  },
  'it is raised from a rule in shadow mode': {
    setup: { routine: { mode: 'shadow' } },
    given: (night) => night.report(MEDIUM),
    when: raise,
    first: ['ana'],
  },
  'it is raised after no rule was on for it': {
    setup: { routine: { mode: 'off' } },
    given: (night) => night.report(MEDIUM),
    when: raise,
    first: ['ana'],
  },
  'it is raised, and is older than routing': {
    given: async (night) => night.jira.workItem('SHOP-1')?.id ?? '',
    when: raise,
    first: ['dev'],
  },
  'someone assigns a colleague in Jira': {
    given: incident,
    when: (night, id) => night.after(night.jira.assign(id, CHLOE, EVA)),
    first: ['chloe'],
  },
  'the lead assigns a colleague': {
    given: incident,
    when: (night, id) => night.act(id, 'lea', { type: 'assign', to: CHLOE }),
    first: ['chloe'],
  },
  'someone else starts it for an assignee who hasn’t answered': {
    given: (night) => night.report({ ...HIGHEST, ...WITH_DEV }),
    when: (night, id) => night.after(night.jira.start(id, EVA)),
    first: [],
  },
  'she accepts, and then goes away': {
    given: acceptedIncident,
    when: (night) => night.type('ana', 'away for 6 days'),
    // The lead also hears of the gap in the rotation, and Ana gets the list of her work.
    first: ['ana', 'lea'],
  },
  'accepted work is raised': { setup: ANY_TIME, given: acceptedRoutine, when: raise, first: ['finn'] },
  'work is raised while its holder passes it on': {
    setup: ANY_TIME,
    async given(night) {
      const id = await acceptedRoutine(night);
      await night.act(id, 'finn', { type: 'reassign', reason: 'Busy' });
      return id;
    },
    when: raise,
    first: ['dev'],
  },
};

it.each(Object.entries(WAYS))('pages until someone says yes if %s', async (_name, { setup, given, when, first }) => {
  const night = await givenNight(setup);
  const id = await given(night);

  expect(Object.keys(await night.messagesOf(() => when(night, id), 9))).toEqual(first);
  await night.story.settle(55);
  const later = await night.messagesOf(nothing, 30);
  expect(later).toMatchObject({ bert: 3, chloe: 3, lea: 3 });

  await night.press('bert', 'accept');
  expect([night.assignee(id), await night.messagesOf(nothing, 70)]).toEqual(['bert', {}]);
});

describe('an assignee whom someone else has set', () => {
  async function givenAssigned() {
    const night = await givenNight();
    return { night, id: await night.report({ ...HIGHEST, ...WITH_DEV }) };
  }

  it('gets one message, stays the assignee, and is asked alone for one time to accept', async () => {
    const { night, id } = await givenAssigned();
    expect(await night.messagesOf(nothing, 9)).toEqual({});

    await night.story.settle(60);

    expect(night.told('dev')).toEqual([expect.stringMatching(/^Urgent work.*Do you have this\?/s)]);
    expect(night.told('ana').at(-1)).toMatch(/is the assignee, but hasn’t accepted/);
    expect([night.assignee(id), (await night.view(id))?.state]).toEqual(['dev', 'claimed']);
  });

  it.each<[string, (night: Night, id: string) => Promise<unknown>]>([
    ['accepting', (night) => night.press('dev', 'accept')],
    ['starting the work', (night, id) => night.after(night.jira.start(id, DEV))],
    [
      'starting the work, even if its event is lost',
      async (night, id) => {
        night.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
        await night.jira.start(id, DEV);
      },
    ],
  ])('says yes by %s, also after others were asked', async (_how, sayYes) => {
    const { night, id } = await givenAssigned();
    await night.story.settle(25);

    expect(await night.messagesOf(() => sayYes(night, id), 180)).toEqual({});
    expect([night.assignee(id), night.buttons('ana'), night.buttons('dev')]).toEqual(['dev', [], ['reassign']]);
  });

  it('loses the work to whoever says yes, which is recorded as a takeover', async () => {
    const { night, id } = await givenAssigned();
    await night.story.settle(11);

    await night.press('ana', 'accept');

    expect(night.audit(id).find(({ type }) => type === 'assignment.reassigned')).toMatchObject({ how: 'taken-over' });
    expect([night.assignee(id), night.told('dev').at(-1)]).toEqual(['ana', expect.stringMatching(/^Taken over/)]);
  });

  it('doesn’t void the yes of the person who was asked before', async () => {
    const night = await givenNight();
    const id = await incident(night);
    const round = (await night.view(id, 'ana'))?.round;
    await night.after(night.jira.assign(id, DEV, EVA));

    accepted(await night.act(id, 'ana', ACCEPT, { round }));

    expect(night.assignee(id)).toBe('ana');
  });

  it('is shown in the panel with everyone who is paged', async () => {
    const { night, id } = await givenAssigned();
    await night.story.settle(11);

    const { details = [], actions = [] } = (await night.view(id, 'dev')) ?? {};

    expect(details).toContainEqual([
      'This work is urgent, and nobody has accepted yet.',
      ' Baton has asked ',
      'you',
      ' and ',
      { person: ANA },
      '.',
    ]);
    expect(actions.map(({ type }) => type)).toEqual(['accept', 'reassign']);
  });
});

describe('no one is paged', () => {
  const handedOver = async (night: Night) => {
    const id = await acceptedIncident(night);
    await night.act(id, 'ana', { type: 'reassign', reason: 'Too tired' });
    return id;
  };
  const lower = (night: Night, id: string) => night.edit(id, MEDIUM);
  const ENDINGS: Record<string, Omit<Way, 'first'>> = {
    'work that was passed to the pool on call is lowered': {
      async given(night) {
        const id = await incident(night);
        await night.act(id, 'ana', { type: 'reassign', pool: night.incidents });
        return id;
      },
      when: lower,
    },
    'work that is being handed over is lowered': { given: handedOver, when: lower },
    'work that came with an assignee is lowered': {
      given: (night) => night.report({ ...HIGHEST, ...WITH_DEV }),
      when: lower,
    },
    'a holder who was handing it over starts it after all': {
      given: handedOver,
      when: (night, id) => night.after(night.jira.start(id, ANA)),
    },
    'someone assigns it to themselves in Jira': {
      given: incident,
      when: (night, id) => night.after(night.jira.assign(id, DEV, DEV)),
    },
    'the lead assigns it to herself': {
      given: incident,
      when: (night, id) => night.act(id, 'lea', { type: 'assign', to: LEA }),
    },
    'the lead leaves it unassigned': {
      async given(night) {
        const id = await acceptedIncident(night);
        await night.after(night.jira.assign(id, undefined, ANA));
        return id;
      },
      when: (night) => night.press('lea', 'leave-unassigned'),
    },
    'its pool is turned off': {
      given: incident,
      when: (night) => night.after(night.story.admin('pools/switch', { id: night.incidents, position: 'off' })),
    },
  };

  describe.each([1, 25])('after %i minutes', (minutes) => {
    it.each(Object.entries(ENDINGS))('once %s', async (_name, { given, when }) => {
      const night = await givenNight();
      const id = await given(night);
      await night.story.settle(minutes);
      await when(night, id);

      expect(await night.messagesOf(nothing, 120)).toEqual({});
    });
  });

  it('for work that its assignee has created', async () => {
    const night = await givenNight();

    expect(await night.messagesOf(() => night.report({ ...HIGHEST, ...WITH_DEV }, 'dev'), 60)).toEqual({});
  });

  it('in their quiet hours for work that was lowered before the lead assigned it', async () => {
    const night = await givenNight();
    const quiet = { from: '22:00', to: '07:00', timeZone: 'Europe/Berlin' };
    accepted(await night.call('dev', 'quiet-hours/save', quiet));
    const id = await acceptedIncident(night);
    await lower(night, id);

    await night.act(id, 'lea', { type: 'assign', to: DEV });
    expect(night.told('dev')).toEqual([]);

    await night.until(berlin(SATURDAY, '07:20'));
    expect(night.told('dev')).toEqual([expect.stringMatching(/^Assigned to you/)]);
  });

  it('again once paging has run down, even under new rules', async () => {
    const night = await givenNight();
    await night.report({ ...HIGHEST, ...WITH_DEV });
    await night.story.hours(24.5);

    const publish = () => night.rules([{ ...night.table.urgent, name: 'Outages' }, night.table.routine]);
    expect(await night.messagesOf(publish, 300)).toEqual({});
  });
});

describe('the question to the lead', () => {
  /** Support has a lead of its own, and sleeps until Monday morning. */
  async function givenUnanswered(at: number) {
    const night = await givenNight({ at, fallsBack: true, support: { lead: DEV } });
    const id = await incident(night);
    return { night, id };
  }

  it('stays with them after two hours, when the fallback pool comes to work', async () => {
    const { night, id } = await givenUnanswered(berlin(MONDAY, '05:00'));
    await night.until(berlin(MONDAY, '08:30'));

    expect(Object.keys(await night.messagesOf(nothing, 90))).toEqual(['lea']);
    expect(night.state(id).escalation?.to).toBe(LEA);
  });

  it('stays open after a day, until someone in the fallback pool can be asked', async () => {
    const { night, id } = await givenUnanswered(berlin(SUNDAY, '02:00'));

    await night.until(berlin(MONDAY, '08:59'));
    expect(night.buttons('lea')).toContain('assign');

    await night.after(night.until(berlin(MONDAY, '09:01')));
    expect(['dev', 'finn']).toContain(night.asked(id));
  });
});

describe('publishing an on-call rule', () => {
  async function givenPublished(fields: object) {
    const night = await givenNight();
    const id = await night.report({ ...MEDIUM, ...fields });
    const publish = () => night.rules([{ ...night.table.urgent, when: undefined }]);
    expect(await night.messagesOf(publish, 300)).toEqual({});
    return { night, id };
  }

  it('offers waiting work in the daytime, and once', async () => {
    const { night } = await givenPublished({});

    expect(await night.messagesOf(() => night.until(berlin(SATURDAY, '12:00')))).toEqual({ ana: 1, lea: 1 });
  });

  it('takes the holder’s yes for given, until they lose the work', async () => {
    const { night, id } = await givenPublished(WITH_DEV);

    const paged = await night.messagesOf(() => night.jira.assign(id, CHLOE, EVA), 15);

    expect(paged).toEqual({ chloe: 2, ana: 1 });
  });
});

it('keeps the yes of a member of the fallback pool who accepts late', async () => {
  const night = await givenNight({ at: berlin(MONDAY, '08:45'), fallsBack: true });
  await night.type('ana', 'away for 3 hours');
  await night.until(berlin(MONDAY, '08:50'));
  const id = await incident(night);
  await night.until(berlin(MONDAY, '09:35'));

  await night.press('dev', 'accept');

  expect([await night.messagesOf(nothing, 60), night.assignee(id)]).toEqual([{}, 'dev']);
});

it('asks the backup once, and then again, if the holder leaves the pool', async () => {
  const night = await givenNight();
  await night.onCall(night.incidents, 'ana', 'bert');
  await acceptedIncident(night);
  const leave = () => night.pool({ name: 'Incidents', people: [{ id: BERT }, { id: CHLOE }] }, night.incidents);

  expect(await night.messagesOf(leave, 9)).toMatchObject({ bert: 1 });
  expect(await night.messagesOf(nothing, 10)).toMatchObject({ bert: 1 });
});

it('asks anew at once if the holder goes away while someone else is passing her work on', async () => {
  const night = await givenNight();
  const id = await acceptedIncident(night);
  accepted(await night.act(id, 'lea', { type: 'reassign', to: DEV, reason: 'His area' }));
  await night.story.settle(1);

  expect(await night.messagesOf(() => night.type('ana', 'away for 3 hours'), 2)).toMatchObject({ dev: 1 });
});

it('pages when an absence begins that was entered before the yes', async () => {
  const night = await givenNight({ at: berlin(FRIDAY, '23:30') });
  await night.type('ana', 'away tomorrow');
  await acceptedIncident(night);

  await night.until(berlin(SATURDAY, '01:30'));

  expect(night.told('bert').length).toBeGreaterThan(1);
});

it('asks the lead first under a rule that suggests, and then whomever she confirms', async () => {
  const night = await givenNight({ urgent: { mode: 'suggest' } });
  expect(await night.messagesOf(() => incident(night))).toEqual({ lea: 1 });

  expect(await night.messagesOf(() => night.press('lea', 'confirm'))).toEqual({ ana: 1 });
  expect(night.buttons('ana')).toEqual(['accept', 'reassign']);
});
