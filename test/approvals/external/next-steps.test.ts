import { describe, expect, it } from 'vitest';
import { TransientError } from '../../../src/base/shared/errors';
import { ANY, BEN, definition, externalStep, vote } from '../../support/builders';
import { forBoth, givenPage, hiddenIn } from './given-page';

const forEve = (more = {}) => definition({ steps: [externalStep(['eve@partner.example'], more)] });
const textareaIn = (body: string, name: string) =>
  new RegExp(`name="${name}"[^>]*>\n([^<]*)</textarea>`).exec(body)?.[1];

describe('the page after a decision', () => {
  const MODERATED = { quorum: ANY, vote: vote({ moderator: BEN }) };

  it.each([
    ['another approver has yet to decide', forBoth(), 'approve', 'Others still need to decide.'],
    ['the only approver requests changes', forEve(), 'request-changes', 'You’ll be asked again once they are made.'],
    ['one of two requests changes', forBoth(), 'request-changes', 'You’ll be asked again once they are made.'],
    ['the only approver abstains', forEve(), 'abstain', 'The approval is still open.'],
    ['the only voter has voted', forEve(MODERATED), 'vote', 'The vote has yet to be closed.'],
  ])('says what comes next if %s', async (_when, given, decision, next) => {
    const { open, post } = await givenPage(given);

    const { body } = await post({ ...hiddenIn((await open()).body), decision, comment: 'Cheaper', option: '0' });

    expect(body).toContain(`${next}</p>`);
  });
});

describe('what a person has typed', () => {
  const TYPED = { comment: 'Too <dear>', question: 'With VAT?' };

  it('is sent whichever button they select', async () => {
    const { body } = await (await givenPage()).open();

    expect(body.match(/<form/g)).toHaveLength(1);
    expect(body).toMatch(/<form[^>]*>\s*<button disabled hidden>.*name="question".*name="comment".*<\/form>/s);
  });

  it('stays in the comment after a question, and decides nothing', async () => {
    const { open, post, decided } = await givenPage();

    const { body } = await post({ ...hiddenIn((await open()).body), ...TYPED, decision: 'ask' });

    expect(body).toContain('Your question is on its way');
    expect([textareaIn(body, 'comment'), textareaIn(body, 'question')]).toEqual(['Too &lt;dear&gt;', '']);
    expect([body.includes('What you wrote'), await decided()]).toEqual([false, undefined]);
  });

  it('keeps the chosen option after a question', async () => {
    const { post } = await givenPage(forBoth({ vote: vote() }));

    expect((await post({ ...TYPED, option: '1', decision: 'ask' })).body).toContain('value="1" checked');
  });

  it('stays in the question, unfolded, after a refused decision', async () => {
    const { post } = await givenPage();

    const { body } = await post({ ...TYPED, basis: 'earlier', decision: 'approve' });

    expect([textareaIn(body, 'question'), body.includes('<details open>')]).toEqual(['With VAT?', true]);
  });

  it('is sent again whole after an outage', async () => {
    const { post, outage } = await givenPage();
    outage.error = new TransientError('jira-503');

    const { body } = await post({ ...TYPED, decision: 'ask' });

    expect(body).toMatch(/name="comment" value="Too &lt;dear&gt;".*With VAT\?<\/textarea>/s);
  });
});
