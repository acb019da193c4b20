import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Fault } from '../../../sandbox/faults';
import type { ScheduleView } from '../../../src/app/contract';
import { lazilyFor } from '../../../src/base/shared/lazily';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  isOutdated,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1_NAME,
  type Story,
  step,
} from '../../support/story';

type Scenario = {
  name: string;
  /** The functions to kill, one at a time. */
  functions: readonly string[];
  faults?: readonly Fault[];
  play(story: Story): Promise<unknown>;
  /** The result, which must be the same whether or not a function died. */
  outcome(story: Story): Promise<unknown>;
};

const TRIES = 3;

/** A person who gets an error tries again. */
async function retry(act: () => Promise<unknown>): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await act();
      return;
    } catch (error) {
      if (attempt === TRIES) throw error;
    }
  }
}

const hasButtons = (story: Story, person: PersonName) => story.messages(person).flatMap(choicesOf).length > 0;

/** Approves with the buttons this person sees, and in the panel when there are none. */
async function approveAs(story: Story, person: PersonName): Promise<void> {
  for (let attempt = 1; attempt <= TRIES; attempt += 1) {
    if (!hasButtons(story, person)) return await retry(() => story.decide(person, 'approve'));
    const { status } = await story.press(person, 'approve');
    if (status === 200) return;
  }
}

async function startOnce(story: Story, definition: string): Promise<void> {
  await retry(() => story.start(definition, { id: 'the-one-start' }));
  // After a function dies, the sweep plus a delay requested by Slack can take over ten minutes.
  await story.settle(15);
}

const approvedBy =
  (definition: string, ...approvers: PersonName[]) =>
  async (story: Story) => {
    await startOnce(story, definition);
    for (const person of approvers) await approveAs(story, person);
    await story.settle();
  };

const approvalRecord = z.looseObject({ approval: z.looseObject({ status: z.string() }) });
/** The fallback email may already have been sent when its function died. */
const MAYBE_SENT = 'Baton got no confirmation. The message may have arrived, so it wasn’t repeated.';

/** Expects that everyone was asked exactly once, every message shows this headline, and nothing is left to do. */
const finished =
  (headline: string | readonly string[], ...approvers: PersonName[]) =>
  async (story: Story) => {
    const approvals = story.stored('approval').map(({ value }) => value);
    const rows = await story.history();
    const messages = approvers.flatMap(story.messages);
    const askedOnce = (person: PersonName) => {
      const posted = story.messages(person).length;
      const mailed = story.mailsTo(person).filter(({ subject }) => subject.startsWith('Approval requested')).length;
      const closings = story.mailsTo(person).length - mailed;
      const unsure = rows.filter(
        ({ recipient, reason }) => recipient === PEOPLE[person].accountId && reason === MAYBE_SENT,
      );
      const isReported = unsure.some(({ status }) => status === 'dead');
      const mayBeMailed = mailed > 0 || unsure.length > 0;
      return posted <= 1 && mailed <= 1 && closings <= Number(mayBeMailed) && (posted + mailed > 0 || isReported);
    };
    return {
      approvals: approvals.map(({ data, owedSince }) => [approvalRecord.parse(data).approval.status, owedSince]),
      askedOnce: approvers.map(askedOnce),
      outdated: messages.filter((message) => ![headline].flat().includes(wordsOf(message).split('\n')[0] ?? '')),
      buttons: messages.flatMap(choicesOf),
      comments: story.comments().length,
      unfinished: rows.filter(({ status }) => ['pending', 'sending'].includes(status)),
      audit: story.audited().map(({ sequence }) => sequence),
    };
  };

const approvalStates = async (story: Story) => ({
  approvals: (await story.panel()).approvals.map((each) => [each.state, isOutdated(each)]),
  unrelayed: story.stored('approval').filter(({ value }) => value.owedSince !== 0),
  unfinished: (await story.history()).filter(({ status }) => ['pending', 'sending'].includes(status)),
  comments: story.comments().length,
  isAskedTwice: story.messages('ben').flatMap(choicesOf).length > 2,
  isAsked: story.requests('ben').length + story.mailsTo('ben').length > 0,
});

