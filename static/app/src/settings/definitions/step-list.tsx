import Button from '@atlaskit/button/new';
import AddIcon from '@atlaskit/icon/core/add';
import { type ReactElement, useState } from 'react';
import { MAX_STEPS } from '../../../../../src/base/shared/steps/limits';
import { isUnnamedStep } from '../../../../../src/base/shared/steps/step-names';
import { type FormPart, items, member } from '../../form/part';
import { DragHandle, useReorder } from '../../form/reorder';
import { SentenceCard, SentenceCards } from '../../sentence/cards';
import { definitionTexts } from '../../texts/definitions';
import { Menu } from '../../ui/menu';
import { unlessUnfinished } from '../../ui/unfinished';
import styles from './definitions.module.css';
import { type EditorDraft, withStepAdded, withStepCopied, withStepMoved, withStepRemoved } from './draft';
import type { EditorState } from './editor-state';
import type { Form } from './form';
import { DefaultsLine, useStepDefaults } from './step-defaults';
import { StepSentence } from './step-sentence';

type Props = { editor: EditorState; part: FormPart<Form> };
/** A change to the list of steps. It can be undone until the draft changes again and gets a new list of keys. */
type Change = { text: string; index: number; before: EditorDraft; after: EditorDraft };

const texts = definitionTexts.steps;

export function StepList({ editor: { draft, setDraft, open }, part }: Props): ReactElement {
  const steps = items(member(part, 'steps'));
  const last = steps.length - 1;
  const isFull = steps.length >= MAX_STEPS;
  const [latest, setLatest] = useState<Change>();
  const defaults = useStepDefaults(draft.form);
  const reorder = useReorder(last, move);

  const change = unlessUnfinished((index: number, after: EditorDraft, text: string) => {
    setDraft(after);
    open(undefined);
    setLatest({ text, index, before: draft, after });
  });

  function move(from: number, to: number): void {
    change(from, withStepMoved(draft, from, to - from), texts.moved(from + 1, to + 1));
  }

  const changeAndOpen = unlessUnfinished((next: EditorDraft, path: string) => {
    setDraft(next);
    open(path);
  });

  const menuOf = (index: number): ReactElement => (
    <Menu
      name={texts.numbered(index + 1)}
      items={[
        { label: texts.rename, choose: unlessUnfinished(() => open(`steps[${index}].name`)) },
        index > 0 && { label: texts.up, choose: () => move(index, index - 1) },
        index < last && { label: texts.down, choose: () => move(index, index + 1) },
        !isFull && {
          label: texts.duplicate,
          choose: () => changeAndOpen(withStepCopied(draft, index), `steps[${index + 1}].name`),
        },
        last > 0 && {
          label: texts.remove,
          choose: () => change(index, withStepRemoved(draft, index), texts.removed(index + 1)),
        },
      ]}
    />
  );

  return (
    <section aria-label={texts.title}>
      <SentenceCards>
        {steps.map((step, index) => (
          <SentenceCard
            key={draft.keys[index]}
            {...reorder.item(index)}
            aria-label={texts.numbered(index + 1)}
            number={index + 1}
            name={last === 0 && isUnnamedStep(step.value.name) ? undefined : step.value.name}
            handle={last > 0 && <DragHandle label={texts.move(index + 1)} {...reorder.handle(index)} />}
            tools={menuOf(index)}
          >
            <StepSentence part={step} index={index} defaults={defaults} form={draft.form} />
          </SentenceCard>
        ))}
      </SentenceCards>
      <div className={styles.tools}>
        <Button
          appearance="subtle"
          iconBefore={AddIcon}
          isDisabled={isFull}
          onClick={() => changeAndOpen(withStepAdded(draft), `steps[${steps.length}].asks.people`)}
        >
          {isFull ? texts.full(MAX_STEPS) : texts.add}
        </Button>
        <span className="secondary" role="status">
          {latest?.after.keys === draft.keys ? latest.text : ''}
        </span>
        {latest?.after.keys === draft.keys ? (
          <button type="button" className="link" onClick={() => changeAndOpen(latest.before, `steps[${latest.index}]`)}>
            {texts.undo}
          </button>
        ) : null}
      </div>
      <DefaultsLine {...defaults} steps={part.value.steps} />
    </section>
  );
}
