import type { InputBlock, KnownBlock, ModalView, PlainTextOption } from '@slack/types';
import { plural } from '../../../base/shared/format';
import { NOTE_READERS } from '../../../base/shared/steps/note-readers';
import { isUnnamedStep, numberedStep } from '../../../base/shared/steps/step-names';
import { REQUEST_FORM } from '../../../messaging/blocks/actions';
import { context, label, mrkdwn, plain, section, slackDate } from '../../../messaging/blocks/elements';
import { REQUEST_TITLE } from '../../../messaging/bridge/request-command';
import { type FormFaults, title } from '../../../messaging/bridge/views';
import { MAX_PEOPLE } from '../../core/definition';
import { MAX_COMMENT_CHARS } from '../../core/model';
import type { FormState, SlackRequestDraft } from './tasks';

/** Block IDs. Except for `mode`, they match the field names in refusals from `requestApproval`. */
export const FIELD = {
  mode: 'mode',
  definition: 'definitionId',
  mustApprove: 'mustApprove',
  note: 'note',
  dueOn: 'dueOn',
} as const;
export const chosenField = (step: number): string => `chosen.${step}`;

export const MODE = { people: 'people', definition: 'definition' } as const;

/** `text` says who is asked, or is the hint if the requester chooses. */
export type StepLine = { readonly name: string; readonly isChosen: boolean; readonly text: string };

type DefinitionOption = { readonly id: string; readonly name: string };

export type FormContent = {
  readonly heading: string;
  readonly allowsDirect: boolean;
  readonly definitions: readonly DefinitionOption[];
  /** Which of the chosen people are away, by step. */
  readonly absences?: ReadonlyMap<number, string>;
  /** True if an open direct request already asks the chosen people. */
  readonly isRepeat?: boolean;
  /** Undefined for a direct request. */
  readonly selected?: DefinitionOption & {
    readonly steps: readonly StepLine[];
    /** What the definition's rule would do. If it `applies`, only the steps whose people are chosen are shown. */
    readonly rule?: { readonly applies: boolean; readonly text: string };
    readonly newsNote?: string;
    /** An open approval that uses this definition. */
    readonly open?: { readonly since: number; readonly url: string };
  };
};

const ALREADY_ASKED = 'A request to these people is already open. Another one asks them again.';

const MAX_OPTIONS = 100;
const OPTION_CHARS = 75;
const LABEL_CHARS = 2_000;

const option = (value: string, text: string): PlainTextOption => ({ value, text: plain(text, OPTION_CHARS) });

/** Slack keeps a value through an update only if the action ID stays the same too. */
const field = (id: string, text: string, element: InputBlock['element'], more?: Partial<InputBlock>): InputBlock => ({
  type: 'input',
  block_id: id,
  label: plain(text, LABEL_CHARS),
  element: { ...element, action_id: id },
  ...more,
});

/** Each choice refills the form, so that it can say who is away. */
function peopleField(step: number, text: string, hints: readonly (string | undefined)[]): InputBlock {
  const hint = hints.filter(Boolean).join('\n');
  return field(
    chosenField(step),
    text,
    { type: 'multi_users_select', placeholder: label('Choose people'), max_selected_items: MAX_PEOPLE },
    { dispatch_action: true, hint: hint === '' ? undefined : plain(hint, LABEL_CHARS) },
  );
}

const noteField = (hint?: string): InputBlock =>
  field(
    FIELD.note,
    'Note',
    {
      type: 'plain_text_input',
      multiline: true,
      max_length: MAX_COMMENT_CHARS,
      placeholder: label('What should approvers know?'),
    },
    { optional: true, hint: hint === undefined ? undefined : plain(hint, LABEL_CHARS) },
  );

export const formBlocks = (content: FormContent): readonly KnownBlock[] => [
  section(content.heading),
  ...(content.allowsDirect && content.definitions.length > 0 ? [modeField(content)] : []),
  ...(content.selected === undefined ? directFields(content) : definitionFields(content.selected, content)),
];

function modeField({ selected }: FormContent): InputBlock {
  const options = [option(MODE.people, 'Ask people'), option(MODE.definition, 'Use a definition')];
  const element = { type: 'radio_buttons', options, initial_option: options[selected === undefined ? 0 : 1] } as const;
  return field(FIELD.mode, 'Type of request', element, { dispatch_action: true });
}

function directFields({ absences, isRepeat }: FormContent): readonly KnownBlock[] {
  const options = [option('everyone', 'Everyone'), option('anyone', 'Anyone')];
  return [
    peopleField(0, 'Approvers', [isRepeat ? ALREADY_ASKED : undefined, absences?.get(0)]),
    field(FIELD.mustApprove, 'Must approve', { type: 'radio_buttons', options, initial_option: options[0] }),
    noteField(),
    field(
      FIELD.dueOn,
      'Due date',
      { type: 'datepicker', placeholder: label('No due date') },
      { optional: true, hint: label('After this date, the approval stays open and Baton sends reminders.') },
    ),
  ];
}

