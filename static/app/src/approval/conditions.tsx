import type { ReactElement } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { LinkedText } from '../ui/linked-text';
import { Message } from '../ui/status';
import styles from './approval.module.css';
import { fieldsOf } from './turn-text';

/**
 * Shows the request’s field values, the notes from Submit again, and any steps that became necessary after the approval was granted.
 */
export function Conditions({ approval, people }: { approval: ApprovalView; people: PeopleNames }): ReactElement {
  const { missing, replies = [] } = approval;
  const lines = new Set(fieldsOf(approval, people.nameOf));
  return (
    <>
      {replies.map(({ step, by, text }) => (
        <p key={step} className={styles.reply}>
          <LinkedText text={texts.reply(people.nameOf(by), text)} />
        </p>
      ))}
      {lines.size === 0 ? null : (
        <ul className={styles.fields}>
          {[...lines].map((line) => (
            <Field key={line} line={line} />
          ))}
        </ul>
      )}
      {missing === undefined ? null : (
        <Message tone="warning" title={missing}>
          <p>{texts.outdatedHint(approval.may.restart, approval.byRule !== undefined)}</p>
        </Message>
      )}
    </>
  );
}

/** `line` is like "Amount: 500". */
function Field({ line }: { line: string }): ReactElement {
  const nameEnd = line.indexOf(': ') + 1;
  return (
    <li>
      <strong>{line.slice(0, nameEnd)}</strong>
      {line.slice(nameEnd)}
    </li>
  );
}
