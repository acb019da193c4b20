import { it } from 'vitest';
import { ENGINEERING } from '../../../sandbox/world/pages';
import { accountId } from '../../../sandbox/world/world';
import type { ApprovalAction, SubjectView } from '../../../src/app/contract';
import { CHANNEL, type Company, instantOf, type Name, type Scene } from '../../support/company';
import { productEdits } from '../../support/product-edits';
import { type Place, TEAM } from '../../support/story';
import { expectTranscripts, openCompany } from './transcript';

type Mode = 'direct' | 'channel' | 'both' | 'email';
type Subject = Place & { readonly title: string };

const RELEASE: Subject = { kind: 'work-item', id: '10001', title: 'Release 4.2' };
const FREEZE: Subject = { kind: 'work-item', id: '10002', title: 'Which day do we freeze?' };
const HOTFIX: Subject = { kind: 'work-item', id: '10003', title: 'Hotfix 4.2.1' };
const RUNBOOK: Subject = { kind: 'page', id: '50001', title: 'Rollback runbook' };
const REVIEWERS = { id: 'reviewers', name: 'reviewers' };
const RITA = accountId('rita');

const runbookWith = (minutes: number) => `Roll back if errors exceed 5 percent for ${minutes} minutes.`;

/** Rita asks. Two of Ana, Ben, Cleo, and Dev review, and then Lea decides, or from Wednesday her delegate Eva. */
it.each<[Mode, (Name | 'channel')[]]>([
  ['direct', ['rita', 'ben', 'dev', 'lea', 'eva']],
  ['channel', ['channel', 'rita', 'ben']],
  ['both', ['ana', 'eva']],
  ['email', ['rita', 'ben', 'eva']],
])('keeps what a release team reads in a week, in the mode %s', async (mode, readers) => {
  const company = await openTeam(mode);
  const { release, vote } = await defineApprovals(company);
  const { request, decide, ask, answer, act, editRelease, editRunbook, delegate } = deedsIn(company, mode);
  const week: Scene[] = [
    ['Oct 12 14:00', request(FREEZE, vote)],
    ['Oct 12 14:10', decide('ana', FREEZE, 'vote', 0)],
    ['Oct 12 14:30', decide('ben', FREEZE, 'vote', 1)],
    ['Oct 12 16:00', decide('cleo', FREEZE, 'vote', 1)],
    ['Oct 13 16:00', decide('dev', FREEZE, 'vote', 1)],

    ['Oct 13 09:30', request(RELEASE, release, 'Please look before noon.')],
    ['Oct 13 09:40', ask('ben', RELEASE, 'Does this include the mobile app?')],
    ['Oct 13 09:50', answer(RELEASE, 'No, that follows next week.')],
    ['Oct 13 10:00', decide('ben', RELEASE, 'approve')],
    ['Oct 13 10:30', decide('cleo', RELEASE, 'approve')],
    ['Oct 13 13:00', decide('lea', RELEASE, 'reject', 'Not to everyone at once.')],
    ['Oct 13 16:30', delegate],
    ['Oct 14 09:30', editRelease],
    ['Oct 14 09:40', act(RELEASE, { type: 'restart', reason: 'Now in stages.' })],
    ['Oct 14 10:15', decide('ben', RELEASE, 'approve')],
    ['Oct 14 11:00', decide('cleo', RELEASE, 'approve')],
    ['Oct 14 14:00', decide('eva', RELEASE, 'approve')],

    ['Oct 14 10:00', request(RUNBOOK, release)],
    ['Oct 14 10:30', decide('ana', RUNBOOK, 'approve')],
    ['Oct 14 13:00', decide('ben', RUNBOOK, 'request-changes', '30 minutes is too long.')],
    ['Oct 14 15:00', editRunbook],
    ['Oct 14 15:02', act(RUNBOOK, { type: 'resubmit', step: 0, comment: 'It is 10 now.' })],
    ['Oct 14 16:00', decide('ben', RUNBOOK, 'approve')],
    ['Oct 15 11:00', act(RUNBOOK, { type: 'remind', step: 0 })],
    ['Oct 15 11:20', decide('ana', RUNBOOK, 'approve')],
    ['Oct 16 13:00', decide('eva', RUNBOOK, 'approve')],

    ['Oct 15 10:00', request(HOTFIX, release)],
    ['Oct 15 10:10', decide('cleo', HOTFIX, 'reject', 'The migration drops a column.')],
    ['Oct 15 13:00', decide('ana', HOTFIX, 'approve')],
    ['Oct 15 14:00', decide('ben', HOTFIX, 'approve')],
    ['Oct 15 15:00', decide('eva', HOTFIX, 'approve')],
  ];

  await company.play(week, 'Oct 16 17:00');

  await expectTranscripts(company, `release-week/${mode}`, readers);
});

