import { expect, it } from 'vitest';
import { openApi } from '../../support/api-client';
import { account } from '../../support/help-desk';
import { ADDRESS_FIELD, askOutsider, CONTENT, OUTSIDE_STEP, OUTSIDERS } from '../../support/outsiders';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, step, users } from '../../support/story';

it.each([
  ['olga', OUTSIDERS.olga.email, '200'],
  ['uma', OUTSIDERS.uma.email, '200'],
  ['uma', OUTSIDERS.uma.id, '200'],
  ['pat', OUTSIDERS.pat.email, '200'],
  ['pat', 'pat@other.example', '400 person-unknown'],
  ['pat', 'Ada+x@lighthouse.example', '409 token-creator'],
] as const)('answers a token that reassigns to %s as %s with %s', async (name, to, outcome) => {
  const { story, approval, after, direct } = await askOutsider(name, { step: { asks: users('cleo') } });
  const [api, { id }] = [await openApi(story), await approval()];

  const answer = await after(
    api.post(`/v1/approvals/${id}/reassign`, { from: PEOPLE.cleo.accountId, to, reason: 'Theirs' }),
  );

  expect(answer.outcome).toBe(outcome);
  expect(direct().map(wordsOf).join().includes(CONTENT)).toBe(outcome === '200');
});

it.each(['olga', 'pat'] as const)('lets the owner answer a question from %s for a portal customer', async (name) => {
  const { story, sandbox, after, visit, mails, messages } = await askOutsider(name);
  await story.define('Portal', [OUTSIDE_STEP], {
    startWhen: { op: 'is', fact: 'label', values: ['portal'] },
    terms: { portal: true },
  });
  await after(
    sandbox.jira.raise(
      'HELP',
      { summary: 'A phone', labels: ['portal'], [ADDRESS_FIELD]: OUTSIDERS[name].email },
      OUTSIDERS.uma.id,
    ),
  );

  await visit('decision=ask&question=Why');
  await story.press('ada', 'answer-question');
  await story.submit('ada', { comment: 'Hers broke.' });

  expect(mails().at(-1)?.text).toContain('Hers broke.');
  expect(messages('uma')).toEqual([]);
});

it('lists only the title in an outsider’s digest', async () => {
  const { story, message } = await askOutsider('olga', {
    async before({ sandbox, call }) {
      sandbox.jira.setLicense(account('olga'), true);
      accepted(await call('olga', 'digest/save', { at: '12:00', days: [1, 2, 3, 4, 5], timeZone: 'UTC' }));
      sandbox.jira.setLicense(account('olga'), false);
    },
  });
  await story.hours(6);

  expect(wordsOf(message())).toMatch(/Waiting for you.*A laptop/s);
  expect(JSON.stringify(message())).not.toMatch(/SECRET|424,?242|five years|"approve"/);
});

it('emails the outcome to an address that decided', async () => {
  const { click, mails } = await askOutsider('pat');
  await click('approve');

  expect(mails().at(-1)?.subject).toBe('Approved: A laptop');
});

it('sends an outsider no link for a later step that needs access', async () => {
  const later = [step([], { asks: { type: 'user', people: [account('olga')] } })];
  const { story, click, edit, mails, message } = await askOutsider('olga', { later });
  await click('approve');
  await edit({ summary: 'Two laptops' });
  await story.settle(6);

  expect(mails()).toHaveLength(1);
  expect(JSON.stringify(message())).not.toMatch(/Two laptops|\/public\//);
});
