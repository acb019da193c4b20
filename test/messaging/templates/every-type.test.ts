import { describe, expect, it } from 'vitest';
import { parseAdf } from '../../../sandbox/atlassian/adf';
import { checkBlocks } from '../../../sandbox/slack/blocks';
import type { Mail } from '../../../src/clients/mail/mail-api';
import type { Message, SlackMessageRef } from '../../../src/clients/slack/client';
import { exampleLinesOf, exampleOf } from '../../../src/features/template-editor/preview';
import { listTemplates } from '../../../src/features/template-editor/services';
import type { PlannedNotification } from '../../../src/messaging/core/model';
import type { Snapshot } from '../../../src/messaging/core/notifier';
import type { CustomText } from '../../../src/messaging/core/wording';
import { UNTRACKED } from '../../../src/messaging/delivery/failures/outages';
import { createPreferences } from '../../../src/messaging/delivery/preferences';
import { createDelivery } from '../../../src/messaging/delivery/sending/deliver';
import { createEmailSurface } from '../../../src/messaging/delivery/sending/email-surface';
import { createSlackSurface } from '../../../src/messaging/delivery/sending/slack-surface';
import { createSubjectSurface } from '../../../src/messaging/delivery/sending/subject-surface';
import { createNotificationStore } from '../../../src/messaging/delivery/store';
import { hasLabel, hasSubject, type Template, variablesOf } from '../../../src/messaging/templates/catalog';
import { renderComment } from '../../../src/messaging/templates/comment';
import { lint } from '../../../src/messaging/templates/lint';
import { renderMail } from '../../../src/messaging/templates/mail';
import { renderSlackMessage } from '../../../src/messaging/templates/slack';
import { createTemplateStore } from '../../../src/messaging/templates/store';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import type { Subject } from '../../../src/site/subjects/core/model';
import { ADA, BEN, DIRECT_SITE, page, personInSlack, personOutsideSlack, workItem } from '../../support/builders';
import { EVERYONE_SEES, fakeClock, fakeIds, fakeLog, fakeQueue, noWait, START } from '../../support/fake-ports';
import { givenApp } from '../../support/given-app';
import { createMemoryStore } from '../../support/memory-store';
import { NO_STALLS } from '../../support/no-stalls';
import { wordsOf } from '../../support/slack-reading';
import { connection } from '../workspaces/given-connections';

const TEMPLATES = await listTemplates(givenApp().app.services);

type Arrived = { slack?: string; email?: string; comment?: string };

/** Ada is in Slack, and Ben gets email. */
const PLANNED: readonly PlannedNotification[] = [
  { kind: 'notice', step: 0, round: 0, recipient: ADA },
  { kind: 'notice', step: 0, round: 0, recipient: BEN },
  { kind: 'outcome-comment', step: 0, round: 0 },
];

function snapshotOf(template: Template, subject: Subject): Snapshot {
  const content = exampleOf(template, { at: START, subject, shown: { options: true } });
  return {
    record: 'example',
    sequence: 1,
    subject,
    workingHoursFor: () => undefined,
    groupOf: () => undefined,
    obsoleteReason: () => undefined,
    isAwaited: () => false,
    accountsIn: () => [ADA, BEN],
    texts: {
      slack: async (told) => renderSlackMessage(content, told),
      email: async (told) => renderMail(content, told),
      comment: (told) => renderComment(content, told),
    },
  };
}

/** Saves the text, delivers the template's example, and returns what the receivers accepted. */
async function send(template: Template, subject: Subject, after?: CustomText): Promise<Arrived> {
  const clock = fakeClock();
  const ports = {
    clock,
    store: createMemoryStore({ clock }),
    log: fakeLog(),
    queue: fakeQueue(),
    wait: noWait,
    correlation: 'c',
  };
  await createTemplateStore(ports).save([{ id: template.id, name: template.name, after }], ADA);
  const arrived: Arrived = {};
  const unused = (): Promise<never> => Promise.reject(new Error('not expected'));
  async function post(_to: string, message: Message): Promise<SlackMessageRef> {
    if (checkBlocks(message.blocks, fakeIds().next).ok) arrived.slack = wordsOf(message);
    return { channel: 'D1', ts: '1.1' };
  }
  async function email({ subject: line, text }: Mail): Promise<void> {
    // The first paragraph repeats the subject line.
    arrived.email = `${line}\n${text.slice(text.indexOf('\n\n') + 2)}`;
  }
  async function comment(_on: Subject, text: unknown): Promise<void> {
    arrived.comment = JSON.stringify(parseAdf(text));
  }
  await createDelivery({
    mail: { isConfigured: async () => true },
    linkTo: async ({ key }) => `https://slack.example/${key}`,
    ...ports,
    notifications: createNotificationStore(ports.store),
    access: EVERYONE_SEES,
    preferences: createPreferences(ports),
    pauses: { refs: () => [], learn: () => {}, until: () => 0, stalls: NO_STALLS },
    site: async () => DIRECT_SITE,
    fetchChannelMembers: unused,
    loadSnapshot: unused,
    directory: {
      refs: () => [],
      complete: async () =>
        new Map([
          [ADA, personInSlack(ADA)],
          [BEN, personOutsideSlack(BEN)],
        ]),
    },
    surfaces: {
      ...createSlackSurface({
        quota: { pausedUntil: async () => undefined },
        outages: UNTRACKED,
        connections: { findByTeam: async () => connection() },
        clientOf: () => ({ post, update: unused, joinChannel: unused }),
        behavior: async () => DEFAULT_BEHAVIOR,
      }),
      ...createSubjectSurface({ comment, putProperty: unused, apply: unused }),
      email: createEmailSurface({
        confluence: { fetchLicense: async () => 'member' },
        jira: {
          notify: (_item, _to, mail) => email(mail),
          fetchEmails: async () => new Map([[BEN, 'ben@lighthouse.example']]),
        },
        mail: { isConfigured: async () => true, send: email },
        subjects: { mention: unused, mentionOnce: unused },
      }),
    },
  }).notify(snapshotOf(template, subject), { created: PLANNED, updated: [] });
  return arrived;
}

