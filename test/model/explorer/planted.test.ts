import { describe, expect, it } from 'vitest';
import { JIRA_ADMIN } from '../../../src/approvals/core/authority';
import { seenOf } from '../../../src/approvals/core/content/seen';
import type { FreshApprovalFacts } from '../../../src/approvals/core/fresh';
import type { Approval, PageEditor, Step } from '../../../src/approvals/core/model';
import type { PendingCommands } from '../../../src/approvals/core/process';
import { type ApprovalRun, append } from '../../../src/approvals/core/run';
import { EVE } from '../../support/builders';
import { at } from '../memory';
import { CORE, type Core } from './core';
import { AMOUNT_FIELD, DEPARTMENT_FIELD } from './definition';
import { SEARCHES, type SetupName, search, textOf } from './search';

type Input = { readonly run: ApprovalRun; readonly commands: PendingCommands; readonly fresh: FreshApprovalFacts };

/** The real core, with a fault in what it is given. */
const misled = (change: (input: Input) => Partial<Input>): Partial<Core> => ({
  processApproval(run, commands, fresh) {
    const input = { run, commands, fresh, ...change({ run, commands, fresh }) };
    return CORE.processApproval(input.run, input.commands, input.fresh);
  },
});

const misread = (change: (approval: Approval) => Approval): Partial<Core> =>
  misled(({ run }) => ({ run: { ...run, approval: change(run.approval) } }));

/** The real core, which misreads the approval and its series at a deadline that approves. */
const misreadAtDeadline = (change: (approval: Approval) => Approval): Partial<Core> =>
  misled(({ run, fresh }) =>
    fresh.series
      ? { run: { ...run, approval: change(run.approval) }, fresh: { ...fresh, series: fresh.series.map(change) } }
      : {},
  );

const NOT_SPREADING: Partial<Core> = { noteRejectionsElsewhere: (next) => ({ next, events: [] }) };
const IGNORING_SERIES = { ...NOT_SPREADING, ...misled(({ fresh }) => ({ fresh: { ...fresh, series: undefined } })) };

const withAuthors = (change: (people: readonly PageEditor[]) => readonly PageEditor[]): Partial<Core> =>
  misled(({ fresh }) => {
    const { reading } = fresh;
    if (reading?.authors === undefined) return {};
    const authors = { ...reading.authors, people: change(reading.authors.people) };
    return { fresh: { ...fresh, reading: { ...reading, authors } } };
  });

const askingEveryone = (step: Step): Step =>
  step.status === 'open' && step.nextRequest
    ? { ...step, nextRequest: { ...step.nextRequest, only: undefined } }
    : step;

/** The real core, which takes an editor's seat away just before a colleague decides. */
const DROPPING_EDITORS = misled(({ run, commands, fresh }) => {
  if (commands.call?.command.type !== 'decide') return {};
  const steps = run.approval.steps.map((step) => {
    const approvers = step.approvers.filter(({ isEditor }) => !isEditor);
    return { ...step, approvers, places: approvers.length };
  });
  return { run: { ...run, approval: { ...run.approval, steps } }, fresh: { ...fresh, lookups: [] } };
});

const withoutRejections = (approval: Approval): Approval =>
  JSON.parse(JSON.stringify(approval).replaceAll('"kind":"reject"', '"kind":"abstain"'));

const withoutRejectingOptions = (approval: Approval): Approval =>
  JSON.parse(JSON.stringify(approval).replaceAll('"rejects":true', '"rejects":false'));

const withoutFailedObjections = (approval: Approval): Approval =>
  JSON.parse(JSON.stringify(approval, (name, value) => (name === 'objectedIn' ? undefined : value)));

const verdictFrom = (change: (series: readonly Approval[]) => readonly Approval[]): Partial<Core> => ({
  verdictOf: (series, now) => CORE.verdictOf(change(series), now),
});

const CLOSING_LATE: Partial<Core> = {
  processApproval(start, commands, fresh) {
    const { run, refusal } = CORE.processApproval(start, commands, fresh);
    const isPassed = run.approval.steps.every(({ status }) => status === 'approved');
    const next = { ...run.approval, status: commands.call ? 'pending' : 'approved' } as Approval;
    return { run: isPassed ? append(run, { next, events: [] }) : run, refusal };
  },
};

