import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Answer, CustomText, TemplateView, TestResult } from '../../../../../src/app/contract';
import { outdate, useAnswer, useChange } from '../../api';
import type { Back } from '../../editor/back-link';
import { EditorFrame } from '../../editor/editor-frame';
import { isSame } from '../../form/part';
import { useNavigation } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { templatesTexts } from '../../texts/templates';
import { Answered, Empty, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { Menu } from '../../ui/menu';
import { PlainButton } from '../../ui/plain-button';
import { hasFormLevelError } from '../../ui/refusals';
import { Tabs } from '../../ui/tab-list';
import { Instant } from '../../ui/time';
import { parseSubject } from '../definitions/subject';
import { casesOf, followedBy, isEdited, parentOf } from './arrange';
import { Fields, inputId } from './fields';
import { PreviewPane, usePreview } from './preview-pane';
import styles from './templates.module.css';

const texts = templatesTexts.editor;

type Product = keyof typeof templatesTexts.products;

const PRODUCTS = Object.entries(templatesTexts.products).map(([id, label]) => ({ id, label }));

type Props = {
  template: TemplateView;
  product: Product;
  all: readonly TemplateView[];
  /** The work item and the page entered for the preview. They are kept when the admin switches templates. */
  subjects: Record<Product, string>;
  setSubjects: (entered: Record<Product, string>) => void;
  back: Back;
};

/** A draft keeps the revision that it started from, even if the list is reloaded. Without a text, it uses Jira's. */
type Draft = { id: string; text: CustomText | undefined; revision: number };

type SavedText = { id: string; initial?: CustomText; custom?: CustomText; revision: number };

/** `initial` is the text after a reset. Confluence has none, because it then uses Jira's. */
function savedTextOf(
  { id, standard, custom = standard, revision, confluence }: TemplateView,
  product: Product,
): SavedText {
  return product === 'confluence' && confluence ? confluence : { id, initial: standard, custom, revision };
}

/** What Confluence uses without a text of its own, and how the editor says so. */
function inheritedTextOf(
  template: TemplateView,
  product: Product,
  all: Props['all'],
): { inherited: CustomText; title: string; hint?: string } {
  const ofPages = product === 'confluence' ? followedBy(template, all, true)?.confluence?.custom : undefined;
  return ofPages === undefined
    ? { inherited: template.custom ?? template.standard, title: texts.sameAsJira, hint: texts.usesJira }
    : { inherited: ofPages, title: texts.noOwnText };
}

const refusalIn = (answer: Answer<unknown> | undefined) => (answer?.ok === false ? answer : undefined);

export function TemplateEditor({ template, product, all, subjects, setSubjects, back }: Props): ReactElement {
  const { route, goTo } = useNavigation();
  const { inherited, title, hint } = inheritedTextOf(template, product, all);
  const { id, initial, custom, revision: savedRevision } = savedTextOf(template, product);
  const [draft, setDraft] = useState<Draft>();
  // The editor stays mounted when the product changes, so that its tabs keep the focus.
  if (draft !== undefined && draft.id !== id) setDraft(undefined);
  const { text, revision } = draft ?? { text: custom, revision: savedRevision };
  const save = useChange('templates/save', {
    done: texts.saved,
    updates: 'templates/list',
    outdates: ['templates/history'],
  });
  const test = useChange('templates/test');
  const subject = template.hasSubject ? subjects[product] : '';
  const preview = usePreview(id, text ?? inherited, subject);
  const refusal = refusalIn(save.data);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the outcomes belong to the text with this ID.
  useEffect(() => {
    save.reset();
    test.reset();
  }, [id]);

  function edit(next: CustomText | undefined): void {
    if (refusal?.faults !== undefined) save.reset();
    test.reset();
    setDraft({ id, text: next, revision });
  }
  function discard(): void {
    save.reset();
    setDraft(undefined);
    void outdate(['templates/list', 'templates/history']);
  }
  function writeOwn(): void {
    flushSync(() => edit(inherited));
    document.getElementById(inputId(template.hasLabel ? 'label' : 'body'))?.focus();
  }
  function afterSave(answer: Answer<readonly TemplateView[]>): void {
    const saved = answer.ok ? answer.value.find((each) => each.id === template.id) : undefined;
    if (saved === undefined) return;
    // What was typed while the request was in flight remains in the draft.
    const next = savedTextOf(saved, product).revision;
    setDraft((present) => (present === draft ? undefined : present && { ...present, revision: next }));
  }
  const send = (basedOn = revision): void => save.mutate({ id, text, revision: basedOn }, { onSuccess: afterSave });
  const sendTest = (): void =>
    test.mutate({ id, text: text ?? inherited, shown: preview.shown, subject: parseSubject(subject) });

  const form = (
    <div key={id} className={styles.editor}>
      <div>
        {text === undefined ? (
          <Empty title={title} action={<Button onClick={writeOwn}>{texts.writeOwn}</Button>}>
            {hint}
          </Empty>
        ) : (
          <Fields template={template} text={text} faults={refusal?.faults ?? preview.faults} onChange={edit} />
        )}
        <Followed template={template} product={product} all={all} />
        <DefaultCases template={template} product={product} all={all} text={text} />
        {savedRevision > 0 && (
          <Fold title={texts.history} note={texts.historyNote} isLazy>
            <History id={id} initial={initial} restore={edit} />
          </Fold>
        )}
      </div>
      <PreviewPane
        template={template}
        preview={preview}
        subject={subject}
        setSubject={(entered) => setSubjects({ ...subjects, [product]: entered })}
      />
    </div>
  );

  const tools = (
    <>
      <PlainButton appearance="subtle" isUnavailable={isSame(text, initial)} onClick={() => edit(initial)}>
        {initial ? texts.reset : texts.useJira}
      </PlainButton>
      {template.only === 'comment' ? null : (
        <Button isLoading={test.isPending} onClick={sendTest}>
          {texts.test}
        </Button>
      )}
    </>
  );
  const openProduct = (next: string): void => goTo(addressOf(route, template.id, next));
  return (
    <EditorFrame
      title={titleOf(template, all)}
      back={back}
      beside={<CaseMenu template={template} all={all} />}
      tools={tools}
      isUnsaved={!isSame(text, custom)}
      save={{ change: save, send, failed: texts.notSaved, showsFaults: isAtInputs(refusal) }}
      discard={discard}
    >
      <Outcome change={test} what={texts.notTested} />
      <div role="status">
        <TestResults answer={test.data} />
      </div>
      {template.confluence === undefined ? (
        form
      ) : (
        <Tabs label={texts.product} tabs={PRODUCTS} open={product} onOpen={openProduct}>
          {form}
        </Tabs>
      )}
    </EditorFrame>
  );
}

const addressOf = (route: string, id: string, product: string): string =>
  product === 'jira' ? `${route}/${id}` : `${route}/${id}/${product}`;

const isAtInputs = (refusal: Answer<unknown> | undefined): boolean =>
  !hasFormLevelError(refusal, ['label', 'body', 'email']);

function titleOf(template: TemplateView, all: Props['all']): string {
  const parent = parentOf(template, all);
  const specialCase = casesOf(parent, all).find(({ id }) => id === template.id);
  return specialCase ? texts.caseTitle(parent.name, specialCase.name) : template.name;
}

/** A menu for switching between a message and its special cases. */
function CaseMenu({ template, all }: Pick<Props, 'template' | 'all'>): ReactElement {
  const { route, goTo } = useNavigation();
  const parent = parentOf(template, all);
  const cases = casesOf(parent, all);
  const firstEndState = cases.find(({ id, isEndState }) => isEndState && id !== template.id);
  const items = [parent, ...cases]
    .filter(({ id }) => id !== template.id)
    .map((each) => ({
      label: texts.caseItem(each.name, isEdited(each)),
      startsGroup: each === firstEndState || undefined,
      choose: () => goTo(`${route}/${each.id}`),
    }));
  const label = texts.specialCases(cases.length);
  return <Menu name={label} label={label} items={items} />;
}

function Followed({ template, product, all }: Pick<Props, 'template' | 'product' | 'all'>): ReactNode {
  const followed = followedBy(template, all, product === 'confluence');
  return followed && <SectionMessage>{texts.follows(titleOf(followed, all))}</SectionMessage>;
}

/** Most special cases say something that their message doesn't, so they can't follow its text. */
function DefaultCases({
  template,
  product,
  all,
  text = template.custom,
}: Pick<Props, 'template' | 'product' | 'all'> & Pick<Draft, 'text'>): ReactNode {
  if (text === undefined || isSame(text, template.standard)) return null;
  const isConfluence = product === 'confluence';
  const parent = parentOf(template, all);
  const unedited = casesOf(parent, all).filter((each) => (isConfluence ? !isEdited(each) : each.custom === undefined));
  const following = unedited.filter(({ follows }) => follows === template.id);
  const others = unedited.filter(
    (each) =>
      parent === template && !each.isEndState && !following.includes(each) && !followedBy(each, all, isConfluence),
  );
  const forOtherReaders = others.filter(({ reader }) => reader !== template.reader);
  const rest = others.filter((each) => !forOtherReaders.includes(each));
  const sentences = [
    ...following.map(({ name }) => texts.followedBy(name)),
    ...(rest.length === 0 ? [] : [texts.defaultCases(rest.map(({ name }) => name))]),
  ];
  if (forOtherReaders.length === 0)
    return sentences.length > 0 && <SectionMessage>{sentences.join(' ')}</SectionMessage>;
  return (
    <SectionMessage appearance="warning" title={texts.otherReaders}>
      <p>{texts.otherReadersHint}</p>
      <CaseButtons cases={forOtherReaders} product={product} />
      {sentences.length > 0 && <p>{sentences.join(' ')}</p>}
    </SectionMessage>
  );
}

function CaseButtons({ cases, product }: { cases: readonly TemplateView[] } & Pick<Props, 'product'>): ReactElement {
  const { route, goTo } = useNavigation();
  return (
    <div className="actions">
      {cases.map(({ id, name }) => (
        <Button key={id} onClick={() => goTo(addressOf(route, id, product))}>
          {texts.editCase(name)}
        </Button>
      ))}
    </div>
  );
}

const TestResults = ({ answer }: { answer: Answer<readonly TestResult[]> | undefined }): ReactNode =>
  answer?.ok && (
    <SectionMessage appearance={answer.value.every(({ result }) => result === 'sent') ? 'success' : 'warning'}>
      {answer.value
        .map(({ surface, result, cause }) => (cause ? texts.noSlack[cause] : texts.tested[surface][result]))
        .join(' ')}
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
