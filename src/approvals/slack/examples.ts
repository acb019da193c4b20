import { type Instant, toAccountId, toApprovalId, toSlackTeamId } from '../../base/shared/brand';
import type { SlackExample } from '../../features/module';
import { renderHome } from '../../messaging/bridge/home/render';
import { renderList } from '../../messaging/digest/list-blocks';
import { listOpening } from '../../messaging/digest/list-message';
import { renderDigest } from '../../messaging/digest/slack';
import { DEFAULT_SETTINGS } from '../../messaging/workspaces/settings';
import type { People } from '../../site/people/core/model';
import type { Block, Piece } from '../../site/subjects/core/document';
import { directDefinition } from '../core/direct';
import type { Approval, Approver, OpenStep } from '../core/model';
import { DECISION_LABEL } from '../core/verdict/labels';
import { cardOf } from '../notify/card';
import { approvalView } from '../notify/hidden';
import { waitingView } from '../notify/inbox';
import { reviewButton } from '../notify/slack/buttons';
import { slackTaskView, slackView, type ViewForSlack } from '../notify/slack/view';
import { DECISION_KINDS } from '../schema/submission-schema';
import { renderDetails } from './details';
import { answerView, questionView, reassignForm, renderDecisionForm } from './form-views';
import { toRequest, toTask } from './inbox';
import { ownDecisionView } from './own-decision';
import { type DialogContent, dialogPart, renderDialog } from './reading/render';
import { type FormContent, formBlocks, formView } from './request/view';

const account = toAccountId('example');
const approver: Approver = { id: account, round: 0, delegates: [] };
const people: People = new Map();
const LINK = 'https://example.atlassian.net/browse/DEMO-1';

const openStep = (at: Instant): OpenStep => ({
  name: 'Review',
  together: false,
  asks: { type: 'chosen' },
  quorum: { type: 'all' },
  allow: { requestChanges: true, abstain: true },
  comment: 'on-reject',
  exclude: [],
  status: 'open',
  approvers: [approver],
  excluded: [],
  openedAt: at,
  staffedAt: at,
  reminders: 0,
});

function approvalWith(step: OpenStep): Approval {
  const definition = directDefinition(
    { details: [], watched: [], version: 1 },
    { requester: account, mustApprove: 'everyone', people: 1 },
  );
  return {
    id: toApprovalId('apr-example'),
    status: 'pending',
    definition,
    terms: definition.terms,
    subject: { kind: 'work-item', id: '1', key: 'DEMO-1', title: 'Example', url: LINK, container: 'DEMO' },
    requester: account,
    startedAt: step.openedAt,
    basis: { digest: 'example', parts: {} },
    steps: [step],
  };
}

/** Every kind of view, filled with a made-up approval, for the site check. */
export async function approvalExamples(at: Instant): Promise<readonly SlackExample[]> {
  const step = openStep(at);
  const approval = slackView(approvalView(approvalWith(step), 'yes'), DEFAULT_SETTINGS);
  const vote = { options: [{ name: 'No', rejects: true }], choice: 'single', tie: 'first' } as const;
  const seat = { index: 0, step: { ...step, vote }, approver };
  const decisions = DECISION_KINDS.map(async (kind) => ({
    name: DECISION_LABEL[kind],
    view: await renderDecisionForm(approval, seat, { kind, by: account, change: undefined }, async () => people),
  }));
  return [
    ...(await Promise.all(decisions)),
    { name: 'Reassign', view: reassignForm(approval) },
    { name: 'Ask a question', view: questionView(approval) },
    { name: 'Answer a question', view: answerView('Why?', approval, {}) },
    { name: 'View details', view: renderDetails(approval, { people, comments: new Map(), at }) },
    { name: 'Your decision', view: ownDecisionView(approval, { by: account, message: undefined, step: 0 }, at) },
    ...dialogs(approval, step),
    requestForm(undefined),
    requestForm({ id: 'example', name: 'Example', steps: [{ name: 'Review', isChosen: false, text: 'Ada Brook' }] }),
    ...lists(approval, step, at),
  ];
}

function dialogs(approval: Approval, step: OpenStep): readonly SlackExample[] {
  const pieces: readonly Piece[] = [
    { text: '150', mark: 'removed' },
    { text: '450', mark: 'added', href: LINK },
  ];
  const cells = [{ runs: [{ text: 'Example' }], column: 'Name' }];
  const text = (['heading', 'text', 'code', 'row'] as const).map((kind): Block => ({ kind, cells }));
  const sections = [{ heading: 'Changed', sentences: [], passages: [{ where: 'Hotels', pieces }], notes: [] }];
  const content: DialogContent = {
    subject: approval.subject,
    reading: { digest: 'example', text, sections, count: 1 },
    card: cardOf(approval, { id: account, seat: { index: 0, step, approver } }),
    token: approval.id,
    seen: 'example',
  };
  return (['changes', 'text'] as const).map((side) => ({
    name: 'Read and decide',
    view: renderDialog(content, dialogPart(content, { side, part: 0 }), people),
  }));
}

function requestForm(selected: FormContent['selected']): SlackExample {
  const blocks = formBlocks({
    heading: 'DEMO-1',
    allowsDirect: true,
    definitions: selected ? [selected] : [],
    selected,
  });
  return {
    name: 'Request approval',
    view: formView(blocks, { subject: { kind: 'work-item', id: '1' }, definitionId: '', kept: {} }, {}),
  };
}

/** The Home tab also has the buttons of a request. */
function lists(approval: ViewForSlack<Approval>, step: OpenStep, at: Instant): readonly SlackExample[] {
  const waiting = waitingView({ type: 'decide', approval, index: 0, step, approver, token: approval.id }, 'yes');
  const tasks = [toTask(slackTaskView(waiting, DEFAULT_SETTINGS), account)];
  const inbox = { tasks, requests: [toRequest(approval)] };
  const reader = { account, at, people };
  const settings = { delegations: [], preferences: undefined, behavior: DEFAULT_SETTINGS };
  const digest = renderDigest({
    ...reader,
    ...inbox,
    timeZone: 'UTC',
    groups: [{ due: 'whenever', tasks }],
    pageUrl: LINK,
  });
  const { subject } = approval;
  const entries = [{ reader: account, kind: 'request', subject, dueAt: at }] as const;
  const list = renderList(
    {
      key: approval.id,
      opening: listOpening({ kind: 'request' }, { entries, left: 1, isAboutPages: false }),
      lines: [{ subject, note: ['Due ', { at }], button: reviewButton(subject, approval.id, DEFAULT_SETTINGS) }],
      more: 1,
      home: { team: toSlackTeamId('T0EXAMPLE'), appId: 'A0EXAMPLE' },
    },
    { row: { recipient: account }, people },
  );
  return [
    { name: 'Home tab', view: renderHome({ ...reader, ...settings, linked: true, trust: 'verified', inbox }) },
    { name: 'List of requests', blocks: list.blocks },
    { name: 'Daily digest', blocks: digest.blocks },
  ];
}
