import { describe, expect, it, onTestFinished } from 'vitest';
import { POLICIES } from '../../../sandbox/world/pages';
import { accountId } from '../../../sandbox/world/world';
import type { ApprovalView } from '../../../src/app/contract';
import type { Name } from '../../support/company';
import { lacksRecordings, readRecordings } from '../../support/recordings';
import { accepted, openStory, step } from '../../support/story';
import { type Options, openPolicy, PAGE, type Policy } from '../edits/policy';
import { EXTERNAL, GO_AHEAD, KEY, openTeam, SUPPLIER } from './team';

async function openRejected(options?: Options) {
  const policy = await openPolicy(options);
  await policy.edit('rita', 450);
  await policy.start();
  await policy.decide('ben', 'reject');
  return policy;
}

describe('the request after a rejection, for a page that was never approved', () => {
  it('shows the correction in the message, the dialog, and the panel', async () => {
    const policy = await openRejected();
    await policy.edit('rita', 275);
    await policy.act('rita', 'restart');
    await policy.press('ben', 'read');

    const dialog = JSON.stringify(policy.slackOf('ben').views.at(-1));
    const panel = await policy.newest('ben');
    for (const text of [policy.last('ben')?.words, dialog, JSON.stringify(panel.sections)]) {
      expect(text).toMatch(/Changed since version 2 was rejected.*450.*275/s);
      expect(text).not.toMatch(/approved/i);
    }
    expect(policy.last('ben')?.words).toMatch(/“Too much.”\n.+ requested approval again\.\nChanged since version 2/);
    expect(panel.lastApprovedVersion).toBeUndefined();
  });

  it('says that nothing was corrected, until an edit comes', async () => {
    const policy = await openRejected();
    await policy.start();
    expect(policy.last('ben')?.words).toMatch(
      /You rejected version 2 on .*: “Too much.”\nSince then, nothing has changed in the text\./,
    );
    expect(policy.last('ben')?.words.match(/rejected/g)).toHaveLength(1);

    await policy.edit('rita', 275);

    expect(policy.last('ben')?.words).toMatch(/since you were asked.*275.*since version 2 was rejected/s);
    expect(policy.last('ben')?.words).not.toContain('nothing has changed');
  });

  it('compares with the latest rejection', async () => {
    const policy = await openRejected();
    await policy.edit('rita', 400);
    await policy.start();
    await policy.decide('ben', 'reject');
    await policy.edit('rita', 275);
    await policy.start();

    expect(policy.last('ben')?.words).toMatch(/Changed since version 3 was rejected.*400\W+275/s);
  });

  it('compares with nothing once the rejected request is deleted', async () => {
    const policy = await openRejected();
    const { id: approvalId } = await policy.newest();
    await policy.edit('rita', 275);
    await policy.start();

    await policy.call('ada', 'approvals/act', { approvalId, action: { type: 'delete' } });

    expect(policy.last('ben')?.words).toMatch(/^Approval requested(?!.*(was rejected|450))/s);
  });

  it('claims nothing if the rejected request ignored edits', async () => {
    const policy = await openRejected({ changes: { onChange: 'ignore' } });
    await policy.edit('rita', 275);
    await policy.start();

    expect(policy.last('ben')?.words).toMatch(/^Approval requested(?!.*as rejected)/s);
  });
});

it('shows the correction of a work item, also to an external approver who had read it', async () => {
  const team = await openTeam({ steps: [GO_AHEAD, { ...EXTERNAL, together: true }] });
  const openLink = async () => {
    const link = /https:\S+\/public\/\S+/.exec(team.emails(SUPPLIER).at(-1) ?? '')?.[0] ?? '';
    return (await team.sandbox.webTrigger(link, { method: 'GET' })).text();
  };
  await team.start();
  await openLink();
  await team.decide('lea', 'reject', 'Not at once.');
  await team.wait(11);
  await team.edit();
  await team.start();
  await team.press('lea', KEY, 'read');

  const dialog = team.read(team.slackOf('lea').views.at(-1) ?? { blocks: [] });
  for (const text of [team.last('lea'), dialog, await team.home('lea'), await openLink()])
    expect(text).toMatch(/Changed since it was rejected.*at once.*in stages/s);
  expect(team.emails(SUPPLIER).at(-1)).not.toMatch(/at once|in stages/);
});

