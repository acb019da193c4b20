import type { ReactElement, ReactNode } from 'react';
import type { ApprovalView, ShownChangeView } from '../../../../src/app/contract';
import { type PeopleNames, usePeople } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { formatInstant } from '../ui/dates';
import { OutsideLink } from '../ui/outside-link';
import styles from './approval.module.css';
import { peopleIn, textOf } from './history-text';

/** The names that the page already has, which aren't looked up again. */
type Known = { known?: PeopleNames };

/** Shows what has changed to a viewer who has yet to decide. */
export function ShownChange({ change, known }: Known & { change: ShownChangeView | undefined }): ReactNode {
  if (change === undefined) return null;
  return (
    <div
      className={change.isSinceAsked ? `${styles.shownChange} ${styles.sinceAsked}` : styles.shownChange}
      role="status"
    >
      {change.sections.map((section) => (
        <Section key={section.heading} {...section} known={known} />
      ))}
    </div>
  );
}

type SectionsProps = Known & {
  approval: ApprovalView;
  /** Set below a heading that says that the content has changed. */
  isAnnounced?: boolean;
};

/** Shows the same to everyone else. Their link to Confluence's comparison stands with the links to the versions. */
export function ChangeSections({ approval: { sections = [], may }, isAnnounced, known }: SectionsProps): ReactNode {
  if (sections.length === 0 || may.decide !== undefined) return null;
  const hidesHeading = isAnnounced && sections.length === 1;
  return (
    <div className={styles.shownChange}>
      {sections.map((section) => (
        <Section
          key={section.heading}
          {...section}
          known={known}
          url={undefined}
          approved={undefined}
          hidesHeading={hidesHeading}
        />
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
  rejectedAt,
  editedBy,
  isUnchanged,
  hidesHeading,
  known,
  url,
  sentences,
  passages,
  notes,
}: ShownChangeView['sections'][number] & Known & { hidesHeading?: boolean }): ReactElement {
  const quoted = passages.flatMap(({ caption, pieces }) => [caption, ...pieces.map(({ text }) => text)]);
  const named = peopleIn({ text: [approved?.by ?? [], editedBy ?? [], ...sentences, ...quoted].flat() });
  const others = usePeople(named.filter((id) => known?.personOf(id) === undefined));
  const people = { nameOf: (id: string) => known?.personOf(id)?.name ?? others.nameOf(id) };
  const decidedAt = approved?.at ?? rejectedAt;
  const dated = (words: string) => (decidedAt ? texts.dated(words, formatInstant(decidedAt)) : words);
  const approvers = approved && textOf({ text: approved.by }, people);
  return (
    <div>
      {!hidesHeading && <strong>{isUnchanged ? dated(heading) : heading}</strong>}
      {approvers && <p className="subtle">{isUnchanged ? approvers : dated(approvers)}</p>}
      {keyed(sentences).map(([key, text]) => (
        <p key={key}>{textOf({ text }, people)}</p>
      ))}
      {keyed(passages).map(([key, { caption, pieces }]) => (
        <p key={key} dir="auto">
          {/* With a direction of its own, the caption doesn't decide that of the line. */}
          <i dir="auto">{textOf({ text: caption }, people)}</i>
          {keyed(pieces).map(([piece, { text, mark }]) => {
            const Tag = TAGS[mark ?? 'kept'];
            return <Tag key={piece}>{textOf({ text }, people)}</Tag>;
          })}
        </p>
      ))}
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {editedBy && <p className="subtle">{textOf({ text: editedBy }, people)}</p>}
      {url && (
        <p>
          <OutsideLink label={texts.compare} url={url} />
        </p>
      )}
    </div>
  );
}
