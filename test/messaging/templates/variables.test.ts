import { describe, expect, it } from 'vitest';
import { approvalCatalog } from '../../../src/approvals/notify/catalog';
import { previewOf } from '../../../src/features/template-editor/preview';
import { renderComment } from '../../../src/messaging/templates/comment';
import type { MessageContent, ReaderContext } from '../../../src/messaging/templates/content';
import { lint } from '../../../src/messaging/templates/lint';
import { renderMail } from '../../../src/messaging/templates/mail';
import { renderSlackMessage } from '../../../src/messaging/templates/slack';
import { ADA, BEN, crowd, EVE, personInSlack, workItem } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { errands } from './given-catalog';

type Row = ReaderContext['row'];

const about = workItem({ container: 'MERGE', url: 'https://site.example/browse/SHOP-1' });
const people = new Map([ADA, BEN].map((id) => [id, { ...personInSlack(id), name: id.toUpperCase() }]));

const reading = (body: string, row: Row = { recipient: BEN }, language?: string): ReaderContext => ({
  row,
  people,
  wording: { 'errand.request': { label: 'Auftrag', body, language } },
});
const errand = (values: Parameters<typeof errands.say>[1] = {}): MessageContent => ({
  ...errands.say('request', values),
  about,
  fieldValues: {
    priority: ['secret-priority'],
    assignee: [{ person: ADA }],
    version: ['secret-version'],
    fields: [{ id: 'customfield_1', name: 'Net amount', value: ['secret-amount'] }],
  },
});

describe('field variables', () => {
  const body = '{{priority}} {{assignee}} {{version}} {{field.Net amount}} {{field.customfield_1}}.\n{{details}}';

  it('shows the values to a reader with access, by a field’s name or ID', () => {
    const { text } = renderMail(errand(), reading(body));
    expect(text).toContain('secret-priority ADA secret-version secret-amount secret-amount.');
    expect(text).toContain('Net amount: secret-amount');
  });

  it.each<[string, Row]>([
    ['a channel', {}],
    ['a reader without access', { recipient: BEN, hidden: true }],
    ['a reader whose access is unknown', { recipient: BEN, hidden: true, isAccessUnknown: true }],
    ['an external approver', { recipient: EVE }],
  ])('shows no value to %s', (_, row) => {
    const sent = [renderSlackMessage, renderMail].map((draw) => draw(errand(), reading(body, row)));
    expect(JSON.stringify(sent)).not.toMatch(/secret|ADA|Net amount/);
  });

  it('shows no value in a comment', () => {
    expect(JSON.stringify(renderComment(errand(), reading(body)))).not.toMatch(/secret|ADA/);
  });

  it('accepts any field’s name, but only in templates that have details', () => {
    const text = { label: 'Bitte', body: '{{#field.Net amount}}*{{field.Net amount}}*{{/field.Net amount}}' };
    expect(lint(approvalCatalog.say('request').template, text)).toEqual([]);
    expect(lint(errand().template, text)).toMatchObject([{ problem: expect.stringContaining('unknown variable') }]);
  });
});

it.each([
  ['request', ['(High) (1)', '(High) (1)']],
  ['request-unconfirmed', ['() ()', '() ()']],
  ['request-external', ['() (1)', '() (1)']],
] as const)(
  'previews the %s template with only the values that its reader would see in Slack and email',
  (type, expected) => {
    const text = { label: 'Please', body: '({{priority}}) ({{approvals}})' };
    const { messages } = previewOf({ template: approvalCatalog.say(type).template, text, scene: { at: START } });
    expect(messages.map(({ body }) => body.flatMap((line) => line.map((run) => run.text)).join(''))).toEqual(expected);
  },
);

describe('the address and the space', () => {
  const body = '<{{url}}|Open> in {{space}}';

  it.each([{ recipient: BEN }, {}])('links to the subject for the row %o', (row) => {
    const sent = JSON.stringify(renderSlackMessage(errand(), reading(body, row)).blocks);
    expect(sent).toContain(`"url":"${about.url}","text":"Open"`);
    expect(sent).toContain('MERGE');
  });

  it.each<Row>([{ recipient: BEN, hidden: true }, { recipient: EVE }])('leaves both out for the row %o', (row) => {
    expect(JSON.stringify(renderSlackMessage(errand(), reading(body, row)))).not.toMatch(/site\.example|MERGE/);
  });
});

describe('a text in another language', () => {
  it.each([
    ['de', [ADA, BEN], 'ADA und BEN'],
    ['fr', [ADA, BEN], 'ADA et BEN'],
    ['de', [ADA, BEN, ...crowd(5)], 'ADA, BEN, … und +4'],
  ])('formats a list of people in %s without English words', (language, helpers, expected) => {
    expect(renderMail(errand({ helpers }), reading('{{helpers}}', undefined, language)).text).toContain(expected);
  });

  it.each([
    ['you', 'BEN'],
    ['You', 'BEN'],
    ['An approver', '…'],
    ['the assignee', '…'],
    ['Sam Young', 'Sam Young'],
  ])('writes the person "%s" as %s', (given, expected) => {
    const { text } = renderMail(errand({ requester: [given] }), reading('({{requester}})', undefined, 'de'));
    expect(text).toContain(`(${expected})`);
  });

  it('doesn’t change a value that only looks like part of a list', () => {
    expect(renderMail(errand({ task: '4 others' }), reading('{{task}}', undefined, 'de')).text).toContain('4 others');
  });

  it('uses localized dates in email, and numeric dates in Slack', () => {
    const [content, german] = [errand({ due: START }), reading('bis {{due}} <{{url}}|am {{due}}>', undefined, 'de')];
    expect(renderMail(content, { ...german, timeZone: 'Europe/Berlin' }).text).toMatch(
      /bis \d\d\.\d\d\.\d{4}, \d\d:\d\d Europe\/Berlin/,
    );
    expect(JSON.stringify(renderSlackMessage(content, german))).toMatch(/\{date_num\}/);
    expect(JSON.stringify(renderSlackMessage(content, german))).not.toMatch(/pretty|[A-Z][a-z]{2} \d{4}/);
  });

  it('uses no English placeholder for a hidden subject or an external approver', () => {
    const hidden = renderSlackMessage(
      errand(),
      reading('{{name}} {{subject}}', { recipient: BEN, hidden: true }, 'de'),
    );
    const channel = renderSlackMessage(errand({ requester: EVE }), reading('{{requester}}', {}, 'de'));
    expect(JSON.stringify([hidden, channel])).not.toMatch(/work item|external|eve@/);
  });

  it.each(['', 'not a language', 'zz'])('refuses the language "%s"', (language) => {
    expect(lint(errand().template, { label: 'Auftrag', body: 'Bitte', language })).toMatchObject([
      { field: 'language' },
    ]);
  });
});
