import type { ReactElement } from 'react';
import type { LinkTrust } from '../../../../../src/app/contract';
import { useAnswer, useChange } from '../../api';
import { accountTexts } from '../../texts/slack-accounts';
import { Answered, Outcome } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { Fold } from '../../ui/fold';

const texts = accountTexts.trust;

export function TrustSetting(): ReactElement {
  const { data: names } = useAnswer('slack/names');
  const save = useChange('people/save-settings', { done: texts.saved, updates: 'people/settings' });
  return (
    <Answered query={useAnswer('people/settings')} what={texts.what}>
      {({ actTrust: saved }) => (
        <Fold title={texts.label} note={texts.options.find(({ value }) => value === saved)?.label}>
          <p className="secondary">{names?.ok && accountTexts.lead(names.value.command)}</p>
          <SelectField<LinkTrust>
            label={texts.label}
            hint={texts.hint}
            options={texts.options}
            isLoading={save.isPending}
            value={saved}
            onChange={(actTrust) => save.mutate({ actTrust })}
          />
          <Outcome change={save} what={texts.notSaved} />
        </Fold>
      )}
    </Answered>
  );
}