const SCENARIOS: readonly Scenario[] = [
  {
    name: 'two people approve in Slack',
    functions: ['user-resolver', 'slack-interactivity', 'run-relay'],
    play: approvedBy('Release approval', 'ben', 'cleo'),
    outcome: finished(`Approved: ${SHOP_1_NAME}`, 'ben', 'cleo'),
  },
  {
    name: 'Slack delays every message and one person gets an email',
    functions: ['run-relay', 'run-delivery'],
    faults: [{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 40, times: 2 }],
    play: approvedBy('Purchase', 'ben', 'dev'),
    outcome: finished(`Approved: ${SHOP_1_NAME}`, 'ben', 'dev'),
  },
  {
    name: 'the store is slow and clicks go through the queue',
    functions: ['slack-interactivity', 'run-command'],
    faults: [{ at: 'kvs:transaction', kind: 'conflict', skip: 5, times: 2 }],
    play: approvedBy('Release approval', 'ben', 'cleo'),
    outcome: finished(`Approved: ${SHOP_1_NAME}`, 'ben', 'cleo'),
  },
  {
    name: 'the relay is never requested and the sweep finds the events in the outbox',
    functions: ['run-sweep', 'run-relay'],
    faults: [
      { at: 'queue:push', kind: 'server-error' },
      { at: 'slack:chat.postMessage', kind: 'timeout', effect: 'after' },
    ],
    play: approvedBy('Release approval', 'ben', 'cleo'),
    outcome: finished(`Approved: ${SHOP_1_NAME}`, 'ben', 'cleo'),
  },
  {
    name: 'the work item is deleted',
    functions: ['product-events', 'run-relay'],
    async play(story) {
      await startOnce(story, 'Release approval');
      story.sandbox.jira.delete('SHOP-1', PEOPLE.ada.accountId);
      await story.settle();
      // A click is how Baton finds a message whose post was never confirmed.
      for (const person of ['ben', 'cleo'] as const) {
        if (hasButtons(story, person)) await story.press(person, 'approve');
      }
      await story.settle();
    },
    // A message that Baton finds through a click gets a new access check, which always fails for a deleted work item.
    outcome: finished([`Cancelled: ${SHOP_1_NAME}`, 'Cancelled: a work item'], 'ben', 'cleo'),
  },
  {
    name: 'a label starts an approval',
    functions: ['product-events'],
    async play(story) {
      const startWhen = { op: 'is', fact: 'label', values: ['needs-approval'] };
      await story.define('Automatic', [step(['ben'])], { startWhen });
      await story.labelItem('SHOP-1', PEOPLE.cleo.accountId, { add: 'needs-approval' });
      await story.settle(15);
    },
    outcome: approvalStates,
  },
  {
    name: 'an edit makes an approval outdated',
    functions: ['product-events'],
    async play(story) {
      await story.define('Marked', [step(['ben'])], { terms: { changes: { onChange: 'mark' } } });
      await startOnce(story, 'Marked');
      await story.editItem('SHOP-1', PEOPLE.dev.accountId, { summary: 'Release something else' });
      await story.settle(15);
    },
    outcome: approvalStates,
  },
  {
    name: 'a deadline passes',
    functions: ['run-command'],
    async play(story) {
      const deadline = { dueInMinutes: 10, remindBeforeMinutes: [5], onExpiry: 'reject' };
      await story.define('On time', [step(['ben'], { deadline })]);
      await story.start('On time');
      await story.settle();
    },
    outcome: approvalStates,
  },
  {
    name: 'an external approver submits the form',
    functions: ['external-page'],
    async play(story) {
      await story.start('Supplier contract', { place: RETURN_POLICY });
      const mail = story.sandbox.mail.all().find(({ to }) => to.accountId === undefined);
      const url = /https:\S+\/public\/\S+/.exec(mail?.text ?? '')?.[0] ?? 'no link';
      await retry(async () => {
        const { status } = await story.sandbox.webTrigger(url, { method: 'POST', body: 'decision=approve' });
        if (status >= 500) throw new Error(`answered ${status}`);
      });
      await story.settle(10);
    },
    async outcome(story) {
      const decisions = story.audited().filter((entry) => JSON.stringify(entry).includes('"decision.made"'));
      return [(await story.approval('ada', RETURN_POLICY)).steps[0]?.state, decisions.length];
    },
  },
  {
    name: 'two people swap a shift',
    functions: ['run-relay', 'run-command'],
    async play(story) {
      const [ben, cleo] = [PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
      const pool = { name: 'Platform', lead: PEOPLE.ada.accountId, people: [{ id: ben }, { id: cleo }] };
      const { id: poolId } = accepted(await story.admin('pools/save', { pool }));
      const layers = [{ people: [ben], start: '2020-01-06', handOver: '09:00' }];
      await story.admin('schedule/save', { poolId, rotation: { timeZone: 'UTC', layers } });
      const [from, until] = [1, 2].map((days) =>
        new Date(story.sandbox.clock.now() + days * 86_400_000).toISOString().slice(0, 16),
      );
      const { swaps } = accepted(
        await story.own<ScheduleView>('schedule/request-swap', 'ben', { poolId, person: cleo, from, until }),
      );
      await story.settle(15);
      if (story.messages('cleo').length > 0) await story.press('cleo', 'accept-swap');
      else await story.own('schedule/answer-swap', 'cleo', { poolId, id: swaps[0]?.id, answer: 'accepted' });
      await story.settle();
    },
    outcome: async (story) => ({
      finished: (await story.history())
        .flatMap(({ topic, status }) => (['sent', 'updated', 'fallen-back'].includes(status) ? [topic] : []))
        .sort(),
      repeated: [story.headlines('ben'), story.headlines('cleo')].filter((all) => new Set(all).size < all.length),
      stillAsks: story.headlines('cleo').includes('Swap requested: Platform'),
    }),
  },
  {
    name: 'the gate checks a transition',
    functions: ['gate-check'],
    async play(story) {
      const definitionId = await story.define('Sign-off', [step(['ben'])]);
      const finish = () => story.move('SHOP-1', PEOPLE.dev.accountId, '21');
      story.sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, [
        { module: 'approval-gate', configuration: { definitionId } },
      ]);
      await story.start('Sign-off');
      if ((await finish()) === 'Done') throw new Error('the gate opened before the approval');
      await story.decide('ben', 'approve');
      await retry(async () => {
        if ((await finish()) !== 'Done') throw new Error('the gate stayed closed');
      });
    },
    outcome: async (story) => story.sandbox.jira.workItem('SHOP-1')?.status,
  },
];