describe('after a request for changes', () => {
  const CHANGES = 'Changed since the request';
  /** As in a direct request, and in a new step. Baton then asks who wrote in a shared draft. */
  const EXCLUDING = { step: { exclude: ['requester'] } };
  type Edits = (policy: Policy) => Promise<unknown>;

  async function openSubmittedAgain(edits: Edits, options?: Options, prepare?: Edits): Promise<Policy> {
    const policy = await openPolicy({ ...EXCLUDING, ...options });
    await prepare?.(policy);
    await policy.start();
    await policy.decide('ben', 'request-changes');
    await edits(policy);
    await policy.act('rita', 'resubmit', { step: 0, comment: 'Lowered.' });
    return policy;
  }

  async function outcomeOf(policy: Policy): Promise<string> {
    await policy.decide('ben');
    expect(policy.last('rita')?.label).toBe('Approved');
    return policy.last('rita')?.words ?? '';
  }

  const inTurn =
    (...editors: readonly Name[]): Edits =>
    async (policy) => {
      for (const [index, editor] of editors.entries()) await policy.edit(editor, 140 - index);
    };
  const unheard =
    (edits: Edits): Edits =>
    (policy) => {
      policy.loseEvents();
      return edits(policy);
    };

  it.skipIf(lacksRecordings)(
    'leads with the approver’s comment, and spares the requester her own revision',
    async () => {
      const { before = '', after = '' } = readRecordings<Record<string, string>>('revisions')[27]?.body ?? {};
      const publish =
        (value: string): Edits =>
        ({ sandbox }) => {
          sandbox.confluence.edit(PAGE.id, { representation: 'storage', value }, accountId('rita'));
          return sandbox.drain();
        };
      const policy = await openSubmittedAgain(publish(after), {}, publish(before));

      expect(policy.last('ben')?.words).toMatch(/^.+\nYou, .+: “Too much.”\n.+: “Lowered.”\nWhat changed\n/);
      const outcome = await outcomeOf(policy);
      expect(outcome).not.toContain(CHANGES);
      expect(outcome.split(/\s+/).length).toBeLessThan(40);
    },
  );

  it('puts the approver’s comment above the changes in an email', async () => {
    const story = await openStory();
    onTestFinished(story.sandbox.close);
    await story.define('Check', [step(['dev'], { allow: { requestChanges: true } })]);
    await story.start('Check');
    accepted(await story.decide('dev', 'request-changes', 'Too much.'));
    await story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Pay 140 euros' } }, accountId('ada'));
    accepted(await story.act('ada', { type: 'resubmit', step: 0 }));

    const mail = story.mailsTo('dev').at(-1);
    expect(mail?.text).toMatch(/You, .+: “Too much.”\s+What changed/);
    expect(mail?.html).toMatch(/Too much.*What changed/s);
  });

  it('puts the approver’s comment above the changes in the dialog', async () => {
    const policy = await openSubmittedAgain(inTurn('rita'));
    await policy.press('ben', 'read');
    expect(JSON.stringify(policy.slackOf('ben').views.at(-1))).toMatch(/Too much.*What changed.*140/s);
  });

  it.each<[string, Edits, Edits?]>([
    ['made many edits', inTurn('rita', 'rita', 'rita', 'rita', 'rita', 'rita')],
    ['made two edits whose events were lost', unheard(inTurn('rita', 'rita'))],
    ['alone edited a colleague’s text', inTurn('rita'), (policy) => policy.edit('eva', 450)],
  ])('shows no changes to a requester who %s', async (_, edits, prepare) => {
    expect(await outcomeOf(await openSubmittedAgain(edits, {}, prepare))).not.toContain(CHANGES);
  });

  const withCoauthor: Edits = (policy) => {
    policy.sandbox.confluence.writeInDraft(PAGE.id, accountId('eva'));
    return policy.edit('rita', 140);
  };

  it.each<[string, Edits, Options?]>([
    ['a colleague edited in between', inTurn('rita', 'eva', 'rita')],
    ['a colleague’s edit was followed by many', inTurn('rita', 'eva', 'rita', 'rita', 'rita', 'rita')],
    ['the event of a colleague’s edit was lost', unheard(inTurn('eva', 'rita'))],
    ['a colleague wrote in her draft', withCoauthor],
    ['Baton didn’t ask who wrote in her draft', withCoauthor, { step: { exclude: [] } }],
    ['edits are ignored', inTurn('eva', 'rita'), { changes: { onChange: 'ignore' } }],
    [
      'a colleague’s minor edit was ignored',
      async (policy) => {
        await policy.edit('eva', 145, { minor: true });
        await policy.edit('rita', 140);
      },
      { changes: { ignoreMinorEdits: true } },
    ],
    [
      'Confluence doesn’t say who wrote a version',
      (policy) => {
        policy.sandbox.faults.add([
          { at: 'confluence:GET /wiki/api/v2/pages/{id}/versions', kind: 'server-error', status: 403, times: 99 },
        ]);
        return unheard(inTurn('rita', 'rita'))(policy);
      },
    ],
  ])('shows the changes in her outcome if %s', async (_, edits, options) => {
    expect(await outcomeOf(await openSubmittedAgain(edits, options))).toContain(CHANGES);
  });

  it('shows the changes of a live doc, whose text runs ahead of its authors', async () => {
    const policy = await openPolicy(EXCLUDING);
    const { sandbox, definitionId, inPanel } = policy;
    const by = accountId('rita');
    const id = sandbox.confluence.create({ spaceId: POLICIES, kind: 'live', title: 'Notes', text: 'One', by });
    const doc = { kind: 'page', id } as const;
    const { id: approvalId } = await inPanel<ApprovalView>(doc, 'rita', 'approvals/start', { definitionId });
    await inPanel(doc, 'ben', 'approvals/decide', { approvalId, decision: 'request-changes', comment: 'More.' });
    sandbox.confluence.edit(id, 'Two', by);
    await policy.wait(10);
    await inPanel(doc, 'rita', 'approvals/act', { approvalId, action: { type: 'resubmit', step: 0 } });
    await inPanel(doc, 'ben', 'approvals/decide', { approvalId, decision: 'approve' });

    expect(policy.last('rita')?.words).toMatch(/^Approved.+Changed since the request/s);
  });
});