const TAKING_AMOUNTS_FOR_SMALL = misled(({ fresh }) => {
  const [{ reading }, amount] = [fresh, `field:${AMOUNT_FIELD}`];
  if (reading?.state.facts[amount] === undefined) return {};
  const state = { ...reading.state, facts: { ...reading.state.facts, [amount]: ['500'] } };
  return { fresh: { ...fresh, reading: { ...reading, state } } };
});

/** The real core, in which a step still waits for its amount after an undo. */
const DROPPING_AFTER_UNDO: Partial<Core> = {
  processApproval(start, commands, fresh) {
    const processed = CORE.processApproval(start, commands, fresh);
    if (commands.call?.command.type !== 'withdraw' || processed.refusal) return processed;
    const next = { ...processed.run.approval, unchecked: start.approval.unchecked };
    return CORE.processApproval(append(processed.run, { next, events: [] }), { clicks: [] }, fresh);
  },
};

/** The real core, which misreads the subject's departments after the start. */
const withDepartments = (change: (departments: readonly string[], approval: Approval) => readonly string[]) =>
  misled(({ run, fresh }) => {
    const [{ reading }, fact] = [fresh, `field:${DEPARTMENT_FIELD}`];
    const departments = reading?.state.facts[fact];
    if (reading === undefined || departments === undefined) return {};
    const state = { ...reading.state, facts: { ...reading.state.facts, [fact]: change(departments, run.approval) } };
    return { fresh: { ...fresh, reading: { ...reading, state } } };
  });

const approvedDepartmentsOf = ({ steps }: Approval): string[] =>
  steps.flatMap(({ row }) => row?.values ?? []).map(({ name }) => name);

/** The real core, whose rule overlooks the series' other requests with this status. */
const overlooking = (overlooked: Approval['status']): Partial<Core> => ({
  start(definition, request, now) {
    const onSubject = request.onSubject?.filter(({ status }) => status !== overlooked);
    return CORE.start(definition, { ...request, onSubject }, now);
  },
});

const isArchived = (each: Approval) => each.status !== 'pending' && each.shelved?.as === 'archived';
const isLapsed = (each: Approval) => each.status === 'approved' && each.validity === 'lapsed';

type Planted = { fault: string; name: SetupName; core: Partial<Core>; finding: string; story: string };

const APPROVED = 'rita: start > ben: approve #1';

