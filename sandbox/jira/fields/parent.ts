import type { Beans } from '../beans';
import type { JiraStore } from '../store';
import { SUBTASK } from './catalog';
import { createField, type Field, type Kind } from './field';

export function parentField({ beans, store }: { beans: Beans; store: JiraStore }): Field {
  const kind: Kind<string | undefined> = {
    type: 'issuelink',
    parse(value, invalid) {
      if (value === null) return undefined;
      const { id, key } = Object(value);
      const parent = store.find(String(id ?? key));
      if (parent === undefined || parent.type === SUBTASK) throw invalid('Please select valid parent issue.');
      return parent.id;
    },
    show: beans.parent,
    describe: (id) => ({ id: id ?? null, text: store.find(id ?? '')?.key ?? null }),
  };
  const field = createField(kind, {
    id: 'parent',
    name: 'Parent',
    read: (item) => item.parent,
    write: (item, parent) => ({ ...item, parent }),
  });
  return {
    ...field,
    changes: (before, after) =>
      field.changes(before, after).map(({ fieldId: _id, ...rest }) => ({ ...rest, field: 'IssueParentAssociation' })),
  };
}
