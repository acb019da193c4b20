import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useEffect, useId, useRef, useState } from 'react';
import { inChunks } from '../../../../../../../src/base/shared/parallel';
import { MAX_NAME_CHARS, MAX_NAMES_AT_ONCE } from '../../../../../../../src/base/shared/steps/name-lookup';
import { ask, load } from '../../../../api';
import { type EditorSource, useSource } from '../../../../form/source';
import { useTypedText } from '../../../../form/typed-text';
import { AppError, reasonOf } from '../../../../retries';
import { tableTexts } from '../../../../texts/approver-table';
import { PlainButton } from '../../../../ui/plain-button';
import { Message } from '../../../../ui/status';
import { TextAreaField } from '../../../../ui/text-area-field';
import type { ApproverTableForm } from '../../form';
import type { NamedApprover } from '../named-approvers';
import styles from '../table.module.css';
import type { FoundNames, PasteTarget } from './paste';

const texts = tableTexts.paste;
const CALL_INTERVAL_MS = 1_000;

type Props = {
  initial: string;
  target: PasteTarget;
  /** Jira's values or roles are still loading. */
  isWaiting: boolean;
  onPasted: (table: ApproverTableForm, summary: string, found: readonly NamedApprover[]) => void;
  close: () => void;
};

/** Takes two columns of a spreadsheet. It stays open with its text while a row has a problem. */
export function PasteForm(props: Props): ReactElement {
  const { api } = useSource();
  const id = useId();
  const [text, setText] = useState(props.initial);
  const [added, setAdded] = useState<{ text: string; problems: readonly string[] }>();
  const [refusal, setRefusal] = useState<string>();
  const isUnfinished = text.trim() !== '' && text !== added?.text;
  useTypedText(isUnfinished);
  useEffect(() => document.getElementById(id)?.focus(), [id]);
  // The table can be edited while the names are looked up.
  const latest = useRef(props);
  latest.current = props;

  const lookUp = useMutation({
    async mutationFn(pasted: string) {
      // The reader of CSV is large, and few people need it.
      const { namesInPaste, pasteInto } = await import('./paste');
      const names = namesInPaste(pasted, latest.current.target);
      const found = await fetchMatches(api, names.ok ? names.value : []);
      return { found, result: names.ok ? pasteInto(pasted, latest.current.target, found) : names };
    },
  });

  function add(): void {
    setRefusal(undefined);
    lookUp.mutate(text, {
      onError: (error) => setRefusal(reasonOf(error, texts.failed)),
      onSuccess({ found, result }) {
        if (!result.ok) return setRefusal(result.error);
        const { table, summary, problems } = result.value;
        latest.current.onPasted(table, summary, [...found.values()].flat());
        if (problems.length === 0) latest.current.close();
        else setAdded({ text, problems });
      },
    });
  }

  return (
    <div className={styles.paste}>
      <TextAreaField
        id={id}
        label={texts.label(props.target.field)}
        hint={lookUp.isPending ? texts.lookingUp : texts.hint}
        error={refusal}
        isMonospaced
        isReadOnly={lookUp.isPending}
        minimumRows={4}
        maxHeight="14rem"
        spellCheck={false}
        data-unfinished={isUnfinished}
        onInvalid={() => setRefusal(texts.notAdded)}
        value={text}
        onChange={(next) => {
          setText(next);
          setRefusal(undefined);
        }}
      />
      <div className="actions">
        <PlainButton isCompact isBusy={lookUp.isPending || props.isWaiting} onClick={add}>
          {texts.add}
        </PlainButton>
        <PlainButton isCompact appearance="subtle" onClick={props.close}>
          {texts.close}
        </PlainButton>
      </div>
      {added && (
        <div className={styles.problems}>
          <Message tone="warning" title={texts.toCheck(added.problems.length)}>
            <ul>
              {added.problems.map((problem) => (
                <li key={problem}>{problem}</li>
              ))}
            </ul>
            <p>{texts.howToFix}</p>
          </Message>
        </div>
      )}
    </div>
  );
}

async function fetchMatches(api: EditorSource['api'], names: readonly string[]): Promise<FoundNames> {
  const call = `${api}/find-approvers` as const;
  const found = new Map<string, readonly NamedApprover[]>();
  const possible = names.filter((name) => name !== '' && name.length <= MAX_NAME_CHARS);
  let pause: Promise<unknown> | undefined;
  for (const chunk of inChunks(MAX_NAMES_AT_ONCE, possible)) {
    await pause;
    pause = new Promise((resolve) => setTimeout(resolve, CALL_INTERVAL_MS));
    const answer = await load([call, chunk], () => ask(call, { names: chunk }));
    if (!answer.ok) throw new AppError(answer.error);
    for (const { name, matches } of answer.value) found.set(name, matches);
  }
  return found;
}
