import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, type ReactNode, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Answer, CustomText, TemplateView, TestResult } from '../../../../../src/app/contract';
import { useAnswer, useChange, whenAccepted } from '../../api';
import { isSame } from '../../form/part';
import { LeaveDialog } from '../../frame/leave-dialog';
import { useUnsaved } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { usePeople } from '../../people/people';
import { templatesTexts } from '../../texts/templates';
import { Answered, Empty, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { Menu } from '../../ui/menu';
import { PlainButton } from '../../ui/plain-button';
import { Tabs } from '../../ui/tab-list';
import { Instant } from '../../ui/time';
import { parseSubject } from '../definitions/subject';
import { casesOf, isEdited, mainOf } from './arrange';
import { Fields, inputId } from './fields';
import { Preview, usePreview } from './preview';
import styles from './templates.module.css';

const texts = templatesTexts.editor;

type Product = keyof typeof templatesTexts.products;

const PRODUCTS = Object.entries(templatesTexts.products).map(([id, label]) => ({ id, label }));

type Props = {
  template: TemplateView;
  all: readonly TemplateView[];
  /** The work item and the page entered for the preview. They are kept when the admin switches templates. */
  subjects: Record<Product, string>;
  setSubjects: (entered: Record<Product, string>) => void;
  open: (id: string) => void;
  close: () => void;
};

/** A draft keeps the revision that it started from, even if the list is reloaded. Without a text, it uses Jira's. */
type Draft = { text: CustomText | undefined; revision: number };

type SavedText = { id: string; initial?: CustomText; custom?: CustomText; revision: number };

/** `initial` is the text after a reset. Confluence has none, because it then uses Jira's. */
function savedTextOf(
  { id, standard, custom = standard, revision, confluence }: TemplateView,
  product: Product,
): SavedText {
  return product === 'confluence' && confluence ? confluence : { id, initial: standard, custom, revision };
}

const refusalIn = (answer: Answer<unknown> | undefined) => (answer?.ok === false ? answer : undefined);

/** Focusing also scrolls to the top of the editor, which may be opened from far down a long list. */
const focusOnMount = (element: HTMLElement | null): void => element?.focus();

export function Editor({ template, all, subjects, setSubjects, open, close }: Props): ReactElement {
  const [product, setProduct] = useState<Product>('jira');
  const { standard, custom: ofJira = standard } = template;
  const { id, initial, custom, revision: savedRevision } = savedTextOf(template, product);
  const [draft, setDraft] = useState<Draft>();
  const { text, revision } = draft ?? { text: custom, revision: savedRevision };
  const [leaving, setLeaving] = useState<{ go: () => void }>();
  const save = useChange('templates/save', {
    done: texts.saved,
    updates: 'templates/list',
    outdates: ['templates/history'],
  });
  const test = useChange('templates/test');
  const subject = template.hasSubject ? subjects[product] : '';
  const preview = usePreview(id, text ?? ofJira, subject);
  const isUnsaved = !isSame(text, custom);
  useUnsaved(isUnsaved);
  const refusal = refusalIn(save.data);

  function replaceDraft(next: Draft | undefined): void {
    save.reset();
    test.reset();
    setDraft(next);
  }
  const edit = (next: CustomText | undefined): void => replaceDraft({ text: next, revision });
  const leave = (go: () => void): void => (isUnsaved ? setLeaving({ go }) : go());
  function switchTo(next: string): void {
    replaceDraft(undefined);
    setLeaving(undefined);
    setProduct(next === 'confluence' ? next : 'jira');
  }
  function writeOwn(): void {
    flushSync(() => edit(ofJira));
    document.getElementById(inputId(template.hasLabel ? 'label' : 'body'))?.focus();
  }
  const send = (basedOn?: number): void =>
    save.mutate(
      { id, text, revision: basedOn },
      whenAccepted(() => setDraft(undefined)),
    );
  const sendTest = (): void =>
    test.mutate({ id, text: text ?? ofJira, shown: preview.shown, subject: parseSubject(subject) });

  const form = (
    <div key={id} className={styles.editor}>
      <div>
        {text === undefined ? (
          <Empty title={texts.sameAsJira} action={<Button onClick={writeOwn}>{texts.writeOwn}</Button>}>
            {texts.usesJira}
          </Empty>
        ) : (
          <Fields template={template} text={text} faults={refusal?.faults ?? preview.faults} onChange={edit} />
        )}
        {savedRevision > 0 && (
          <Fold title={texts.history} note={texts.historyNote} isLazy>
            <History id={id} initial={initial} restore={edit} />
          </Fold>
        )}
      </div>
      <Preview
        template={template}
        preview={preview}
        subject={subject}
        setSubject={(entered) => setSubjects({ ...subjects, [product]: entered })}
      />
    </div>
  );

  return (
    <>
      <button ref={focusOnMount} type="button" className="link" onClick={() => leave(close)}>
        {texts.back}
      </button>
      <Heading template={template} all={all} open={(other) => leave(() => open(other))}>
        <span className="subtle" role="status">
          {isUnsaved ? texts.unsaved : ''}
        </span>
        <PlainButton appearance="subtle" isUnavailable={isSame(text, initial)} onClick={() => edit(initial)}>
          {initial ? texts.reset : texts.useJira}
        </PlainButton>
        {template.only === 'comment' ? null : (
          <Button isLoading={test.isPending} onClick={sendTest}>
            {texts.test}
          </Button>
        )}
        <Button appearance="primary" isLoading={save.isPending} onClick={() => send(revision)}>
          {texts.save}
        </Button>
      </Heading>
      <Outcome change={save} what={texts.notSaved} inputs={['label', 'body', 'email']} />
      <Outcome change={test} what={texts.notTested} />
      <div role="status">
        <TestResults answer={test.data} />
      </div>
      {refusal?.field === 'revision' && (
        <div className="actions">
          <Button onClick={() => send()}>{texts.overwrite}</Button>
        </div>
      )}
      {template.confluence === undefined ? (
        form
      ) : (
        <Tabs
          label={texts.product}
          tabs={PRODUCTS}
          open={product}
          onOpen={(next) => next === product || leave(() => switchTo(next))}
        >
          {form}
        </Tabs>
      )}
      {leaving && <LeaveDialog stay={() => setLeaving(undefined)} leave={leaving.go} />}
    </>
  );
}

type HeadingProps = Pick<Props, 'template' | 'all' | 'open'> & { children: ReactNode };

/** The title, with a menu that leads between a main message and its special cases. */
function Heading({ template, all, open, children }: HeadingProps): ReactElement {
  const main = mainOf(template, all);
  const cases = casesOf(main, all);
  const current = cases.find(({ id }) => id === template.id);
  const items = [main, ...cases]
    .filter(({ id }) => id !== template.id)
    .map((each) => ({ label: texts.caseItem(each.name, isEdited(each)), choose: () => open(each.id) }));
  const label = texts.specialCases(cases.length);
  return (
    <PageHeading
      title={current ? texts.caseTitle(main.name, current.name) : template.name}
      beside={cases.length > 0 && <Menu name={label} label={label} items={items} />}
    >
      {children}
    </PageHeading>
  );
}

const TestResults = ({ answer }: { answer: Answer<readonly TestResult[]> | undefined }): ReactNode =>
  answer?.ok && (
    <SectionMessage appearance={answer.value.every(({ result }) => result === 'sent') ? 'success' : 'warning'}>
      {answer.value.map(({ surface, result }) => texts.tested[surface][result]).join(' ')}
    </SectionMessage>
  );

type HistoryProps = Pick<SavedText, 'id' | 'initial'> & { restore: (text: CustomText | undefined) => void };

function History({ id, initial, restore }: HistoryProps): ReactElement {
  const unset = initial ? texts.standard : texts.sameAsJira;
  const history = useAnswer('templates/history', { id });
  const { nameOf } = usePeople(history.data?.ok ? history.data.value.map(({ by }) => by) : []);
  return (
    <Answered query={history} what={texts.whatHistory}>
      {(revisions) => (
        <ol className={styles.history}>
          {revisions.map(({ revision, at, by, text }, index) => (
            <li key={revision}>
              <div className="card-title">
                <span>
                  {nameOf(by)}, <Instant at={at} />
                </span>
                {index === 0 ? (
                  <span className="subtle">{texts.inUse}</span>
                ) : (
                  <Button spacing="compact" onClick={() => restore(text ?? initial)}>
                    {texts.restore}
                  </Button>
                )}
              </div>
              <blockquote>
                {text === undefined
                  ? unset
                  : [text.label, text.body, text.email?.label, text.email?.body].filter(Boolean).join('\n')}
              </blockquote>
            </li>
          ))}
        </ol>
      )}
    </Answered>
  );
}
