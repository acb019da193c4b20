import type { InputBlock, KnownBlock, ModalView, PlainTextOption } from '@slack/types';
import type { AccountId } from '../../base/shared/brand';
import type { SlackExample } from '../../features/module';
import { label, section, shortNameOf } from '../../messaging/blocks/elements';
import { input, title } from '../../messaging/bridge/views';
import { fullNameOf } from '../../messaging/templates/variables';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { withFailFast } from '../../site/subjects/access/prompt-access';
import type { View } from '../../site/subjects/core/view';
import { assignmentId, isStarted, offerOf, subjectOf } from '../core/assignment';
import { MAX_REASON_CHARS } from '../core/command';
import { assignmentView, subjectIn } from '../core/view';
import {
  ASSIGNMENT_FORMS,
  type AssignmentFormId,
  BUNDLE_FORMS,
  type BundleFormId,
  INPUT,
  type WorkForm,
} from '../notify/slack/actions';
import { poolNameOf, workItems } from '../notify/words';
import type { Assignment } from '../schema/assignment-schema';
import { buildAssigneeOptions, buildDestinationOptions, type FormChoiceDeps, option } from './choices';
import { ALL_ITEMS, WHO } from './queued-commands';

export type WorkForms = {
  buildAssignmentForm(
    form: AssignmentFormId,
    assignment: Assignment,
    by: AccountId,
    needsReason: boolean,
  ): Promise<ModalView>;
  /** The form covers `count` work items as of the bundle's `shownSequence`. `listed` holds the first of them. */
  buildBundleForm(
    form: BundleFormId,
    listed: readonly View<Assignment>[],
    count: number,
    shownSequence: number,
  ): Promise<ModalView>;
};

const SEEN_BY_NEXT = 'The next person gets your reason, and it shows on the work item.';
const SEEN_BY_HOLDER = 'The current assignee sees your reason.';

export function createWorkForms(deps: FormChoiceDeps & { access: Pick<SubjectAccess, 'fetchAccess'> }): WorkForms {
  async function buildDestinationInputs(
    assignments: readonly Assignment[],
    workName: string,
    pool: string,
  ): Promise<InputBlock[]> {
    const options = await buildDestinationOptions(deps, assignments, assignments.flatMap(involvedIn));
    return whoInputs(workName, options, option(WHO.next, `Next person in ${pool}`));
  }

  async function assignmentInputs(
    form: AssignmentFormId,
    assignment: Assignment,
    workName: string,
    needsReason: boolean,
  ): Promise<KnownBlock[]> {
    const reason = reasonInput({ isRequired: needsReason, hint: assignment.holder ? SEEN_BY_HOLDER : undefined });
    switch (form) {
      case 'reassign': {
        const who = await buildDestinationInputs([assignment], workName, poolNameOf(assignment));
        return [...who, reasonInput({ isRequired: needsReason, hint: SEEN_BY_NEXT })];
      }
      case 'assign':
        return [...whoInputs(workName, await buildAssigneeOptions(deps, [assignment])), reason];
      case 'take-over':
        return [section(`You’ll become the assignee of ${workName}.`), reason];
    }
  }

  async function bundleInputs(
    form: BundleFormId,
    listed: readonly View<Assignment>[],
    count: number,
    shownSequence: number,
  ): Promise<KnownBlock[]> {
    const items = listed.map(({ item }) => option(assignmentId(item.id), fullNameOf(item)));
    // The value carries `shownSequence`, so that "All" leaves out work that joins the bundle while the form is open.
    const allOption = option(`${ALL_ITEMS}${shownSequence || ''}`, `All ${workItems(count)}`);
    const itemPicker = itemsInput(count > 1 ? [allOption, ...items] : items);
    switch (form) {
      case 'assign': {
        const areSuggested = listed.every(({ search }) => search?.phase.type === 'suggested');
        const suggested = areSuggested ? option(WHO.next, 'The person Baton suggests for each') : undefined;
        const who = whoInputs('them', await buildAssigneeOptions(deps, listed), suggested);
        return [itemsInput(items, items), ...who, reasonInput({ isRequired: listed.some(isStarted) })];
      }
      case 'reassign':
        return [
          itemPicker,
          ...(await buildDestinationInputs(listed, 'them', 'the pool')),
          reasonInput({ isRequired: true, hint: SEEN_BY_NEXT }),
        ];
      case 'choose':
        return [itemPicker, answerInput()];
    }
  }

  return {
    async buildAssignmentForm(form, assignment, by, needsReason) {
      const access = await withFailFast(deps.access).fetchAccess(subjectOf(assignment), by);
      const workName = shortNameOf(subjectIn(assignmentView(assignment, access)));
      return modal(ASSIGNMENT_FORMS[form], await assignmentInputs(form, assignment, workName, needsReason));
    },
    buildBundleForm: async (form, listed, count, shownSequence) =>
      modal(BUNDLE_FORMS[form], await bundleInputs(form, listed, count, shownSequence)),
  };
}

