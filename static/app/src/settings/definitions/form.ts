import type { DefinitionForm, SpaceOfDefinition } from '../../../../../src/app/contract';
import {
  DEFAULT_DEADLINE,
  DEFAULT_DEFINITION,
  DEFAULT_MODERATED_VOTE,
  DEFAULT_STEP,
  DEFAULT_VOTE,
} from '../../../../../src/base/shared/steps/defaults';
import { namedPeople } from '../../../../../src/base/shared/steps/named-people';
import { defaultStepName } from '../../../../../src/base/shared/steps/step-names';
import { localZone } from '../../form/calendar-hours';

export type Form = DefinitionForm;
export type StepForm = Form['steps'][number];
export type Approvers = StepForm['asks'];
export type ApproverTableForm = Extract<Approvers, { type: 'table' }>;
export type RowForm = ApproverTableForm['rows'][number];
export type RowApprovers = RowForm['asks'];
export type QuorumForm = StepForm['quorum'];
export type QuorumRuleForm = Extract<QuorumForm, { type: 'any-of' }>['rules'][number];
export type VoteForm = NonNullable<StepForm['vote']>;
export type DeadlineForm = NonNullable<StepForm['deadline']>;
export type DeliveryForm = NonNullable<StepForm['delivery']>;
export type ScopeForm = Form['scope'];
export type TermsForm = Form['terms'];
export type EffectForm = TermsForm['onApproved'][number];

export const NOBODY: Extract<Approvers, { type: 'user' }> = { type: 'user', people: [] };

export const newDeadline = (): DeadlineForm => ({ ...DEFAULT_DEADLINE, timeZone: localZone() });

export const newStep = (): StepForm => ({
  name: defaultStepName(0),
  asks: { type: 'user', people: [] },
  quorum: { type: 'all' },
  ...DEFAULT_STEP,
  deadline: newDeadline(),
});

export const newForm = (): Form => ({ name: '', ...DEFAULT_DEFINITION, steps: [newStep()] });

/** A space's definition applies only in that space. The app also enforces this scope, regardless of the form. */
export function inSpace(form: Form, space: SpaceOfDefinition | undefined): Form {
  if (space === undefined) return form;
  const [projects, spaces] = space.product === 'jira' ? [[space.key], []] : [[], [space.key]];
  return { ...form, scope: { type: 'chosen', projects, spaces } };
}

export function newApprovers(type: Approvers['type']): Approvers {
  switch (type) {
    case 'user':
      return { type, people: [] };
    case 'group':
      return { type, groups: [] };
    case 'field':
      return { type, field: { id: '', name: '' } };
    case 'manager':
      return { type, field: 'Manager' };
    case 'role':
      return { type, role: { id: '', name: '' } };
    case 'space-permission':
      return { type, permission: 'administer-space' };
    case 'external':
      return { type, emails: [] };
    case 'table':
      return { type, fact: '', rows: [], otherwise: NOBODY };
    case 'chosen':
    case 'page-owner':
      return { type };
  }
}

export type FieldKinds = readonly { id: string; name: string; isOneLine?: boolean }[];

export const asksAddress = (asks: Approvers, fields: FieldKinds): boolean =>
  asks.type === 'field' && fields.some(({ id, isOneLine }) => isOneLine && id === asks.field.id);

export function newRule(type: QuorumRuleForm['type']): QuorumRuleForm {
  switch (type) {
    case 'all':
    case 'any':
    case 'all-responded':
      return { type };
    case 'number':
      return { type, pass: 2 };
    case 'percent':
      return { type, percent: 50 };
    case 'named':
      return { type, people: [] };
  }
}

/** Changes the type but keeps the rejection threshold. On a switch to `any-of`, the current rule becomes the first. */
export function withQuorumType(quorum: QuorumForm, type: QuorumForm['type']): QuorumForm {
  if (quorum.type === type) return quorum;
  const { fail, ...rest } = quorum;
  const kept = fail === undefined ? {} : { fail };
  if (type !== 'any-of') return { ...newRule(type), ...kept };
  return { type, rules: rest.type === 'any-of' ? rest.rules : [rest], ...kept };
}

export const newVote = (): VoteForm => ({
  options: [
    { name: '', rejects: false },
    { name: '', rejects: false },
  ],
  ...DEFAULT_VOTE,
});

/** A vote that gains or loses its moderator gets the matching default for ties, unless it has another rule. */
export function withModerator(vote: VoteForm, moderator: string | undefined): VoteForm {
  const defaultTie = (person?: string) => (person === undefined ? DEFAULT_VOTE : DEFAULT_MODERATED_VOTE).tie;
  return { ...vote, moderator, tie: vote.tie === defaultTie(vote.moderator) ? defaultTie(moderator) : vote.tie };
}

/** Also resets the settings that don't apply to a vote: rejections, change requests, and some quorum types. */
export function withVote({ vote: _before, ...step }: StepForm, vote: VoteForm | undefined): StepForm {
  if (vote === undefined) return step;
  const { fail: _fail, ...quorum } = step.quorum;
  return {
    ...step,
    vote,
    quorum: quorum.type === 'named' || quorum.type === 'any-of' ? { type: 'all' } : quorum,
    allow: { ...step.allow, requestChanges: false },
  };
}

type Channel = NonNullable<DeliveryForm['channel']>;

export const newDelivery = (): DeliveryForm => ({ mode: 'direct' });

/** Sets the delivery mode, and drops the channel when switching to direct messages. */
export function withMode({ mode: _before, channel, ...kept }: DeliveryForm, mode: DeliveryForm['mode']): DeliveryForm {
  return { mode, ...kept, ...(mode === 'direct' || channel === undefined ? {} : { channel }) };
}

/** Clears the channel, because it belongs to the old workspace. Undefined selects the site's default workspace. */
export const withWorkspace = ({ mode }: DeliveryForm, workspace: string | undefined): DeliveryForm => ({
  mode,
  workspace,
});

/** Stores the workspace too, because the default workspace can change. */
export function withChannel(
  { channel: _before, ...kept }: DeliveryForm,
  workspace: string,
  channel?: Channel,
): DeliveryForm {
  return channel === undefined ? kept : { ...kept, workspace, channel };
}

export function newEffect(type: EffectForm['type']): EffectForm {
  switch (type) {
    case 'transition':
      return { type, to: '' };
    case 'set-field':
      return { type, field: '', value: '' };
    case 'add-label':
      return { type, label: '' };
    case 'comment':
      return { type, text: '' };
  }
}

/** Returns the account IDs of everyone named in the form. */
export const peopleIn = (form: Form): string[] => [...new Set(namedPeople(form).map(({ accountId }) => accountId))];
