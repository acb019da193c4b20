import { beforeEach, describe, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';

const KIM = 'kim@supplier.example';
const LEE = 'lee@supplier.example';
const TYPO = 'typo@partnre.example';
const deadline = { dueInMinutes: 60, onExpiry: 'approve' };

let story: Story;
beforeEach(async () => {
  story = await openStory();
  story.sandbox.mail.lose({ address: TYPO, lost: true });
  return () => story.sandbox.close();
});

const external = (emails: readonly string[], more: object = {}) =>
  step([], { asks: { type: 'external', emails }, deadline, ...more });

async function ask(steps: readonly object[], terms: object = {}): Promise<void> {
  await story.define('Go', steps, { terms });
  await story.start('Go');
}

const mailsTo = (address: string) => story.sandbox.mail.all().filter(({ to }) => to.address === address);
const linkTo = (address: string): string =>
  mailsTo(address)
    .flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? [])
    .at(-1) ?? '';
const open = async (url: string, method = 'GET'): Promise<string> =>
  (await story.sandbox.webTrigger(url, { method })).text();

async function submit(address: string, fields: Record<string, string>, meanwhile?: () => Promise<void>): Promise<void> {
  const form = new URLSearchParams(fields);
  const page = await open(linkTo(address));
  for (const [, name = '', value = ''] of page.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g))
    form.set(name, value);
  await meanwhile?.();
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  await story.sandbox.webTrigger(linkTo(address), { method: 'POST', headers, body: form.toString() });
  await story.sandbox.drain();
}

async function stateAtDeadline(): Promise<string> {
  await story.settle(66);
  return (await story.approval()).state;
}
const readByAda = (): string => story.messages('ada').map(wordsOf).join('\n');

describe('the silence of an external approver', () => {
  it('is announced in the email and behind the link', async () => {
    await ask([external([KIM])]);
    for (const text of [mailsTo(KIM)[0]?.text, await open(linkTo(KIM))])
      expect(text).toMatch(/If you don’t answer by .+ UTC, that counts as approval/);
  });

  it('isn’t consent if the email never arrived, and the requester reads whose it was', async () => {
    await ask([external([TYPO])]);
    expect(story.sandbox.mail.accepted()).toMatchObject([{ to: { address: TYPO }, isLost: true }]);

    expect(await stateAtDeadline()).toBe('expired');
    expect(readByAda()).toContain(`Baton has no sign that the request reached ${TYPO}.`);
    expect(readByAda()).toContain('only after they open their link');
  });

  it.each([
    ['isn’t consent if they never open their link', undefined, 'expired'],
    ['isn’t consent after a HEAD request', 'HEAD', 'expired'],
    ['is consent from the sending on, even if they open their link late', 'GET', 'approved'],
  ])('%s', async (_name, method, state) => {
    await ask([external([KIM])]);
    await story.settle(55);

    if (method !== undefined) await open(linkTo(KIM), method);

    expect(await stateAtDeadline()).toBe(state);
  });

  it('isn’t consent if they open their link only after the deadline', async () => {
    await ask([external([KIM])]);
    story.sandbox.clock.advance(3_601_000);

    await open(linkTo(KIM));

    expect(await stateAtDeadline()).toBe('expired');
  });

  it('is consent if they open the link in an email that the service never confirmed', async () => {
    story.sandbox.faults.add([{ at: 'egress:api.*', kind: 'timeout', effect: 'after', times: 99 }]);
    await ask([external([KIM])]);
    await story.settle(5);
    expect(JSON.stringify(await story.history('sent'))).not.toContain(KIM);

    await open(linkTo(KIM));

    expect(await stateAtDeadline()).toBe('approved');
  });

  it.each([
    [false, 'approved'],
    [true, 'expired'],
  ])('after a copy in Slack, with their user deactivated: %s, ends as %s', async (deactivated, state) => {
    story.sandbox.slack.changeMember(TEAM, PEOPLE.cleo.slack, { email: TYPO });
    await ask([external([TYPO])]);
    expect(story.messages('cleo')).toHaveLength(1);

    story.sandbox.slack.deactivate({ team: TEAM, user: PEOPLE.cleo.slack, deactivated });

    expect(await stateAtDeadline()).toBe(state);
  });

  it('is enough for a quorum that doesn’t need the person who wasn’t reached', async () => {
    await ask([external([KIM, TYPO], { quorum: { type: 'any' } })]);

    await open(linkTo(KIM));

    expect(await stateAtDeadline()).toBe('approved');
  });

  it('says nothing about a colleague, who is named only to the requester', async () => {
    await ask([external([KIM, TYPO])]);

    await open(linkTo(KIM));

    expect(await stateAtDeadline()).toBe('expired');
    expect(readByAda()).toContain(`the request reached ${TYPO}.`);
    expect(JSON.stringify(mailsTo(KIM)) + (await open(linkTo(KIM)))).not.toContain(TYPO);
  });

  it.each([
    ['the old link', 'expired'],
    ['the new link', 'approved'],
  ])('after an edit and a visit of %s ends as %s', async (which, state) => {
    await ask([external([KIM])], { changes: { onChange: 'ask-again' } });
    const oldLink = linkTo(KIM);
    await open(oldLink);
    await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Pay 50,000' });
    await story.settle(10);

    await open(which === 'the old link' ? oldLink : linkTo(KIM));

    expect(await stateAtDeadline()).toBe(state);
  });

  it('needs a new visit after a restart', async () => {
    await ask([external([KIM])]);
    await open(linkTo(KIM));

    accepted(await story.act('ada', { type: 'restart' }));

    expect(await stateAtDeadline()).toBe('expired');
  });
});

