import { skipToken, useQuery } from '@tanstack/react-query';
import { type ReactElement, useId, useState } from 'react';
import type { Answer, ExistingPreview, FirstStepView } from '../../../../../src/app/contract';
import { RUN_LIMITS } from '../../../../../src/base/shared/size';
import { ask, outdate, useChangeOnce } from '../../api';
import { existingTexts } from '../../texts/existing';
import { DefinitionField } from '../../ui/definition-field';
import { Answered, Empty, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { FormDialog } from '../../ui/form-dialog';
import { SelectBox } from '../../ui/selection';
import { TextField } from '../../ui/text-field';
import styles from './existing.module.css';
import { Plan, type PreviewedPage, Problems } from './plan';

const texts = existingTexts.dialog;

type Choice = FirstStepView & { id: string; name: string };
type Props = { space: string; definitions: readonly Choice[]; close: () => void };

export function StartDialog({ space, definitions, close }: Props): ReactElement {
  const [definition, setDefinition] = useState(definitions.length === 1 ? definitions[0] : undefined);
  const [typed, setTyped] = useState('5');
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  // Each page costs a REST point, so a definition's pages are read once while the dialog is open.
  const preview = useQuery({
    queryKey: ['existing/preview', useId(), definition?.id],
    queryFn: definition ? () => readPages(definition.id) : skipToken,
    staleTime: Number.POSITIVE_INFINITY,
  });
  const start = useChangeOnce('existing/start', { done: texts.done, updates: 'existing/progress' });

  const perDay = /^[1-9]\d*$/.test(typed.trim()) && Number(typed) <= RUN_LIMITS.perDay ? Number(typed) : undefined;
  const pages = preview.data?.ok ? preview.data.value.pages : [];
  const isSelected = ({ id, problem }: PreviewedPage): boolean => choices.get(id) ?? problem === undefined;
  const selected = pages.filter(isSelected);

  function select(changed: readonly PreviewedPage[], isOn: boolean): void {
    setChoices(new Map([...choices, ...changed.map(({ id }) => [id, isOn] as const)]));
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

  const boxFor = (key: string, label: string, rows: readonly PreviewedPage[]): ReactElement => (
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
      isReady={perDay !== undefined && selected.length > 0 && selected.length <= RUN_LIMITS.pages}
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
                  <Plan pages={selected} perDay={perDay} />
                  <Problems title={texts.leftOut} pages={pages.filter((page) => !isSelected(page))} />
                  <Problems title={texts.selectedAnyway} pages={selected} />
                  {(found.isCut || selected.length > RUN_LIMITS.pages) && <p>{texts.cut(RUN_LIMITS.pages)}</p>}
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

const withForecasts = ({ pages, forecasts }: ExistingPreview): readonly PreviewedPage[] =>
  forecasts.flatMap(({ ids, ...forecast }) =>
    pages.filter(({ id }) => ids.includes(id)).map((page) => ({ ...page, ...forecast })),
  );

/** Reads until more pages can start than a run takes. Pages with a problem don't count. Sorted by title. */
async function readPages(definitionId: string): Promise<Answer<{ pages: readonly PreviewedPage[]; isCut: boolean }>> {
  const found = new Map<string, PreviewedPage>();
  const ready = () => [...found.values()].filter(({ problem }) => problem === undefined);
  let cursor: string | undefined;
  do {
    const answer = await ask('existing/preview', { definitionId, cursor });
    if (!answer.ok) return answer;
    for (const page of withForecasts(answer.value)) found.set(page.id, page);
    ({ cursor } = answer.value);
  } while (cursor !== undefined && ready().length <= RUN_LIMITS.pages);
  const surplus = ready().slice(RUN_LIMITS.pages);
  for (const { id } of surplus) found.delete(id);
  const { compare } = new Intl.Collator('en', { numeric: true });
  const pages = [...found.values()].sort((one, other) => compare(one.title, other.title));
  return { ok: true, value: { pages, isCut: surplus.length > 0 } };
}
