import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { announce } from '../api';
import { listTexts } from '../texts/lists';
import { Problem, Refusal } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import type { Exported, Exporter } from './export';

const texts = listTexts.csv;

/** `buttons` go in the heading, and `outcome` below it. `start` runs another export than `save` in the same place. */
export function useExport(save: Exporter): {
  buttons: ReactNode;
  outcome: ReactNode;
  isRunning: boolean;
  start: (other: Exporter) => void;
} {
  const [rows, setRows] = useState(0);
  const running = useRef<AbortController>();
  // Abort on unmount: an export uses REST points, so it must not keep running with no way to stop it.
  useEffect(() => () => running.current?.abort(), []);
  const { mutate, isPending, error, data, variables } = useMutation({
    mutationFn(other: Exporter | undefined) {
      setRows(0);
      running.current = new AbortController();
      return (other ?? save)({ onProgress: setRows, signal: running.current.signal });
    },
    onSuccess(answer) {
      if (answer?.ok && answer.value.warning === undefined) announce(texts.done(answer.value.rows));
    },
  });
  const resume = data?.ok ? data.value.resume : undefined;
  return {
    isRunning: isPending,
    start: mutate,
    buttons: (
      <>
        <span role="status" className="secondary">
          {isPending ? texts.running(rows) : null}
        </span>
        {/* One button for both, so that it keeps the focus. */}
        {isPending || resume ? (
          <PlainButton
            appearance={resume ? undefined : 'subtle'}
            onClick={() => (resume ? mutate(resume) : running.current?.abort())}
          >
            {resume ? texts.resume : texts.stop}
          </PlainButton>
        ) : null}
        <PlainButton isBusy={isPending} onClick={() => mutate(undefined)}>
          {texts.start}
        </PlainButton>
      </>
    ),
    outcome:
      error === null ? (
        <ExportOutcome exported={data} />
      ) : (
        <Problem what={texts.failed} error={error} retry={() => mutate(variables)} />
      ),
  };
}

function ExportOutcome({ exported }: { exported: Exported }): ReactNode {
  if (exported === undefined) return null;
  if (!exported.ok) return <Refusal reason={exported.error} />;
  const { warning, note } = exported.value;
  return (
    <>
      {warning && <Refusal reason={warning} />}
      {note && <p>{note}</p>}
    </>
  );
}
