import { describe, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

const PROBLEMS = ['Two problems', '- the price', `- the warranty, ${'which is too short '.repeat(20)}for us`];
const ANSWERS = ['Both are fixed', '- 900 euros', '- three years'];

/** Cleo reads Slack, and Dev reads email. */
async function started(onChange = 'ask-again'): Promise<Story> {
  const story = await openStory();
  const both = step(['cleo', 'dev'], { allow: { requestChanges: true } });
  await story.define('Laptop', [both], { terms: { changes: { onChange } } });
  await story.start('Laptop', { by: 'ben' });
  return story;
}

const latest = (story: Story) => [wordsOf(story.message('cleo')), story.mailsTo('dev').at(-1)?.text ?? ''];
const linesOf = (text: string) => text.split('\n').map((line) => line.replace(/^> /, ''));

describe('Request again', () => {
  const ENDINGS = {
    rejected: async (story: Story) => accepted(await story.decide('cleo', 'reject', 'No.')),
    cancelled: async (story: Story) => accepted(await story.act('ben', { type: 'cancel' })),
    outdated: (story: Story) => story.editItem('SHOP-1', PEOPLE.ben.accountId, { summary: 'Another laptop' }),
  };

  it.each(Object.entries(ENDINGS))('is never called a restart after the approval is %s', async (_, end) => {
    const story = await started('mark');
    await end(story);
    await story.settle(11);
    const former = (await story.approval('ben')).id;

    const { id } = accepted(await story.act('ben', { type: 'restart', reason: 'New quote.' }));
    await story.settle(11);

    for (const text of latest(story)) expect(text).toContain('requested approval again: “New quote.”');
    await story.press('cleo', 'view');
    const histories = await Promise.all(
      [former, id].map(async (approvalId) => accepted(await story.onItem('approvals/history', 'ben', { approvalId }))),
    );
    const texts = [
      ...[...story.messages('cleo'), ...story.messages('ben')].map(wordsOf),
      ...story.mailsTo('dev').map(({ text }) => text),
      JSON.stringify([story.modal('cleo'), story.comments(), histories]).replaceAll('approval.restarted', ''),
    ];
    for (const text of texts) expect(text).not.toMatch(/restart(ed|ing)/);
  });
});

describe('the words that a new request answers', () => {
  it('keep their lines and their end after a rejection', async () => {
    const story = await started();
    accepted(await story.decide('cleo', 'reject', PROBLEMS.join('\n')));
    await story.settle(11);

    accepted(await story.act('ben', { type: 'restart' }));

    for (const text of latest(story)) expect(linesOf(text)).toEqual(expect.arrayContaining(PROBLEMS));
  });

  async function submittedAgain(asked: string, note: string): Promise<string> {
    const story = await started();
    accepted(await story.decide('cleo', 'request-changes', asked));
    accepted(await story.act('ben', { type: 'resubmit', step: 0, comment: note }));
    return wordsOf(story.message('cleo'));
  }

  it('keep them after a request for changes, and so does the reply', async () => {
    const text = await submittedAgain(PROBLEMS.join('\n'), ANSWERS.join('\n'));

    expect(linesOf(text)).toEqual(expect.arrayContaining([...PROBLEMS, ...ANSWERS]));
  });

  it('give way to the reply if both have the greatest length, and say so', async () => {
    const reply = 'Done.'.padStart(2_000, 'yes ');

    const text = await submittedAgain('x'.padStart(2_000, 'no '), reply);

    expect(text).toContain('…” (shortened)');
    expect(text).toContain(reply);
  });
});
