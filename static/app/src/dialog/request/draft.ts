import type { ApprovalView, DefinitionSummary, SubjectView } from '../../../../../src/app/contract';
import { proposedDueDate } from '../../../../../src/base/shared/steps/proposed-due-date';
import { localZone } from '../../form/calendar-hours';
import type { ShownPerson } from '../../people/person';
import { requestTexts as texts } from '../../texts/request';

/** The ID of the built-in definition. */
const DIRECT = 'def-direct';

/** The content of a people picker. `typed` is search text that hasn't led to a choice yet. */
export type Picked = { people: readonly ShownPerson[]; typed: string };

/** Everything entered on both tabs, so that switching tabs or definitions loses nothing. */
export type RequestDraft = {
  tab: keyof typeof texts.tabs;
  definition?: DefinitionSummary;
  /** By definition ID, then by step. */
  picked: Readonly<Record<string, Readonly<Record<number, Picked>>>>;
  mustApprove: keyof typeof texts.quorums;
  note: string;
  /** `YYYY-MM-DD`, empty for no date, or null while the date is incomplete. */
  dueOn: string | null;
  proposedDueOn: string;
};

/** Error messages, keyed by the field names used in the app's refusals. */
export type Errors = Readonly<Record<string, string | undefined>>;

/**
 * Preselects the requested definition, or the last one used on the subject. Otherwise, the dialog opens on the
 * definitions that name this space, and without any on the people tab.
 */
export function initialDraft({ approvals, definitions, allowsDirect }: SubjectView, wanted?: string): RequestDraft {
  const [used] = approvals
    .filter(({ definitionId }) => wanted === undefined || definitionId === wanted)
    .toSorted((one, other) => other.startedAt - one.startedAt)
    .flatMap(({ definitionId }) => definitions.filter(({ id }) => id === definitionId));
  const ofSpace = wanted === DIRECT ? [] : definitions.filter(({ namesSpaces }) => namesSpaces);
  const likely = ofSpace.length > 0 ? ofSpace : definitions;
  const proposedDueOn = proposedDueDate(Date.now(), localZone());
  return {
    tab: allowsDirect && used === undefined && ofSpace.length === 0 ? 'people' : 'definition',
    definition: used ?? (likely.length === 1 ? likely[0] : undefined),
    picked: {},
    mustApprove: 'everyone',
    note: '',
    dueOn: proposedDueOn,
    proposedDueOn,
  };
}

/** Empty if no definition is selected yet. */
export const definitionIdOf = ({ tab, definition }: RequestDraft): string =>
  tab === 'people' ? DIRECT : (definition?.id ?? '');

export const pickedFor = (draft: RequestDraft, step: number): Picked =>
  draft.picked[definitionIdOf(draft)]?.[step] ?? { people: [], typed: '' };

export function withPicked(draft: RequestDraft, step: number, change: Partial<Picked>): RequestDraft {
  const id = definitionIdOf(draft);
  const steps = { ...draft.picked[id], [step]: { ...pickedFor(draft, step), ...change } };
  return { ...draft, picked: { ...draft.picked, [id]: steps } };
}

export const chosenField = (step: number): string => `chosen.${step}`;

type Chosen = readonly { step: number; people: readonly string[] }[];

export const chosenIn = (draft: RequestDraft): Chosen =>
  Object.entries(draft.picked[definitionIdOf(draft)] ?? {}).flatMap(([step, { people }]) =>
    people.length === 0 ? [] : [{ step: Number(step), people: people.map(({ accountId }) => accountId) }],
  );

/** With one approver, the form doesn't ask who must approve. */
export const asksWhoMustApprove = (draft: RequestDraft): boolean => pickedFor(draft, 0).people.length > 1;

/** The open direct request that already asks everyone who is chosen for this one. */
export function findRepeated(draft: RequestDraft, approvals: readonly ApprovalView[]): ApprovalView | undefined {
  const { people } = pickedFor(draft, 0);
  if (draft.tab !== 'people' || people.length === 0) return undefined;
  return approvals.find(({ isDirect, state, steps }) => {
    const asked = steps.flatMap(({ approvers }) => approvers).filter(({ left }) => left === undefined);
    return isDirect && state === 'pending' && people.every(({ accountId }) => asked.some(({ id }) => id === accountId));
  });
}

export const hasEntries = ({ picked, note, dueOn, proposedDueOn }: RequestDraft): boolean =>
  note.trim() !== '' ||
  (dueOn !== '' && dueOn !== proposedDueOn) ||
  Object.values(picked)
    .flatMap((steps) => Object.values(steps))
    .some(({ people, typed }) => people.length > 0 || typed.trim() !== '');

/** Finds what is missing or unfinished. The app checks everything else. `pickers` are the steps with a picker. */
export function checkDraft(draft: RequestDraft, pickers: readonly number[]): Errors {
  const entries = [
    ['definitionId', definitionIdOf(draft) === '' ? texts.noDefinition : undefined],
    ...pickers.map((step) => [
      chosenField(step),
      pickedFor(draft, step).people.length === 0 ? texts.noApprovers : undefined,
    ]),
    ['dueOn', draft.tab === 'people' && draft.dueOn === null ? texts.incompleteDate : undefined],
  ];
  return Object.fromEntries(entries.filter(([, error]) => error !== undefined));
}

type Request = {
  definitionId: string;
  chosen: Chosen;
  note: string;
  mustApprove?: RequestDraft['mustApprove'];
  dueOn?: string;
  timeZone?: string;
};

/** Leaves out what was entered on the other tab, or for another definition. */
export function toRequest(draft: RequestDraft, pickers: readonly number[], timeZone: string): Request {
  const { tab, note, dueOn } = draft;
  const chosen = chosenIn(draft).filter(({ step }) => pickers.includes(step));
  const request = { definitionId: definitionIdOf(draft), chosen, note };
  if (tab === 'definition') return request;
  const mustApprove = asksWhoMustApprove(draft) ? draft.mustApprove : 'everyone';
  return dueOn ? { ...request, mustApprove, dueOn, timeZone } : { ...request, mustApprove };
}
