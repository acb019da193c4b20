import { beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { COPIED_PARTS } from '../../../sandbox/confluence/user-actions';
import { DAY_MS } from '../../../src/base/shared/durations';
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

const [ADA, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const LABEL = 'approved-policy';
const TERMS = { changes: { onChange: 'mark' }, onApproved: [{ type: 'add-label', label: LABEL }] };
const ON_LABEL = { startWhen: { op: 'is', fact: 'label', values: [LABEL] } };
const IN_SPACE = { startWhen: { op: 'is', fact: 'space', values: ['POL'] } };
const COPIED = 'event:avi:confluence:copied:page';
const CREATED = 'event:avi:confluence:created:page';

let story: Story;
beforeEach(async () => {
  story = await openStory();
});

const confluence = () => story.sandbox.confluence;
const pageAt = (id: string): Place => ({ kind: 'page', id });
const warningsTo = (who: PersonName) =>
  story
    .messages(who)
    .map(wordsOf)
    .filter((text) => /copy|No action needed/i.test(text));
const inHealth = async () =>
  (await story.history('dead')).flatMap(({ subject, wrongMark }) => (wrongMark ? [`${subject}: ${wrongMark}`] : []));

const restrict = (id: string, editors?: readonly string[]) =>
  confluence().restrict(id, undefined, ADA, editors && { users: editors });

async function approve(place = RETURN_POLICY, name = 'Policy'): Promise<void> {
  await story.define(name, [step(['ben'])], { terms: TERMS });
  await story.start(name, { place });
  accepted(await story.decide('ben', 'approve', { place }));
  await story.settle(1);
}

async function pass(days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    story.sandbox.clock.advance(DAY_MS);
    await story.settle(20);
  }
}

function marksOf(id: string): readonly string[] {
  const { labels = [], properties = {} } = confluence().page(id) ?? {};
  const states = Object.values(properties).map((property) => Object(property).state);
  return [...labels, ...states].filter((mark) => mark === LABEL || mark === 'approved');
}

async function publishCopy(how: Parameters<Story['sandbox']['confluence']['copy']>[2] = {}, by = CLEO) {
  const id = confluence().copy(RETURN_POLICY.id, by, { isDraft: true, ...how });
  await story.settle(1);
  confluence().publish(id, by);
  await story.settle(2);
  return id;
}

describe('a copy that begins as a draft', () => {
  beforeEach(() => approve());

  it.each([[], ...COPIED_PARTS.map((part) => [part])].map((without) => ({ without })))(
    'is corrected before any start, if copied without $without',
    async ({ without }) => {
      await story.define('Publish', [step(['ben'])], ON_LABEL);

      const id = await publishCopy({ without });

      expect([marksOf(id), (await story.look(pageAt(id))).approvals]).toEqual([[], []]);
      expect(marksOf(RETURN_POLICY.id)).toEqual([LABEL, 'approved', 'approved']);
      expect([warningsTo('cleo'), await story.history('dead')]).toEqual([[], []]);
    },
  );

  it.each([
    { what: 'its events arrive', faults: [] },
    { what: 'the copy event is lost', faults: [{ at: COPIED, kind: 'lost' }] },
    { what: 'the copy event is late', faults: [{ at: COPIED, kind: 'delay', delayMs: 150_000 }] },
    { what: 'both events come twice', faults: [COPIED, CREATED].map((at) => ({ at, kind: 'duplicate' as const })) },
    { what: 'its publication is not reported', faults: [{ at: CREATED, kind: 'lost' }] },
  ] as const)('starts its own approval, but none by the label, if $what', async ({ faults }) => {
    await story.define('Publish', [step(['cleo'])], ON_LABEL);
    await story.define('Every page', [step(['ben'])], IN_SPACE);
    story.sandbox.faults.add(faults);

    const id = await publishCopy();
    await story.hours(2);
    accepted(await story.decide('ben', 'reject', { place: pageAt(id), comment: 'No' }));

    expect(marksOf(id)).toEqual([]);
    expect((await story.look(pageAt(id))).approvals).toHaveLength(1);
  });

  it('loses the label when a person requests an approval, if the copy event was lost', async () => {
    story.sandbox.faults.add([{ at: COPIED, kind: 'lost' }]);
    const id = await publishCopy();

    await story.start('Policy', { place: pageAt(id) });

    expect(marksOf(id)).toEqual([]);
  });

  it('loses the label within a day if it has no properties, and its publication is not reported', async () => {
    const id = confluence().copy(RETURN_POLICY.id, CLEO, { isDraft: true, without: ['properties'] });
    await pass(2);
    story.sandbox.faults.add([{ at: CREATED, kind: 'lost' }]);
    confluence().publish(id, CLEO);

    await pass(1);

    expect(marksOf(id)).toEqual([]);
    expect([warningsTo('cleo'), await story.history('dead')]).toEqual([[], []]);
  });
});

describe('a copy that Baton may not edit', () => {
  beforeEach(async () => {
    await approve();
    restrict(RETURN_POLICY.id, [ADA, CLEO]);
    await story.settle(1);
  });

  it('is reported once to its creator, starts nothing by its label, and is corrected however late', async () => {
    await story.define('Publish', [step(['ben'])], ON_LABEL);
    const id = await publishCopy();
    await pass(2);
    story.sandbox.clock.advance(40 * DAY_MS);
    await pass(2);

    expect(warningsTo('cleo')).toEqual([
      expect.stringMatching(
        /Still marked as approved: Copy of Return policy.*label “approved-policy” and the value for searches.*restrictions don’t let Baton edit/s,
      ),
    ]);
    expect(JSON.stringify(story.messages('cleo'))).toContain(`/pages/${id}`);
    expect(await inHealth()).toEqual(['Copy of Return policy: the label “approved-policy” and the value for searches']);
    expect([warningsTo('ada'), (await story.look(pageAt(id))).approvals]).toEqual([[], []]);

    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
    restrict(id, undefined);
    await pass(1);

    expect([marksOf(id), await story.history('dead')]).toEqual([[], []]);
    expect(warningsTo('cleo')).toEqual([expect.stringMatching(/^No action needed: Copy of Return policy/)]);
  });

  it('is no problem if it has inherited no mark', async () => {
    await publishCopy({ without: ['labels', 'properties'] });

    expect([warningsTo('cleo'), await story.history('dead')]).toEqual([[], []]);
  });

  it('is resolved when a person removes its only mark, and while it is in the trash', async () => {
    const [unlabeled, trashed] = [await publishCopy({ without: ['properties'] }), await publishCopy()];
    expect(await inHealth()).toHaveLength(2);

    await story.unlabelPage(unlabeled, CLEO, LABEL);
    confluence().trash(trashed, CLEO);
    await story.settle(2);

    expect(await story.history('dead')).toEqual([]);
    expect(warningsTo('cleo')).toEqual([
      expect.stringMatching(/^No action needed/),
      expect.stringMatching(/^No action needed/),
    ]);

    const path = `${story.sandbox.world.site.url}/wiki/api/v2/pages/${trashed}`;
    const body = JSON.stringify({
      id: trashed,
      status: 'current',
      title: 'Copy',
      version: { number: 2 },
      body: { representation: 'storage', value: '' },
    });
    await confluence().fetch(new Request(path, { method: 'PUT', body }), { type: 'user', accountId: CLEO });
    await story.settle(2);

    expect(await inHealth()).toHaveLength(1);
    expect(warningsTo('cleo')).toEqual([
      expect.stringMatching(/^No action needed/),
      expect.stringMatching(/^Still marked/),
    ]);
  });

  it('is reported to the contacts if its creator can’t open it, without its name to those who can’t open it', async () => {
    const id = confluence().copy(RETURN_POLICY.id, DEV);
    confluence().restrict(id, { users: [CLEO, APP_ACCOUNT.accountId] }, DEV, { users: [CLEO] });
    await story.settle(2);

    expect(warningsTo('ada')).toEqual([expect.stringMatching(/^Still marked as approved: a copied page/)]);
    expect(JSON.stringify(story.messages('ada'))).not.toMatch(new RegExp(`Copy of|/pages/${id}`));
  });

  it('passes its origin on to its own copies', async () => {
    const first = await publishCopy({ without: ['properties'] });

    const second = confluence().copy(first, CLEO, { without: ['restrictions'] });
    await story.settle(1);

    expect(marksOf(second)).toEqual([]);
  });

  it('has one notice although its own approval is refused too, whose verdict the label then follows', async () => {
    const id = await publishCopy();
    await story.start('Policy', { place: pageAt(id), by: 'cleo' });
    await story.settle(2);
    expect(story.headlines('cleo').filter((line) => /marked|editor/.test(line))).toHaveLength(1);

    accepted(await story.decide('ben', 'approve', { place: pageAt(id) }));
    restrict(id, undefined);
    await story.settle(2);
    expect([marksOf(id), await inHealth()]).toEqual([[LABEL, 'approved', 'approved'], []]);

    await story.editPage(id, CLEO, { text: 'Other rules.' });
    await story.settle(2);
    expect(marksOf(id)).toEqual([]);
  });
});

it('reports a refused copy in a comment on a site without Slack and email, and rewords that later', async () => {
  story = await openStory({ prepare: false });
  await approve();
  restrict(RETURN_POLICY.id, [ADA, DEV]);
  const id = await publishCopy({}, DEV);
  const comments = () => JSON.stringify(confluence().page(id)?.comments);
  expect(comments()).toMatch(/is a copy.*restrictions don’t let Baton edit/);

  restrict(id, undefined);
  await story.settle(2);

  expect(marksOf(id)).toEqual([]);
  expect(comments()).toContain('no longer shows its original’s approval');
  expect(comments()).not.toContain('is a copy');
});

it('corrects a clone as soon as its status allows edits', async () => {
  await approve(SHOP_1);
  const { jira } = story.sandbox;
  const id = jira.clone('SHOP-1', CLEO);
  jira.setStrictness('SHOP', { statuses: { 'To do': { denied: ['EDIT_ISSUES'] } } });
  await story.settle(2);
  expect(warningsTo('cleo')).toEqual([expect.stringMatching(/^Still marked as approved: SHOP-\d+.*in its status/s)]);
  expect(await inHealth()).toEqual([expect.stringMatching(/the label “approved-policy” and the value for searches$/)]);

  await story.startItem(id, CLEO);
  await story.settle(1);

  expect([jira.workItem(id)?.labels, await story.search('batonState = approved', ADA)]).toEqual([[], [SHOP_1.id]]);
  expect([warningsTo('cleo'), await story.history('dead')]).toEqual([[expect.stringMatching(/^No action needed/)], []]);
});
