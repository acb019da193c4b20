import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { MACRO_LINE } from '../../../sandbox/confluence/macro';
import type { MacroExport } from '../../../sandbox/forge/macro-export';
import { DAY_MS } from '../../../src/base/shared/durations';
import { validateAdf } from '../../support/adf-schema';
import { fillStore } from '../../support/fill-store';
import { shownChanges } from '../../support/shown-changes';
import { openMacro } from '../../support/sign-offs';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const place = RETURN_POLICY;
const TEXT = 'Customers may return goods within thirty days.';
const LOST_EDIT = { at: 'event:avi:confluence:updated:page', kind: 'lost' } as const;
const NOT_VERSION_2 = 'You’re reading version 2, which isn’t approved. Ben approved version 1 on DAY.';
const STILL_COUNTS = 'You’re reading version 2. Ben approved version 1 on DAY. The approval still counts.';

const edit = (story: Story, text = 'Sixty days.', minor = false) =>
  story.editPage(place.id, ada.accountId, { text, minor });
const linesFor = async (story: Story, by = 'dev') => (await openMacro(story, by)).lines;

async function requested(terms: object = {}, steps = [step(['ben'])], story?: Story): Promise<Story> {
  const opened = story ?? (await openStory());
  await opened.define('Policy', steps, { terms: { changes: { onChange: 'mark' }, ...terms } });
  await opened.start('Policy', { place });
  return opened;
}

async function approved(terms: object = {}, opened?: Story): Promise<Story> {
  const story = await requested(terms, undefined, opened);
  accepted(await story.decide('ben', 'approve', { place }));
  return story;
}

async function pagesWith({ sandbox }: Story, cql: string): Promise<readonly string[]> {
  const request = new Request(`${sandbox.world.site.url}/wiki/rest/api/search?${new URLSearchParams({ cql })}`);
  const response = await sandbox.confluence.fetch(request, { type: 'user', accountId: ada.accountId });
  const found = z.object({ results: z.array(z.object({ content: z.object({ id: z.string() }) })) });
  return found.parse(await response.json()).results.map(({ content }) => content.id);
}

