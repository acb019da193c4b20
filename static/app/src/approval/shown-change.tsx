import type { ReactElement, ReactNode } from 'react';
import type { ShownChangeView } from '../../../../src/app/contract';
import { usePeople } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { formatInstant } from '../ui/dates';
import { OutsideLink } from '../ui/outside-link';
import styles from './approval.module.css';
import { peopleIn, textOf } from './history-text';

/** Shows what has changed to a viewer who has yet to decide. */
export function ShownChange({ change }: { change: ShownChangeView | undefined }): ReactNode {
  if (change === undefined) return null;
  return (
    <div
      className={change.isSinceAsked ? `${styles.shownChange} ${styles.sinceAsked}` : styles.shownChange}
      role="status"
    >
      {change.sections.map((section) => (
        <Section key={section.heading} {...section} />
      ))}
    </div>
  );
}

const TAGS = { removed: 'del', added: 'ins', kept: 'span' } as const;

/** Equal lines can repeat, and none has a state. */
const keyed = <T,>(items: readonly T[]): [number, T][] => [...items.entries()];

function Section({
  heading,
  approved,
  url,
  sentences,
  passages,
  notes,
}: ShownChangeView['sections'][number]): ReactElement {
  const quoted = passages.flatMap(({ caption, pieces }) => [caption, ...pieces.map(({ text }) => text)]);
  const people = usePeople(peopleIn({ text: [approved?.by ?? [], ...sentences, ...quoted].flat() }));
  return (
    <div>
      <strong>{heading}</strong>
      {approved && (
        <p className="subtle">{texts.approvedOn(textOf({ text: approved.by }, people), formatInstant(approved.at))}</p>
      )}
      {keyed(sentences).map(([key, text]) => (
        <p key={key}>{textOf({ text }, people)}</p>
      ))}
      {keyed(passages).map(([key, { caption, pieces }]) => (
        <p key={key} dir="auto">
          <small>{textOf({ text: caption }, people)}</small>
          {keyed(pieces).map(([piece, { text, mark }]) => {
            const Tag = TAGS[mark ?? 'kept'];
            return <Tag key={piece}>{textOf({ text }, people)}</Tag>;
          })}
        </p>
      ))}
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {url && <OutsideLink label={texts.compare} url={url} />}
    </div>
  );
}
