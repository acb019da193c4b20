import { afterEach, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { arrange, casesOf, matches } from '../../../static/app/src/settings/template-editor/arrange';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step, TEAM } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const id = 'assignment.offer';
const text = {
  label: 'Neu',
  body: '*{{name}}* wartet in {{pool}}.',
  email: { label: 'Arbeit', body: 'Bitte {{name}} annehmen.' },
};

let story: Story;
afterEach(() => story.sandbox.close());

const changedIds = async (): Promise<string[]> =>
  accepted(await story.admin('templates/list')).flatMap((each) => (each.custom ? [each.id] : []));

it('offers work with the site’s template until it is reset, and records both changes', async () => {
  const work = await openWorkStory({ members: ['ben', 'dev'] });
  story = work;
  accepted(await story.admin('templates/save', { id, text }));
  await work.report(2);
  expect(work.read('ben')[0]).toMatch(/^Neu: SHOP-\d Cart is empty\nSHOP-\d wartet in Support\.\n.*\n\[accept\]/);
  expect(story.mailsTo('dev')[0]?.subject).toContain('Arbeit: SHOP-');

  accepted(await story.admin('templates/save', { id }));
  await work.report(2);
  expect(work.read('ben')[1]).toMatch(/^Work offered/);
  expect(accepted(await story.admin('templates/history', { id })).map((each) => each.text)).toEqual([undefined, text]);
  expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
    expect.objectContaining({
      by: PEOPLE.ada.accountId,
      what: 'Template “Assignments: Work offered”',
      after: 'Default',
    }),
  );
});

it.each([
  { place: SHOP_1, product: 'Jira' },
  { place: RETURN_POLICY, product: 'Confluence' },
])('uses the site’s templates for a request and its outcome in $product', async ({ place, product }) => {
  story = await openStory();
  const templates = {
    'approval.request': { label: 'Freigabe', body: '{{requester}} wartet in {{product}} auf {{definition}}.' },
    'approval.approved': { label: 'Freigegeben', body: 'Von {{deciders}}: {{comment}}' },
  };
  accepted(
    await story.admin('templates/import', { json: JSON.stringify({ baton: 'templates', format: 1, templates }) }),
  );
  await story.define('Launch', [step(['ben', 'dev'], { quorum: { type: 'any' } })]);

  await story.start('Launch', { place });
  expect(wordsOf(story.message('ben'))).toContain(`<@${PEOPLE.ada.slack}> wartet in ${product} auf Launch.`);
  expect(JSON.stringify(story.sandbox.mail.all())).toContain(`Ada Brook wartet in ${product} auf Launch.`);

  accepted(await story.decide('ben', 'approve', { place, comment: 'rollback_plan_v2' }));
  await story.settle();
  expect(story.message('ada').text).toMatch(/^Freigegeben: .+ Von Ben Castle: rollback_plan_v2/);
});

it('uses the Confluence template only for pages, and falls back to the Jira template after a reset', async () => {
  story = await openStory();
  const ofPages = 'approval.request@confluence';
  accepted(await story.admin('templates/save', { id: 'approval.request', text: { label: 'Item', body: 'Decide.' } }));
  accepted(await story.admin('templates/save', { id: ofPages, text: { label: 'Page', body: 'Read.' } }));
  await story.define('Launch', [step(['ben'])]);
  await story.define('Review', [step(['cleo'])]);

  await story.start('Launch', { place: SHOP_1 });
  expect(story.message('ben').text).toMatch(/^Item: /);
  await story.start('Launch', { place: RETURN_POLICY });
  expect(story.message('ben').text).toMatch(/^Page: /);

  accepted(await story.admin('templates/save', { id: ofPages }));
  await story.start('Review', { place: RETURN_POLICY });
  expect(story.message('cleo').text).toMatch(/^Item: Return policy/);
  expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
    expect.objectContaining({ what: 'Template “Approvals: Approval request (Confluence)”', after: 'Same as Jira' }),
  );
});