type Invocation = { function: string; nth: number; calls: string[] };

/** Plays the scenario without a death and records each invocation's calls to the host. */
async function recordInvocations({ play, faults = [], outcome }: Scenario) {
  const invocations = new Map<string, Invocation>();
  let running: Story | undefined;
  const pass = async (label: string) => {
    const all = running?.sandbox.invocations().slice(from) ?? [];
    const current = all.find((each) => each.outcome === 'running');
    if (current === undefined) return;
    const nth = all.filter((each) => each.function === current.function).indexOf(current);
    const known = invocations.get(current.id) ?? { function: current.function, nth, calls: [] };
    invocations.set(current.id, { ...known, calls: [...known.calls, label] });
  };
  const story = await openStory({ turnstile: { pass } });
  const from = story.sandbox.invocations().length;
  story.sandbox.faults.add(faults);
  running = story;
  await play(story);
  return { invocations: [...invocations.values()], undisturbed: await outcome(story) };
}

const recordOnce = lazilyFor(recordInvocations);

type Death = Extract<Fault, { kind: 'death' }>;

/** Signals to open pages count as reads, because they change nothing that lasts. */
const READS = /^kvs:.*\/(get|query)$|:GET |:users\.|^realtime:/;

/**
 * Lists the points at which an invocation can die: before each call that changes something, and after the last call.
 * Dying at a read has the same effect as dying before the next change.
 */
function deathsIn({ function: key, nth, calls }: Invocation): Death[] {
  const changes = calls.flatMap((label, index) => (READS.test(label) ? [] : [index + 1]));
  const death = (atCall: number, effect: Death['effect']): Death => {
    return { at: `function:${key}`, skip: nth, kind: 'death', atCall, effect };
  };
  if (changes.length === 0) return nth === 0 ? [death(1, 'before')] : [];
  return [...changes.map((call) => death(call, 'before')), death(calls.length, 'after')];
}

const CASES = SCENARIOS.flatMap((scenario) => scenario.functions.map((key) => [key, scenario.name, scenario] as const));

describe('nothing is lost or sent twice when a function dies at any call to the host', () => {
  it.each(CASES)(
    'when %s dies while %s',
    async (key, _name, scenario) => {
      const { invocations, undisturbed } = await recordOnce(scenario);
      const deaths = invocations.filter((each) => each.function === key).flatMap(deathsIn);
      expect(deaths).not.toEqual([]);

      for (const death of deaths) {
        const story = await openStory();
        story.sandbox.faults.add([death, ...(scenario.faults ?? [])]);
        await scenario.play(story);

        const where = JSON.stringify(death);
        expect.soft(await scenario.outcome(story), where).toEqual(undisturbed);
        expect.soft(story.sandbox.state().dropped, where).toEqual([]);
        expect.soft(story.sandbox.faults.list(), where).not.toContainEqual(expect.objectContaining({ kind: 'death' }));
        await story.sandbox.close();
      }
    },
    600_000,
  );
});
