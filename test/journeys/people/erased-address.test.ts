import { describe, expect, it, onTestFinished } from 'vitest';
import { SERVICE_SPACE } from '../../../sandbox/world/service-desk';
import { ADDRESS_FIELD, type AskedOutsider, adfOf, askOutsider, OUTSIDERS } from '../../support/outsiders';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

const PAT = OUTSIDERS.pat.email;
const byEmail = (...emails: string[]) => ({ asks: { type: 'external', emails }, outsiders: undefined });

async function asked(...given: Parameters<typeof askOutsider>): Promise<AskedOutsider> {
  const desk = await askOutsider(...given);
  onTestFinished(() => desk.sandbox.close());
  return desk;
}

async function decide({ visit }: AskedOutsider, decision: string): Promise<void> {
  const hidden = [...(await visit()).html.matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)">/g)];
  const fields = Object.fromEntries(hidden.map(([, name, value]) => [name, value]));
  await visit(new URLSearchParams({ ...fields, decision, comment: 'Words of my own' }).toString());
}

async function erase(story: Story, address = PAT): Promise<void> {
  accepted(await story.admin('privacy/erase-address', { address }));
  await story.settle(10);
}

const ENTITIES = ['approval', 'audit', 'notification', 'definition', 'subject', 'lease'] as const;
const stored = (story: Story): string => JSON.stringify(ENTITIES.map((each) => story.stored(each))).toLowerCase();

/** The keys of all stored rows, caches too, that hold the address in any spelling. */
const rowsWithPat = ({ sandbox }: Story): readonly string[] =>
  sandbox.kvs
    .dump(sandbox.world.site.installationId)
    .flatMap((row) => (/pat[@＠]/i.test(JSON.stringify(row)) ? row.key : []));
const usesIn = async (story: Story, address = PAT) => accepted(await story.admin('privacy/find-address', { address }));

