import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Answer, ApprovalView, DryRunView, SubjectView } from '../../../../../src/app/contract';
import { query } from '../../api';
import { type ApprovalMutation, useApprovalMutation } from '../../approval/change';
import { localZone } from '../../form/calendar-hours';
import { refusalAt } from '../../ui/refusals';
import type { OnClose } from '../dialogs';
import {
  checkDraft,
  chosenField,
  chosenIn,
  definitionIdOf,
  type Errors,
  findRepeated,
  initialDraft,
  type RequestDraft,
  toRequest,
} from './draft';

export type RequestProps = { view: SubjectView; pageId?: string; definitionId?: string; close: OnClose<'start'> };

export type RequestState = {
  kind: SubjectView['kind'];
  draft: RequestDraft;
  /** Clears the error for `field`, or all errors if the edit changes which fields are shown. */
  edit: (change: (draft: RequestDraft) => RequestDraft, field?: string) => void;
  errors: Errors;
  /** The fields that show their own refusals. */
  fields: readonly string[];
  /** The number of attempts that failed with a field error. */
  refusals: number;
  /** A pending approval with the same definition. A second one would ask everyone twice. */
  running?: ApprovalView;
  allowAnother: () => void;
  /** An open direct request that already asks the chosen people. */
  repeated?: ApprovalView;
  preview: UseQueryResult<Answer<DryRunView>>;
  run?: DryRunView;
  start: ApprovalMutation;
  send: () => void;
};

/** Holds the state of the request dialog. Only the user's own edits change the draft. */
export function useRequest({ view, pageId, definitionId: wanted, close }: RequestProps): RequestState {
  const [draft, setDraft] = useState(() => initialDraft(view, wanted));
  const [errors, setErrors] = useState<Errors>({});
  const [refusals, setRefusals] = useState(0);
  const [allowedAgain, setAllowedAgain] = useState<string>();
  const definitionId = definitionIdOf(draft);
  const isDirect = draft.tab === 'people';
  const running = view.approvals.find(
    (each) =>
      !isDirect && each.state === 'pending' && each.definitionId === definitionId && allowedAgain !== definitionId,
  );

  const chosen = chosenIn(draft);
  const options = query('approvals/preview', { definitionId, chosen, pageId });
  const preview = useQuery({
    ...options,
    enabled: isDirect ? chosen.length > 0 : definitionId !== '' && running === undefined,
    // The steps stay on screen while a new choice of people is checked.
    placeholderData: (answer, previous) =>
      Object(previous?.queryKey[1]).definitionId === definitionId ? answer : undefined,
    // The requester may have just shared the page in another tab.
    refetchOnWindowFocus: ({ state: { data } }) => data?.ok === true && hasLockedOut(data.value),
  });
  const run = preview.data?.ok ? preview.data.value : undefined;
  const steps = run?.steps.length ? run.steps : (draft.definition?.steps ?? []);
  const pickers = isDirect ? [0] : steps.flatMap(({ isChosen }, step) => (isChosen ? [step] : []));
  const fields = [...pickers.map(chosenField), 'note', isDirect ? 'dueOn' : 'definitionId'];
  const start = useApprovalMutation((change) => close({ approvalId: change.approval.id, change }));

  function refuse(found: Errors): boolean {
    const isRefused = Object.values(found).some((error) => error !== undefined);
    setErrors(found);
    if (isRefused) setRefusals((count) => count + 1);
    return isRefused;
  }

  function send(): void {
    if (refuse(checkDraft(draft, pickers))) return;
    const request = toRequest(draft, pickers, localZone());
    start.mutate(
      { call: 'approvals/start', ...request, pageId, readsRightsLater: true },
      { onSuccess: (answer) => refuse(Object.fromEntries(fields.map((field) => [field, refusalAt(answer, field)]))) },
    );
  }

  function edit(change: (draft: RequestDraft) => RequestDraft, field?: string): void {
    setDraft(change);
    setErrors((present) => (field === undefined ? {} : { ...present, [field]: undefined }));
    if (field === undefined) start.reset();
  }

  // An invalid selection is flagged immediately. An empty picker is an error only on submit.
  const early = (preview.isPlaceholderData ? [] : chosen).map(({ step }) => {
    const field = chosenField(step);
    return [field, errors[field] ?? run?.faults?.find((fault) => fault.field === field)?.problem];
  });
  return {
    kind: view.kind,
    draft,
    edit,
    errors: { ...errors, ...Object.fromEntries(early) },
    fields,
    refusals,
    running,
    allowAnother: () => setAllowedAgain(definitionId),
    repeated: findRepeated(draft, view.approvals),
    preview,
    run,
    start,
    send,
  };
}

const hasLockedOut = ({ steps }: DryRunView): boolean =>
  steps.some(({ people }) => people.some(({ cannotOpen }) => cannotOpen));
