/** Every way to get a definition without changing a setting, taken from the code. */
import type { DefinitionForm } from '../../../src/app/contract';
import { kindsOf } from '../../../src/approvals/core/scope';
import { GALLERY } from '../../../src/approvals/definition/gallery';
import { newForm } from '../../../static/app/src/settings/definitions/form';
import { type Answers, fieldAnswers, filledIn } from '../../support/examples';
import { account, SUPPORT_GROUP } from '../../support/help-desk';
import type { Place } from '../../support/story';

export const SUPPLIER = 'signatory@supplier.example';

export type Draft = { steps: readonly Partial<DefinitionForm['steps'][number]>[]; terms?: object };

export type Default = {
  readonly key: string;
  readonly kind: Place['kind'];
  /** The definition with these approvers. A direct request has none. */
  readonly draftFor?: (approvers: readonly string[]) => Draft;
  /** Whether the admin imports it as a file. */
  readonly isFile?: true;
};

const BOTH_KINDS = ['work-item', 'page'] as const;

const answersFor = (approvers: readonly string[]): Answers => ({
  ...fieldAnswers(approvers.map(account)),
  people: approvers.map(account),
  person: account('lea'),
  groups: [SUPPORT_GROUP],
  emails: [SUPPLIER],
  domains: ['lighthouse.example'],
  projects: ['HELP'],
  spaces: ['POL'],
});

const asking = (approvers: readonly string[]) => ({ type: 'user' as const, people: approvers.map(account) });

function fromEditor(approvers: readonly string[]): Draft {
  const form = newForm();
  return { ...form, steps: form.steps.map((step) => ({ ...step, asks: asking(approvers) })) };
}

const withRequiredKeys = (approvers: readonly string[]): Draft => ({
  steps: [{ name: 'Review', asks: asking(approvers), quorum: { type: 'any' } }],
});

export const DEFAULTS: readonly Default[] = [
  ...GALLERY.flatMap((example) =>
    kindsOf(filledIn(example, answersFor([])).scope).map((kind) => ({
      key: example.key,
      kind,
      draftFor: (approvers: readonly string[]) => filledIn(example, answersFor(approvers)),
    })),
  ),
  ...BOTH_KINDS.map((kind) => ({ key: 'editor', kind, draftFor: fromEditor })),
  ...BOTH_KINDS.map((kind) => ({ key: 'file', kind, draftFor: withRequiredKeys, isFile: true as const })),
  ...BOTH_KINDS.map((kind) => ({ key: 'direct', kind })),
];