function definitionFields(
  { id, name, steps, open, rule, newsNote }: NonNullable<FormContent['selected']>,
  { definitions: offered, absences }: FormContent,
): readonly KnownBlock[] {
  const first = offered.slice(0, MAX_OPTIONS);
  // The selected definition must be in the menu, so it takes the last place if it is beyond Slack's limit.
  const listed = first.some((definition) => definition.id === id) ? first : [...first.slice(0, -1), { id, name }];
  const options = listed.map((definition) => option(definition.id, definition.name));
  const overflowHint = `Slack can list only ${MAX_OPTIONS} of the ${offered.length} definitions. For the others, request approval on the work item or page.`;
  return [
    field(
      FIELD.definition,
      'Definition',
      { type: 'static_select', options, initial_option: option(id, name) },
      { dispatch_action: true, hint: offered.length > MAX_OPTIONS ? plain(overflowHint, LABEL_CHARS) : undefined },
    ),
    ...context(
      open
        ? [
            mrkdwn(
              `*This approval is already running.* It started ${slackDate(open.since)}. <${open.url}|Show it>, or request another one, which asks everyone again.`,
            ),
          ]
        : [],
    ),
    ...context(rule ? [plain(rule.text, LABEL_CHARS)] : []),
    ...steps.flatMap(({ name: stepName, isChosen, text }, index) => {
      if (rule?.applies && !isChosen) return [];
      const onlyStepHeading = isUnnamedStep(stepName) ? 'Approvers' : stepName;
      const heading = steps.length > 1 ? numberedStep(index, stepName) : onlyStepHeading;
      return isChosen ? peopleField(index, heading, [text, absences?.get(index)]) : stepBlock(heading, text);
    }),
    ...context(newsNote ? [plain(newsNote, LABEL_CHARS)] : []),
    noteField(NOTE_READERS),
  ];
}

/** Rich text, because Slack would format the names in mrkdwn. */
const stepBlock = (heading: string, text: string): KnownBlock => ({
  type: 'rich_text',
  elements: [
    {
      type: 'rich_text_section',
      elements: [
        { type: 'text', text: heading, style: { bold: true } },
        { type: 'text', text: `\n${text}` },
      ],
    },
  ],
});

/** `faults` are plain text, by field. `failure` concerns the whole form, and is mrkdwn. */
export type Problems = { readonly faults?: FormFaults; readonly failure?: string };

const PROBLEM = 'problem:';
/** Each takes a block, and Slack allows 100. */
const MAX_FAULTS = 10;

export const isProblem = ({ block_id }: KnownBlock): boolean => block_id?.startsWith(PROBLEM) === true;

export const hasField = (blocks: readonly KnownBlock[], id: string): boolean =>
  blocks.some(({ block_id }) => block_id === id);

/**
 * The form, filled in with the draft. Slack marks a field itself only in the direct response to a submission, so
 * problems that are found later get a block of their own.
 */
export function formView(
  blocks: readonly KnownBlock[],
  state: FormState,
  draft: SlackRequestDraft,
  { faults = {}, failure }: Problems = {},
): ModalView {
  const warning = (id: string, text: ReturnType<typeof plain | typeof mrkdwn>): KnownBlock[] =>
    context([mrkdwn(':warning:'), text]).map((block) => ({ ...block, block_id: `${PROBLEM}${id}` }));
  // A fault is shown below its field, or at the top if the form has no such field.
  const faultsWithoutField = Object.keys(faults).filter((id) => !hasField(blocks, id));
  const faultIdsInOrder = [
    ...faultsWithoutField,
    ...blocks.flatMap(({ block_id: id = '' }) => (id in faults ? [id] : [])),
  ];
  const omitted = faultIdsInOrder.slice(MAX_FAULTS);
  const omittedText = `The first ${MAX_FAULTS} problems are marked. ${plural(omitted.length, 'There is # more', 'There are # more')}.`;
  const faultAt = (id = ''): KnownBlock[] => {
    const text = faults[id];
    return text === undefined || omitted.includes(id) ? [] : warning(id, plain(text, LABEL_CHARS));
  };
  return {
    type: 'modal',
    callback_id: REQUEST_FORM,
    private_metadata: JSON.stringify(state),
    title: title(REQUEST_TITLE),
    submit: label(REQUEST_TITLE),
    close: label('Cancel'),
    blocks: [
      ...(failure === undefined ? [] : warning('form', mrkdwn(failure))),
      ...(omitted.length === 0 ? [] : warning('more', mrkdwn(omittedText))),
      ...faultsWithoutField.flatMap((id) => faultAt(id)),
      ...blocks.flatMap((block) => (isProblem(block) ? [] : [filledIn(block, draft), ...faultAt(block.block_id)])),
    ],
  };
}

function filledIn(block: KnownBlock, draft: SlackRequestDraft): KnownBlock {
  const entry = draft[block.block_id ?? ''];
  if (block.type !== 'input' || block.block_id === FIELD.mode || entry === undefined) return block;
  return { ...block, element: withValue(block.element, entry) };
}

function withValue(
  element: InputBlock['element'],
  { text, chosen, date }: SlackRequestDraft[string],
): InputBlock['element'] {
  if (element.type === 'plain_text_input') return { ...element, initial_value: text };
  if (element.type === 'datepicker') return { ...element, initial_date: date };
  if (element.type === 'multi_users_select')
    return { ...element, initial_users: chosen.length === 0 ? undefined : [...chosen] };
  if (element.type !== 'radio_buttons') return element;
  return { ...element, initial_option: element.options.find(({ value }) => value === chosen[0]) };
}
