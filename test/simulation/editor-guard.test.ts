import { approveOwnEdit, editInSharedDraft, replaceEmbeddedFile, waitForRenewal } from './actions/edits';
import { approveEditedPage } from './day';
import { misread } from './defects';
import { EDITED } from './edit-plans';
import { testDefects } from './guarding';
import type { Plan, PlannedStep } from './plan';
import type { Step } from './routing/scenario';

const withStep =
  (changes: Partial<PlannedStep>) =>
  (plan: Plan): Plan =>
    plan.name === EDITED
      ? {
          ...plan,
          terms: { ...plan.terms, undoMinutes: 0, renewsAfterEdit: true },
          steps: plan.steps.map((step) => ({ ...step, ...changes })),
        }
      : plan;

const approvingAfter = (edit: Step) => ({
  stressesEdits: true,
  replan: withStep({ exclude: ['last-editor'], quorum: { type: 'any', fail: 1 } }),
  scenario: { steps: [{ run: approveEditedPage }, edit, waitForRenewal, approveOwnEdit] },
  sign: /approves their own edit/,
});

testDefects([
  {
    name: 'takes a version’s publisher for its only writer',
    ...approvingAfter(editInSharedDraft),
    change: { calls: misread(/\/versions\/\d+/, '"collaborators"', '"others"') },
  },
  {
    name: 'overlooks who uploaded an embedded file',
    ...approvingAfter(replaceEmbeddedFile),
    change: { calls: misread(/\/attachments/, '"createdAt"', '"other"') },
  },
  {
    name: 'counts the consent of an editor whom a step still asks',
    ...approvingAfter(editInSharedDraft),
    replan: withStep({ exclude: ['requester'], quorum: { type: 'percent', percent: 25 } }),
    sign: /has passed on an editor’s consent/,
    change: { calls: misread(/\/versions\/\d+/, '"collaborators"', '"others"') },
  },
]);
