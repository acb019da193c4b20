import Lozenge from '@atlaskit/lozenge';
import type { ReactElement } from 'react';
import type { TemplateView } from '../../../../../src/app/contract';
import { templatesTexts } from '../../texts/templates';
import { Empty } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { ResultCount } from '../../ui/search-result';
import { Table } from '../../ui/table';
import { arrange, casesOf, isEdited, matches } from './arrange';
import styles from './templates.module.css';

const texts = templatesTexts.list;

type Props = { all: readonly TemplateView[]; open: (id: string) => void };

export const linkIdOf = (templateId: string): string => `open-${templateId}`;

/** Lists the main messages, then the rest in one fold. A search lists every match, including special cases. */
export function TemplateList({ all, search, open }: Props & { search: string }): ReactElement {
  const { main, groups } = arrange(all);
  if (search.trim() !== '') {
    const found = [...new Set([...main, ...all])].filter((each) => matches(each, search, all));
    return (
      <>
        <ResultCount search={search} count={found.length} />
        {found.length === 0 ? (
          <Empty title={texts.noneFound}>{texts.tryFewer}</Empty>
        ) : (
          <Rows rows={found} all={all} open={open} />
        )}
      </>
    );
  }
  const others = groups.flatMap(({ templates }) => templates).flatMap((each) => [each, ...casesOf(each, all)]);
  return (
    <>
      <Rows rows={main} all={all} open={open} />
      <Fold title={texts.others} note={texts.othersNote(others.filter(isEdited).length)}>
        {groups.map(({ name, templates }) => (
          <section key={name} className={styles.others}>
            <h2>{name}</h2>
            <Rows rows={templates} all={all} open={open} />
          </section>
        ))}
      </Fold>
    </>
  );
}

function Rows({ rows, all, open }: Props & { rows: readonly TemplateView[] }): ReactElement {
  function nameOf(template: TemplateView): ReactElement {
    const cases = casesOf(template, all);
    return (
      <span>
        <button id={linkIdOf(template.id)} type="button" className="link" onClick={() => open(template.id)}>
          {template.name}
        </button>{' '}
        {isEdited(template) && <Lozenge appearance="inprogress">{texts.edited}</Lozenge>}{' '}
        {cases.length === 0 ? null : (
          <span className="subtle">{texts.cases(cases.length, cases.filter(isEdited).length)}</span>
        )}
      </span>
    );
  }
  return (
    <div className={styles.list}>
      <Table
        rows={rows}
        keyOf={({ id }) => id}
        columns={[
          { title: texts.messageColumn, cell: nameOf },
          { title: texts.readerColumn, cell: ({ reader }) => reader },
          { title: texts.textColumn, cell: ({ title, example }) => example || title },
        ]}
      />
    </div>
  );
}