describe('the macro', () => {
  it('follows a page from its request to its approval, an edit, and the next request', async () => {
    const story = await openStory();
    expect((await openMacro(story, 'ada')).signOffs).toMatchObject([
      { headline: 'No approval yet', action: 'request' },
    ]);

    await requested({ undoMinutes: 5, validity: { days: 30, renewDaysBefore: 0 } }, [step(['ben', 'cleo'])], story);
    await story.decide('ben', 'approve', { place });
    expect(await linesFor(story)).toEqual(['Version 1 is waiting for approval']);
    expect((await openMacro(story, 'cleo')).signOffs).toMatchObject([
      {
        headline: 'Version 1 needs your approval',
        action: 'decide',
        rows: [{ decision: 'Approved' }, { decision: 'Waiting' }],
      },
    ]);

    await story.decide('cleo', 'approve', { place });
    expect(await linesFor(story)).toEqual([
      expect.stringMatching(
        /^Approved, final at \d+:\d\d [AP]M .+ \| Until then, the last decision on version 1 can be undone\.$/,
      ),
    ]);
    await story.settle(10);
    expect((await openMacro(story, 'dev')).signOffs).toMatchObject([
      { headline: 'Version 1 is approved', tone: 'good', layout: 'table', validUntil: expect.any(Number) },
    ]);

    await edit(story);
    const outdated = await openMacro(story, 'dev');
    expect(outdated.lines).toEqual([
      'Approval outdated | You’re reading version 2, which isn’t approved. Ben and Cleo approved version 1 on DAY.',
    ]);
    const [read, changes] = outdated.signOffs[0]?.links ?? [];
    expect(read).toEqual({ label: 'Read version 1', url: expect.stringMatching(/pageId=50001&pageVersion=1$/) });
    expect(await story.approval('dev', place)).toMatchObject({
      approvedVersion: { version: 1, url: read?.url },
      changesUrl: changes?.url,
    });

    await story.start('Policy', { place });
    expect((await openMacro(story, 'ben')).signOffs).toMatchObject([
      {
        headline: 'Version 2 needs your approval',
        links: [{ label: 'See changes since version 1', url: changes?.url }],
      },
    ]);
  });

  it.each([
    [{ onChange: 'mark' }, 'Approval outdated', 'outdated'],
    [{ onChange: 'ask-again' }, 'Approval outdated', 'outdated'],
    [{ onChange: 'tell' }, 'Approved, changed since', 'approved'],
    [{ onChange: 'ignore' }, 'Approved, changed since', 'approved'],
    [{ onChange: 'mark', ignoreMinorEdits: true }, 'Approved, changed since', 'approved'],
    [{ onChange: 'mark', parts: ['title'] }, 'Approved, changed since', 'approved'],
  ])('detects a minor edit whose event is lost, with the policy %j', async (changes, headline, state) => {
    const story = await approved({ changes });
    story.sandbox.faults.add([LOST_EDIT]);
    await edit(story, 'Sixty days.', true);

    expect(await linesFor(story)).toEqual([`${headline} | ${state === 'approved' ? STILL_COUNTS : NOT_VERSION_2}`]);
    await story.sandbox.drain();
    expect(await pagesWith(story, `batonPageState = ${state}`)).toEqual([place.id]);
  });

  it('doesn’t say that an edited approval counts while it can still be undone', async () => {
    const story = await approved({ changes: { onChange: 'ignore' }, undoMinutes: 5 });
    await edit(story);

    expect(await linesFor(story)).toEqual([
      'Approved, not final yet | You’re reading version 2. Ben approved version 1 on DAY.',
    ]);
  });

  it('detects an edit on a page that Baton itself can’t open', async () => {
    const story = await approved();
    story.sandbox.confluence.restrict(place.id, { users: [ada.accountId, dev.accountId] }, ada.accountId);
    await edit(story);

    expect(await linesFor(story)).toEqual([`Approval outdated | ${NOT_VERSION_2}`]);
    expect(await linesFor(story, 'cleo')).toEqual([expect.stringMatching(/^Baton can’t check this page/)]);
  });

  it.each([1, 5, 40])('detects an upload to a page with %i files even if the event is lost', async (files) => {
    const story = await openStory();
    const attach = (name: string) => story.sandbox.confluence.attach(place.id, name, ada.accountId);
    attach('plan.png');
    for (let nth = 1; nth < files; nth += 1) attach(`other-${nth}.png`);
    await edit(story, '<ac:image><ri:attachment ri:filename="plan.png" /></ac:image>');
    await approved({}, story);
    expect(await openMacro(story, 'dev')).toMatchObject({ lines: ['Version 2 is approved'], points: 3 + files });

    story.sandbox.faults.add([{ at: 'event:avi:confluence:updated:attachment', kind: 'lost' }]);
    attach('plan.png');
    expect(await linesFor(story)).toEqual([expect.stringContaining('outdated | A file on this page has changed.')]);
  });

  it('doesn’t outdate the approval when the macro is inserted or removed', async () => {
    const story = await approved({ changes: { onChange: 'mark', ignoreWhitespace: false } });

    await edit(story, `${MACRO_LINE}\n${TEXT}`);
    expect(await openMacro(story, 'dev')).toMatchObject({
      lines: ['Version 1 is approved | You’re reading version 2, which has the same text.'],
      points: 2,
    });
    await edit(story, TEXT);
    const approval = await story.approval('dev', place);
    expect([approval.outdated, shownChanges(approval)]).toEqual([false, []]);
  });

  it('shows the state of the version on screen even if the page has newer versions', async () => {
    const story = await approved();
    await edit(story);
    await edit(story, TEXT);
    const linesAt = async (pageVersion: number) => (await openMacro(story, 'dev', { pageVersion })).lines;

    expect(await linesAt(1)).toEqual(['Version 1 was approved | You’re reading version 1. The current version is 3.']);
    expect(await linesAt(2)).toEqual([
      'Version 2 isn’t approved | You’re reading version 2. The current version is 3.',
    ]);
    expect(await linesAt(99)).toEqual([expect.stringMatching(/^Version 1 is approved \| You’re reading version 3/)]);
  });

  it('detects a step that a label made necessary, even if the label’s event is lost', async () => {
    const when = { fact: 'label', op: 'is', values: ['legal'] };
    const story = await requested({}, [step(['ben']), step(['cleo'], { name: 'Legal', when })]);
    await story.decide('ben', 'approve', { place });
    story.sandbox.faults.add([{ at: 'event:avi:confluence:added:label', kind: 'lost' }]);
    await story.labelPage(place.id, ada.accountId, 'legal');

    expect(await linesFor(story)).toEqual([
      'Approval outdated | Ben approved version 1 on DAY. But step “Legal” is now needed.',
    ]);
  });

  it('names the version of each decision if the page changed between them', async () => {
    const story = await requested({ changes: { onChange: 'tell' } }, [step(['ben', 'cleo'])]);
    await story.decide('ben', 'approve', { place });
    await edit(story);
    await story.decide('cleo', 'approve', { place });

    expect((await openMacro(story, 'dev')).signOffs).toMatchObject([
      {
        headline: 'Changed during the approval',
        notes: [[expect.any(String), ' The approval still counts.']],
        rows: [{ decision: 'Approved (version 1)' }, { decision: 'Approved' }],
      },
    ]);
  });

  it('reports a lapse before the sweep has recorded it', async () => {
    const story = await approved({ validity: { days: 30, renewDaysBefore: 0 } });
    story.sandbox.clock.advance(30 * DAY_MS);

    expect(await linesFor(story)).toEqual([
      'Approval no longer valid | Ben approved version 1 on DAY. The approval was valid until DAY.',
    ]);
  });

  it('shows requested changes, and puts a rejection above another definition’s approval', async () => {
    const story = await approved();
    await story.define('Legal', [step(['cleo'], { allow: { requestChanges: true, abstain: false } })]);
    story.sandbox.clock.advance(1_000);
    await story.start('Legal', { place });
    await story.decide('cleo', 'request-changes', { place, comment: 'Shorter' });
    expect((await openMacro(story, 'ada')).signOffs[0]).toMatchObject({
      headline: 'Changes requested',
      action: 'resubmit',
    });

    await story.act('ada', { type: 'resubmit', step: 0 }, place);
    await story.decide('cleo', 'reject', { place, comment: 'A secret' });

    const { lines, view } = await openMacro(story, 'dev');
    expect(lines).toEqual([
      'Version 1 was rejected | You’re reading version 1, which this request doesn’t approve.',
      'Version 1 is approved',
    ]);
    expect(JSON.stringify(view)).not.toContain('A secret');
  });

  it('shows direct requests side by side until a request for a newer version replaces them', async () => {
    const story = await openStory();
    accepted(await story.admin('direct/save', { isOn: true, details: [], watched: [] }));
    async function ask(by: 'ben' | 'cleo' | 'dev'): Promise<void> {
      story.sandbox.clock.advance(1_000);
      const chosen = [{ step: 0, people: [PEOPLE[by].accountId] }];
      accepted(
        await story.at(place, 'approvals/start', 'ada', {
          definitionId: 'def-direct',
          chosen,
          requestId: `request-${by}`,
        }),
      );
      await story.sandbox.drain();
      accepted(await story.decide(by, 'approve', { place }));
      await story.settle(10);
    }
    await ask('ben');
    await ask('cleo');
    expect(await linesFor(story)).toEqual(['Version 1 is approved', 'Version 1 is approved']);

    await edit(story);
    expect(await linesFor(story)).toEqual([expect.stringMatching(/^Approval outdated .* Cleo approved version 1/)]);
    await ask('dev');
    expect(await linesFor(story)).toEqual(['Version 2 is approved']);
  });

  it('labels a delegate’s decision, a vote, and an automatic approval at the deadline correctly', async () => {
    const story = await openStory();
    const absence = { from: story.sandbox.clock.now(), until: story.sandbox.clock.now() + DAY_MS };
    accepted(await story.own('delegations/save', 'ben', { ...absence, definitions: 'all', to: [dev.accountId] }));
    const vote = { options: [{ name: 'Spring' }, { name: 'Fall' }] };
    const silent = { name: 'Last', deadline: { dueInMinutes: 20, onExpiry: 'approve' } };
    await requested({}, [step(['ben']), step(['cleo'], { name: 'Date', vote }), step(['cleo'], silent)], story);
    accepted(await story.decide('dev', 'approve', { place }));
    accepted(await story.decide('cleo', 'vote', { place, options: [1] }));
    await story.settle(30);

    const [signOff] = (await openMacro(story, 'ada')).signOffs;

    expect(signOff?.rows.map(({ person, inPlaceOf, decision }) => [person, inPlaceOf, decision])).toEqual([
      [dev.accountId, ben.accountId, 'Approved'],
      [cleo.accountId, undefined, 'Voted for “Fall”'],
      [undefined, undefined, '“Fall” won.'],
      [cleo.accountId, undefined, 'No decision'],
      [undefined, undefined, 'Approved because nobody decided in time.'],
    ]);
  });

  it('costs 2 REST points to open and none to poll, and returns a decision at once', async () => {
    const story = await requested();
    const opened = await openMacro(story, 'dev');
    await story.settle(5);
    const polled = await openMacro(story, 'dev', { version: opened.version });
    expect([opened.points, polled.points, polled.view]).toEqual([2, 0, undefined]);

    await story.press('ben', 'approve');

    const changed = await openMacro(story, 'dev', { version: polled.version });
    expect(changed).toMatchObject({ lines: ['Version 1 is approved'], points: 2 });
    expect((await openMacro(story, 'dev', { id: '50002' })).points).toBe(2);
  });

  it('says that a blog post can’t be approved', async () => {
    const { lines, points } = await openMacro(await openStory(), 'ada', { type: 'blogpost' });

    expect([lines, points]).toEqual([[expect.stringMatching(/^Not approved \| Blog posts can’t/)], 0]);
  });

  it.each(['unlicensed', 'anonymous'] as const)(
    'gives an %s reader the state, and nothing else',
    async (accountType) => {
      const story = await approved();
      story.sandbox.faults.add([LOST_EDIT]);
      await edit(story);

      const { lines, view, version } = await openMacro(story, 'dev', { accountType });

      expect(lines).toEqual([
        'Approval outdated | You’re reading version 2, which isn’t approved. Version 1 was approved on DAY.',
      ]);
      expect(JSON.stringify([view, version])).not.toMatch(/Policy|Review|request|712020|Ben/);
      expect(
        story.sandbox
          .invocations()
          .at(-1)
          ?.restCalls.filter(({ isAsUser }) => isAsUser),
      ).toEqual([]);
      const context = { accountType, extension: { content: { id: place.id } } };
      const call = { module: 'sign-offs', functionKey: 'approvals/list', accountId: dev.accountId, context };
      expect(await story.sandbox.invoke(call)).toMatchObject({ ok: false, field: 'accountType' });
    },
  );
});

