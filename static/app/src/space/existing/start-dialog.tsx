import { skipToken, useQuery } from '@tanstack/react-query';
import { type ReactElement, useId, useState } from 'react';
import type { Answer, ExistingPage, ExistingPreview, FirstStepView } from '../../../../../src/app/contract';
import { RUN_LIMITS } from '../../../../../src/base/shared/size';
import { ask, outdate, useChange } from '../../api';
import { existingTexts } from '../../texts/existing';
import { DefinitionField } from '../../ui/definition-field';
import { Answered, Empty, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { FormDialog } from '../../ui/form-dialog';
import { SelectBox } from '../../ui/selection';
import { TextField } from '../../ui/text-field';
import styles from './existing.module.css';
import { Plan } from './plan';

const texts = existingTexts.dialog;

type Choice = FirstStepView & { id: string; name: string };
type Props = { space: string; definitions: readonly Choice[]; close: () => void };

export function StartDialog({ space, definitions, close }: Props): ReactElement {
  const [definition, setDefinition] = useState(definitions.length === 1 ? definitions[0] : undefined);
  const [typed, setTyped] = useState('5');
  const [leftOut, setLeftOut] = useState<ReadonlySet<string>>(new Set());
  // Each page costs a REST point, so a definition's pages are read once while the dialog is open.
  const preview = useQuery({
    queryKey: ['existing/preview', useId(), definition?.id],
    queryFn: definition ? () => readPages(definition.id) : skipToken,
    staleTime: Number.POSITIVE_INFINITY,
  });
  const start = useChange('existing/start', { done: texts.done, updates: 'existing/progress' });

  const perDay = /^[1-9]\d*$/.test(typed.trim()) && Number(typed) <= RUN_LIMITS.perDay ? Number(typed) : undefined;
  const pages = preview.data?.ok ? preview.data.value.pages.slice(0, RUN_LIMITS.pages) : [];
  const isSelected = ({ id }: ExistingPage): boolean => !leftOut.has(id);
  const selected = pages.filter(isSelected);

  function select(changed: readonly ExistingPage[], isOn: boolean): void {
    const ids = new Set(changed.map(({ id }) => id));
    setLeftOut(new Set(isOn ? [...leftOut].filter((id) => !ids.has(id)) : [...leftOut, ...ids]));
  }

  function send(): void {
    if (definition === undefined || perDay === undefined) return;
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    start.mutate(
      { definitionId: definition.id, ids: selected.map(({ id }) => id), perDay, timeZone },
      // A refusal or a lost answer can mean that a run is under way.
      { onSettled: (answer) => (answer?.ok ? close() : outdate(['existing/progress'])) },
    );
  }

  const boxFor = (key: string, label: string, rows: readonly ExistingPage[]): ReactElement => (
    // biome-ignore lint/a11y/noLabelWithoutControl: SelectBox is the input.
    <label key={key}>
      <SelectBox label={label} rows={rows} isSelected={isSelected} select={select} />
      {label}
    </label>
  );

  return (
    <FormDialog
      title={texts.title(space)}
      confirm={texts.confirm}
      width="medium"
      isReady={perDay !== undefined && selected.length > 0}
      isSending={start.isPending}
      send={send}
      close={close}
    >
      <div className={styles.fields}>
        <DefinitionField
          label={texts.definition}
          definitions={definitions}
          chosen={definition}
          onChange={setDefinition}
        />
        <TextField
          label={texts.perDay}
          inputMode="numeric"
          value={typed}
          error={perDay === undefined ? texts.perDayRange(RUN_LIMITS.perDay) : undefined}
          onChange={setTyped}
        />
      </div>
      {definition && (
        <div className={styles.preview}>
          <Answered query={preview} what={texts.what}>
            {(found) =>
              pages.length === 0 ? (
                <Empty title={texts.noPages}>{texts.noPagesHint}</Empty>
              ) : (
                <>
                  <Plan pages={selected} step={definition} perDay={perDay} />
                  {found.pages.length > pages.length && <p>{texts.cut(RUN_LIMITS.pages)}</p>}
                  <Fold title={texts.pages} note={texts.selected(selected.length, pages.length)} isLazy>
                    <div className={styles.pages}>
                      {boxFor('all', texts.all, pages)}
                      {pages.map((page) => boxFor(page.id, page.title, [page]))}
                    </div>
                  </Fold>
                </>
              )
            }
          </Answered>
        </div>
      )}
      <Outcome change={start} what={texts.failed} />
    </FormDialog>
  );
}

/** Reads until there are more pages than a run takes. Sorted by title. */
async function readPages(definitionId: string): Promise<Answer<ExistingPreview>> {
  const found = new Map<string, ExistingPage>();
  let cursor: string | undefined;
  do {
    const answer = await ask('existing/preview', { definitionId, cursor });
    if (!answer.ok) return answer;
    for (const page of answer.value.pages) found.set(page.id, page);
    ({ cursor } = answer.value);
  } while (cursor !== undefined && found.size <= RUN_LIMITS.pages);
  const { compare } = new Intl.Collator('en', { numeric: true });
  return { ok: true, value: { pages: [...found.values()].sort((one, other) => compare(one.title, other.title)) } };
}
