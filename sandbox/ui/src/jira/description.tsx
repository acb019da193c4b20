import { type ReactNode, useState } from 'react';
import { z } from 'zod';
import { textToAdf } from '../../../atlassian/adf-text';
import { call, type ShownWorkItem, useAction } from '../api';
import { Attachments } from '../attachments';
import { TestControls } from '../controls';
import { parseAdf } from '../document/adf';
import { AdfDocument, DocumentEditor } from '../document/document';
import { Failure } from '../parts';

/** A work item's description and attachments. */
export function Description({ item, viewerId }: { item: ShownWorkItem; viewerId: string }): ReactNode {
  const [draft, setDraft] = useState<string>();
  const owner = { key: item.id, by: viewerId };
  const save = useAction(async (source: string) => {
    await call('/sandbox/jira/edit', z.unknown(), { ...owner, fields: { description: JSON.parse(source) } });
    setDraft(undefined);
  });
  const edit = (): void => setDraft(JSON.stringify(item.descriptionAdf ?? textToAdf('Describe the work.')));
  return draft === undefined ? (
    <div className="description">
      {item.descriptionAdf ? <AdfDocument adf={item.descriptionAdf} /> : null}
      <TestControls>
        <p>
          <button type="button" onClick={edit}>
            Edit description
          </button>
        </p>
      </TestControls>
      <Attachments product="jira" names={item.attachments.map(({ name }) => name)} owner={owner} />
    </div>
  ) : (
    <div className="description edit-page">
      <DocumentEditor source={draft} parse={parseAdf} onChange={setDraft} />
      <Failure errors={[save.error]} />
      <p>
        <button type="button" disabled={save.isPending} onClick={() => save.mutate(draft)}>
          Save description
        </button>{' '}
        <button type="button" onClick={() => setDraft(undefined)}>
          Cancel
        </button>
      </p>
    </div>
  );
}
