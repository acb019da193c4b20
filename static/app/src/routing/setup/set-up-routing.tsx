import Button from '@atlaskit/button/new';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { PoolSummary, TableView } from '../../../../../src/assignments/settings/contract';
import type { SetupTestView } from '../../../../../src/assignments/settings/setup/contract';
import type { Answer, Fault } from '../../../../../src/base/shared/answer';
import { announce, ask, type Input, outdate, query, replaceAnswer } from '../../api';
import { useFields } from '../../form/choice-fields';
import { VocabularyContext } from '../../form/condition-field';
import { focusPath } from '../../form/fields';
import { type FormPart, isSame, member } from '../../form/part';
import { useUnsaved } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { usePeople } from '../../people/people';
import { withRequestId } from '../../request-id';
import { type Opening, OpeningContext } from '../../sentence/setting';
import { routingSetupTexts as texts } from '../../texts/routing-setup';
import { formatDate } from '../../ui/dates';
import { Outcome } from '../../ui/feedback';
import { Switch } from '../../ui/switch';
import { unlessUnfinished } from '../../ui/unfinished';
import { Notice } from '../notice';
import { useVocabulary } from '../rules/vocabulary';
import { hasPeople, newSetup, type SetupForm, toSetupInput, withOnCall, withoutOnCall } from './draft';
import { HoursSentence, RuleSentences, TurnsSentence } from './sentences';
import styles from './setup.module.css';
import { isInPicker, TeamPicker } from './team-picker';
import { TestResult, useSetupTest } from './test-result';

const send = withRequestId((input: Omit<Input<'routing/set-up'>, 'requestId'>, requestId) =>
  ask('routing/set-up', { ...input, requestId }),
);

/** The form has one time to accept for all rules. */
const inForm = (faults: readonly Fault[]): readonly Fault[] =>
  faults
    .map((fault) => ({ ...fault, field: fault.field.replace('rules[0].acceptMinutes', 'acceptMinutes') }))
    .filter(({ field }) => !field.endsWith('.acceptMinutes'));

type Props = { view: TableView; pools: readonly PoolSummary[]; chooser: ReactNode };

/** Takes the place of the rules while a space has none. */
export function SetUpRouting({ view, pools, chooser }: Props): ReactElement {
  const space = view.space.key;
  const [form, setForm] = useState(newSetup);
  const [target, setTarget] = useState<Opening['target']>();
  const open: Opening['open'] = (path) => setTarget(path === undefined ? undefined : { path });
  // The test doesn't read approvals, so conditions on them are left to the editor of the rules.
  const { approvals: _approvals, ...vocabulary } = useVocabulary(space, view.statuses);
  const setup = toSetupInput(form, useFields().list);
  const test = useSetupTest(space, setup);
  const pool = pools.find(({ id }) => id === form.pool);
  const members = (form.groups.length === 0 && !pool ? form.people : (test.latest?.people ?? [])).map(({ id }) => id);
  const people = usePeople([
    (pool ?? form).lead,
    ...members,
    ...form.people.map(({ id }) => id),
    ...(form.onCall?.people ?? []),
  ]);
  const publish = useMutation({
    mutationFn: send,
    onSuccess: showAnswer,
    onError: () => void outdate(['routing/get', 'routing/spaces', 'pools/list']),
  });
  const { data, variables, isPending } = publish;
  const refusedFaults = data?.ok === false ? data.faults : undefined;
  const faults = inForm((isSame(variables?.setup, setup) && refusedFaults) || test.faults);
  const part: FormPart<SetupForm> = { path: '', value: form, faults, people, onChange: setForm };
  useUnsaved(!isSame(form, newSetup()));

  async function showAnswer(answer: Answer<TableView>): Promise<void> {
    if (!answer.ok) {
      const [first] = inForm(answer.faults ?? []);
      return first && isInPicker(first.field) ? void focusPath('people') : open(first?.field);
    }
    announce(texts.published(space));
    await outdate(['routing/spaces', 'pools/list']);
    replaceAnswer(query('routing/get', { space }).queryKey, answer);
  }

  function switchOnCall(isOn: boolean): void {
    open(undefined);
    setForm(isOn ? withOnCall(form, vocabulary.values.priority ?? []) : withoutOnCall(form));
  }

  const publishing = (isShadow?: boolean) => ({
    shouldFitContainer: true,
    isLoading: isPending && variables.isShadow === isShadow,
    onClick: unlessUnfinished(() => isPending || publish.mutate({ space, setup, isShadow })),
  });
  return (
    <OpeningContext.Provider value={{ target, open }}>
      <PageHeading title={texts.title} beside={chooser} />
      <p className={`secondary ${styles.lead}`}>{texts.lead(space)}</p>
      <div className={styles.page}>
        <div>
          <Section number={1} title={<label htmlFor="people">{texts.people.title}</label>}>
            <TeamPicker part={part} space={space} pools={pools} />
            {pool ? <ExistingPool pool={pool} /> : <HoursSentence part={part} />}
          </Section>
          <Section number={2} title={texts.onCall.title}>
            <Switch label={texts.onCall.toggle} isOn={form.onCall !== undefined} onChange={switchOnCall} />
            {pool ? null : <Rotation part={member(part, 'onCall')} members={members} shifts={test.latest?.shifts} />}
          </Section>
          <Section number={3} title={texts.rules.title}>
            <VocabularyContext.Provider value={vocabulary}>
              <RuleSentences part={part} pool={pool} />
            </VocabularyContext.Provider>
          </Section>
        </div>
        <Section number={4} title={texts.test.title}>
          {hasPeople(form) ? (
            <TestResult test={test} people={people} />
          ) : (
            <p className="secondary">{texts.test.noPeople}</p>
          )}
          <footer>
            <p className="secondary">{texts.promise}</p>
            <Button appearance="primary" {...publishing()}>
              {texts.publish}
            </Button>
            <Button appearance="subtle" {...publishing(true)}>
              {texts.publishInShadow}
            </Button>
          </footer>
          {refusedFaults?.every(({ field }) => field !== 'rules') ? null : (
            <Outcome change={publish} retry={publishing(variables?.isShadow).onClick} what={texts.failed} />
          )}
        </Section>
      </div>
    </OpeningContext.Provider>
  );
}

const ExistingPool = ({ pool: { name, channelNote } }: { pool: PoolSummary }): ReactElement => (
  <>
    <p className="secondary">{texts.people.ofPool(name)}</p>
    {channelNote === undefined ? null : <Notice text={channelNote} />}
  </>
);

type SectionProps = { number: number; title: ReactNode; children: ReactNode };

const Section = ({ number, title, children }: SectionProps): ReactElement => (
  <section className={styles.section}>
    <span>{number}</span>
    <h2>{title}</h2>
    <div>{children}</div>
  </section>
);

type RotationProps = {
  part: FormPart<SetupForm['onCall']>;
  members: readonly string[];
  shifts?: SetupTestView['shifts'];
};

function Rotation({ part: { value, ...part }, members, shifts = [] }: RotationProps): ReactNode {
  if (value === undefined) return null;
  return (
    <>
      <TurnsSentence part={{ ...part, value }} members={members} />
      <ol className={styles.shifts} aria-label={texts.onCall.shifts}>
        {shifts.map(({ person, from }, index) => (
          <li key={from}>
            <span className="secondary">{index === 0 ? texts.onCall.now : formatDate(from)}</span>
            {part.people.nameOf(person)}
          </li>
        ))}
      </ol>
    </>
  );
}
