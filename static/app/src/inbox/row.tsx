import ChevronIcon from '@atlaskit/icon/core/chevron-right';
import { type ReactElement, type ReactNode, useState } from 'react';
import { openTab } from '../api';
import { titleOf } from '../approval/turn-text';
import { inboxTexts as texts } from '../texts/inbox';
import { Facts } from '../ui/facts';
import { LinkedText } from '../ui/linked-text';
import { PlainButton } from '../ui/plain-button';
import styles from './inbox.module.css';
import { type MyWorkItem, nameOfItem } from './item';

type Props = {
  item: MyWorkItem;
  checkbox?: ReactNode;
  /** Shown instead of the item's facts. */
  summary?: ReactNode;
  when?: string;
  /** The row's buttons or, once the viewer has acted, the outcome. */
  actions: ReactNode;
  /** The menu or the Undo button. It has its own column, so that it never appears where a decision button was. */
  end?: ReactNode;
  /** Loaded when the row is expanded. If there are no details, the title links to the work item or page. */
  details?: ReactNode;
  /** The label of a button that expands the row, for a task that is done in its details. */
  unfoldLabel?: string;
  /** Shown above the note. */
  notice?: ReactNode;
  children?: ReactNode;
};

export function Row({
  item,
  checkbox,
  summary,
  when,
  actions,
  end,
  details,
  unfoldLabel,
  notice,
  children,
}: Props): ReactElement {
  const { subject, facts, note, remarks = [], addresses } = item;
  const [prefix, title] = nameOfItem(item);
  const [isOpen, setOpen] = useState(false);
  const canUnfold = details !== undefined;
  const hasLink = subject.url !== '';
  const open = hasLink ? (): void => void openTab(subject.url) : undefined;
  return (
    <li className={styles.row} aria-label={titleOf(subject)} data-row>
      <span>{checkbox}</span>
      <div className={styles.about}>
        <button
          type="button"
          data-title
          aria-expanded={canUnfold ? isOpen : undefined}
          aria-disabled={canUnfold || hasLink ? undefined : true}
          onClick={canUnfold ? () => setOpen(!isOpen) : open}
        >
          <span>{canUnfold ? <ChevronIcon label="" size="small" /> : null}</span>
          <span>
            <span className="secondary">{prefix}</span> {title}
          </span>
        </button>
        {summary ?? <Facts items={facts} />}
      </div>
      <span className={styles.when}>{when}</span>
      <div className={styles.actions} aria-live="polite">
        {unfoldLabel && (
          <PlainButton
            isCompact
            aria-label={texts.actionOn(unfoldLabel, titleOf(subject))}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {unfoldLabel}
          </PlainButton>
        )}
        {actions}
      </div>
      <div className={styles.end}>{end}</div>
      <div className={styles.below}>
        {notice}
        {[note, ...remarks].map(
          (text) =>
            text && (
              <blockquote key={text} className={styles.note}>
                <LinkedText text={text} addresses={addresses} />
              </blockquote>
            ),
        )}
        {children}
        {isOpen ? details : null}
        <button type="button" className="link" hidden={!(isOpen && hasLink)} aria-keyshortcuts="o" onClick={open}>
          {texts.open[subject.kind]}
        </button>
      </div>
    </li>
  );
}