it('uses the edited request for an automatic start, until that has its own text', async () => {
  story = await openStory();
  const automatic = 'approval.request-automatic';
  const save = async (id: string, text?: object) => accepted(await story.admin('templates/save', { id, text }));
  const standard = (await save(automatic)).find((each) => each.id === automatic)?.standard;
  // A request by the reader has the text of an automatic start.
  await story.define('Launch', [step(['ben'], { exclude: [] })]);
  async function labels(): Promise<readonly (string | undefined)[]> {
    for (const place of [SHOP_1, RETURN_POLICY]) await story.start('Launch', { place, by: 'ben' });
    await story.settle(10);
    return story
      .messages('ben')
      .slice(-2)
      .map(({ text }) => text.split(':')[0]);
  }

  await save('approval.request', { label: 'Item', body: 'Decide.' });
  await save('approval.request@confluence', { label: 'Page', body: 'Read.' });
  expect(await labels()).toEqual(['Item', 'Page']);

  await save(automatic, standard);
  expect(await labels()).toEqual(['Approval requested', 'Approval requested']);

  await save(automatic, { label: 'Item', body: 'Decide.' });
  expect(await labels()).toEqual(['Item', 'Page']);
});

it('exports and imports a Confluence template, even if it equals the default', async () => {
  story = await openStory();
  const [request] = accepted(await story.admin('templates/list'));
  const templates = { 'approval.request@confluence': request?.standard };
  const json = JSON.stringify({ baton: 'templates', format: 1, templates });

  accepted(await story.admin('templates/import', { json }));

  expect(JSON.parse(accepted(await story.admin('templates/export')).json).templates).toEqual(templates);
  expect(await story.admin('templates/save', { id: `${id}@confluence`, text })).toMatchObject({ field: 'id' });
});

it('fills in the work item’s priority and type in an offer, and the current ones later', async () => {
  const work = await openWorkStory({ members: ['ben'] });
  story = work;
  for (const id of ['assignment.offer', 'assignment.accepted', 'assignment.reassigned'])
    accepted(await story.admin('templates/save', { id, text: { label: 'Neu', body: '({{priority}}/{{type}})' } }));
  await work.report(1);
  expect(work.read('ben')[0]).toMatch(/\(\w+\/Bug\)/);
  await work.answer('ben', 'accept');
  expect(work.read('ben')[0]).toMatch(/\(\w+\/Bug\)/);

  await story.editItem('SHOP-3', PEOPLE.ada.accountId, { priority: { name: 'Lowest' }, issuetype: { name: 'Task' } });
  await story.settle(1);
  await story.editItem('SHOP-3', PEOPLE.ada.accountId, { assignee: { accountId: PEOPLE.dev.accountId } });
  await story.settle(6);
  expect(work.read('ben').at(-1)).toContain('(Lowest/Task)');
});

it('fills in the current priority in a reminder, and in the news for others', async () => {
  story = await openStory();
  const { ada, cleo, dev } = PEOPLE;
  const text = { label: 'Note', body: 'It is {{priority}}, with {{assignee}}.' };
  for (const id of ['approval.reminder', 'approval.news']) accepted(await story.admin('templates/save', { id, text }));
  await story.editItem('SHOP-1', ada.accountId, { priority: { name: 'Low' }, assignee: { accountId: dev.accountId } });
  const deadline = { dueInMinutes: 180, remindBeforeMinutes: [60] };
  await story.define('Order', [step(['ben'], { deadline })], {
    terms: { undoMinutes: 0, tell: { people: [cleo.accountId] } },
  });
  await story.start('Order');
  await story.settle(10);

  await story.editItem('SHOP-1', ada.accountId, { priority: { name: 'Highest' } });
  await story.settle(120);
  expect(story.message('ben').text).toContain('It is Highest, with Dev Ellis.');

  await story.press('ben', 'approve');
  await story.settle(2);
  expect(story.message('cleo').text).toContain('It is Highest, with Dev Ellis.');
});