describe('an export', () => {
  /** The texts of the document, separated by bars. */
  async function exported({ sandbox }: Story, request: Partial<MacroExport> = {}): Promise<string> {
    const adf = await sandbox.exportMacro({ id: place.id, exportType: 'pdf', accountId: dev.accountId, ...request });
    expect(validateAdf(adf)).toBe(true);
    return [...JSON.stringify(adf).matchAll(/"text":"([^"]*)"/g)].map(([, text]) => text).join('|');
  }

  it.each(['pdf', 'word'] as const)(
    'to %s includes the state and the table, and detects an edit whose event was lost',
    async (exportType) => {
      const story = await approved();
      expect(await exported(story, { exportType })).toBe(
        'Version 1 is approved|Step|Approver|Decision|Date|Review|Ben Castle|Approved|Oct 12, 2026, 8:00 AM UTC|' +
          'Policy · Requested by Ada Brook|Approval status as of Oct 12, 2026, 8:00 AM UTC.',
      );

      story.sandbox.faults.add([LOST_EDIT]);
      await edit(story);

      expect(await exported(story, { exportType })).toMatch(
        /^Approval outdated\|You’re reading version 2, which isn’t.*\|Approved \(version 1\)\|/,
      );
    },
  );

  it('says that it can’t verify the text in the page history, during an outage, or if Baton can’t open the page', async () => {
    const story = await approved();
    expect(await exported(story, { exportType: 'other' })).toMatch(/^Baton can’t check this version\|.*version 1/);

    story.sandbox.faults.add([{ at: 'confluence:GET /wiki/api/v2/pages/{id}', kind: 'server-error' }]);
    expect(await exported(story)).toMatch(/^Baton couldn’t check the approval\|Don’t take this text as approved/);

    story.sandbox.confluence.restrict(place.id, { users: [dev.accountId] }, ada.accountId);
    expect(await exported(story)).toMatch(/^Baton can’t check this page/);
  });

  it('shows no names to a guest or an anonymous reader', async () => {
    const story = await approved();
    story.sandbox.confluence.setLicense(dev.accountId, 'guest');

    for (const accountId of [dev.accountId, 'unidentified'])
      expect(await exported(story, { accountId })).toMatch(/^Version 1 is approved\|Approval status as of [^|]*$/);
  });
});