describe('an external approver’s rejection after the deadline, which Jira’s outage has held up', () => {
  const rejection = { decision: 'reject', comment: 'Too expensive.' };
  async function breakJira(): Promise<void> {
    story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 1_000_000 }]);
    await story.settle(12);
  }
  beforeEach(async () => {
    await ask([external([KIM])]);
    await story.settle(55);
  });

  it('isn’t silence if it fails', async () => {
    await submit(KIM, rejection, breakJira);
    story.sandbox.faults.clear();

    expect(await stateAtDeadline()).toBe('expired');
    expect(readByAda()).toContain('an approver tried to reject');
  });

  it('counts once Jira is back', async () => {
    await submit(KIM, rejection, () => breakJira().then(() => story.sandbox.faults.clear()));

    expect((await story.approval()).state).toBe('rejected');
  });
});

describe('a question from an external approver', () => {
  const askQuestion = (address: string) => submit(address, { decision: 'ask', question: 'Is shipping included?' });
  async function answer(): Promise<void> {
    const [question = 0] = (await story.approval()).may.answer ?? [];
    accepted(await story.act('ada', { type: 'answer', question, comment: 'Yes.' }));
  }

  it('keeps anyone’s silence from approving while it is unanswered, which the requester is told', async () => {
    await ask([external([KIM, LEE], { quorum: { type: 'any' } })]);
    await open(linkTo(LEE));
    await story.settle(50);

    await askQuestion(KIM);
    expect(readByAda()).toContain('Until this is answered, Baton won’t approve automatically at the deadline.');

    expect(await stateAtDeadline()).toBe('expired');
    expect(readByAda()).toContain('an approver’s question wasn’t answered');
  });

  it.each([
    [10, 'approved'],
    [35, 'expired'],
  ])('that is answered after %i of 60 minutes ends as %s', async (minutes, state) => {
    await ask([external([KIM])]);
    await askQuestion(KIM);
    await story.settle(minutes);

    await answer();

    expect(await stateAtDeadline()).toBe(state);
  });

  it('takes time only from the person who asked', async () => {
    await ask([external([KIM, LEE], { quorum: { type: 'any' } })]);
    await open(linkTo(LEE));
    await askQuestion(KIM);
    await story.settle(50);

    await answer();

    expect(await stateAtDeadline()).toBe('approved');
  });

  it('holds nothing up once its asker has approved, because no one can answer it then', async () => {
    await ask([external([KIM, LEE])]);
    await open(linkTo(LEE));
    await askQuestion(KIM);

    await submit(KIM, { decision: 'approve' });

    expect(await stateAtDeadline()).toBe('approved');
  });

  it('holds up the step again if its asker undoes that approval', async () => {
    await ask([external([KIM, LEE])]);
    await open(linkTo(LEE));
    await story.settle(40);
    await askQuestion(KIM);
    await submit(KIM, { decision: 'approve' });

    await submit(KIM, { decision: 'withdraw' });

    expect(await stateAtDeadline()).toBe('expired');
  });
});