it('fills in the subject’s fields, counts and names in a German template', async () => {
  story = await openStory();
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, {
    [AMOUNT]: 4_800,
    assignee: { accountId: PEOPLE.dev.accountId },
  });
  const german = (body: string): object => ({ label: 'Freigabe', body, language: 'de' });
  const templates = {
    'approval.request': german(
      '{{field.Amount}}|{{status}}|{{type}}|{{priority}}|{{assignee}}|{{space}}|{{approvals}} von {{needed}}',
    ),
    'approval.request@confluence': german('Version {{version}}'),
    'approval.approved': german('{{deciders}} haben zugestimmt.'),
  };
  accepted(
    await story.admin('templates/import', { json: JSON.stringify({ baton: 'templates', format: 1, templates }) }),
  );
  await story.define('Order', [step(['ben', 'cleo'], { quorum: { type: 'all' } })], { terms: { details: [AMOUNT] } });
  await story.define('Review', [step(['ben'])]);

  await story.start('Order');
  expect(story.message('ben').text).toMatch(/4,800\|In review\|\w+\|\w+\|Dev Ellis\|SHOP\|0 von 2/);
  await story.press('ben', 'approve');
  await story.press('cleo', 'approve');
  expect(story.message('ada').text).toContain('Ben Castle und Cleo Dale haben zugestimmt.');

  await story.start('Review', { place: RETURN_POLICY });
  expect(story.message('ben').text).toMatch(/Version \d/);
});

it('shows the approval count at the time of the request in a German email', async () => {
  story = await openStory();
  const text = { label: 'Erinnerung', body: '{{approvals}} von {{needed}} liegen vor.', language: 'de' };
  for (const id of ['approval.request', 'approval.reminder'])
    accepted(await story.admin('templates/save', { id, text }));
  await story.define('Order', [step(['ben', 'dev'], { quorum: { type: 'all' } })]);
  await story.start('Order');
  await story.press('ben', 'approve');
  await story.hours(2);

  accepted(await story.act('ada', { type: 'remind', step: 0 }));
  await story.settle(1);

  expect(story.mailsTo('dev').map((mail) => /\d von \d/.exec(mail.text)?.[0])).toEqual(['0 von 2', '1 von 2']);
});

it('transfers templates to another site in a definition’s export file, but only on request', async () => {
  story = await openStory();
  const definition = { id: await story.define('Launch', [step(['ben'])]) };
  const plain = accepted(await story.admin('definitions/export', definition));
  accepted(await story.admin('templates/save', { id, text }));
  const { json } = accepted(await story.admin('definitions/export', definition));
  await story.sandbox.close();

  story = await openStory();
  accepted(await story.admin('definitions/save', { definition: json }));
  expect(accepted(await story.admin('templates/import', { json: plain.json }))).toEqual([]);
  expect(accepted(await story.admin('templates/import', { json, isDryRun: true }))).toEqual([
    'Assignments: Work offered',
  ]);
  expect(await changedIds()).toEqual([]);

  accepted(await story.admin('templates/import', { json }));
  expect(JSON.parse(accepted(await story.admin('templates/export')).json).templates).toEqual({ [id]: text });
});

it('saves nothing if the text or file is invalid, or the person is not an admin', async () => {
  story = await openStory();
  const faulty = { label: 'Closed', body: '{{dew}}' };
  const fileWith = (more: object): { json: string } => ({
    json: JSON.stringify({ baton: 'templates', format: 1, templates: { [id]: text, ...more } }),
  });

  const answers = [
    await story.admin('templates/save', { id, text: faulty }),
    await story.admin('templates/save', { id, text }, 'ben'),
    await story.admin('templates/import', fileWith({ 'assignment.closed': faulty })),
    await story.admin('templates/import', fileWith({ other: text })),
    await story.admin('templates/import', { json: '[]' }),
    await story.admin('templates/import', { json: accepted(await story.admin('site/export')).json }),
    await story.admin('templates/import', fileWith({ 'assignment.closed': { label: 'Closed' } })),
  ];

  expect(answers).toMatchObject(
    [
      '{{dew}}',
      'admin',
      'assignment.closed',
      '“other”',
      'Baton exported',
      'a whole setup',
      'closed, body is missing',
    ].map((words) => ({
      error: expect.stringContaining(words),
    })),
  );
  expect(await changedIds()).toEqual([]);
});

