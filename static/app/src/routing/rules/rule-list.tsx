import { type ReactElement, useState } from 'react';
import type { PoolSummary, RuleInput, TableView } from '../../../../../src/assignments/settings/contract';
import { useAnswer } from '../../api';
import type { FormPart } from '../../form/part';
import { useReorder } from '../../form/reorder';
import { usePeople } from '../../people/people';
import { SentenceCards } from '../../sentence/cards';
import { OpeningContext } from '../../sentence/setting';
import { rulesTexts as texts } from '../../texts/rules';
import { Loading } from '../../ui/feedback';
import { type RuleRow, withRuleMoved } from './draft';
import { RuleCard } from './rule-card';
import type { TableEditor } from './table-editor';
import { useAwaitsNames } from './vocabulary';

type Props = { view: TableView; editor: TableEditor; pools: readonly PoolSummary[] };

/** The user can reorder rules by dragging, with the arrow keys on a handle, or from a rule's menu. */
export function RuleList({ view, editor, pools }: Props): ReactElement {
  const [announcement, setAnnouncement] = useState('');
  const people = usePeople([]);
  const counts = useAnswer('routing/counts', { space: view.space.key }).data;
  const { draft, faults } = editor;
  const { rows } = draft;
  const reorder = useReorder(rows.length - 2, move);
  const awaitsNames = useAwaitsNames(view.table.rules);
  if (awaitsNames) return <Loading what={texts.label} />;

  function move(from: number, to: number): void {
    const next = withRuleMoved(rows, from, to);
    if (next[from] === rows[from]) return;
    editor.replace({ ...draft, rows: next });
    setAnnouncement(texts.moved(from + 1, to + 1));
  }

  const partOf = ({ key, rule }: RuleRow, index: number): FormPart<RuleInput> => ({
    path: `rules[${index}]`,
    faults,
    people,
    value: rule,
    onChange: (next) => editor.edit({ ...draft, rows: rows.with(index, { key, rule: next }) }),
  });

  return (
    <OpeningContext.Provider value={editor}>
      <SentenceCards aria-label={texts.label}>
        {rows.map((row, index) => (
          <RuleCard
            key={row.key}
            view={view}
            editor={editor}
            pools={pools}
            counts={counts?.ok ? counts.value : undefined}
            part={partOf(row, index)}
            rowKey={row.key}
            index={index}
            reorder={reorder}
            moveTo={(to) => move(index, to)}
          />
        ))}
      </SentenceCards>
      <p className="visually-hidden" role="status">
        {announcement}
      </p>
    </OpeningContext.Provider>
  );
}
