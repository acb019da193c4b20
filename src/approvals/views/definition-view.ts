import { kindOf } from '../../base/shared/steps/source-kinds';
import type { Definition } from '../core/definition';
import type { GALLERY } from '../definition/gallery';
import type { DefinitionSummary } from './contract';
import type { DefinitionForm, DefinitionRow, DefinitionView, GalleryItem } from './editor-contract';
import { scopeText } from './words';

type StoredDefinition = { readonly definition: Definition; readonly state: 'active' | 'archived' };

export function toDefinitionSummary({ definition, state }: StoredDefinition): DefinitionSummary {
  const { id, name, description, version, scope, steps } = definition;
  return {
    id,
    name,
    description,
    version,
    archived: state === 'archived',
    scope: scopeText(scope),
    namesSpaces: scope.type !== 'global' || undefined,
    steps: steps.map((step) => ({ name: step.name, isChosen: kindOf(step.asks).isChosen || undefined })),
  };
}

export const toDefinitionRow = (stored: StoredDefinition): DefinitionRow => ({
  ...toDefinitionSummary(stored),
  space: stored.definition.space,
  startWhen: stored.definition.startWhen,
  flow: stored.definition.steps.map(({ asks, quorum, together }) => ({
    // A list names only a table's field, and the rows of many definitions wouldn't fit into one response.
    asks: asks.type === 'table' ? { ...asks, rows: [] } : asks,
    quorum,
    together,
  })),
});

export const toDefinitionView = ({ definition, state }: StoredDefinition): DefinitionView => ({
  id: definition.id,
  version: definition.version,
  archived: state === 'archived',
  form: toDefinitionForm(definition),
  space: definition.space,
});

/** The part of a definition that administrators edit. */
export function toDefinitionForm(draft: Omit<Definition, 'id' | 'version' | 'owner'>): DefinitionForm {
  const { name, description, scope, steps, startWhen, terms } = draft;
  return { name, description, scope, steps, startWhen, terms };
}

export const toGalleryItem = ({ key, group, title, about, blanks, draft }: (typeof GALLERY)[number]): GalleryItem => ({
  key,
  group,
  title,
  about,
  blanks: blanks.map(({ field, copies, needs, question }) => ({
    field,
    copies,
    choose: question,
    isProposed: needs === 'threshold' || undefined,
  })),
  form: toDefinitionForm(draft),
});
