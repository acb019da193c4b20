import Button from '@atlaskit/button/new';
import type { ReactElement } from 'react';
import { type Back, BackLink } from '../../editor/back-link';
import { PageHeading } from '../../frame/page-heading';
import { spaceDefinitionTexts as texts } from '../../texts/space-definitions';
import type { Form } from './form';
import { ReadOnlyForm } from './read-only-form';

type Props = { form: Form; copy: () => void; back: Back };

/** Shows a site definition to a space admin, who can only copy it. */
export const SharedDefinition = ({ form, copy, back }: Props): ReactElement => (
  <>
    <PageHeading title={form.name} lead={texts.readOnly} above={<BackLink {...back} />}>
      <Button appearance="primary" onClick={copy}>
        {texts.copy}
      </Button>
    </PageHeading>
    <ReadOnlyForm form={form} />
  </>
);
