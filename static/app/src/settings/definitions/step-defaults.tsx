import { type ReactNode, useState } from 'react';
import { definitionTexts } from '../../texts/definitions';
import type { Form, StepForm } from './form';

/** The options that are said once for all steps. A step shows one only if it differs. */
export type StepDefaults = Pick<StepForm, 'exclude' | 'comment'> & { requestChanges: boolean };

const texts = definitionTexts.step.defaults;

/**
 * A new step's options, except those that no step of the definition has. They stay the same during edits, so that an
 * edited option shows at its step.
 */
export const useStepDefaults = ({ steps }: Form): StepDefaults =>
  useState<StepDefaults>({
    exclude: steps.some(({ exclude }) => exclude.includes('requester')) ? ['requester'] : [],
    comment: steps.some(({ comment }) => comment === 'on-reject') ? 'on-reject' : 'never',
    requestChanges: steps.some(({ allow, vote }) => allow.requestChanges && vote === undefined),
  })[0];

export function DefaultsLine({
  exclude,
  comment,
  requestChanges,
  steps,
}: StepDefaults & Pick<Form, 'steps'>): ReactNode {
  const votes = steps.filter(({ vote }) => vote !== undefined).length;
  const rules = [
    exclude.length > 0 && texts.exclude,
    requestChanges && votes < steps.length && (votes === 0 ? texts.requestChanges : texts.requestChangesUnlessVote),
    comment !== 'never' && texts.comment,
  ].filter((rule) => rule !== false);
  return rules.length === 0 ? null : <p className="field secondary">{texts.sentence(rules)}</p>;
}
