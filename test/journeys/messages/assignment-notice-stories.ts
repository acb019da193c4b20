import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk, LEA } from '../../assignments/router/given-desk';
import { FRIDAY, givenShifts } from '../../assignments/router/given-shifts';
import { openApi } from '../../support/api-client';
import { berlin, type openHelpDesk } from '../../support/help-desk';
import { ofType } from '../../support/service-desk';
import { step } from '../../support/story';
import { type Endings, followNotice } from './notice-story';

type Desk = Awaited<ReturnType<typeof openHelpDesk>>;
type Shown<D> = { desk: D; id: string };
type Ending<D> = (desk: D, id: string) => unknown;

const APP = APP_ACCOUNT.accountId;
const ASSIGN = 'jira:PUT /rest/api/3/issue/{id}/assignee';

/** Crosses one story that shows the notice with the ways in which it ends. */
function endingsOf<D extends Desk>(
  [reader, heading]: [string, string],
  show: () => Promise<Shown<D>>,
  ways: Record<string, Ending<D>>,
): Endings {
  const storyOf = (end: Ending<D>) => async () => {
    const { desk, id } = await show();
    return {
      notice: followNotice(() => desk.messages(reader), heading),
      async fulfill() {
        await end(desk, id);
        await desk.story.settle(2);
      },
    };
  };
  return Object.fromEntries(Object.entries(ways).map(([how, end]) => [how, storyOf(end)]));
}

const CLOSED = { 'the work item is closed': (desk: Desk, id: string) => desk.sandbox.jira.close(id, EVA) };
const REASSIGNED = {
  'someone else is assigned in Jira': (desk: Desk, id: string) => desk.story.assignItem(id, LEA, BERT),
};
const STARTED = { 'the work is started': (desk: Desk, id: string) => desk.sandbox.jira.start(id, ANA) };

async function heldWork(given: Parameters<typeof givenDesk>[0] = {}) {
  const desk = await givenDesk(given);
  return { desk, id: await desk.held() };
}

/** The work waits for a "not yet" rule until its lead is reminded. */
async function deferredWork(conditionIn: (desk: Desk) => Promise<object>) {
  const desk = await givenDesk();
  await desk.rules([{ notYet: true, when: await conditionIn(desk) }, { pool: desk.poolId }]);
  const id = await desk.report({ labels: ['triage'] });
  await desk.story.hours(9);
  return { desk, id };
}

async function nextDay(desk: Desk): Promise<void> {
  desk.sandbox.clock.advance(24 * 3_600_000);
  await desk.story.hours(1);
}

export const ASSIGNMENT_ENDINGS: Readonly<Record<string, Endings>> = {
  'not-accepted': endingsOf(
    ['ana', 'Still assigned to you'],
    async () => {
      const { desk, id } = await heldWork();
      await desk.act(id, 'ana', { ...DECLINE, to: CHLOE, reason: 'Busy' });
      await desk.act(id, 'chloe', DECLINE);
      return { desk, id };
    },
    {
      ...CLOSED,
      ...REASSIGNED,
      'it is handed over again': (desk, id) => desk.act(id, 'ana', { ...DECLINE, to: BERT, reason: 'Still busy' }),
    },
  ),
  'not-started': endingsOf(
    ['ana', 'Work not started'],
    async () => {
      const { desk, id } = await heldWork({ rule: { startMinutes: 15 } });
      await desk.story.settle(20);
      return { desk, id };
    },
    { ...CLOSED, ...REASSIGNED, ...STARTED },
  ),
  'sla-warning': endingsOf(
    ['ana', 'SLA at risk'],
    async () => {
      const desk = await givenShifts({ at: berlin(FRIDAY, '07:00'), rule: { needsAcceptance: false } });
      const id = await desk.report(ofType('problem'));
      await desk.to(FRIDAY, '10:01');
      return { desk, id };
    },
    {
      ...REASSIGNED,
      'the request is resolved': (desk, id) => desk.sandbox.jira.close(id, ANA),
      'it waits for the customer': (desk, id) => desk.setStatus(id, 'Waiting for customer', 'ana'),
    },
  ),
  'still-waiting': endingsOf(
    ['lea', 'Work still waiting'],
    () => deferredWork(async () => ({ op: 'is', fact: 'label', values: ['triage'] })),
    { ...CLOSED, ...REASSIGNED, 'the condition ends': (desk, id) => desk.story.editItem(id, EVA, { labels: [] }) },
  ),
  'unstarted-approval': endingsOf(
    ['lea', 'Approval not started'],
    () =>
      deferredWork(async ({ story }) => {
        const definition = await story.define('Spending', [step(['ben'])]);
        return { op: 'not', of: { op: 'is', fact: `approval:${definition}`, values: ['approved'] } };
      }),
    {
      ...CLOSED,
      ...REASSIGNED,
      'the approval starts': (desk, id) => desk.story.start('Spending', { place: { kind: 'work-item', id } }),
    },
  ),
  refused: endingsOf(
    ['lea', 'Not assigned'],
    async () => {
      const desk = await givenDesk();
      desk.jira.deny('SHOP', 'ASSIGNABLE_USER', [ANA]);
      return { desk, id: await desk.held() };
    },
    { ...CLOSED, ...REASSIGNED, 'a colleague accepts': (desk, id) => desk.act(id, 'bert', ACCEPT) },
  ),
  'not-released': endingsOf(
    ['ada', 'Assignee not removed'],
    async () => {
      const { desk, id } = await heldWork();
      desk.sandbox.faults.add([{ at: ASSIGN, kind: 'server-error', status: 400 }]);
      await desk.after((await openApi(desk.story)).post(`/v1/assignments/${id}/release`, {}));
      return { desk: { ...desk, messages: desk.story.messages }, id };
    },
    { ...CLOSED, ...REASSIGNED },
  ),
  forbidden: endingsOf(
    ['lea', 'Access needed'],
    async () => {
      const desk = await givenDesk();
      desk.jira.deny('SHOP', 'ASSIGN_ISSUES', [APP]);
      const id = await desk.held();
      desk.jira.deny('SHOP', 'ASSIGN_ISSUES', []);
      return { desk, id };
    },
    {
      'the daily comparison assigns the work': nextDay,
      'its status changes': (desk, id) => desk.jira.start(id, ANA),
      'Baton assigns other work after a person has assigned this': async (desk, id) => {
        await desk.story.assignItem(id, LEA, CHLOE);
        await desk.held();
      },
    },
  ),
  'cannot-browse': endingsOf(
    ['lea', 'Routing stopped'],
    async () => {
      const desk = await givenDesk();
      const id = await desk.report();
      desk.jira.hideProject('SHOP', [APP]);
      await desk.story.hours(3);
      desk.jira.hideProject('SHOP', []);
      return { desk, id };
    },
    { 'Baton can open the work item again': nextDay, ...REASSIGNED },
  ),
  'not-reached': endingsOf(
    ['lea', 'Assignee not reached'],
    async () => {
      const desk = await givenDesk();
      desk.sandbox.faults.add([
        { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'user_disabled' },
        { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400 },
      ]);
      const id = await desk.report();
      await desk.story.settle(6);
      return { desk, id };
    },
    { ...CLOSED, ...REASSIGNED, 'the person accepts in Jira': (desk, id) => desk.act(id, 'ana', ACCEPT) },
  ),
};
