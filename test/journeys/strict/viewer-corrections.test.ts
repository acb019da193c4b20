import { describe, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';
import { openStrictRequest, SIGNED_OFF, shopItem } from '../../support/strict-site';
import { watchPanel } from '../../support/watching';

/** Ada and Dev may edit the subject, and Cleo may only read it. */

const [ADA, DEV, CLEO] = [PEOPLE.ada.accountId, PEOPLE.dev.accountId, PEOPLE.cleo.accountId];
const TEAM = { users: [ADA, DEV] };
const EVERYONE = { users: Object.values(PEOPLE).map(({ accountId }) => accountId) };
const TERMS = { changes: { onChange: 'mark' }, validity: { days: 2 } };

type Lock = { readonly name: string; readonly place: Place; set(story: Story, isOn: boolean): void };

const ONLY_TEAM_EDITS: Lock = {
  name: 'a page that only its team may edit',
  place: RETURN_POLICY,
  set: ({ sandbox }, isOn) => sandbox.confluence.restrict(RETURN_POLICY.id, undefined, ADA, isOn ? TEAM : undefined),
};
const SCHEME_DENIES: Lock = {
  name: 'a work item that Baton may not edit',
  place: SHOP_1,
  set: ({ sandbox }, isOn) => sandbox.jira.setStrictness('SHOP', isOn ? { denied: ['EDIT_ISSUES'] } : {}),
};
const LOCKS: readonly Lock[] = [
  ONLY_TEAM_EDITS,
  SCHEME_DENIES,
  {
    name: 'a page that is hidden from Baton',
    place: RETURN_POLICY,
    set: ({ sandbox }, isOn) =>
      sandbox.confluence.restrict(RETURN_POLICY.id, isOn ? EVERYONE : undefined, ADA, isOn ? TEAM : undefined),
  },
  {
    name: 'a work item with a security level',
    place: SHOP_1,
    set: ({ sandbox }, isOn) => sandbox.jira.restrict('SHOP-1', isOn ? EVERYONE : undefined, ADA),
  },
];

async function openLocked({ place, set }: Lock): Promise<Story> {
  const story = await openStrictRequest([SIGNED_OFF], { place, terms: TERMS });
  story.sandbox.jira.deny('SHOP', 'EDIT_ISSUES', [CLEO]);
  accepted(await story.decide('ben', 'approve', { place }));
  set(story, true);
  await story.settle(1);
  return story;
}

function marksOn(story: Story, { kind, id }: Place) {
  const subject = kind === 'page' ? story.sandbox.confluence.page(id) : shopItem(story);
  const keys = kind === 'page' ? ['baton-approval', 'baton_approval'] : ['baton-approval'];
  return {
    hasLabel: subject?.labels.includes(SIGNED_OFF.label),
    states: [...new Set(keys.map((key) => Object(subject?.properties[key]).state))],
    approved: Object(subject?.properties['baton-approval']).approved,
  };
}
const APPROVED = { hasLabel: true, states: ['approved'], approved: ['Sign-off'] };
const takenBack = (state: string) => ({ hasLabel: false, states: [state], approved: [] });

/** Returns a function that undoes the edit. */
async function rewrite(story: Story, { kind, id }: Place): Promise<() => Promise<void>> {
  const before = kind === 'page' ? story.sandbox.confluence.page(id)?.title : shopItem(story)?.summary;
  async function retitle(title: string | undefined): Promise<void> {
    await (kind === 'page' ? story.editPage(id, DEV, { title }) : story.editItem('SHOP-1', DEV, { summary: title }));
    await story.settle(5);
  }
  await retitle('Anything goes');
  return () => retitle(before);
}

async function open(story: Story, by: PersonName, place: Place): Promise<void> {
  await watchPanel(story, by, place)();
  await story.settle(5);
}

const warnings = (story: Story): readonly string[] =>
  story
    .messages('ada')
    .map(wordsOf)
    .filter((words) => /^(May still be|Still) marked as approved/.test(words));

describe.each(LOCKS)('$name', (lock) => {
  const { place } = lock;

  it('loses its wrong marks to the next editor who opens Baton, and gets them back only from Baton', async () => {
    const story = await openLocked(lock);
    await open(story, 'dev', place);
    expect(marksOn(story, place)).toEqual(APPROVED);

    const undo = await rewrite(story, place);
    await open(story, 'cleo', place);
    expect(marksOn(story, place)).toEqual(APPROVED);

    await open(story, 'dev', place);
    expect([marksOn(story, place), warnings(story)]).toEqual([takenBack('outdated'), []]);

    await undo();
    await open(story, 'dev', place);
    expect(marksOn(story, place)).toEqual(takenBack('outdated'));

    lock.set(story, false);
    await story.hours(25);
    expect(marksOn(story, place)).toEqual(APPROVED);
  });

  it('loses the marks of a lapsed approval in the same way', async () => {
    const story = await openLocked(lock);
    await story.hours(73);
    expect(warnings(story)).toHaveLength(1);

    await open(story, 'dev', place);

    expect(marksOn(story, place)).toEqual(takenBack('lapsed'));
    // Only Baton itself can write its field.
    const isFieldWrong = shopItem(story)?.appFields['Baton approval']?.startsWith('Approved');
    expect(warnings(story)).toEqual(isFieldWrong ? [expect.stringContaining('has the field “Baton approval”.')] : []);
  });
});

it('adds no definition to the approved ones while it takes another off', async () => {
  const story = await openLocked(SCHEME_DENIES);
  await rewrite(story, SHOP_1);
  await story.define('Budget', [step(['ben'])]);
  await story.start('Budget', { by: 'cleo' });
  accepted(await story.decide('ben', 'approve'));

  await open(story, 'dev', SHOP_1);

  expect(marksOn(story, SHOP_1)).toEqual(takenBack('outdated'));
});

it('leaves a label that a person has set', async () => {
  const story = await openLocked(ONLY_TEAM_EDITS);
  await story.unlabelPage(RETURN_POLICY.id, ADA, SIGNED_OFF.label);
  await story.labelPage(RETURN_POLICY.id, ADA, SIGNED_OFF.label);
  await rewrite(story, RETURN_POLICY);

  await open(story, 'dev', RETURN_POLICY);

  expect(marksOn(story, RETURN_POLICY)).toEqual({ ...takenBack('outdated'), hasLabel: true });
});

it('takes the marks off a locked copy', async () => {
  const story = await openLocked(ONLY_TEAM_EDITS);
  const copy = { kind: 'page', id: story.sandbox.confluence.copy(RETURN_POLICY.id, DEV) } as const;
  await story.settle(5);
  expect(marksOn(story, copy)).toEqual(APPROVED);

  await open(story, 'dev', copy);

  expect(marksOn(story, copy)).toMatchObject({ hasLabel: false, approved: [] });
  expect(await story.history('dead')).toEqual([]);
});

it('still shows the panel if Jira fails meanwhile', async () => {
  const story = await openLocked(SCHEME_DENIES);
  await rewrite(story, SHOP_1);
  story.sandbox.faults.add([{ at: 'jira:PUT *', kind: 'server-error', times: 9 }]);

  expect((await watchPanel(story, 'dev', SHOP_1)()).view?.approvals?.ok).toBe(true);
});
