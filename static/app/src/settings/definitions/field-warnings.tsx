import SectionMessage from '@atlaskit/section-message';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Answer, DraftCheck } from '../../../../../src/app/contract';
import { query } from '../../api';
import { useSource } from '../../form/source';
import styles from './definitions.module.css';
import type { Form } from './form';
import { renewsEdits } from './watching';

/** An `imported` definition is checked at once. `checked` is the answer to a later check that the admin asked for. */
type Props = { form: Form; imported: Form | undefined; checked: Answer<DraftCheck> | undefined };

/** Each warning stays until its field or option is taken out of the definition. */
export function FieldWarnings({ form, imported, checked }: Props): ReactNode {
  const { data: atImport } = useQuery({
    ...query(`${useSource().api}/check`, { definition: imported, isImport: true }),
    enabled: imported !== undefined,
  });
  const answer = checked ?? atImport;
  const json = JSON.stringify(form);
  const isUsed = (id: string): boolean => (id === 'renew' ? renewsEdits(form) : json.includes(`${id}"`));
  const shown = (answer?.ok && answer.value.warnings?.filter(({ id }) => isUsed(id))) || [];
  return (
    shown.length > 0 && (
      <div className={styles.faults}>
        <SectionMessage appearance="warning">
          {shown.map(({ text }) => (
            <p key={text}>{text}</p>
          ))}
        </SectionMessage>
      </div>
    )
  );
}
