import SectionMessage from '@atlaskit/section-message';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Answer, DraftCheck } from '../../../../../src/app/contract';
import { newChannelWarnings } from '../../../../../src/base/shared/steps/new-channels';
import { toldChannelWarnings } from '../../../../../src/base/shared/steps/told-channel';
import type { Condition } from '../../../../../src/site/subjects/core/condition';
import { query } from '../../api';
import { useSource } from '../../form/source';
import { definitionTexts } from '../../texts/definitions';
import styles from './definitions.module.css';
import type { Form } from './form';
import { renewsEdits } from './watching';

type Warnings = NonNullable<DraftCheck['warnings']>;

export const warningsIn = (answer: Answer<DraftCheck> | undefined): Warnings =>
  (answer?.ok && answer.value.warnings) || [];

/**
 * An `imported` definition is checked at once. `checked` is the answer to a later check. Each warning stays until its
 * field or option is taken out of the definition.
 */
export function useWarnings(
  form: Form,
  { saved, imported }: { saved?: Form; imported?: Form },
  checked: Answer<DraftCheck> | undefined,
): Warnings {
  const { data: atImport } = useQuery({
    ...query(`${useSource().api}/check`, { definition: imported, isImport: true }),
    enabled: imported !== undefined,
  });
  const json = JSON.stringify(form);
  const isUsed = (id: string): boolean => (id === 'renew' ? renewsEdits(form) : json.includes(`${id}"`));
  // The warnings about channels need no check, so they show as soon as they apply.
  const aboutChannels = [...toldChannelWarnings(form), ...newChannelWarnings(form, saved)];
  const others = warningsIn(checked ?? atImport).filter(({ id }) => id !== 'tell' && id !== 'channel' && isUsed(id));
  return [...aboutChannels.map((text) => ({ id: 'channel', text })), ...others];
}

/** Whether a condition, a table, or an action names a value of a Jira field, which can be mistyped. */
export function namesFieldValues({ startWhen, steps, terms }: Form): boolean {
  const setsField = [...terms.onApproved, ...terms.onRejected].some(({ type }) => type === 'set-field');
  const hasTable = steps.some(({ asks }) => asks.type === 'table' && asks.fact.startsWith('field:'));
  const conditions = [startWhen, terms.approveWhen, ...steps.map(({ when }) => when)];
  return setsField || hasTable || conditions.some(comparesFieldWithText);
}

function comparesFieldWithText(condition: Condition | undefined): boolean {
  if (condition === undefined) return false;
  if ('of' in condition) return [condition.of].flat().some(comparesFieldWithText);
  return 'values' in condition && condition.fact.startsWith('field:');
}

export const FieldWarnings = ({ warnings }: { warnings: Warnings }): ReactNode =>
  warnings.length > 0 && (
    <div className={styles.faults} role="status">
      <SectionMessage appearance="warning">
        {warnings.map(({ text }) => (
          <p key={text}>{text}</p>
        ))}
        {warnings.some(({ isAboutValue }) => isAboutValue) ? <p>{definitionTexts.editor.keepValues}</p> : null}
      </SectionMessage>
    </div>
  );
