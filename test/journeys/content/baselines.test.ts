import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, RELEASES, RETURN_POLICY, SHOP_1, step, TEAM } from '../../support/story';
import { ADA, POLICY, RAISED, withPolicy } from '../../support/travel-policy';

const ANYONE = { quorum: { type: 'any' } };

describe.each([
  { place: RETURN_POLICY, since: 'since version 2 was approved', same: 'Same text' },
  { place: SHOP_1, since: 'since it was approved', same: 'Same summary and description' },
])('a request about a $place.kind', ({ place, since, same }) => {
  const { story, write, define, ask, askDirectly, decide, approveOnce, request } = withPolicy(place);
  const changes = (): readonly string[] => request().match(/\S+ → \S+/g) ?? [];

  async function remove(approvalId: string): Promise<void> {
    for (const type of ['archive', 'delete'])
      accepted(
        await story().at(place, 'approvals/act', 'ada', {
          approvalId,
          action: { type },
          requestId: `${type}-${approvalId}`,
        }),
      );
    await story().settle(10);
  }

  describe('that was approved before', () => {
    it('shows the same change in Slack, email, App Home, the panel, and My work', async () => {
      await approveOnce({}, [step(['cleo', 'dev'], ANYONE)]);
      await write(RAISED);
      await ask();

      const email = story().sandbox.mail.all().at(-1)?.text;
      const pages = [(await story().approval('cleo', place)).may.decide, await story().inbox('cleo')];
      for (const text of [
        request(),
        email,
        wordsOf(await story().openHome('cleo')),
        ...pages.map((each) => JSON.stringify(each)),
      ]) {
        expect(text).toMatch(new RegExp(`Changed ${since}.*up to .*150.* → .*450`, 's'));
        expect(text).not.toContain('This policy applies');
      }
      expect(email).toMatch(/Approved by Cleo Dale on .*up to \[removed: 150\] → \[added: 450\] euros/s);
      const { text, blocks } = story().message('cleo');
      expect(text).toContain('[removed: 150] → [added: 450]');
      expect(JSON.stringify(blocks)).toMatch(/"150","style":[^}]*"strike":true.*"450","style":[^}]*"bold":true/);
      expect(request().includes('Compare in Confluence')).toBe(place.kind === 'page');
    });

    it('says "Same" exactly while the text is the approved one', async () => {
      await approveOnce();
      await ask();
      expect(request()).toMatch(new RegExp(`${same} as approved.*This policy applies`, 's'));
      await write(RAISED);
      expect(request()).not.toContain(same);
      expect(changes()).toEqual(['150 → 450']);
      await write(POLICY);
      expect(request()).toContain(`${same} as approved`);
    });

    it('doesn’t say "Same" if only the title changed', async () => {
      await approveOnce();
      await (place.kind === 'page'
        ? story().editPage(place.id, ADA, { title: 'Trips' })
        : story().editItem(place.id, ADA, { summary: 'Trips' }));
      await ask();
      expect(request()).toMatch(new RegExp(`Changed ${since}.*Trips`, 's'));
    });

    it('doesn’t say "Same" if that approval didn’t watch the text', async () => {
      await approveOnce({ parts: ['summary', 'title'] });
      await write(RAISED);
      await askDirectly('cleo');
      expect(request()).not.toContain(same);
    });

    it.each(['tell', 'ask-again', 'mark'])(
      'stops saying "Same" when edits are submitted again under %s',
      async (onChange) => {
        await approveOnce({ onChange }, [step(['cleo'], { allow: { requestChanges: true } })]);
        await ask();
        accepted(await story().decide('cleo', 'request-changes', { place, comment: 'Too low.' }));
        await write(RAISED);
        accepted(await story().act('ada', { type: 'resubmit', step: 0 }, place));
        expect(request()).not.toContain(same);
        expect(changes()).toEqual(['150 → 450']);
      },
    );

    it('shows each change once, under its own baseline', async () => {
      await approveOnce();
      await write(RAISED);
      await ask();
      await write(RAISED.replace('30', '80'));

      expect(request()).toMatch(new RegExp(`Changed since you were asked.*30 → 80.*Changed ${since}.*150 → 450`, 's'));
      expect(changes()).toHaveLength(2);
    });

    it('shares five lines between the baselines, numbers first, and counts the rest', async () => {
      const notes = ['Taxis', 'Visas', 'Gifts', 'Tips', 'Phones', 'Tolls', 'Ferries']
        .map((each) => `${each} need a reciept from the seller.\n`)
        .join('');
      await write(notes + POLICY);
      await approveOnce();
      await write(notes + RAISED);
      await ask();
      await write(notes.replaceAll('reciept', 'receipt') + RAISED);

      expect(changes()).toEqual([...Array(4).fill('reciept → receipt'), '150 → 450']);
      expect(request().match(/\d+ more changes?/g)).toEqual(['3 more changes']);
    });

    it('keeps the baseline in a later step, and after a restart or a cancelled request', async () => {
      await approveOnce({}, [step(['cleo']), step(['ben'], { name: 'Legal' })]);
      await decide('ben');
      await write(RAISED);
      await ask();
      await decide();
      expect(request('ben')).toContain('150 → 450');
      accepted(await story().act('ada', { type: 'restart' }, place));
      expect(changes()).toEqual(['150 → 450']);
      await story().settle(1);
      accepted(await story().cancel('ada', place));
      await ask();
      expect(changes()).toEqual(['150 → 450']);
    });

    it('compares with the last approval, until that is deleted', async () => {
      await approveOnce();
      await write(RAISED);
      const { id } = await ask();
      await decide();
      await write(POLICY.replace('150', '900'));
      await ask();
      expect(changes()).toEqual(['450 → 900']);
      await remove(id);
      expect(changes()).not.toContain('450 → 900');
    });

    it('prefers what each reader of a direct request last approved', async () => {
      await approveOnce();
      await write(RAISED);
      await askDirectly('ben');
      await decide('ben');
      await write(POLICY.replace('150', '900'));
      await askDirectly('ben', 'cleo', 'dev');

      expect(changes()).toEqual(['150 → 900']);
      expect(request('ben')).toContain('450 → 900');
      expect(story().sandbox.mail.all().at(-1)?.text).toContain('[removed: 450]');
    });

    it('gives no text to a channel, an external approver’s email, or a reader without access', async () => {
      const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
      await approveOnce({}, [step(['cleo'], { ...ANYONE, delivery })]);
      await write(RAISED);
      await ask();
      accepted(
        await story().act(
          'ada',
          { type: 'add-approver', step: 0, who: 'sam@supplier.example', reason: 'Expert' },
          place,
        ),
      );
      const { jira, confluence, mail } = story().sandbox;
      (place.kind === 'page' ? confluence : jira).restrict(place.id, { users: [ADA, APP_ACCOUNT.accountId] }, ADA);
      const inChannel = story().messages('ben');
      await story().settle(10);
      await write(RAISED.replace('30', '80'));

      expect([inChannel.length, mail.all().length]).not.toContain(0);
      const all = [
        inChannel,
        mail.all(),
        story().messages('cleo'),
        await story().openHome('cleo'),
        await story().inbox('cleo'),
      ];
      expect(JSON.stringify(all)).not.toContain('euros');
    });
  });

  describe('has no baseline in an approval that', () => {
    it.each<[string, () => Promise<unknown>]>([
      ['ignored changes', () => approveOnce({ onChange: 'ignore' })],
      ['was deleted', async () => remove(await approveOnce())],
      [
        'was overruled',
        async () => {
          await approveOnce();
          await ask();
          await decide('cleo', 'reject');
        },
      ],
      [
        'changed between its decisions',
        async () => {
          await approveOnce({}, [step(['cleo', 'ben'])]);
          await write(RAISED);
          await decide('ben');
        },
      ],
    ])('%s', async (_, prepare) => {
      await prepare();
      await ask();
      expect(request()).not.toMatch(/since|Approved/);
      await askDirectly('cleo');
      expect(request()).not.toMatch(/since|Approved/);
    });

    it('belongs to another definition', async () => {
      await approveOnce();
      await define({}, [step(['cleo'])], 'Legal');
      await ask('Legal');
      expect(request()).not.toContain('was approved');
    });

    it.each(['undone', 'overruled', 'deleted'])('is %s while the request is open', async (how) => {
      await define();
      const { id: approvalId } = await ask();
      accepted(await story().decide('cleo', 'approve', { place }));
      await story().settle(how === 'undone' ? 1 : 10);
      await askDirectly('ben');
      await story().settle(1);

      if (how === 'undone')
        accepted(await story().at(place, 'approvals/withdraw', 'cleo', { approvalId, requestId: 'undo-first' }));
      if (how === 'overruled') await ask().then(() => decide('cleo', 'reject'));
      if (how === 'deleted') await remove(approvalId);
      await story().settle(10);

      expect(JSON.stringify(await story().inbox('ben'))).not.toContain('was approved');
      expect(request('ben')).not.toContain('was approved');
    });
  });

  describe('that is edited while it is open', () => {
    it.each(['tell', 'ask-again'])('shows all edits since the first request with the policy %s', async (onChange) => {
      await define({ onChange });
      await ask();
      await write(POLICY.replace(/Flights.*\n/, ''));
      for (const limit of ['200', '250', '300', '350', '450'])
        await write(POLICY.replace(/Flights.*\n/, '').replace('150', limit));
      await story().settle(10);

      expect(changes()).toEqual(['150 → 450']);
      expect(request()).toMatch(/Removed.*Flights need the consent/s);
    });

    it('compares with what each reader was first asked about', async () => {
      await define();
      await ask();
      await write(RAISED);
      accepted(
        await story().act('ada', { type: 'add-approver', step: 0, who: PEOPLE.ben.accountId, reason: 'Expert' }, place),
      );
      expect(request('ben')).not.toContain('since you were asked');
      await write(POLICY.replace('150', '900'));

      expect(changes()).toEqual(['150 → 900']);
      expect(request('ben')).toContain('450 → 900');
    });

    it('shows a number at the end of a long sentence among 120', async () => {
      const text = Array.from(
        { length: 120 },
        (_, n) => `Rule ${n} says that everyone who travels for the company on any day may spend up to ${n + 50}.`,
      ).join(' ');
      await write(text);
      await askDirectly('cleo');
      await write(text.replace('to 150', 'to 950'));
      expect(request()).toContain('spend up to 150 → 950');
    });
  });
});

describe('a work item’s other fields', () => {
  const { story, ask, askDirectly, decide, request } = withPolicy(SHOP_1);
  const setAmount = (amount: number) => story().editItem(SHOP_1.id, ADA, { customfield_10103: amount });

  it.each([
    ['after the approval', 500, /Changed since it was approved.*from 500 to 50,000/s],
    ['between its decisions', 50_000, /^(?!.*since it was approved)/s],
  ])('rule out "Same" if one that is only shown changed %s', async (_, second, expected) => {
    await setAmount(500);
    await story().define('Travel', [step(['ben', 'cleo'])], { terms: { details: ['customfield_10103'] } });
    await ask();
    await decide('ben');
    await setAmount(second);
    await decide('cleo');
    await setAmount(50_000);
    await ask();
    expect(request()).toMatch(expected);
  });

  it('don’t count as changed by the earlier approval’s own label', async () => {
    const changes = { parts: ['summary', 'description', 'labels'] };
    await story().define('Travel', [step(['cleo'])], {
      terms: { changes, onApproved: [{ type: 'add-label', label: 'approved' }] },
    });
    await ask();
    await decide();
    await askDirectly('cleo');
    expect(request()).toContain('Same summary and description as approved');
  });
});
