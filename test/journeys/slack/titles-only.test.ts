import { describe, expect, it, onTestFinished } from 'vitest';
import type { Sandbox } from '../../../sandbox/sandbox';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { atLeast } from '../../support/field-story';
import { openHandbook, pageIdAt } from '../../support/handbook';
import { listTo, pressLine } from '../../support/lists';
import { adfOf, askOutsider } from '../../support/outsiders';
import { actionsOf, clickFor, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, RETURN_POLICY, SHOP_1, step, TEAM } from '../../support/story';

const [ADA, CLEO] = [PEOPLE.ada.accountId, PEOPLE.cleo.accountId];
const channel = { id: RELEASES, name: 'releases' };
const FINISH = '21';

/** Words that only the content has, before and after an edit. */
const RARE = {
  description: /quokka|axolotl/,
  page: /narwhal|pangolin/,
  field: /okapi|tapir|73,?194|86,?527/,
  file: /numbat|wombat/,
};
/** What stands in for a withheld value inside Baton, as it is or escaped. */
const STAND_IN = /\uFDD0|\\uFDD0/i;

/** One site whose calls to Slack are recorded from the moment at which the admin saves the switch. */
function site(titlesOnly) {
  const sent = [];
  return {
    titlesOnly,
    sent,
    async saveSwitch(story) {
      onTestFinished(() => story.sandbox.close());
      accepted(await story.admin('slack/save-settings', { titlesOnly }));
      story.sandbox.slack.listen(({ body }) => sent.push(body));
    },
    /** Checks a text that only a site with the switch on has to show. */
    expectIfOn(text, expected) {
      if (titlesOnly) expect(text).toMatch(expected);
    },
  };
}

async function plant() {
  const story = await openStory();
  accepted(await story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES }));
  const fields = { description: adfOf('Buy one quokka.'), labels: ['okapi'], [AMOUNT]: 73_194 };
  await story.editItem('SHOP-1', ADA, fields);
  story.sandbox.jira.attach('SHOP-1', 'numbat.pdf', ADA);
  await story.editPage(RETURN_POLICY.id, ADA, { text: 'We take back a narwhal.' });
  return {
    ...story,
    editAll: () =>
      story.editItem('SHOP-1', ADA, { description: adfOf('Buy one axolotl.'), labels: ['tapir'], [AMOUNT]: 86_527 }),
    editText: () => story.editPage(RETURN_POLICY.id, ADA, { text: 'We take back a pangolin.' }),
    request: (to) => story.requests(to).at(-1),
    shown: (to) => wordsOf(story.modal(to)),
    /** Presses a button of a message that may be no longer the newest. */
    async pressIn(message, by, action) {
      story.sandbox.clock.advance(1_000);
      const { channel, ts } = message;
      await story.sandbox.slack.click({
        team: TEAM,
        channel,
        ts,
        user: PEOPLE[by].slack,
        ...clickFor(message, action),
      });
      await story.sandbox.drain();
    },
  };
}

async function pressInDialog({ sandbox, modal }, by, actionId) {
  sandbox.clock.advance(1_000);
  await sandbox.slack.click({ viewId: modal(by).id, user: PEOPLE[by].slack, actionId });
  await sandbox.drain();
}

const terms = (onChange, more = {}) => ({
  terms: { details: [AMOUNT, 'labels'], changes: { onChange, files: true }, ...more },
});

const loseEvents = (sandbox: Sandbox) =>
  sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost', times: 9 }]);

