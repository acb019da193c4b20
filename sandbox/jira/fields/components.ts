import type { Beans } from '../beans';
import type { Change, WorkItemRecord } from '../records';
import { COMPONENTS } from './catalog';
import { createField, type Field } from './field';
import { choicesKind } from './kinds';

const idsOf = (item: WorkItemRecord): readonly string[] => item.components ?? [];

export function componentsField(beans: Beans): Field {
  const kind = choicesKind({ type: 'component', options: COMPONENTS, nameKey: 'name', show: beans.component });
  const field = createField(kind, {
    id: 'components',
    name: 'Components',
    read: idsOf,
    write: (item, components) => ({ ...item, components }),
  });
  return { ...field, changes };
}

/** Jira logs each added or removed component separately. */
function changes(before: WorkItemRecord, after: WorkItemRecord): Change[] {
  const field = { field: 'Component', fieldId: 'components', fieldtype: 'jira' } as const;
  return COMPONENTS.filter(({ id }) => idsOf(before).includes(id) !== idsOf(after).includes(id)).map(({ id, name }) =>
    idsOf(after).includes(id)
      ? { ...field, from: null, fromString: null, to: id, text: name }
      : { ...field, from: id, fromString: name, to: null, text: null },
  );
}
