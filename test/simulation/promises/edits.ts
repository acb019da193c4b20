import { accountOf, PEOPLE } from '../cast';
import { editorsBehind } from '../invariants/edits';
import { couldOpen, isBoundToContent, isSameContent, mayLag } from '../invariants/facts';
import { approvalsOf, type Observed, observedOn } from '../invariants/observed';
import { brokenOf } from '../routing/evidence';
import type { SeenMessage } from '../slack-message';
import type { Evidence } from './evidence';
import { isCutOff } from './messages';

export const editedPagePromises = (evidence: Evidence): string[] => [
  ...followUpPromises(evidence),
  ...sharedTurnPromises(evidence),
];

/** Hours after its last edit, a page that was approved is approved again, is with its approvers, or is someone's turn. */
const followUpPromises = ({ day, cases, messages }: Evidence): string[] =>
  day.stage.plans.flatMap((plan) => {
    const series = cases.filter((each) => each.plan === plan);
    const newest = observedOn(day, { plan, until: day.stage.now() }).at(-1);
    const isOpenOrShelved = series.some(({ kept: { approval } }) => approval.status === 'pending' || approval.shelved);
    if (plan.place.kind !== 'page' || newest === undefined || isOpenOrShelved || !needsRequest(newest)) return [];
    const asking = series.flatMap(({ rows }) => rows.filter(({ kind, asks }) => kind === 'notice' && asks));
    const isPromising = (seen: SeenMessage) =>
      seen.headline === 'Your edit needs approval' &&
      !isCutOff(day, seen) &&
      series.some(({ rows }) => rows.some((row) => row.slack?.posted?.ts === seen.ts));
    return brokenOf({
      'is no one’s turn': asking.length === 0,
      'still waits for its renewal': messages.some((seen) => seen.plan === plan.name && isPromising(seen)),
    }).map((text) => `edits: the edited page of ${plan.name} ${text}`);
  });

/** Whether an edit has outdated the approval, or it was about an edit and is rejected. */
function needsRequest(observed: Observed): boolean {
  const { day, plan, polls } = observed;
  const at = day.stage.now();
  if (!isBoundToContent(observed) || mayLag(observed) || day.world.facts.get(plan.place.id)?.at(at).isClosed)
    return false;
  const { state } = polls.at(-1) ?? {};
  if (state === 'rejected') return editorsBehind(observed).length > 0;
  const close = approvalsOf(observed).at(-1);
  return state === 'approved' && close !== undefined && !isSameContent(observed, close, { readFrom: at, at });
}

/** A request for changes that still stands has reached the editors. One who is also an approver may have made it. */
const sharedTurnPromises = ({ day, cases }: Evidence): string[] =>
  observedOn(day).flatMap((observed) => {
    const { kept, rows = [] } = cases.find((each) => each.kept.key === observed.id) ?? {};
    if (kept?.approval.status !== 'pending') return [];
    const { steps } = kept.approval;
    if (!steps.some(({ status }) => status === 'returned') || needsRequester(observed)) return [];
    const approvers = steps.flatMap((step) => step.approvers.flatMap(({ id, decision }) => [id, decision?.by]));
    const told = rows.flatMap(({ topic, recipient }) => (topic === 'changes-requested' ? [recipient] : []));
    const at = day.stage.now();
    return editorsBehind(observed)
      .filter((editor) => couldOpen(observed, editor, { readFrom: at, at }))
      .filter((editor) => PEOPLE.includes(editor) && ![...approvers, ...told].includes(accountOf(editor)))
      .map((editor) => `edits: ${editor} never heard of the changes requested in ${observed.plan.name}`);
  });

/** If all approvers of a returned step have edited, only the requester can submit again, by vouching for them. */
function needsRequester(observed: Observed): boolean {
  const editors = editorsBehind(observed);
  return (observed.polls.at(-1)?.steps ?? []).some(
    ({ state, approvers }, index) =>
      state === 'returned' &&
      observed.plan.steps[index]?.exclude.join() === 'requester' &&
      approvers.every(({ id }) => editors.includes(id)),
  );
}
