import type { Clock, Store } from '../../base/ports';
import { isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered } from '../../base/shared/answer';
import { accountsAmong, emailOf, isExternal, type PersonId, toApprovalId } from '../../base/shared/brand';
import { list } from '../../base/shared/format';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { call } from '../../features/call';
import type { Notification } from '../../messaging/core/model';
import { loadHiddenRequests } from '../../messaging/delivery/hiding/hidden-requests';
import type { Profiles } from '../../site/people/profiles';
import type { AccessDiagnosis } from '../../site/subjects/access/access';
import type { ViewerNames } from '../../site/subjects/access/viewer-names';
import type { AccessFinding, UnknownAccessReason } from '../../site/subjects/core/access';
import { subjectRef } from '../../site/subjects/core/model';
import type { Approval, OpenStep } from '../core/model';
import { isUndecided } from '../core/steps/steps';
import { howToLetIn } from '../notify/words/advice';
import { shutOutCause } from '../notify/words/shut-out';
import type { ApprovalServices } from '../services';
import type { ApprovalQueries } from '../store/store';
import type { AttentionEntry } from '../views/contract';
import { attentionHeadingOf, pageInput } from './attention';

type Deps = {
  clock: Clock;
  store: Store;
  queries: Pick<ApprovalQueries, 'loadListed'>;
  access: Pick<AccessDiagnosis, 'openDiagnosis'>;
  outsiders: Pick<ApprovalServices['outsiders'], 'fetchAccess'>;
  profiles: Pick<Profiles, 'fetchByIds'>;
  names: Pick<ViewerNames, 'fetchVisible'>;
};
type AccessCheck = { readonly approval: Approval; readonly step: OpenStep; readonly people: readonly PersonId[] };
/** `unchecked` means that no time was left. */
type Finding = AccessFinding | 'unchecked';
type Problem = Pick<AttentionEntry, 'problem' | 'withoutAccess' | 'unconfirmed'>;

const MAX_NAMED = 5;

const REMEDIES: Record<UnknownAccessReason, string> = {
  'users-hidden': 'Give Baton the “Browse users and groups” permission.',
  'subject-hidden': 'Baton can’t open it itself. Give Baton access.',
  'members-unlisted':
    'Confluence doesn’t tell Baton who is in the space’s roles and teams, or the space has too many permissions to read. Add these people to the space by name or by group.',
  refused: 'Baton’s request was refused. Check that the app is up to date and that no data security policy blocks it.',
};