it('previews a template with a real page, and refuses a subject that does not exist', async () => {
  story = await openStory();
  const { messages } = accepted(
    await story.admin('templates/preview', {
      id: 'approval.request',
      text: { ...text, body: 'Bitte.' },
      subject: RETURN_POLICY,
    }),
  );
  expect(messages[0]?.excerpt).toMatch(/return/i);
  expect(messages.map(({ headline }) => headline)).toEqual(['Neu: Return policy', 'Arbeit: Return policy']);

  const subject = { kind: 'work-item', id: 'SHOP-99' };
  expect(await story.admin('templates/preview', { id, text, subject })).toMatchObject({ ok: false, field: 'subject' });
});

it('sends the admin a test of an unsaved template, and says which delivery method failed', async () => {
  story = await openStory();
  const draft = {
    id: 'approval.request',
    text: { label: 'Look', body: 'At {{name}}' },
    subject: { kind: 'work-item', id: 'SHOP-1' },
  };

  expect((await story.admin('templates/test', { ...draft, text: { label: '', body: '' } })).ok).toBe(false);
  expect(accepted(await story.admin('templates/test', draft))).toEqual([
    { surface: 'slack', result: 'sent' },
    { surface: 'email', result: 'sent' },
  ]);
  expect(story.message('ada').text).toMatch(/At SHOP-1.*This is a test/);
  expect(story.sandbox.mail.all()).toMatchObject([
    { to: { address: expect.stringMatching(/^ada@/) }, text: expect.stringContaining('At SHOP-1') },
  ]);

  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'server-error' }]);
  expect(accepted(await story.admin('templates/test', draft))).toMatchObject([
    { result: 'failed' },
    { result: 'sent' },
  ]);

  const testInSlack = async () => accepted(await story.admin('templates/test', draft))[0];
  story.sandbox.slack.revoke(TEAM);
  await story.settle(1);
  expect(await testInSlack()).toEqual({ surface: 'slack', result: 'unreachable', cause: 'disconnected' });
  accepted(await story.admin('slack/delete', { teamId: TEAM }));
  expect(await testInSlack()).toEqual({ surface: 'slack', result: 'unreachable', cause: 'not-set-up' });
});

it('lists at most 80 rows, which lead to each text that is still sent exactly once', async () => {
  story = await openStory();
  const all = accepted(await story.admin('templates/list'));
  const { main, groups } = arrange(all);
  const rows = [...main, ...groups.flatMap(({ templates }) => templates)];
  const menus = rows.map((row) => [row, ...casesOf(row, all)]);
  const sent = all.filter((each) => each.id !== 'approval.renewal-started');
  const idsOf = (templates: typeof all): string[] => templates.map((each) => each.id).sort();

  expect(rows.length).toBeLessThanOrEqual(80);
  expect(idsOf(menus.flat())).toEqual(idsOf(sent));
  expect(idsOf(all.filter((each) => matches(each, each.name, all)))).toEqual(idsOf(sent));
  for (const shownTogether of [sent, ...menus]) {
    const names = shownTogether.map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
  }
});

it('still imports a file with a retired text', async () => {
  story = await openStory();
  const templates = { 'approval.renewal-started': { label: 'Renewing', body: 'It has started.' } };
  const json = JSON.stringify({ baton: 'templates', format: 1, templates });

  accepted(await story.admin('templates/import', { json }));

  expect(await changedIds()).toEqual(['approval.renewal-started']);
});
