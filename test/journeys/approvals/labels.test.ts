import { beforeEach, describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { asRecord } from '../../../src/base/shared/parse';
import { restore } from '../../stored/fixtures';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const adding = (label: string) => [{ type: 'add-label', label }];
const TERMS = { undoMinutes: 0, changes: { onChange: 'mark' }, onApproved: adding('ok') };
let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const ITEM = {
  place: SHOP_1,
  writes: 'jira:PUT /rest/api/3/issue/{id}',
  removes: 'jira:PUT /rest/api/3/issue/{id}',
  labels: () => story.sandbox.jira.workItem('SHOP-1')?.labels,
  retitle: (summary = 'Release checkout 2.4 on Thursday') => story.editItem('SHOP-1', ADA, { summary }),
  add: () => story.labelItem('SHOP-1', ADA, { add: 'ok' }),
  remove: () => story.labelItem('SHOP-1', ADA, { remove: 'ok' }),
  copy: () => story.sandbox.jira.clone('SHOP-1', ADA),
  labelsOf: (id: string) => story.sandbox.jira.workItem(id)?.labels,
  addTo: (id: string) => story.labelItem(id, ADA, { add: 'ok' }),
  property: 'jira:PUT /rest/api/3/issue/{id}/properties*',
  propertyMark: 'the value for searches',
};
const PAGE = {
  place: RETURN_POLICY,
  writes: 'confluence:POST /wiki/rest/api/content/{id}/label',
  removes: 'confluence:DELETE /wiki/rest/api/content/{id}/label',
  labels: () => story.sandbox.confluence.page(RETURN_POLICY.id)?.labels,
  retitle: (title = 'Return policy') => story.editPage(RETURN_POLICY.id, ADA, { title }),
  add: () => story.labelPage(RETURN_POLICY.id, ADA, 'ok'),
  remove: () => story.unlabelPage(RETURN_POLICY.id, ADA, 'ok'),
  copy: () => story.sandbox.confluence.copy(RETURN_POLICY.id, ADA),
  labelsOf: (id: string) => story.sandbox.confluence.page(id)?.labels,
  addTo: (id: string) => story.labelPage(id, ADA, 'ok'),
  property: 'confluence:PUT /wiki/api/v2/pages/{id}/properties*',
  propertyMark: 'the value for searches',
};

async function finish(place: Place, terms: object = {}, name = 'Go', decision: 'approve' | 'reject' = 'approve') {
  await story.define(name, [step(['ben'])], { terms: { ...TERMS, ...terms } });
  await story.start(name, { place });
  await story.decide('ben', decision, { place });
  story.sandbox.clock.advance(5_000);
}

async function pass(days: number): Promise<void> {
  story.sandbox.clock.advance(days * DAY_MS);
  await story.settle(6);
}

describe.each([ITEM, PAGE])(
  'the approval label on a $place.kind',
  ({ place, writes, removes, labels, retitle, add, remove }) => {
    beforeEach(() => retitle());

    it('is removed when the content changes, and returns when the change is undone', async () => {
      await finish(place);
      await retitle('Other');
      expect(labels()).not.toContain('ok');

      await retitle();
      expect(labels()).toContain('ok');
    });

    it('stays if it was there before the approval', async () => {
      await add();
      await finish(place);
      await retitle('Other');

      expect(labels()).toContain('ok');
    });

    it('stays if a person has set it again', async () => {
      await finish(place);
      await remove();
      await add();
      await retitle('Other');

      expect(labels()).toContain('ok');
    });

    it('doesn’t return if a person has removed it', async () => {
      await finish(place);
      await remove();
      await retitle('Other');
      await retitle();

      expect(labels()).not.toContain('ok');
    });

    it('is still treated as Baton’s label if the responses to Baton’s writes are lost', async () => {
      story.sandbox.faults.add([{ at: writes, kind: 'timeout', effect: 'after' }]);
      await finish(place);
      await story.settle(4);
      story.sandbox.faults.add([{ at: removes, kind: 'timeout', effect: 'after', skip: place === SHOP_1 ? 1 : 0 }]);
      await retitle('Other');
      await story.settle(4);
      expect(labels()).not.toContain('ok');

      await retitle();
      expect(labels()).toContain('ok');
      expect(story.sandbox.faults.list()).toEqual([]);
    });
  },
);

describe.each([ITEM, PAGE])(
  'a copy of an approved $place.kind',
  ({ place, labels, add, remove, copy, labelsOf, addTo }) => {
    async function copied(): Promise<string> {
      const id = copy();
      await story.settle(1);
      return id;
    }

    it('loses the label that Baton added to the original, and keeps it once a person sets it', async () => {
      await finish(place);
      const id = await copied();
      expect(labelsOf(id)).not.toContain('ok');

      await addTo(id);
      await pass(1);
      expect([labels(), labelsOf(id)]).toEqual([expect.arrayContaining(['ok']), expect.arrayContaining(['ok'])]);
    });

    it('keeps a label that the original had before its approval', async () => {
      await add();
      await finish(place);

      expect(labelsOf(await copied())).toContain('ok');
    });

    it('keeps a label that a person has set again on the original', async () => {
      await finish(place);
      await remove();
      await add();

      expect(labelsOf(await copied())).toContain('ok');
    });
  },
);

describe('a copy that no event names', () => {
  it('loses the label if it is an imported work item', async () => {
    await finish(SHOP_1);
    const id = story.sandbox.jira.clone('SHOP-1', ADA, 'import');
    await story.settle(1);

    expect(ITEM.labelsOf(id)).toEqual([]);
  });

  it('loses the label at its next edit if it is a work item, even if the original has lost it by then', async () => {
    await finish(SHOP_1);
    story.sandbox.faults.add([{ at: 'event:avi:jira:created:issue', kind: 'lost' }]);
    const id = ITEM.copy();
    await ITEM.retitle('Other');
    expect(ITEM.labelsOf(id)).toEqual(['ok']);

    await story.editItem(id, ADA, { summary: 'Pay 50,000' });
    expect(ITEM.labelsOf(id)).toEqual([]);
  });

  it('loses the label within a day if it is a page', async () => {
    await finish(RETURN_POLICY);
    story.sandbox.faults.add([{ at: 'event:avi:confluence:copied:page', kind: 'lost' }]);
    const id = PAGE.copy();
    await story.settle(1);
    expect(PAGE.labelsOf(id)).toContain('ok');

    await pass(1);
    expect(PAGE.labelsOf(id)).not.toContain('ok');
  });
});

describe.each([ITEM, PAGE])(
  'when Baton can’t remove what marks a $place.kind as approved',
  ({ place, writes, removes, retitle, property, propertyMark }) => {
    const refuse = (at: string) => story.sandbox.faults.add([{ at, kind: 'server-error', status: 403, times: 99 }]);
    const warningsTo = (who: PersonName) =>
      story
        .messages(who)
        .map(wordsOf)
        .filter((text) => text.includes('Still marked as approved'));
    const inHealth = async () => (await story.history('dead')).flatMap(({ wrongMark }) => wrongMark ?? []);
    const reject = async () => {
      accepted(await story.act('cleo', { type: 'restart' }, place));
      accepted(await story.decide('ben', 'reject', { place, comment: 'Too risky.' }));
    };

    /** Ada owns the definition, and Cleo requests the approval. */
    async function approve(terms: object = {}): Promise<void> {
      await story.define('Go', [step(['ben'])], { terms: { ...TERMS, ...terms } });
      await story.start('Go', { place, by: 'cleo' });
      accepted(await story.decide('ben', 'approve', { place }));
    }

    it.each([
      ['the label “ok”', removes],
      [propertyMark, property],
    ])(
      'is reported once to the requester and the owner, and listed in Health until it is gone: %s',
      async (mark, at) => {
        await approve();
        refuse(at);
        await reject();
        await story.settle(20);

        const warning = expect.stringMatching(new RegExp(`couldn’t take back ${mark}\\..*Why: `, 's'));
        expect([warningsTo('cleo'), warningsTo('ada'), await inHealth()]).toEqual([[warning], [warning], [mark]]);

        story.sandbox.faults.clear();
        await story.settle(20);
        expect(await inHealth()).toEqual([]);
      },
    );

    it('triggers a warning only when the approval lapses, if the failed write was harmless until then', async () => {
      await approve({ changes: { onChange: 'tell' }, validity: { days: 1, renewDaysBefore: 0 }, onApproved: [] });
      refuse(property);
      await retitle('Other');
      await story.settle(5);
      expect([warningsTo('cleo'), await inHealth()]).toEqual([[], []]);

      await pass(1);
      expect(await inHealth()).toEqual([propertyMark]);
      expect(warningsTo('cleo')).toHaveLength(1);
    });

    it('triggers no warning if the value was already corrected, or if Baton only failed to restore a label', async () => {
      await approve();
      await story.start('Go', { place, by: 'cleo' });
      refuse(writes);
      accepted(await story.cancel('cleo', place));
      await story.start('Go', { place, by: 'cleo' });
      refuse(property);
      accepted(await story.decide('ben', 'reject', { place, comment: 'Too risky.' }));
      await story.settle(5);

      expect((await story.history('dead')).length).toBeGreaterThan(0);
      expect([warningsTo('cleo'), await inHealth()]).toEqual([[], []]);
    });
  },
);

describe('a label that another approval of the same definition has added', () => {
  const reject = () => story.decide('ben', 'reject', 'Too risky.');

  it('is removed by a new request, and returns when that request is canceled', async () => {
    await finish(SHOP_1);
    await story.start('Go');
    expect(ITEM.labels()).toEqual([]);

    accepted(await story.cancel('ada'));
    expect(ITEM.labels()).toEqual(['ok']);
  });

  it('stays during a restart, is removed if the restart is rejected, and returns if the rejection is undone', async () => {
    await finish(SHOP_1, { undoMinutes: 5 });
    await story.settle(6);
    accepted(await story.act('ada', { type: 'restart' }));
    expect(ITEM.labels()).toEqual(['ok']);

    accepted(await reject());
    expect(ITEM.labels()).toEqual([]);

    accepted(await story.withdraw('ben'));
    expect(ITEM.labels()).toEqual(['ok']);
  });

  it.each(['archive', 'delete'] as const)('doesn’t return if an admin chooses to %s the rejection', async (type) => {
    await finish(SHOP_1);
    await story.start('Go');
    accepted(await reject());
    accepted(await story.act('ada', { type }));

    expect(ITEM.labels()).toEqual([]);
  });

  it('is removed on rejection even if the definition no longer adds it', async () => {
    await finish(SHOP_1);
    const id = (await story.approval()).definitionId;
    const definition = { name: 'Go', steps: [step(['ben'])], terms: { undoMinutes: 0 } };
    accepted(await story.admin('definitions/save', { id, version: 1, definition }));
    accepted(await story.act('ada', { type: 'restart' }));
    accepted(await reject());

    expect(ITEM.labels()).toEqual([]);
  });
});

it('removes the label of an approval that is deleted', async () => {
  await finish(SHOP_1);
  accepted(await story.act('ada', { type: 'delete' }));

  expect(ITEM.labels()).toEqual([]);
});

it('keeps a label until the last approval that added it is no longer valid', async () => {
  await story.admin('retention/get');
  await finish(SHOP_1);
  await finish(SHOP_1, { changes: { onChange: 'ignore' }, validity: { days: 60, renewDaysBefore: 0 } }, 'Audit');
  await ITEM.retitle('Other');
  await pass(40);
  expect([ITEM.labels(), story.stored('notification').filter(({ key }) => key.startsWith('apr-'))]).toEqual([
    ['ok'],
    [],
  ]);

  await pass(21);
  expect(ITEM.labels()).toEqual([]);
});

it('removes a label once when two approvals become outdated together', async () => {
  await finish(RETURN_POLICY, { onApproved: adding('Legal/OK') });
  await finish(RETURN_POLICY, { onApproved: adding('legal/ok') }, 'Audit');
  expect(PAGE.labels()).toContain('legal/ok');

  await PAGE.retitle('Other');
  await story.settle(1);

  expect(PAGE.labels()).not.toContain('legal/ok');
  expect([await story.history('dead'), await story.history('pending')]).toEqual([[], []]);
});

it('removes a label for as long as a skipped step is required', async () => {
  const when = { op: 'at-least', fact: 'field:customfield_10103', value: 1_000 };
  await story.define('Buy', [step(['ben']), step(['cleo'], { name: 'Finance', when })], { terms: TERMS });
  await story.editItem('SHOP-1', ADA, { customfield_10103: 500 });
  await story.start('Buy');
  await story.decide('ben', 'approve');

  await story.editItem('SHOP-1', ADA, { customfield_10103: 50_000 });
  expect(ITEM.labels()).toEqual([]);

  await story.editItem('SHOP-1', ADA, { customfield_10103: 500 });
  expect(ITEM.labels()).toEqual(['ok']);
});

it('keeps a label that a rejection has also added', async () => {
  await finish(SHOP_1);
  await finish(SHOP_1, { onRejected: adding('ok') }, 'Audit', 'reject');
  await ITEM.retitle('Other');

  expect(ITEM.labels()).toEqual(['ok']);
});

it('doesn’t add a delayed label if the content has changed in the meantime', async () => {
  story.sandbox.faults.add([{ at: PAGE.writes, kind: 'rate-limited', retryAfterSeconds: 60 }]);
  await finish(RETURN_POLICY);
  await PAGE.retitle('Other');
  await story.settle(3);

  expect(PAGE.labels()).not.toContain('ok');
});

it('retries removing a label after Confluence has refused the removal', async () => {
  await finish(RETURN_POLICY);
  story.sandbox.faults.add([{ at: PAGE.removes, kind: 'server-error', status: 403 }]);
  await PAGE.retitle('Other');
  expect(PAGE.labels()).toContain('ok');

  await story.settle(11);
  expect(PAGE.labels()).not.toContain('ok');
});

it.each([0, 40])('removes a label that an earlier version added %i days ago', async (days) => {
  await story.admin('retention/get');
  await finish(SHOP_1);
  const unrecorded = story.stored('subject').map(({ key, value }) => ({
    entity: 'subject',
    key,
    value: { ...value, data: { ...asRecord(value.data), labels: undefined } },
  }));
  await restore(story.sandbox, unrecorded);
  await pass(days);
  expect(ITEM.labels()).toEqual(['ok']);

  await ITEM.retitle('Other');
  expect(ITEM.labels()).toEqual([]);
});

describe('a definition that starts when a page gets Baton’s label', () => {
  const place = RETURN_POLICY;
  const starts = async () => (await story.look(place)).approvals.filter((each) => each.definitionName === 'Next');

  it.each([
    ['doesn’t start again if only Baton has changed the page', async () => {}, 1],
    ['starts again after an edit', () => PAGE.retitle('Other'), 2],
    ['starts again after a person has labeled the page', () => story.labelPage(place.id, ADA, 'again'), 2],
  ])('%s', async (_name, change, count) => {
    await story.define('Next', [step(['cleo'])], { startWhen: { op: 'is', fact: 'label', values: ['ok'] } });
    await finish(place, { changes: { onChange: 'ignore' }, validity: { days: 1, renewDaysBefore: 0 } });
    await story.press('cleo', 'approve');
    await change();
    await pass(1);
    expect(PAGE.labels()).not.toContain('ok');

    await story.decide('ben', 'approve', { place });

    expect(PAGE.labels()).toContain('ok');
    expect(await starts()).toHaveLength(count);
  });
});
