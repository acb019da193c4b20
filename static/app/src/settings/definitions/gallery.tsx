import Button from '@atlaskit/button/new';
import ArrowIcon from '@atlaskit/icon/core/arrow-right';
import ApprovedIcon from '@atlaskit/icon/core/status-success';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { Fragment, type ReactElement, type ReactNode } from 'react';
import type { Answer, GalleryItem, ImportedFile } from '../../../../../src/app/contract';
import { query } from '../../api';
import { type Back, BackLink } from '../../editor/back-link';
import { useSource } from '../../form/source';
import { PageHeading } from '../../frame/page-heading';
import { definitionListTexts } from '../../texts/definition-list';
import { Answered } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import styles from './definitions.module.css';
import type { Form } from './form';
import { ImportFile } from './import-file';

/** Takes the key of an example, or `blank`. */
type Begin = (start: string) => void;
type Props = { back: Back; asksForFile: boolean; begin: Begin; openFile: (file: ImportedFile) => void };
type ListProps = { examples: readonly GalleryItem[]; begin: Begin };

const texts = definitionListTexts.gallery;
const CARDS = 4;
const CARDS_IN_EMPTY_LIST = 3;

export function useExamples(enabled = true): UseQueryResult<Answer<readonly GalleryItem[]>> {
  return useQuery({ ...query(`${useSource().api}/gallery`), enabled, staleTime: Number.POSITIVE_INFINITY });
}

/** Shows the examples from which a new definition can start. */
export function Gallery({ back, asksForFile, begin, openFile }: Props): ReactElement {
  const gallery = useExamples();
  return (
    <>
      <PageHeading title={definitionListTexts.list.pick} above={<BackLink {...back} />}>
        <Button onClick={() => begin('blank')}>{texts.blank}</Button>
      </PageHeading>
      <div className={styles.gallery}>
        <Answered query={gallery} what={texts.what}>
          {(examples) => (
            <>
              <ExampleList className={styles.cards} examples={examples.slice(0, CARDS)} begin={begin} />
              <ExampleFolds examples={examples.slice(CARDS)} begin={begin} />
            </>
          )}
        </Answered>
        {/* Shown earlier, it would move when the examples arrive. */}
        {gallery.isFetched ? (
          <Fold title={definitionListTexts.file.title} note={definitionListTexts.file.note} startsOpen={asksForFile}>
            <ImportFile begin={openFile} />
          </Fold>
        ) : null}
      </div>
    </>
  );
}

/** For a space that has no definitions yet. */
export const FirstExamples = ({ begin }: { begin: Begin }): ReactElement => (
  <Answered query={useExamples()} what={texts.what}>
    {(examples) => (
      <ExampleList className={styles.cards} examples={examples.slice(0, CARDS_IN_EMPTY_LIST)} begin={begin} />
    )}
  </Answered>
);

const ExampleFolds = ({ examples, begin }: ListProps): ReactNode =>
  Object.entries(texts.groups).map(([group, title]) => {
    const inGroup = examples.filter((example) => example.group === group);
    return inGroup.length === 0 ? null : (
      <Fold key={group} title={title} note={inGroup.map((example) => example.title).join(', ')}>
        <ExampleList className={styles.rows} examples={inGroup} begin={begin} />
      </Fold>
    );
  });

const ExampleList = ({ className, examples, begin }: ListProps & { className?: string }): ReactElement => (
  <ul className={className}>
    {examples.map(({ key, title, about, form }) => (
      <li key={key}>
        <div className={styles.about}>
          <h2>{title}</h2>
          <p className="secondary">{about}</p>
        </div>
        <Chain steps={form.steps} />
        <div className={styles.use}>
          <Button spacing="compact" aria-label={texts.labelOfUse(title)} onClick={() => begin(key)}>
            {texts.use}
          </Button>
        </div>
      </li>
    ))}
  </ul>
);

/** Draws the steps from left to right, and stacks those that run at the same time. */
function Chain({ steps }: Pick<Form, 'steps'>): ReactElement {
  const stages: string[][] = [];
  for (const { name, together } of steps) {
    if (together) stages.at(-1)?.push(name);
    else stages.push([name]);
  }
  return (
    <div className={styles.chain} role="img" aria-label={texts.chain(stages)}>
      {stages.map((names) => (
        <Fragment key={names.join()}>
          <div className={styles.stage}>
            {names.map((name) => (
              <span key={name} className="edged">
                {name}
              </span>
            ))}
          </div>
          <ArrowIcon label="" size="small" />
        </Fragment>
      ))}
      <ApprovedIcon label="" color="var(--ds-icon-success)" />
    </div>
  );
}