describe('CQL', () => {
  it('finds a page by its state, even if the first write of that property fails', async () => {
    const story = await openStory();
    story.sandbox.faults.add([
      { at: 'confluence:POST /wiki/api/v2/pages/{id}/properties', kind: 'server-error', skip: 1, times: 3 },
    ]);
    await requested({}, undefined, story);
    expect(await pagesWith(story, 'batonPageState = pending')).toEqual([]);

    await story.settle(10);

    expect(await pagesWith(story, 'batonPageState in (pending, rejected)')).toEqual([place.id]);
  });

  it('finds a page that was approved before the property existed', async () => {
    const story = await approved();
    const { sandbox } = story;
    const url = `${sandbox.world.site.url}/wiki/api/v2/pages/${place.id}/properties`;
    const asAda = (request: Request) => sandbox.confluence.fetch(request, { type: 'user', accountId: ada.accountId });
    const { results } = Object(await (await asAda(new Request(`${url}?key=baton_approval`))).json());
    await asAda(new Request(`${url}/${results[0].id}`, { method: 'DELETE' }));
    expect(await pagesWith(story, 'batonPageState = approved')).toEqual([]);

    await story.settle(70);

    expect(await pagesWith(story, 'batonPageState = approved')).toEqual([place.id]);
  });

  it.each([
    ['at once', []],
    ['within a day if its event is lost', [{ at: 'event:avi:confluence:copied:page', kind: 'lost' } as const]],
  ])('stops finding a copy as approved %s', async (_, faults) => {
    const story = await approved();
    story.sandbox.faults.add(faults);

    const id = story.sandbox.confluence.copy(place.id, ada.accountId);

    expect((await openMacro(story, 'dev', { id })).lines).toEqual(['No approval yet']);
    story.sandbox.clock.advance(faults.length * DAY_MS);
    await story.sandbox.drain();
    expect(await pagesWith(story, 'batonPageState = approved')).toEqual([place.id]);
    expect(story.sandbox.confluence.page(id)?.properties['baton-approval']).toMatchObject({ title: 'Approvals' });
  });
});