const PLANTED: readonly Planted[] = [
  {
    fault: 'a space admin counts as a Jira admin',
    name: 'address',
    core: misled(({ fresh }) => ({ fresh: { ...fresh, role: fresh.role && JIRA_ADMIN } })),
    finding: 'Entitled: a person without the right could reassign',
    story: 'rita: start > sam: reassign #1 eve to sam',
  },
  {
    fault: 'a decision is taken to be about the current content',
    name: 'either',
    core: misled(({ run, commands: { clicks, call } }) => {
      const command = call?.command.type === 'decide' && { ...call.command, seen: seenOf(run.approval) };
      return { commands: { clicks, call: call && command ? { ...call, command } : call } };
    }),
    finding: 'Seen: a decision counted for content that was not shown',
    story: 'rita: start > ben: approve-unseen #1',
  },
  {
    fault: 'a request is redrawn without a warning',
    name: 'either',
    core: { changedSinceAsked: () => undefined },
    finding: 'Seen: a request hides that the content has changed',
    story: 'rita: start > edit',
  },
  {
    fault: 'the seat of a leaver is no longer needed',
    name: 'whole-role',
    core: misread((approval) => ({ ...approval, steps: approval.steps.map((step) => ({ ...step, places: 0 })) })),
    finding: 'Complete: a step lacks its quorum',
    story: 'rita: start > ben: leave > cleo: approve #1',
  },
  {
    fault: 'an absence counts as time to object',
    name: 'silence-tell',
    core: misled(({ fresh }) => {
      const present = [...fresh.readers].map(
        ([step, readers]) => [step, new Map([...readers].map(([id, each]) => [id, { ...each, rules: [] }]))] as const,
      );
      return { fresh: { ...fresh, readers: new Map(present) } };
    }),
    finding: 'Asked: silence counted without enough time to object',
    story: 'rita: start > ben: away > wait',
  },
  {
    fault: 'an accepted email is taken for one that arrived',
    name: 'silent-address',
    core: {
      arrivalsIn: (_, __, { rows }) => new Map(rows.map(({ recipient = EVE, createdAt }) => [recipient, createdAt])),
    },
    finding: 'Asked: silence counted without enough time to object',
    story: 'lose-mail > rita: start > wait',
  },
  {
    fault: 'an opened link is forgotten',
    name: 'silent-address',
    core: { noteOpenedLink: (approval) => approval },
    finding: 'Honest: a silence of the whole round did not count',
    story: 'rita: start > eve: open-link > wait',
  },
  {
    fault: 'a post to a deactivated Slack user is taken for one that arrived',
    name: 'lost-slack',
    core: { arrivalsIn: (approval, step, sent) => CORE.arrivalsIn(approval, step, { ...sent, deactivated: [] }) },
    finding: 'Asked: silence counted without enough time to object',
    story: 'rita: start > lose-slack > ada: remove #1 cleo > wait',
  },
  {
    fault: 'a deadline overlooks an unanswered question',
    name: 'question',
    core: misled(({ run, commands }) =>
      commands.call ? {} : { run: { ...run, approval: { ...run.approval, questions: [] } } },
    ),
    finding: 'Asked: silence counted without enough time to object',
    story: 'rita: start > eve: open-link > eve: ask #1 > wait',
  },
  {
    fault: 'a deadline overlooks the question of a colleague',
    name: 'colleague-question',
    core: misled(({ run, commands }) =>
      commands.call ? {} : { run: { ...run, approval: { ...run.approval, questions: [] } } },
    ),
    finding: 'Asked: silence counted without enough time to object',
    story: 'rita: start > ben: ask #1 > wait',
  },
  {
    fault: 'the wait for an answer counts as time to object',
    name: 'question',
    core: misread(({ questions, ...approval }) => ({
      ...approval,
      questions: questions?.map(({ answer, ...each }) => ({ ...each, answer: answer && { ...answer, at: each.at } })),
    })),
    finding: 'Asked: silence counted without enough time to object',
    story: 'rita: start > eve: open-link > eve: ask #1 > wait-almost > rita: answer #1 > wait',
  },
  {
    fault: 'an undo ignores that its time is over',
    name: 'undo',
    core: misled(({ run, commands: { clicks, call } }) => {
      if (call?.command.type !== 'withdraw' || run.approval.status === 'pending') return {};
      const approval = { ...run.approval, settled: false };
      return { run: { ...run, approval }, commands: { clicks, call: { ...call, receivedAt: approval.closedAt } } };
    }),
    finding: 'Final: a final outcome changed',
    story: 'rita: start > ben: approve #1 > wait > ben: undo #1',
  },
  {
    fault: 'the verdict overlooks that an approval is outdated',
    name: 'validity',
    core: verdictFrom((series) => series.map((each) => ({ ...each, outdatedAt: undefined }))),
    finding: 'Current: it is outdated or has lapsed',
    story: 'rita: start > ben: approve #1 > edit',
  },
  {
    fault: 'a label is never taken back',
    name: 'validity',
    core: { wantedState: (...given) => (CORE.wantedState(...given) === 'added' ? 'added' : undefined) },
    finding: 'Current: the label stays although the verdict does not hold',
    story: 'rita: start > ben: approve #1 > rita: start',
  },
  {
    fault: 'a click counts from when it is handled',
    name: 'late-click',
    core: misled(({ commands, fresh }) => ({
      commands: { ...commands, clicks: commands.clicks.map((click) => ({ ...click, receivedAt: fresh.at })) },
    })),
    finding: 'Answered: a deadline overtook a stored click',
    story: 'rita: start > ben: late-click #1',
  },
  {
    fault: 'a pause moves no clock',
    name: 'undo',
    core: { extendDeadlines: (run) => run },
    finding: 'Current: it can still be undone',
    story: 'rita: start > ben: approve #1 > pause',
  },
  {
    fault: 'JQL leaves out archived approvals',
    name: 'plain',
    core: { toStateProperty: (all) => CORE.toStateProperty(all.filter((each) => !isArchived(each))) },
    finding: 'One verdict: JQL disagrees with the verdict',
    story: 'rita: start > ben: approve #1 > rita: archive #1',
  },
  {
    fault: 'the verdict overlooks a rejection in an older approval',
    name: 'plain',
    core: verdictFrom((series) => series.filter((each) => each.status !== 'rejected' || each === series.at(-1))),
    finding: 'Last word: a rejection overrules it',
    story: 'rita: start > rita: start > ben: approve #2 > ben: reject #1',
  },
  {
    fault: 'an approval closes only when its subject is next read',
    name: 'plain',
    core: CLOSING_LATE,
    finding: 'No shortcut: edit made it hold',
    story: 'rita: start > ben: approve #1 > edit',
  },
  {
    fault: 'a pending approval keeps the members of a closed one',
    name: 'plain',
    core: CLOSING_LATE,
    finding: 'Legal: an approval breaks "closedAt exactly if closed"',
    story: APPROVED,
  },
  {
    fault: 'a requester may not restart',
    name: 'plain',
    core: { may: (approval, by, power) => by.role !== undefined && CORE.may(approval, by, power) },
    finding: 'Honest: restart was refused',
    story: 'rita: start > rita: restart #1',
  },
  {
    fault: 'a rejection stands for ever',
    name: 'plain',
    core: verdictFrom((series) => (series[0]?.status === 'rejected' ? series.slice(0, 1) : series)),
    finding: 'Honest: the series can never be approved again',
    story: 'rita: start > ben: reject #1',
  },
  {
    fault: 'a restart forgets the former requesters',
    name: 'replacement',
    core: {
      carriedOver: (...given) => ({ ...CORE.carriedOver(...given), formerRequesters: undefined }),
      restartedBy: (...given) => ({ ...CORE.restartedBy(...given), formerRequesters: undefined }),
    },
    finding: 'Entitled: an excluded person got a seat',
    story: 'rita: start > ada: replace #1 rita to tom > sam: restart #1 > ada: replace #2 ben to rita',
  },
  {
    fault: 'the one state overlooks a series that has lapsed',
    name: 'beside-definition',
    core: {
      toLozenge: (all, ...rest) =>
        CORE.toLozenge(
          all.filter((each) => !isLapsed(each) || each === all.at(-1)),
          ...rest,
        ),
    },
    finding: 'One verdict: the lozenge says that the subject is approved',
    story: 'rita: start > rita: start (second series) > ben: approve #1 > wait > ben: approve #2',
  },
  {
    fault: 'an automatic start overlooks the conditions of the steps',
    name: 'automatic',
    core: { triggerOf: (definition, history) => CORE.triggerOf({ ...definition, steps: [] }, history) },
    finding: 'Started: a start that was due did not happen',
    story: 'label > edit',
  },
  {
    fault: 'a request forgets the editors before it',
    name: 'edited-page',
    core: {
      withInheritedEditors: (...given) => ({
        ...CORE.withInheritedEditors(...given),
        editors: undefined,
        formerRequesters: undefined,
      }),
    },
    finding: 'Entitled: a person without a seat is asked',
    story: `${APPROVED} > ben: edit > rita: start`,
  },
  {
    fault: 'the author of a skipped version is never read',
    name: 'edited-unseen',
    core: withAuthors((people) => people.slice(-1)),
    finding: 'Followed up: an editor is not told',
    story: `${APPROVED} > tom: edit (right after ben)`,
  },
  {
    fault: 'only the publisher of a version counts',
    name: 'edited-together',
    core: withAuthors((people) => people.slice(-1)),
    finding: 'Followed up: an editor is not told',
    story: `${APPROVED} > tom: edit (with ben)`,
  },
  {
    fault: 'the first request forgets who wrote its version',
    name: 'edited-before-approval',
    core: { withInheritedEditors: (started, others) => CORE.withInheritedEditors(started, others) },
    finding: 'Entitled: a person without a seat is asked',
    story: 'tom: edit (with ben) > rita: start',
  },
  {
    fault: 'a page’s first request has no editors',
    name: 'edited-first',
    core: withAuthors(() => []),
    finding: 'Entitled: an excluded person is asked',
    story: 'rita: start > ben: edit > tom: edit (minor)',
  },
  {
    fault: 'a work item has no editors',
    name: 'edited-work-item',
    core: withAuthors(() => []),
    finding: 'Entitled: an excluded person is asked',
    story: 'rita: start > ben: edit > tom: edit (minor)',
  },
  {
    fault: 'an editor loses their seat',
    name: 'edited-by-one-of-all',
    core: DROPPING_EDITORS,
    finding: 'Heard: it was approved past a person who had no chance to say no',
    story: `${APPROVED} > cleo: approve #1 > tom: edit (minor) > wait > ben: edit > cleo: approve #2`,
  },
  {
    fault: 'an app counts as a member',
    name: 'edited-by-others',
    core: withAuthors((people) => people.map((each) => ({ ...each, isMember: true }))),
    finding: 'Entitled: a renewal is due without an edit that allows it',
    story: `${APPROVED} > app: edit (minor)`,
  },
  {
    fault: 'an editor requests in the former requester’s name',
    name: 'edited-without-renewal',
    core: { restartedBy: ({ requester }) => ({ requester }) },
    finding: 'Entitled: a request is in the wrong person’s name',
    story: `${APPROVED} > ben: edit > ben: restart #1`,
  },
  {
    fault: 'a rejected edit is forgotten',
    name: 'edited-in-vain',
    core: { turnsOf: (approval) => (approval.status === 'rejected' ? [] : CORE.turnsOf(approval)) },
    finding: 'Followed up: an edited page is no one’s turn',
    story: `${APPROVED} > tom: edit (minor) > wait > ben: reject #2`,
  },
  {
    fault: 'a renewal goes on after its edit is undone',
    name: 'edited-page',
    core: { undoneAmong: () => [] },
    finding: 'Honest: approvers are asked about an edit that was undone',
    story: `${APPROVED} > ben: edit > wait > ben: edit`,
  },
  {
    fault: 'an editor may not request approval again',
    name: 'edited-page',
    core: { may: (approval, by, power) => CORE.may({ ...approval, edited: undefined }, by, power) },
    finding: 'Honest: restart was refused',
    story: `${APPROVED} > ben: edit > ben: restart #1`,
  },
  {
    fault: 'a new request forgets the rejections of the last one',
    name: 'silence-all',
    core: { ...IGNORING_SERIES, withEarlierRejecters: (started) => started },
    finding: 'Heard: silence outweighed a no',
    story: 'rita: start > ben: reject #1 > wait > rita: restart #1 > wait',
  },
  {
    fault: 'a deadline ignores a rejection in another open request',
    name: 'silence-open-requests',
    core: IGNORING_SERIES,
    finding: 'Heard: silence outweighed a no',
    story: 'rita: start > rita: start > ben: reject #1 > wait',
  },
  {
    fault: 'a request that said it would expire passes after an undo in another one',
    name: 'silence-open-requests',
    core: NOT_SPREADING,
    finding: 'Heard: silence outweighed a no',
    story: 'rita: start > rita: start > ben: reject #1 > ben: undo #1 > wait',
  },
  {
    fault: 'a request for changes is forgotten',
    name: 'silence-returned',
    core: misread((approval) => ({ ...approval, steps: approval.steps.map((step) => ({ ...step, rejectedBy: [] })) })),
    finding: 'Heard: silence outweighed a no',
    story: 'rita: start > ben: request-changes #1 > rita: restart #1 > wait',
  },
  {
    fault: 'a deadline ignores an objection in a vote',
    name: 'silence-vote',
    core: misreadAtDeadline(withoutRejectingOptions),
    finding: 'Heard: silence outweighed a no',
    story: `${APPROVED} > cleo: approve #1 > tom: reject #1 > wait`,
  },
  {
    fault: 'a deadline ignores a failed objection',
    name: 'silence-failed-objection',
    core: misreadAtDeadline(withoutFailedObjections),
    finding: 'Heard: silence outweighed a no',
    story: 'rita: start > ben: reject-unseen #1 > wait',
  },
  {
    fault: 'a deadline takes a rejection for an abstention',
    name: 'silence-any',
    core: misreadAtDeadline(withoutRejections),
    finding: 'Heard: silence outweighed a no',
    story: 'rita: start > ben: reject #1 > wait',
  },
  {
    fault: 'every edit sends everyone a new request',
    name: 'either',
    core: misread((approval) => ({ ...approval, steps: approval.steps.map(askingEveryone) })),
    finding: 'Honest: an undecided approver is asked twice',
    story: 'rita: start > edit > wait',
  },
  {
    fault: 'a small amount takes a step away in which someone has rejected',
    name: 'empty-amount-first',
    core: misled(({ run, commands }) =>
      commands.call ? {} : { run: { ...run, approval: withoutRejections(run.approval) } },
    ),
    finding: 'Heard: a step left despite an objection',
    story: 'rita: start > ben: reject #1 > edit (small)',
  },
  {
    fault: 'a large amount takes its step away',
    name: 'empty-amount-last',
    core: TAKING_AMOUNTS_FOR_SMALL,
    finding: 'Complete: a step left although the amount is not small',
    story: 'rita: start > edit (large)',
  },
  {
    fault: 'an undo takes a step away whose amount came while it was closed',
    name: 'empty-amount-last',
    core: DROPPING_AFTER_UNDO,
    finding: 'Heard: a step left before the person who undid could decide again',
    story:
      'rita: start > tom: approve #1 > ben: approve #1 step 2 > cleo: approve #1 step 2 > edit (small) > cleo: undo #1 step 2',
  },
  {
    fault: 'a step forgets that it was asked for an empty amount',
    name: 'empty-amount-last',
    core: misread((approval) => ({ ...approval, unchecked: undefined })),
    finding: 'Honest: a step stays although the amount is small',
    story: 'rita: start > edit (small)',
  },
  {
    fault: 'an unlisted value beside a listed one skips its step',
    name: 'table-objections',
    core: withDepartments((all) => (all.length > 1 ? all.filter((each) => each !== 'Legal') : all)),
    finding: 'Complete: a department has no step',
    story: 'rita: start > set-department (Sales and Legal)',
  },
  {
    fault: 'a changed value keeps the old approval',
    name: 'table-renewal',
    core: withDepartments((all, approval) => (approval.status === 'approved' ? approvedDepartmentsOf(approval) : all)),
    finding: 'Current: it is outdated or has lapsed',
    story: `${APPROVED} > set-department (Support)`,
  },
  {
    fault: 'a changed value goes to the approvers of the first row',
    name: 'table-undo',
    core: misled(({ fresh }) => {
      const tables = fresh.reading?.tables?.map(({ position, table }) => {
        const rows = table.rows.map((row) => ({ ...row, asks: at(table.rows, 0).asks }));
        return { position, table: { ...table, rows } };
      });
      return { fresh: { ...fresh, reading: fresh.reading && { ...fresh.reading, tables } } };
    }),
    finding: 'Entitled: a person without a seat is asked',
    story: `${APPROVED} > set-department (Support) > ben: undo #1`,
  },
  {
    fault: 'the rule ignores a rejection',
    name: 'rule',
    core: overlooking('rejected'),
    finding: 'Heard: the rule approved past an objection',
    story: 'rita: start > ben: reject #1 > edit (small) > rita: start',
  },
  {
    fault: 'the rule ignores a request for changes that was cancelled away',
    name: 'rule',
    core: overlooking('cancelled'),
    finding: 'Heard: the rule approved past an objection',
    story: 'rita: start > ben: request-changes #1 > edit (small) > rita: restart #1',
  },
  {
    fault: 'the rule ignores an open request',
    name: 'rule-objections',
    core: overlooking('pending'),
    finding: 'Heard: the rule approved beside an open request',
    story: 'edit (small) > edit (large) > rita: start > edit (large) > rita: start',
  },
  {
    fault: 'the rule takes an empty amount for zero',
    name: 'rule-not',
    core: {
      start: (definition, request, now) =>
        CORE.start(definition, { ...request, facts: { [`field:${AMOUNT_FIELD}`]: ['0'], ...request.facts } }, now),
    },
    finding: 'Complete: the rule approved without evidence',
    story: 'rita: start',
  },
  {
    fault: 'the rule misses that an amount has grown',
    name: 'rule-automatic',
    core: TAKING_AMOUNTS_FOR_SMALL,
    finding: 'Started: an amount outgrew the rule, and did not go to the approvers once',
    story: 'edit (small) > label > edit (large)',
  },
  {
    fault: 'the rule is not tested again when a forgotten amount arrives',
    name: 'rule-forgotten-amount',
    core: IGNORING_SERIES,
    finding: 'Honest: people are asked although the rule is true',
    story: 'rita: start > edit (small)',
  },
  {
    fault: 'those for when no one is left are always asked',
    name: 'instead-unneeded',
    core: misled(({ fresh }) => {
      const lookups = fresh.lookups.map((each) => ({ ...each, staffing: { ...each.staffing, instead: undefined } }));
      return { fresh: { ...fresh, lookups } };
    }),
    finding: 'Entitled: a person without a seat is asked',
    story: 'rita: start',
  },
  {
    fault: 'the author is enough in a step that has people for when no one is left',
    name: 'instead-of-author',
    core: misread((approval) => ({ ...approval, authors: undefined })),
    finding: 'Entitled: a person without a seat is asked',
    story: 'rita: start',
  },
];

function firstStoryOf({ name, core, finding }: Planted): string | undefined {
  for (const found of search(SEARCHES[name], { most: 2, core: { ...CORE, ...core } }))
    if (found.fault === finding) return textOf(found);
  return undefined;
}

describe('the explorer', () => {
  it.each(PLANTED)('finds the shortest story when $fault', (planted) => {
    expect(firstStoryOf(planted)).toBe(`${planted.finding}\n    ${planted.story}`);
  });
});
