import { onTestFinished } from 'vitest';
import { accountId, slackUserId } from '../../../sandbox/world/world';
import type { ApprovalView, SubjectView } from '../../../src/app/contract';
import { CHANNEL, createCompany, type Name } from '../../support/company';
import { adfOf } from '../../support/outsiders';
import { productEdits } from '../../support/product-edits';
import { TEAM } from '../../support/story';
import { type Content, toPlainText } from '../transcripts/plain-text';

const ITEM = { kind: 'work-item', id: '10001' } as const;
export const KEY = 'REL-1';
export const RITA = accountId('rita');
export const SUPPLIER = 'sam@supplier.example';

export const stepOf = (name: string, people: Name[], more: object = {}) => ({
  name,
  asks: { type: 'user', people: people.map(accountId) },
  quorum: { type: 'any' },
  ...more,
});
export const REVIEW = stepOf('Review', ['ana', 'ben', 'cleo', 'dev'], { quorum: { type: 'number', pass: 2 } });
export const GO_AHEAD = stepOf('Go ahead', ['lea']);
export const EXTERNAL = stepOf('Supplier', [], { asks: { type: 'external', emails: [SUPPLIER] } });

type Options = { steps?: object[]; terms?: object; mode?: 'channel' | 'email'; files?: string[] };
export type Team = Awaited<ReturnType<typeof openTeam>>;

/** A team with one work item, and the definition "Release", which Rita can start. */
export async function openTeam({ steps = [REVIEW, GO_AHEAD], terms, mode, files: attachments }: Options = {}) {
  const item = { id: ITEM.id, key: KEY, projectId: '10000', type: 'Task', status: 'To do', reporter: RITA };
  const company = await createCompany({
    roles: [],
    projects: [{ id: '10000', key: 'REL', name: 'Releases' }],
    workItems: [{ ...item, summary: 'Hotfix', description: 'Ships at once.', attachments }],
  });
  const { sandbox, asAdmin, inPanel, slackOf } = company;
  onTestFinished(() => sandbox.close());
  if (mode === 'email') await asAdmin('mechanism/save', { usual: 'email', allowed: ['email'] });
  if (mode === 'channel') {
    await asAdmin('slack/set-channel', { teamId: TEAM, channel: CHANNEL });
    await asAdmin('slack/confirm-channel', { teamId: TEAM, channel: CHANNEL });
    const { settings } = await asAdmin<{ settings: object }>('slack/get');
    await asAdmin('slack/save-settings', { ...settings, delivery: 'channel' });
  }
  const definition = {
    name: 'Release',
    steps,
    terms: { undoMinutes: 5, changes: { onChange: 'ask-again', files: true }, ...terms },
  };
  const { id: definitionId } = await asAdmin<{ id: string }>('definitions/save', { definition });

  const read = (content: Content) => toPlainText(content, slackOf('ada').names);
  const panel = async (who: Name) =>
    (await inPanel<SubjectView>(ITEM, who, 'approvals/list')).approvals[0] as ApprovalView;
  const posted = (who: Name, isDirect: boolean) =>
    slackOf(who)
      .conversations.flatMap(({ kind, messages }) => ((kind === 'dm') === isDirect ? messages : []))
      .filter(({ ephemeralTo }) => ephemeralTo === undefined);
  const messages = (who: Name) => posted(who, true).map(read);

  async function call(who: Name, name: string, input: object = {}) {
    sandbox.clock.advance(1_000);
    return inPanel<ApprovalView>(ITEM, who, name, { approvalId: (await panel('ada')).id, ...input });
  }

  function start(input: object = {}) {
    sandbox.clock.advance(1_000);
    return inPanel<ApprovalView>(ITEM, 'rita', 'approvals/start', { definitionId, ...input });
  }

  function editFields(fields: Record<string, unknown>) {
    sandbox.clock.advance(1_000);
    return productEdits(sandbox).editItem(KEY, RITA, fields);
  }

  return {
    ...company,
    read,
    panel,
    call,
    start,
    editFields,
    messages,
    last: (who: Name) => messages(who).at(-1) ?? '',
    posts: () =>
      posted('ada', false)
        .filter(({ threadTs }) => !threadTs)
        .map(read),
    replies: () =>
      posted('ada', false)
        .filter(({ threadTs }) => threadTs)
        .map(read),
    emails: (who: string) =>
      sandbox.mail
        .all()
        .flatMap(({ to, text }) => (to.address === who || to.accountId === accountId(who) ? [text] : [])),
    askDirectly: (who: Name) => start({ definitionId: 'def-direct', chosen: [{ step: 0, people: [accountId(who)] }] }),
    decide: (who: Name, decision = 'approve', comment?: string) => call(who, 'approvals/decide', { decision, comment }),
    undo: (who: Name, input: object = {}) => call(who, 'approvals/withdraw', input),
    act: (who: Name, type: string, more: object = {}) => call(who, 'approvals/act', { action: { type, ...more } }),
    edit: (text = 'Ships in stages.') => editFields({ description: adfOf(text) }),
    wait: (minutes: number) => sandbox.travel(minutes * 60_000),

    async attach(name: string) {
      sandbox.clock.advance(1_000);
      sandbox.jira.attach(KEY, name, RITA);
      await sandbox.drain();
    },

    async home(who: Name) {
      sandbox.slack.home({ team: TEAM, user: slackUserId(who) });
      await sandbox.drain();
      return read(slackOf(who).home ?? { blocks: [] });
    },
  };
}