/** Each walk names the kinds of content that it brings to Slack while the switch is off. */
const WALKS = [
  [
    'requests, forms, details, App Home, the list, and the outcome of a changed work item',
    ['description', 'field', 'file'],
    async ({ saveSwitch, expectIfOn, titlesOnly }) => {
      const story = await plant();
      await saveSwitch(story);
      await story.define('Order', [step(['ben', 'cleo'], { allow: { requestChanges: true } })], terms('tell'));
      await story.start('Order');
      expect(actionsOf(story.request('ben')).includes('read')).toBe(!titlesOnly);
      await story.editAll();
      await story.settle(11);

      const warning = /The description changed\.\s+Amount changed\.\s+Labels changed\./;
      expectIfOn(wordsOf(story.request('ben')), warning);
      expect(JSON.stringify(story.request('ben'))).toContain('Approve the changed version?');
      expectIfOn(wordsOf(await story.openHome('ben')), warning);
      expect(actionsOf(story.home('ben')).includes('read')).toBe(!titlesOnly);
      expectIfOn(await story.command('ben', 'list'), warning);
      for (const form of ['view', 'request-changes-form', 'ask-question', 'reassign-approval', 'approve-with-comment'])
        await story.pressIn(story.request('ben'), 'ben', form);
      expectIfOn(story.shown('ben'), /Labels changed\..*Approve the changed version\?/s);
      await story.submit('ben', { comment: 'Fine by me' });

      story.sandbox.jira.attach('SHOP-1', 'wombat.png', ADA);
      await story.settle(1);
      expectIfOn(wordsOf(story.request('cleo')), /A file was added after <@U0BEN0001>’s approval\.\nAttachments: 2/);
      await story.openHome('cleo');
      await story.pressAtHome('cleo', 'approve');
      await story.settle(11);
      expect((await story.approval()).state).toBe('approved');
      expectIfOn(wordsOf(story.message('ada')), /^Approved.*Changed since the request\W+The description changed\./s);
      await story.pressIn(story.message('ada'), 'ada', 'view');
      expect(story.shown('ada')).toContain('Fine by me');
    },
  ],
  [
    'a vote with a delegate, a channel, a last call, a digest, and a template with fields',
    ['description', 'field', 'file'],
    async ({ saveSwitch, expectIfOn, sent }) => {
      const story = await plant();
      await saveSwitch(story);
      const text = { label: 'Order {{field.Amount}}', body: 'Decide. {{details}} {{field.Labels}}' };
      accepted(await story.admin('templates/save', { id: 'approval.request', text }));
      const from = story.sandbox.clock.now();
      const rule = { to: [CLEO], from, until: from + 86_400_000, definitions: 'all' };
      accepted(await story.own('delegations/save', 'dev', rule));
      accepted(await story.own('digest/save', 'ben', { at: '08:20', days: [1], timeZone: 'UTC' }));
      const vote = { options: [{ name: 'Now' }, { name: 'Later' }], choice: 'single', tie: 'first' };
      const deadline = { dueInMinutes: 180, onExpiry: 'approve' };
      const delivery = { mode: 'both', workspace: TEAM, channel };
      const steps = [step(['dev'], { vote }), step(['ben'], { name: 'Last', deadline, delivery })];
      await story.define('Order', steps, terms('tell', { tell: { people: [CLEO], channel } }));
      await story.start('Order');
      await story.pressIn(story.request('cleo'), 'cleo', 'vote-form');
      await story.submit('cleo', { options: '0' });
      await story.settle(30);
      await story.editAll();
      await story.settle(200);

      const toBen = story.messages('ben').map(wordsOf).join('\n');
      expect(toBen).toContain('Waiting for you: 1 approval');
      const lastCall = sent.find((body) => body.includes('Approval still needed'));
      expect(lastCall).toContain('counts as approval');
      expectIfOn(lastCall, /Amount changed\./);
      expect((await story.approval()).state).toBe('approved');

      const draft = { id: 'approval.request', text, subject: { kind: 'work-item', id: 'SHOP-1' } };
      const { messages } = accepted(await story.admin('templates/preview', draft));
      const [slack, email] = messages.map((message) => JSON.stringify(message));
      expect(email).toMatch(/4,800.*axolotl/);
      expectIfOn(slack, /^(?!.*(4,800|axolotl)).*"isTitlesOnly":true/);
      expect(accepted(await story.admin('templates/test', draft))[0]).toEqual({ surface: 'slack', result: 'sent' });
    },
  ],
  [
    'a page that is approved, edited, and requested again, with news',
    ['page'],
    async ({ saveSwitch, expectIfOn }) => {
      const story = await plant();
      await saveSwitch(story);
      await story.define('Policy', [step(['ben'])], terms('mark', { details: [], tell: { people: [CLEO], channel } }));
      await story.start('Policy', { place: RETURN_POLICY });
      await story.press('ben', 'approve');
      await story.settle(11);
      expect(story.headlines('cleo')).toContain('Approved: Return policy');
      await story.editText();
      await story.settle(30);
      expectIfOn(wordsOf(story.message('ada')), /The text changed\./);
      await story.openHome('ada');
      await story.press('ada', 'request-again');
      expectIfOn(wordsOf(story.request('ben')), /Changed since version \d was approved.*The text changed\./s);
      await story.pressIn(story.request('ben'), 'ben', 'approve');
      await story.settle(11);
      expect((await story.approval('ada', RETURN_POLICY)).state).toBe('approved');
    },
  ],
  [
    'a list of requests, and its dialog',
    ['page'],
    async ({ saveSwitch, expectIfOn }) => {
      const story = await openHandbook(4);
      await saveSwitch(story);
      for (const id of story.ids) await story.editPage(id, ADA, { text: 'We take back a narwhal.' });
      await story.begin(4);
      await story.settle(2);
      expect(listTo(story, 'ben').lines).toHaveLength(4);
      await pressLine(story, 'ben', 'Policy 1');
      expectIfOn(wordsOf(story.modal('ben')), /out of Slack\. <https:[^|]+\|Read the page in Confluence>\./);

      await story.editPage(pageIdAt(0), ADA, { text: 'We take back a pangolin.' });
      await pressInDialog(story, 'ben', 'approve');
      const stateOfFirst = async () => (await story.approval('cleo', { kind: 'page', id: pageIdAt(0) })).state;
      expect(await stateOfFirst()).toBe('pending');
      expectIfOn(wordsOf(story.modal('ben')), /changed while you were reading.*The text changed\./s);
      await pressInDialog(story, 'ben', 'approve');
      expect(await stateOfFirst()).toBe('approved');
      await pressInDialog(story, 'ben', 'next-request');
      await pressInDialog(story, 'ben', 'reject');
    },
  ],
  [
    'the buttons of a message, a dialog, and App Home from before the switch',
    ['description', 'field', 'file'],
    async ({ saveSwitch, expectIfOn }) => {
      const story = await plant();
      await story.define('Order', [step(['ben', 'cleo'])], terms('tell'));
      await story.start('Order');
      await story.editAll();
      await story.settle(11);
      await story.pressIn(story.request('cleo'), 'cleo', 'read');
      await story.openHome('cleo');
      await saveSwitch(story);

      await pressInDialog(story, 'cleo', 'read-text');
      expectIfOn(story.shown('cleo'), /Amount changed\..*Read the work item in Jira/s);
      await story.pressIn(story.request('ben'), 'ben', 'read');
      expectIfOn(story.shown('ben'), /Amount changed\..*Read the work item in Jira/s);
      await story.pressIn(story.request('ben'), 'ben', 'view');
      await story.pressIn(story.request('ben'), 'ben', 'approve');
      await story.pressAtHome('cleo', 'approve');
      await story.settle(11);
      expect((await story.approval()).state).toBe('approved');
    },
  ],
  [
    'the refusals of decisions on older content',
    ['description', 'field', 'file'],
    async ({ saveSwitch, expectIfOn }) => {
      const story = await plant();
      await story.define('Order', [step(['ben', 'cleo'])], terms('tell'));
      await story.start('Order');
      await saveSwitch(story);
      loseEvents(story.sandbox);
      await story.editAll();
      const oldForm = { team: TEAM, ...story.request('cleo'), user: PEOPLE.cleo.slack };
      const lateClick = story.sandbox.slack.requestOfClick({
        ...oldForm,
        ...clickFor(oldForm, 'approve-with-comment'),
      });

      const { told } = await story.press('ben', 'approve');
      expect(told).toMatch(/^Not recorded: the content changed after you opened this\./);
      expectIfOn(told, /this\. The description changed\. Amount changed\. Labels changed\. Read the new version/);
      await story.sandbox.webTrigger(lateClick.url, { method: 'POST', ...lateClick });
      await story.settle(1);
      expectIfOn([story.shown('cleo'), ...story.whispers('cleo')].join(), /Not recorded.*Amount changed\./);
      expect((await story.approval()).state).toBe('pending');
    },
  ],
  [
    '/baton request, a step that is left out, and one that becomes necessary',
    ['description', 'field', 'file'],
    async ({ saveSwitch, expectIfOn }) => {
      const story = await plant();
      await saveSwitch(story);
      const finance = step(['cleo'], { name: 'Finance', when: atLeast({ id: AMOUNT }, 80_000) });
      const definitionId = await story.define('Order', [step(['ben']), finance]);
      await story.command('ada', 'request SHOP-1');
      for (const [actionId, value] of [
        ['mode', 'definition'],
        ['definitionId', definitionId],
      ]) {
        await story.sandbox.slack.click({ viewId: story.modal('ada').id, user: PEOPLE.ada.slack, actionId, value });
        await story.sandbox.drain();
      }
      expectIfOn(story.shown('ada'), /Finance\nDepends on Amount\. Skipped for now\./);
      await story.submit('ada', {});
      await story.press('ben', 'approve');
      await story.settle(11);
      await story.editItem('SHOP-1', ADA, { [AMOUNT]: 86_527 });
      await story.settle(11);
      expectIfOn(wordsOf(story.message('ada')), /step “Finance” became necessary.*Amount: changed/s);
      await story.press('ada', 'view');
    },
  ],
  [
    'an action that Jira refuses with a field’s value',
    ['field'],
    async ({ saveSwitch, expectIfOn }) => {
      const story = await openStory();
      await saveSwitch(story);
      const legal = await story.define('Not for okapi', [step(['cleo'])]);
      const validator = { module: 'approval-gate', configuration: { definitionId: legal } };
      story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [validator]);
      await story.define('Order', [step(['ben'])], { terms: { onApproved: [{ type: 'transition', to: 'Done' }] } });
      await story.start('Order', { place: SHOP_1 });
      await story.press('ben', 'approve');
      await story.settle(11);
      const failure = story.messages('ada').find((each) => wordsOf(each).startsWith('Action failed'));
      expect(wordsOf(failure)).toContain('change the status to Done');
      expectIfOn(wordsOf(failure), /For details, see Approvals on the work item\./);
      expect(actionsOf(failure)).toContain('retry-action');
    },
  ],
  [
    'an approver without Jira',
    ['description'],
    async ({ saveSwitch, titlesOnly }) => {
      const fields = { description: adfOf('Buy one quokka.') };
      const desk = await askOutsider('olga', { fields, before: ({ story }) => saveSwitch(story) });
      expect(actionsOf(desk.message()).includes('approve')).toBe(!titlesOnly);
      await desk.edit({ description: adfOf('Buy one axolotl.') });
      await desk.story.settle(11);
      await desk.everything();
      expect(JSON.stringify(desk.message())).toContain('/public/');
      expect((await desk.visit()).html).toContain('axolotl');
    },
  ],
];

describe.each([
  ['off', false],
  ['on', true],
])('with Titles only %s', (_, titlesOnly) => {
  it.each(WALKS)('Slack gets what the switch allows of %s', async (_name, kinds, walk) => {
    const recording = site(titlesOnly);
    await walk(recording);

    const found = Object.keys(RARE).filter((kind) => recording.sent.some((body) => RARE[kind].test(body)));
    expect(found).toEqual(titlesOnly ? [] : kinds);
    expect(recording.sent.filter((body) => STAND_IN.test(body))).toEqual([]);
  });
});