async function openTeam(mode: Mode): Promise<Company> {
  const company = await openCompany({
    groups: [{ ...REVIEWERS, members: ['ana', 'ben', 'cleo', 'dev'].map(accountId) }],
    roles: [],
    projects: [{ id: '10000', key: 'REL', name: 'Releases' }],
    workItems: [RELEASE, FREEZE, HOTFIX].map(({ id, title }, index) => ({
      id,
      key: `REL-${index + 1}`,
      projectId: '10000',
      type: 'Task',
      status: 'To do',
      summary: title,
      description: id === FREEZE.id ? 'For the November release.' : 'Ships to all customers at once.',
      reporter: RITA,
    })),
    pages: [{ id: RUNBOOK.id, spaceId: ENGINEERING, title: RUNBOOK.title, author: RITA, text: runbookWith(30) }],
  });
  if (mode === 'email') await company.asAdmin('mechanism/save', { usual: 'email', allowed: ['email'] });
  if (mode === 'channel' || mode === 'both') {
    await company.asAdmin('slack/set-channel', { teamId: TEAM, channel: CHANNEL });
    await company.asAdmin('slack/confirm-channel', { teamId: TEAM, channel: CHANNEL });
    const { settings } = await company.asAdmin<{ settings: object }>('slack/get');
    await company.asAdmin('slack/save-settings', { ...settings, delivery: mode });
  }
  for (const who of ['dev', 'rita'] as const)
    await company.inMyWork(who, 'digest/save', { at: '09:00', days: [1, 2, 3, 4, 5], timeZone: 'UTC' });
  return company;
}

async function defineApprovals({ asAdmin }: Company) {
  const deadline = { dueInMinutes: 2_880, inWorkingDays: true, remindBeforeMinutes: [1_440], onExpiry: 'wait' };
  const usual = { allow: { requestChanges: true }, comment: 'on-reject', exclude: ['requester'], deadline };
  const asks = { type: 'group', groups: [REVIEWERS] };
  const terms = { undoMinutes: 5, changes: { onChange: 'ask-again' } };
  const define = async (name: string, ...steps: object[]) =>
    (await asAdmin<{ id: string }>('definitions/save', { definition: { name, steps, terms } })).id;
  const options = [{ name: 'Tuesday' }, { name: 'Thursday' }];
  return {
    release: await define(
      'Release',
      { ...usual, name: 'Review', asks, quorum: { type: 'number', pass: 2 } },
      { ...usual, name: 'Go ahead', asks: { type: 'user', people: [accountId('lea')] }, quorum: { type: 'any' } },
    ),
    vote: await define('Freeze day', { name: 'Team', deadline, asks, quorum: { type: 'all' }, vote: { options } }),
  };
}

function deedsIn({ sandbox, note, inPanel, inMyWork, press }: Company, mode: Mode) {
  const newestOn = async (subject: Subject) =>
    (await inPanel<SubjectView>(subject, 'rita', 'approvals/list')).approvals[0]?.id;
  return {
    request: (subject: Subject, definitionId: string, words?: string) => () => {
      note('rita', `You request approval of “${subject.title}”`);
      return inPanel(subject, 'rita', 'approvals/start', { definitionId, note: words });
    },
    /** `answer` is a comment, or the index of a vote's option. */
    decide: (who: Name, subject: Subject, decision: string, answer?: string | number) => async () => {
      if (mode !== 'email')
        return press(who, subject.title, answer === undefined ? decision : `${decision}-form`, answer);
      note(who, `In the panel of “${subject.title}”: ${decision}`);
      const more = decision === 'vote' ? { options: [answer] } : { comment: answer };
      return inPanel(subject, who, 'approvals/decide', { approvalId: await newestOn(subject), decision, ...more });
    },
    ask: (who: Name, subject: Subject, comment: string) => async () => {
      if (mode !== 'email') return press(who, subject.title, 'ask-question', comment);
      note(who, `In the panel of “${subject.title}”: ask`);
      const action = { type: 'ask', step: 0, comment };
      return inPanel(subject, who, 'approvals/act', { approvalId: await newestOn(subject), action });
    },
    answer: (subject: Subject, comment: string) => async () => {
      if (mode !== 'email') return press('rita', subject.title, 'answer-question', comment);
      note('rita', `In the panel of “${subject.title}”: answer`);
      const [approval] = (await inPanel<SubjectView>(subject, 'rita', 'approvals/list')).approvals;
      const action = { type: 'answer', question: approval?.may.answer?.[0], comment };
      return inPanel(subject, 'rita', 'approvals/act', { approvalId: approval?.id, action });
    },
    act: (subject: Subject, action: ApprovalAction) => async () => {
      note('rita', `In the panel of “${subject.title}”: ${action.type}`);
      return inPanel(subject, 'rita', 'approvals/act', { approvalId: await newestOn(subject), action });
    },
    editRelease() {
      note('rita', `You edit “${RELEASE.title}”`);
      const content = [
        { type: 'paragraph', content: [{ type: 'text', text: 'Ships to 10 percent of customers first.' }] },
      ];
      return productEdits(sandbox).editItem(RELEASE.id, RITA, { description: { type: 'doc', version: 1, content } });
    },
    editRunbook() {
      note('rita', `You edit “${RUNBOOK.title}”`);
      return productEdits(sandbox).editPage(RUNBOOK.id, RITA, { text: runbookWith(10) });
    },
    delegate() {
      note('lea', 'You delegate to Eva from Wednesday to Friday');
      const period = { from: instantOf('Oct 14 00:00'), until: instantOf('Oct 17 00:00') };
      return inMyWork('lea', 'delegations/save', { ...period, definitions: 'all', to: [accountId('eva')] });
    },
  };
}