describe('a request that is cancelled after an objection', () => {
  /** One of two from Legal rejects, a colleague approves a direct request, and the requester cancels Legal's. */
  async function bypassed(place: typeof SHOP_1): Promise<Story> {
    const story = await openStory();
    await story.define('Legal', [step(['ben', 'dev'], { quorum: { type: 'any' } })]);
    const { id: approvalId } = await story.start('Legal', { place });
    accepted(await story.decide('ben', 'reject', { place, comment: 'No.' }));
    await story.settle(1);
    const chosen = [{ step: 0, people: [cleo.accountId] }];
    accepted(
      await story.at(place, 'approvals/start', 'ada', { definitionId: 'def-direct', chosen, requestId: 'direct-1' }),
    );
    accepted(await story.decide('cleo', 'approve', { place }));
    accepted(
      await story.at(place, 'approvals/act', 'ada', { approvalId, action: { type: 'cancel' }, requestId: 'cancel-1' }),
    );
    await story.settle(11);
    return story;
  }

  it('keeps the page from reading as approved in the byline, in CQL, and in the macro', async () => {
    const story = await bypassed(place);

    expect(story.sandbox.confluence.page(place.id)?.properties).toMatchObject({
      'baton-approval': { title: 'Approval cancelled' },
      baton_approval: { state: 'cancelled' },
    });
    expect((await openMacro(story, 'dev')).signOffs.map(({ tone }) => tone)).toEqual(['warning']);
  });

  it('is corrected without a message where an earlier version wrote "approved"', async () => {
    const story = await bypassed(SHOP_1);
    const { sandbox } = story;
    const url = `${sandbox.world.site.url}/rest/api/3/issue/SHOP-1/properties/baton-approval`;
    const put = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: '{"state":"approved"}' };
    await sandbox.jira.fetch(new Request(url, put), { type: 'user', accountId: ada.accountId });
    const done = { 'lists-by-space-id': 0, 'page-state': 0, 'overdue-stages': 0, verdicts: 0 };
    const value = { version: 9, data: { v: 1, done, nextAt: 0 } };
    await fillStore(sandbox, [{ entityName: 'lease', key: 'approval-backfill', value }]);
    const countMessages = () =>
      (['ada', 'ben', 'cleo', 'dev'] as const).flatMap(story.messages).length + sandbox.mail.all().length;
    const before = countMessages();
    expect(story.property()).toEqual({ state: 'approved' });

    await story.hours(25);

    expect([story.property(), countMessages()]).toMatchObject([{ state: 'cancelled' }, before]);
    expect(accepted(await story.admin('approvals/corrected'))).toEqual({ subjects: 1, isRunning: false });
  });
});