/** Leaves out field values, which depend on the reader. See `variables.test.ts`. */
const alwaysFilled = (template: Template): readonly string[] =>
  variablesOf({ ...template, fields: [] }).flatMap(({ name, isFlag }) => (isFlag ? [] : [name]));

it('gives each template its own id and name', () => {
  expect(new Set(TEMPLATES.map(({ id }) => id)).size).toBe(TEMPLATES.length);
  expect(new Set(TEMPLATES.map(({ group, name }) => `${group} ${name}`)).size).toBe(TEMPLATES.length);
});

it.each([
  ['Approved by Ben Castle.', ['approval.channel-step-closed', 'approval.channel-outcome', 'approval.approved']],
  ['had no approvers', ['approval.stuck']],
  ['account was deactivated', ['approval.escalation-failed', 'approval.escalation-failed-unanswered']],
  ['“Tuesday” or “Thursday”', ['approval.request-vote', 'approval.request-vote-automatic']],
  ['asks you to take over', ['assignment.hand-over', 'assignment.list-offer']],
])('shows the shared sample "%s" only in the messages that it suits', (sample, ids) => {
  const showing = TEMPLATES.filter((template) => exampleLinesOf(template, {}, START).example.includes(sample));
  expect(showing.map(({ id }) => id)).toEqual(ids);
});

it.each(['since', 'overdueSince'])('previews "%s" with a time in the past', (name) => {
  for (const template of TEMPLATES.filter(({ id, variables }) => id.startsWith('approval.') && name in variables))
    expect(exampleOf(template, { at: START }).values[name]).toEqual([
      { at: expect.toSatisfy((at: number) => at < START) },
    ]);
});

it('previews a text about a page with a page', () => {
  const aboutPages = TEMPLATES.filter(
    (template) => hasSubject(template) && /\b(the|this) page\b/i.test(exampleLinesOf(template, {}, START).example),
  );
  expect(aboutPages).not.toEqual([]);
  for (const template of aboutPages)
    expect(exampleOf(template, { at: START }).about, template.id).toMatchObject({ kind: 'page' });
});

describe.each(TEMPLATES)('$id', (template) => {
  const subjects = template.id.startsWith('approval.') ? [workItem(), page()] : [workItem()];
  const titled = template.example?.about === '' ? /^Hinweis\nBitte lesen/ : /^Hinweis: .+\nBitte lesen/;
  const textsIn = ({ slack, email, comment }: Arrived): readonly (string | undefined)[] =>
    template.only === 'comment' ? [comment] : [slack, email];

  it.each(subjects)('is delivered with its default text for a $kind', async (subject) => {
    expect(lint(template, { label: template.label, body: template.body })).toEqual([]);
    const fixedWords =
      template.body.replace(/\{\{[#^](\w+)\}\}.*?\{\{\/\1\}\}|\{\{\w+\}\}/gs, ' ').match(/\p{L}+/gu) ?? [];
    const named = hasLabel(template) && hasSubject(template) ? [subject.title] : [];

    for (const text of textsIn(await send(template, subject))) {
      expect(text).not.toMatch(/\{\{|undefined|“”| {2}| [.,]/);
      for (const word of [...fixedWords, ...named]) expect(text).toContain(word);
    }
  });

  it.each(subjects)('is delivered for a $kind with a custom text that uses every variable', async (subject) => {
    const names = alwaysFilled(template);
    const changed = {
      label: 'Hinweis',
      body: `*Bitte lesen* ${names.map((name) => `${name}({{${name}}})`).join(' ')}`,
    };
    expect(lint(template, changed)).toEqual([]);

    for (const text of textsIn(await send(template, subject, changed))) {
      expect(text).toMatch(hasLabel(template) ? titled : /Bitte lesen/);
      expect(text).not.toContain('()');
      if (hasSubject(template)) expect(text).toContain(subject.kind === 'page' ? 'Confluence' : 'Jira');
    }
  });
});
