import { vi } from 'vitest';
import { POLICIES } from '../../../sandbox/world/pages';
import { SERVICE_SPACE } from '../../../sandbox/world/service-desk';
import { accountId, slackUserId } from '../../../sandbox/world/world';
import type { AdminApi, GalleryItem, SubjectView } from '../../../src/app/contract';
import { DEFAULT_NAMES } from '../../../src/base/app-names';
import { initialDraft, type RequestDraft, toRequest, withPicked } from '../../../static/app/src/dialog/request/draft';
import { toItems } from '../../../static/app/src/settings/health/attention-items';
import { toVerdict } from '../../../static/app/src/settings/health/verdict';
import { type Company, companyWorldWith, type Name } from '../../support/company';
import { accepted, type Place, storyOf, TEAM } from '../../support/story';
import { openCompany } from './transcript';

export type Mode = 'email' | 'slack';
export type Subject = Place & { readonly title: string };

export const BANNER: Subject = { kind: 'work-item', id: '10001', title: 'Autumn banner' };
export const PRICES: Subject = { kind: 'work-item', id: '10002', title: 'New prices' };
export const LAPTOP: Subject = { kind: 'work-item', id: '10003', title: 'A new laptop' };
export const TRAVEL: Subject = { kind: 'page', id: '50001', title: 'Travel policy' };

/** A fresh installation. Slack doesn't know Dev's address, and Rita's manager Lea has no Atlassian account. */
export async function openNewSite(): Promise<Company> {
  const shop = { id: '10000', key: 'SHOP', name: 'Shop' };
  const item = { type: 'Task', status: 'To do', description: 'Needed in November.', reporter: accountId('rita') };
  const world = companyWorldWith({
    groups: [],
    roles: [],
    projects: [shop, SERVICE_SPACE],
    workItems: [
      { ...item, id: BANNER.id, summary: BANNER.title, key: 'SHOP-1', projectId: shop.id },
      { ...item, id: PRICES.id, summary: PRICES.title, key: 'SHOP-2', projectId: shop.id },
      {
        ...item,
        id: LAPTOP.id,
        summary: LAPTOP.title,
        key: 'HELP-1',
        projectId: SERVICE_SPACE.id,
        status: 'Waiting for support',
      },
    ],
    pages: [{ id: TRAVEL.id, spaceId: POLICIES, title: TRAVEL.title, author: item.reporter, text: 'Take the train.' }],
  });
  const people = world.people.filter((each) => each.accountId !== accountId('lea'));
  const company = await openCompany({}, { world: { ...world, people }, prepare: false });
  const { slack, confluence } = company.sandbox;
  confluence.setConnection('disconnected');
  slack.changeMember(TEAM, slackUserId('dev'), { email: 'dev@elsewhere.example' });
  slack.setManager({ team: TEAM, user: slackUserId('rita'), manager: slackUserId('lea'), editable: false });
  return company;
}

export function deedsOnNewSite({ sandbox, note, asAdmin, inPanel, press }: Company, mode: Mode) {
  const look = (subject: Subject, who: Name) => inPanel<SubjectView>(subject, who, 'approvals/list');
  return {
    async getStarted() {
      note('ada', mode === 'email' ? 'You select “Use email only”' : 'You connect Slack');
      if (mode === 'email') return asAdmin('setup/choose', { isEmailOnly: true });
      await asAdmin('slack/create-app', { ...DEFAULT_NAMES, token: 'xoxe.xoxp-1-made-up' });
      const begun = await asAdmin<{ url: string }>('slack/begin');
      const back = sandbox.slack.authorize(begun.url, { team: TEAM, user: slackUserId('ada'), allow: true });
      await sandbox.webTrigger(back, { method: 'GET' });
      return asAdmin('slack/claim', begun);
    },
    sendTest() {
      note('ada', 'You send the test request');
      return asAdmin('trial/start', { key: 'SHOP-1', requestId: 'test-request' });
    },
    async connectConfluence() {
      note('ada', 'You connect Confluence');
      sandbox.confluence.setConnection('connected');
    },
    async saveManagerApproval() {
      note('ada', 'You save the example “Manager approval”');
      const gallery = await asAdmin<readonly GalleryItem[]>('definitions/gallery');
      const form = gallery.find(({ title }) => title === 'Manager approval')?.form;
      const steps = form?.steps.map((step) => ({ ...step, outsiders: { domains: ['lighthouse.example'] } }));
      const scope = { ...form?.scope, projects: [SERVICE_SPACE.key] };
      return asAdmin('definitions/save', { definition: { ...form, steps, scope } });
    },
    /** Rita picks the approvers, if the dialog asks for any, and changes nothing else. */
    request:
      (subject: Subject, ...approvers: Name[]) =>
      async () => {
        note('rita', `You request approval of “${subject.title}”`);
        const people = approvers.map((name) => ({ accountId: accountId(name), name }));
        const draft = withPicked(openDialog(await look(subject, 'rita'), sandbox.clock.now()), 0, { people });
        return inPanel(subject, 'rita', 'approvals/start', toRequest(draft, [0], 'UTC'));
      },
    decide: (who: Name, subject: Subject, decision: 'approve' | 'reject', comment?: string) => async () => {
      note(who, `You ${decision} “${subject.title}”`);
      if (mode === 'slack' && who !== 'dev')
        return press(who, subject.title, comment === undefined ? decision : `${decision}-form`, comment);
      const approvalId = (await look(subject, who)).approvals[0]?.id;
      return inPanel(subject, who, 'approvals/decide', { approvalId, decision, comment });
    },
  };
}

/** The dialog proposes its due date by the browser's clock. */
function openDialog(view: SubjectView, now: number): RequestDraft {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(now);
  try {
    return initialDraft(view);
  } finally {
    clock.mockRestore();
  }
}

/** Health's verdict, and its rows about the setup, messages, and people. */
export async function readHealth({ sandbox }: Company) {
  const { admin } = storyOf(sandbox);
  const read = async <Call extends keyof AdminApi>(call: Call, input = {}) => accepted(await admin(call, input));
  const findings = {
    services: await read('health/services'),
    slack: await read('slack/get'),
    mechanism: await read('mechanism/get'),
    mail: await read('mail/get'),
    people: await read('people/attention'),
    names: await read('health/names'),
    siteChecks: (await read('site-check/get')).checks,
    stuck: (await read('approvals/stuck')).rows,
    dead: (await read('notifications/list', { status: 'dead' })).rows,
  };
  const verdict = toVerdict({
    services: findings.services,
    products: await read('health/products'),
    checks: findings.siteChecks,
    hasWorkspaces: findings.slack.connections.length > 0,
    isPaused: false,
    lacksLicense: false,
  });
  return { verdict, items: toItems(findings, sandbox.clock.now(), (id) => id) };
}