const involvedIn = (assignment: Assignment): readonly (AccountId | undefined)[] => [
  assignment.holder?.id,
  offerOf(assignment)?.to,
];

const modal = (form: WorkForm, blocks: KnownBlock[]): ModalView => ({
  type: 'modal',
  title: title(form.title),
  submit: label(form.submit),
  close: label('Cancel'),
  blocks,
});

function whoInputs(workName: string, choices: readonly PlainTextOption[], preselected?: PlainTextOption): InputBlock[] {
  const question = `Who should take ${workName}?`;
  const placeholder = label('Choose a person');
  const anyone = { type: 'users_select', action_id: INPUT.other, placeholder } as const;
  const options = [...(preselected === undefined ? [] : [preselected]), ...choices];
  if (options.length === 0) return [input(INPUT.other, question, anyone)];
  const select = {
    type: 'static_select',
    action_id: INPUT.who,
    options,
    placeholder,
    initial_option: preselected,
  } as const;
  return [
    { ...input(INPUT.who, question, select), optional: preselected === undefined },
    { ...input(INPUT.other, 'Or someone else', anyone), optional: true, hint: label('Replaces the choice above.') },
  ];
}

const reasonInput = ({ isRequired, hint }: { isRequired: boolean; hint?: string }): InputBlock => ({
  ...input(INPUT.reason, 'Reason', { type: 'plain_text_input', action_id: INPUT.reason, max_length: MAX_REASON_CHARS }),
  optional: !isRequired,
  hint: hint === undefined ? undefined : label(hint),
});

const itemsInput = (options: PlainTextOption[], preselected?: PlainTextOption[]): InputBlock =>
  input(INPUT.items, 'Work items', {
    type: 'multi_static_select',
    action_id: INPUT.items,
    options,
    initial_options: preselected,
  });

function answerInput(): InputBlock {
  const accept = option('accept', 'Accept them');
  const options = [accept, option('reassign', 'Reassign them to the next person in the pool')];
  return input(INPUT.answer, 'What do you want to do?', {
    type: 'radio_buttons',
    action_id: INPUT.answer,
    options,
    initial_option: accept,
  });
}

/** Each form, with every input that the forms are made of. */
export function exampleForms(): readonly SlackExample[] {
  const choices = [option('example', 'Example')];
  const who = whoInputs('DEMO-1', choices, option(WHO.next, 'Next person'));
  const blocks = [
    itemsInput(choices, choices),
    ...who,
    answerInput(),
    reasonInput({ isRequired: true, hint: SEEN_BY_NEXT }),
  ];
  return Object.values({ ...ASSIGNMENT_FORMS, ...BUNDLE_FORMS }).map((form) => ({
    name: form.title,
    view: modal(form, blocks),
  }));
}
