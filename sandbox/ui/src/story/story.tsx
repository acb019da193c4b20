import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { z } from 'zod';
import { numbered, Tabs } from '../parts';
import { hrefOf, setChoices, useChoices } from '../places';
import { useRemembered } from '../remembered';
import { Ring } from '../ring/ring';
import type { RingTarget } from '../ring/targets';
import { StartOver } from '../top/top-bar';
import { chaptersOf } from './chapters';
import type { Chapter, SandboxView, Step } from './progress';
import { StepButton } from './step-button';

/** `children` renders the windows for the open chapter. */
type Props = {
  sandbox: SandboxView;
  firstChapter?: string;
  onReset: (chapter?: string) => void;
  children: (chapter: Chapter) => ReactNode;
};

const STEP_BUTTON: readonly RingTarget[] = [{ within: '.step', name: /./, kind: '.step > button' }];

/** Opens the chapter that the address names, or else the first, and stays there until the visitor chooses another. */
export function Story({ sandbox, firstChapter, onReset, children }: Props): ReactNode {
  const chapters = useChapters(sandbox);
  const chosen = useChoices().chapter;
  const [showsAll, setShowsAll] = useState(false);
  const open = chapters.find(({ id }) => id === chosen) ?? chapters[0];
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the start leads to the chapter's first page.
  useEffect(() => {
    if (firstChapter !== undefined) choose(firstChapter);
  }, []);
  if (open === undefined) return null;

  /** Resets the view: the previous chapter may have ended as another person, or in the settings. */
  function choose(id: string): void {
    const { href = hrefOf(sandbox.items[0]?.key ?? ''), viewer = 'Ada' } =
      chapters.find((each) => each.id === id) ?? {};
    sandbox.visit(href, viewer);
    setChoices({ chapter: id });
  }

  const next = [...chapters.slice(chapters.indexOf(open)), ...chapters].find((chapter) => !isFinished(chapter));
  const onward = next && { label: `Next: ${next.title}`, act: async () => choose(next.id) };
  const lastOfFirstRow = sandbox.isReinstalled ? chapters.length : chapters.findIndex(({ id }) => id === 'setup');
  const tabs = chapters
    .filter((chapter, index) => showsAll || index <= lastOfFirstRow || chapter === open)
    .map((chapter) => ({
      id: chapter.id,
      label: `${isFinished(chapter) ? '✓ ' : ''}${chapter.title}`,
      content: () => <CurrentStep steps={chapter.steps} onward={onward} onReset={() => onReset(chapter.id)} />,
    }));
  const more = sandbox.isReinstalled ? (
    <StartOver label="Bring back the other chapters…" onReset={onReset} />
  ) : (
    <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
      {showsAll ? 'Fewer' : 'More'}
    </button>
  );
  return (
    <>
      <section className="window story" aria-label="Chapters">
        <Tabs label="Chapters" tabs={tabs} open={open.id} onOpen={choose} after={more} />
      </section>
      {children(open)}
    </>
  );
}

/** Looking at a page leaves no trace in the sandbox, so those steps are remembered here until the company changes. */
function useChapters(sandbox: SandboxView): readonly Chapter[] {
  const [seen, setSeen] = useRemembered('seen-steps', z.array(z.string()), []);
  const chapters = chaptersOf(sandbox);
  const keyOf = ({ title }: Step): string => [sandbox.isReinstalled, sandbox.past?.until, title].join();
  const wasSeen = (step: Step): boolean => seen.includes(keyOf(step));
  const fresh = chapters.flatMap(({ steps }) => steps).filter((step) => step.staysDone && step.done && !wasSeen(step));
  if (fresh.length > 0) setSeen([...seen, ...fresh.map(keyOf)]);
  return chapters.map((chapter) => ({
    ...chapter,
    steps: chapter.steps.map((step) => ({ ...step, done: step.done || wasSeen(step) })),
  }));
}

const isFinished = ({ steps }: Chapter): boolean => steps.every(({ done }) => done);

type StepProps = { steps: readonly Step[]; onward: Step['action']; onReset: () => void };

/**
 * A finished chapter stays at its last step, which tells the outcome. A visitor can leave a chapter's path in more ways
 * than its steps can tell, so any chapter that has begun can start again. That offer stands out once the ring is lost.
 */
function CurrentStep({ steps, onward, onReset }: StepProps): ReactElement | null {
  const [isLost, setLost] = useState(false);
  const step = steps.find(({ done }) => !done) ?? steps.at(-1);
  if (step === undefined) return null;
  const position = steps.indexOf(step) + 1;
  const action = step.done ? onward : step.action;
  return (
    <>
      <div className={step.done ? 'step finished' : 'step'} aria-current="step">
        <span className="step-mark" aria-hidden="true">
          {step.done ? '✓' : position}
        </span>
        <p className="step-text" aria-live="polite" aria-atomic="true">
          <strong>{step.title}</strong> {step.hint}
        </p>
        {action && <StepButton key={step.title} {...action} />}
        {!step.done && (isLost || position > 1) && (
          <div className="step-again" data-lost={isLost}>
            {isLost && 'Can’t find it?'}
            <StartOver label="Start this chapter again" onReset={onReset} />
          </div>
        )}
        <span className="step-count">
          Step {position} of {steps.length}
          {numbered(steps).map(({ number }) => (
            <i key={number} className={number <= position ? 'reached' : undefined} />
          ))}
        </span>
      </div>
      <Ring key={step.title} path={action === undefined ? (step.path ?? []) : STEP_BUTTON} onLost={setLost} />
    </>
  );
}
