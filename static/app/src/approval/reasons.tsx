import type { ReactElement, ReactNode } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { LinkedText } from '../ui/linked-text';
import { PageLinks } from '../ui/page-links';
import styles from './approval.module.css';
import { Conditions } from './conditions';
import { Files } from './files';
import type { Heading } from './heading';
import { IncludedNote } from './included-note';
import { Remarks } from './remarks';
import { ChangeSections, ShownChange } from './shown-change';
import { numbered } from './steps';

type Props = { approval: ApprovalView; isEarlier: boolean };

/** What stands between a card's heading and its buttons: comments, obstacles, changes, and the facts to decide on. */
export function Reasons(props: Props & { heading: Heading; people: PeopleNames }): ReactElement {
  const { approval, heading, people, isEarlier } = props;
  const { note, noteLabel, may } = approval;
  const { objections = [], isAboutChange } = heading;
  const hasOwnReason = objections.length > 0 || isAboutChange;
  // While the approval is open, a remark has the reason for its restart, with its author.
  const isNoteARemark = approval.remarks?.some(({ text }) => text === note);
  return (
    <>
      {numbered(objections).map(
        ({ number, item: { by, comment } }) =>
          comment && (
            <blockquote key={number} className={styles.reason} dir="auto">
              <LinkedText
                text={texts.note(texts.quoted(comment), objections.length > 1 ? people.nameOf(by) : undefined)}
              />
            </blockquote>
          ),
      )}
      {!isEarlier && <Obstacles approval={approval} />}
      <ShownChange change={may.decide?.change} known={people} />
      {note && !hasOwnReason && !isNoteARemark && (
        <blockquote className={styles.note}>
          <LinkedText text={texts.note(note, noteLabel)} />
        </blockquote>
      )}
      <Remarks approval={approval} nameOf={people.nameOf} />
      {!isEarlier && (
        <>
          <ChangeSections approval={approval} known={people} isAnnounced={isAboutChange} />
          <Conditions approval={approval} people={people} />
          <Files files={approval.attachments} />
          {approval.lateNumbers && <p className={styles.files}>{approval.lateNumbers}</p>}
          <IncludedNote text={approval.includedNote} />
        </>
      )}
    </>
  );
}

/** Why the approval doesn't go on by itself, and what to do about it. */
export function Obstacles({ approval }: Pick<Props, 'approval'>): ReactNode {
  const { unreadable, notRenewed, paused, wait, may } = approval;
  const onHold = wait?.isOutdated && !may.restart && texts.onHold;
  return [unreadable, notRenewed, paused, onHold].map(
    (text) =>
      text && (
        <p key={text} className={styles.note}>
          {text}
        </p>
      ),
  );
}

/** Links to the versions of a page other than the one on screen. An approver has the comparison with their changes. */
export function VersionLinks({ approval, isEarlier, pageVersion }: Props & { pageVersion?: number }): ReactElement {
  const { approvedVersion: approved, lastApprovedVersion: last, sections, may } = approval;
  const changesUrl = sections?.[0]?.url ?? approval.changesUrl;
  const isLastExplained = sections?.some((section) => section.approved !== undefined);
  const readLast = isLastExplained || last?.isVote ? texts.readVersion : texts.readLastApproved;
  const links = [];
  if (changesUrl !== undefined && may.decide === undefined && !isEarlier)
    links.push({ label: texts.compare, url: changesUrl });
  if (approved !== undefined && (changesUrl !== undefined || approved.version !== pageVersion))
    links.push({ label: texts.readVersion(approved.version), url: approved.url });
  if (last !== undefined && last.version !== pageVersion && approved === undefined && !isEarlier)
    links.push({ label: readLast(last.version), url: last.url });
  return <PageLinks links={links} />;
}
