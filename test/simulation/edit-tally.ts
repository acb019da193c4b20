import { ADMINS } from './cast';
import { editorsBehind, editsBehind, formerOf } from './invariants/edits';
import { type Observed, observedOn } from './invariants/observed';
import { restartersOf } from './invariants/own-edits';
import { asksEditors } from './plan';
import type { Evidence, Kind } from './promises/evidence';
import { isAutomatic } from './promises/starts';
import { REQUEST_AGAIN } from './slack-message';

/** The lines of the tally that the days which stress edits must fill. */
export const EDIT_KINDS: readonly Kind[] = [
  ['renewal after an edit', 4, requestsAfterEdit(isRenewal)],
  ['Request again by an editor', 2, requestsAfterEdit(isByEditor)],
  ['Request again in Slack', 2, ({ day }) => day.clicks.filter(({ click }) => click.action === REQUEST_AGAIN).length],
  ['request about the edits of several people', 3, requestsAfterEdit((each) => editorsBehind(each).length > 1)],
  ['request about an approver’s own edit', 2, requestsAfterEdit(hasEditingApprover)],
  ['answer of an approver who had edited', 1, requestsAfterEdit(hasEditorAnswer)],
  ['request about a shared draft', 2, requestsAfterEdit((each) => editsBehind(each).some((edit) => edit?.coWriter))],
  ['request about a replaced file', 1, requestsAfterEdit((each) => editsBehind(each).some((edit) => edit?.uploader))],
  ['request about an edit that an admin restarted', 1, requestsAfterEdit(isRestartedByAdmin)],
  ['rejected edit', 1, requestsAfterEdit(({ polls }) => polls.at(-1)?.state === 'rejected')],
];

function requestsAfterEdit(fits: (observed: Observed, evidence: Evidence) => boolean): Kind[2] {
  return (evidence) =>
    observedOn(evidence.day).filter((each) => editorsBehind(each).length > 0 && fits(each, evidence)).length;
}

function isRenewal({ id, plan }: Observed, { cases }: Evidence): boolean {
  return plan.terms.renewsAfterEdit === true && cases.some((each) => each.kept.key === id && isAutomatic(each));
}

function isByEditor(observed: Observed, evidence: Evidence): boolean {
  const { requester = '' } = observed.polls[0] ?? {};
  const isNewRequester = requester !== formerOf(observed)?.polls.at(-1)?.requester;
  return isNewRequester && editorsBehind(observed).includes(requester) && !isRenewal(observed, evidence);
}

function isRestartedByAdmin(observed: Observed): boolean {
  return restartersOf(observed).some((by) => ADMINS.includes(by) && by !== observed.polls[0]?.requester);
}

function hasEditingApprover(observed: Observed): boolean {
  const approvers = observed.plan.steps.flatMap(({ asks }) => (asks.type === 'user' ? asks.people : []));
  return editorsBehind(observed).some((editor) => approvers.includes(editor));
}

function hasEditorAnswer(observed: Observed): boolean {
  const { applied, plan } = observed;
  return applied.some(
    ({ approver, step }) => asksEditors(plan.steps[step]) && editorsBehind(observed).includes(approver),
  );
}
