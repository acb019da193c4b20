import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { openApproved } from '../edits/policy';
import { EXTERNAL, openTeam, SUPPLIER, stepOf } from './team';

const BEN = stepOf('Manager', ['ben']);

describe('a request for content that was approved before', () => {
  async function askAgainAfter(fields: Record<string, unknown>): Promise<readonly string[]> {
    const team = await openTeam();
    await team.editFields({ [AMOUNT]: 500 });
    await team.askDirectly('ben');
    await team.decide('ben');
    await team.wait(11);
    await team.editFields(fields);
    await team.askDirectly('ben');
    return [team.last('ben'), await team.home('ben')];
  }

  it('names the compared parts, which don’t include the labels', async () => {
    for (const text of await askAgainAfter({ labels: ['late'] })) {
      expect(text).toContain('Same summary, description, and attachments as approved on Mon 12 Oct\nYou approved it');
      expect(text).not.toMatch(/Unchanged|Direct request|1 approval needed/);
    }
  });

  it('claims nothing if the amount went from 500 to 50,000', async () => {
    for (const text of await askAgainAfter({ [AMOUNT]: 50_000 })) {
      expect(text).toContain('Changed since it was approved');
      expect(text).not.toContain('Same ');
    }
  });

  it.each([
    [['summary', 'priority'], /Same summary as approved.*didn’t cover the description\./s],
    [['description', 'attachment'], /Same description and attachments as approved.*didn’t cover the summary\./s],
    [['priority'], /^(?!.*(Same|pproved (by|it)))/s],
  ])('claims only what both approvals watch, if the first watched %j', async (parts, claim) => {
    const team = await openTeam({ steps: [BEN], terms: { undoMinutes: 0, changes: { onChange: 'mark', parts } } });
    await team.start();
    await team.decide('ben');
    await team.askDirectly('cleo');
    expect(team.last('cleo')).toMatch(claim);
  });

  it('compares with the approved version after a rejection, and names the rejection', async () => {
    const policy = await openApproved();
    await policy.edit('cleo', 450);
    await policy.start('cleo');
    await policy.decide('ben', 'reject');
    await policy.edit('cleo', 250);
    await policy.start('cleo');
    expect(policy.last('ben')?.words).toMatch(
      /You rejected version 2 on .*Too much\..*Changed since version 1 was approved.*150\W+250/s,
    );
  });
});

// A picture is only listed. Any other file would have the approver asked again.
describe('a picture that came after an approver’s decision', () => {
  async function attachAfterBen(second: object, options: object = {}) {
    const team = await openTeam({ steps: [BEN, second], files: ['quote.pdf'], ...options });
    await team.start();
    await team.decide('ben');
    await team.attach('quote-final.png');
    return team;
  }
  const FINANCE = stepOf('Finance', ['lea']);

  it('is marked for the next approver, and in the next request until that approver has seen it', async () => {
    const team = await attachAfterBen(FINANCE);
    expect(team.last('lea')).toContain('Added after @Ben Castle’s approval: quote-final.png\n');
    await team.decide('lea');
    await team.wait(11);
    await team.start();
    expect(team.last('ben')).toContain('Added after your approval: quote-final.png\n');
    await team.decide('ben');
    expect(team.last('lea')).not.toContain('Added after');
  });

  it('is marked although the definition watches no files', async () => {
    const team = await attachAfterBen(FINANCE, { terms: { changes: { onChange: 'ask-again' } } });
    expect(await team.home('lea')).toMatch(/Added after @?Ben Castle’s approval: quote-final.png/);
  });

  it('is mentioned without its name in a channel, and to an external approver', async () => {
    const team = await attachAfterBen(FINANCE, { mode: 'channel', steps: [BEN, FINANCE, EXTERNAL] });
    const post = team.posts().at(-1);
    await team.attach('terms.png');
    expect(post).toContain('A file was added after Ben Castle’s approval.');
    await team.decide('lea');
    expect(team.emails(SUPPLIER).join()).toContain('A file was added after Ben Castle’s approval.');
    expect(post + team.emails(SUPPLIER).join()).not.toMatch(/\.(pdf|png)/);
  });
});
