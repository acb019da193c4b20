import Lozenge from '@atlaskit/lozenge';
import type { ReactElement, ReactNode } from 'react';
import type { TemplateView } from '../../../../../src/app/contract';
import { templatesTexts } from '../../texts/templates';
import { Empty } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { Table } from '../../ui/table';
import { arrange, casesOf, followedBy, isEdited, matches } from './arrange';
import styles from './templates.module.css';

const texts = templatesTexts.list;

type Props = { all: readonly TemplateView[]; open: (id: string) => void };

export const linkIdOf = (templateId: string): string => `open-${templateId}`;

/** Lists the main messages, then the rest in one fold. A search lists every match, including special cases. */
export function TemplateList({ all, search, open }: Props & { search: string }): ReactElement {
  const { main, groups } = arrange(all);
  if (search.trim() !== '') {
    const found = [...new Set([...main, ...all])].filter((each) => matches(each, search, all));
    if (found.length === 0) return <Empty title={texts.noneFound}>{texts.tryFewer}</Empty>;
    return <Rows rows={found} all={all} open={open} />;
  }
  return (
    <>
      <Rows rows={main} all={all} open={open} />
      <Fold
        title={texts.others}
        note={texts.othersNote(groups.flatMap(({ templates }) => templates).filter(isEdited).length)}
      >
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

const EDITED = <Lozenge appearance="inprogress">{texts.edited}</Lozenge>;

function confluenceState({ confluence }: TemplateView): ReactNode {
  if (confluence !== undefined) return confluence.custom ? EDITED : texts.sameAsJira;
  return (
    <span role="img" aria-label={texts.jiraOnly}>
      –
    </span>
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
        {cases.length === 0 ? null : (
          <span className="subtle">{texts.cases(cases.length, cases.filter(isEdited).length)}</span>
        )}
      </span>
    );
  }
  function jiraState(template: TemplateView): ReactNode {
    const followed = followedBy(template, all, false);
    if (followed !== undefined) return texts.sameAs(followed.name);
    return template.custom ? EDITED : texts.standard;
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
          { title: templatesTexts.products.jira, cell: jiraState },
          { title: templatesTexts.products.confluence, cell: confluenceState },
        ]}
      />
    </div>
  );
}