describe('erasing an approver without an account', () => {
  it.each([
    ['approve', 'approved'],
    ['reject', 'rejected'],
  ])('keeps the outcome of "%s", and neither the address nor the comment', async (decision, state) => {
    const desk = await asked('pat', { step: byEmail('Pat@Lighthouse.example'), fields: { [ADDRESS_FIELD]: null } });
    await decide(desk, decision);
    await desk.story.settle(10);
    expect(stored(desk.story)).toContain('words of my own');
    expect(await usesIn(desk.story, `Pat <${PAT}>`)).toMatchObject({
      closed: 1,
      open: 0,
      definitions: ['Hardware order'],
    });

    await erase(desk.story);
    await desk.story.hours(26);

    expect(stored(desk.story)).not.toMatch(/pat@|words of my own/);
    expect(await desk.approval()).toMatchObject({ state, outdated: false });
    expect(await usesIn(desk.story)).toMatchObject({ closed: 0, definitions: [] });
  });

  it.each([
    ['a definition', byEmail(PAT)],
    ['a field', {}],
  ])('makes an open step stuck that asks the address in %s, and mails it no more', async (_where, asks) => {
    const desk = await asked('pat', { step: asks });
    const mails = desk.mails().length;
    expect(await usesIn(desk.story)).toMatchObject({ open: 1 });

    await erase(desk.story);
    await desk.story.hours(26);
    await decide(desk, 'approve');

    expect(
      desk.story.stored('notification').map(({ value }) => [Object(value.data).topic, value.status]),
    ).toContainEqual(['deadlock', expect.stringMatching(/sent|fallen-back/)]);
    expect([(await desk.approval()).state, desk.mails().length]).toEqual(['pending', mails]);
    expect(stored(desk.story)).not.toContain('mailto:pat@');
  });

  it('keeps an approval by the address in a field, and a consent in an open approval', async () => {
    const desk = await asked('pat', { later: [step(['ada'], { name: 'IT' })] });
    await decide(desk, 'approve');

    await erase(desk.story);
    await desk.story.hours(26);
    accepted(await desk.story.decide('ada', 'approve', { place: desk.place }));
    await desk.story.settle(10);

    expect(await desk.approval()).toMatchObject({ state: 'approved', outdated: false });
  });

  it.each([PAT, 'Pat Doe <PAT@Lighthouse.example>', `mailto:${PAT}`, `'${PAT}'`, 'pat＠lighthouse．example'])(
    'erases the copies of a field that reads %s, and keeps the approval current',
    async (text) => {
      const desk = await asked('pat', { terms: { details: [ADDRESS_FIELD] }, fields: { [ADDRESS_FIELD]: text } });
      await decide(desk, 'approve');

      await erase(desk.story);
      await desk.edit({ customfield_10103: 7 });
      await desk.story.hours(26);

      expect(await desk.approval()).toMatchObject({ state: 'approved', outdated: false });
      expect(rowsWithPat(desk.story)).toEqual([]);
    },
  );

  it('erases the copies of an address with an international domain', async () => {
    const address = 'pat@müller.example';
    const outsiders = { domains: ['müller.example'] };
    const desk = await asked('pat', { step: { outsiders }, fields: { [ADDRESS_FIELD]: address } });

    await erase(desk.story, address);

    expect(rowsWithPat(desk.story)).toEqual([]);
  });

  it('erases it from the changes of a field, a title, and a long description', async () => {
    const long = (end: string) => adfOf(`${'Mine is old. '.repeat(20)}Ask ${end} about it.`);
    const desk = await asked('pat', { fields: { summary: `A laptop from ${PAT}`, description: long(PAT) } });
    const sam = 'sam@lighthouse.example';
    await desk.edit({ summary: 'A laptop', description: long(sam), [ADDRESS_FIELD]: sam });
    await desk.story.settle(10);

    await erase(desk.story);
    await desk.edit({ description: long('me') });
    await desk.story.hours(26);

    expect(rowsWithPat(desk.story)).toEqual([]);
  });

  it('still notices when a shown field gets another address', async () => {
    const desk = await asked('pat', { step: byEmail(PAT), terms: { details: [ADDRESS_FIELD] } });
    const changes = () => desk.story.audited().filter((each) => JSON.stringify(each).includes('fields.changed'));
    await erase(desk.story);
    await desk.story.hours(26);
    expect(changes()).toHaveLength(0);

    await desk.edit({ [ADDRESS_FIELD]: 'sam@lighthouse.example' });

    expect(changes()).toHaveLength(1);
    expect(rowsWithPat(desk.story)).toEqual([]);
  });

  it.each([PAT, `mailto:${PAT}`])('leaves a condition on %s as it is, and names it in the preview', async (text) => {
    const when = { op: 'not', of: { op: 'is', fact: `field:${ADDRESS_FIELD}`, values: [text] } };
    const desk = await asked('pat', {
      later: [step(['ada'], { name: 'IT', when })],
      fields: { [ADDRESS_FIELD]: text },
    });
    const pool = await desk.pool();
    await desk.rules([{ pool, when }, { pool }]);
    await decide(desk, 'approve');
    const stays = { definitions: ['Hardware order'], spaces: [SERVICE_SPACE.name], approvals: 1 };
    expect(await usesIn(desk.story)).toMatchObject({ definitions: [], stays });

    await erase(desk.story);
    await desk.edit({ customfield_10103: 7 });
    await desk.story.hours(26);

    expect(await desk.approval()).toMatchObject({ state: 'approved', outdated: false });
    expect(JSON.stringify(desk.story.stored('definition'))).toContain(`"values":["${text}"]`);
    expect(await usesIn(desk.story)).toMatchObject({ closed: 0, stays });
  });

  it('leaves longer addresses alone', async () => {
    const others = [`su${PAT}`, `${PAT}.org`, `jo.${PAT}`];
    const desk = await asked('pat', { step: byEmail(PAT, ...others) });

    await erase(desk.story);

    const [first] = (await desk.approval()).steps;
    expect(first?.approvers.flatMap(({ id }) => (id.startsWith('mailto:') ? id.slice(7) : []))).toEqual(others);
    for (const each of others) expect(JSON.stringify(desk.story.stored('notification'))).toContain(each);
  });

  it('takes a second address and a repeated call, and leaves the weekly report as it was', async () => {
    const desk = await asked('pat', { step: byEmail(PAT, 'sam@example.com'), fields: { [ADDRESS_FIELD]: null } });
    await desk.story.hours(26);
    const report = await desk.story.admin('privacy/report');
    for (const address of [PAT, PAT]) accepted(await desk.story.admin('privacy/erase-address', { address }));
    await desk.story.settle(0.6);

    await erase(desk.story, 'sam@example.com');

    expect(stored(desk.story)).not.toMatch(/pat@|sam@example/);
    expect(stored(desk.story).match(/"what":"an email address"/g)).toHaveLength(2);
    expect(await desk.story.admin('privacy/report')).toEqual(report);
  });

  it('refuses a text that isn’t one address', async () => {
    const story = await openStory();
    onTestFinished(() => story.sandbox.close());

    expect(await story.admin('privacy/erase-address', { address: '@example.com' })).toMatchObject({ ok: false });
  });
});

describe('an address in a field', () => {
  it.each([
    [`Pat Doe <${PAT}>;`, 'lighthouse.example', PAT],
    ['pat@müller.example.', 'Müller.example', 'pat@xn--mller-kva.example'],
  ])('is asked if it reads %s', async (text, domain, address) => {
    const desk = await asked('pat', { step: { outsiders: { domains: [domain] } }, fields: { [ADDRESS_FIELD]: text } });

    expect(desk.sandbox.mail.all().map(({ to }) => to.address)).toContain(address);
  });
});

it('names the account behind a colleague’s address, and doesn’t log that a person was erased', async () => {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const { accountId: account } = PEOPLE.cleo;
  const address = story.sandbox.world.people.find(({ accountId }) => accountId === account)?.email;
  await story.define('Sign-off', [step(['cleo'])]);
  await story.start('Sign-off');
  await story.decide('cleo', 'approve');
  story.sandbox.jira.setActive(account, false);

  expect(await usesIn(story, address)).toMatchObject({ account, open: 0, closed: 0 });
  await erase(story, address);

  const { rows } = accepted(await story.admin('settings/history'));
  expect(rows.filter(({ after }) => after === 'erased')).toMatchObject([{ what: 'An email address' }]);
  expect(await usesIn(story, address)).toMatchObject({ isMatched: false });
});