/** Lists open steps with approvers who can't open the subject or whose access is unknown. */
export function createWithoutAccessCalls({ clock, store, queries, access, outsiders, profiles, names }: Deps) {
  /** Checks access again, because Jira and Confluence send no event when a person gets access. */
  async function diagnoseAll(checks: readonly AccessCheck[]): Promise<(check: AccessCheck) => readonly Finding[]> {
    const diagnose = await access.openDiagnosis();
    const pairs = checks.flatMap((check) => check.people.map((id) => ({ check, id })));
    const findings = await inParallelUpTo(MANY_AT_ONCE, pairs, async ({ check, id }): Promise<Finding> => {
      if (isTimeUp(clock)) return 'unchecked';
      return isExternal(id) ? diagnoseAddress(check.approval, id) : diagnose(check.approval.subject, id);
    });
    return (check) => findings.filter((_, index) => pairs[index]?.check === check);
  }

  /** An approval that is on hold is listed as stuck, which says why no address can read it. */
  async function diagnoseAddress(approval: Approval, address: PersonId): Promise<Finding> {
    if (approval.unreadable !== undefined) return 'yes';
    return (await outsiders.fetchAccess(approval, address)) === 'no' ? 'no' : 'yes';
  }

  /** `answers` are in the order of the people. */
  async function describeProblem(
    { approval, step, people }: AccessCheck,
    answers: readonly Finding[],
  ): Promise<Problem | undefined> {
    const item = approval.subject.kind === 'page' ? 'page' : 'work item';
    const findings = [...new Set(answers)].filter((answer) => answer !== 'yes');
    if (findings.length === 0) return undefined;
    const peopleWith = (finding: (typeof findings)[number]) => people.filter((_, index) => answers[index] === finding);
    const problems = await inParallelUpTo(MANY_AT_ONCE, findings, async (finding) => {
      const who = await describePeople(peopleWith(finding));
      if (finding === 'unchecked')
        return `${who} got a request without its details. Baton ran out of time to check their access again.`;
      if (finding !== 'no')
        return `Baton can’t confirm that ${who} can open this ${item}, so they can’t decide in Slack. ${REMEDIES[finding]}`;
      const cause = shutOutCause(approval, step, peopleWith('no').find(isExternal) ?? peopleWith('no')[0]);
      const remedy = cause ? `${cause} keeps out people without Jira. ${howToLetIn(cause)}` : howToLetIn();
      return `${who} can’t open this ${item}. ${remedy}, or choose another approver.`;
    });
    const unconfirmed = findings.flatMap((cause) =>
      cause === 'no' || cause === 'unchecked' ? [] : [{ people: peopleWith(cause), cause, remedy: REMEDIES[cause] }],
    );
    return { problem: problems.join(' '), withoutAccess: peopleWith('no'), unconfirmed };
  }

  async function describePeople(people: readonly PersonId[]): Promise<string> {
    const named = people.slice(0, MAX_NAMED);
    const found = await profiles.fetchByIds(accountsAmong(named));
    const nameOf = (id: PersonId): string => (isExternal(id) ? emailOf(id) : (found.get(id)?.name ?? 'An approver'));
    const more = people.length > MAX_NAMED ? [`${people.length - MAX_NAMED} more`] : [];
    return list([...named.map(nameOf), ...more], { serialComma: false });
  }

  return {
    /** Open steps with approvers who can't open the subject. */
    'approvals/without-access': call({
      access: 'admin',
      input: pageInput,
      async run(input): Promise<Answer<{ rows: readonly AttentionEntry[]; cursor?: string }>> {
        const { rows, cursor } = await loadHiddenRequests(store, input.cursor);
        const stored = await queries.loadListed([...new Set(rows.map(({ record }) => toApprovalId(record)))]);
        const checks = stored.flatMap(({ state }) => accessChecksFor(state, rows));
        const visible = await names.fetchVisible(checks.map(({ approval }) => approval.subject));
        const findingsOf = await diagnoseAll(checks);
        // One lookup has the names for all entries.
        await profiles.fetchByIds(accountsAmong(checks.flatMap((check) => peopleToName(check, findingsOf(check)))));
        const entries = await inParallelUpTo(MANY_AT_ONCE, checks, async (check) => {
          const { approval, step } = check;
          const problem = await describeProblem(check, findingsOf(check));
          const heading = attentionHeadingOf(approval, visible.has(subjectRef(approval.subject)));
          return problem === undefined ? [] : [{ ...heading, step: step.name, ...problem, since: step.openedAt }];
        });
        return answered({ rows: entries.flat(), cursor });
      },
    }),
  };
}

const peopleToName = ({ people }: AccessCheck, findings: readonly Finding[]): readonly PersonId[] =>
  people.filter((_, index) => findings[index] !== 'yes').slice(0, MAX_NAMED);

/** For each open step, the undecided approvers who have one of `rows`: the requests in which the subject was hidden. */
const accessChecksFor = (approval: Approval, rows: readonly Notification[]): readonly AccessCheck[] =>
  approval.steps.flatMap((step, index) => {
    if (step.status !== 'open') return [];
    const readers = rows.filter((row) => row.record === approval.id && row.step === index).map((row) => row.recipient);
    const undecided = step.approvers.filter(isUndecided).map(({ id }) => id);
    return [{ approval, step, people: undecided.filter((id) => readers.includes(id)) }];
  });
