import type { ReactElement, ReactNode } from 'react';
import type { ApprovalList } from '../../../../src/app/contract';
import { useModuleContext } from '../api';
import { allApprovalsTexts as texts } from '../texts/all-approvals';
import { listTexts } from '../texts/lists';
import { sharedTexts } from '../texts/shared';
import { Empty } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { Message } from '../ui/status';
import styles from './notices.module.css';

type UncheckedProps = { products: ApprovalList['unchecked']; isRetrying: boolean; retry: () => void };

/** Says that approvals are missing because a product didn't answer. */
export const Unchecked = ({ products, isRetrying, retry }: UncheckedProps): ReactNode =>
  products.length > 0 && (
    <Message tone="warning">
      <p>{texts.unchecked(products)}</p>
      <div className="actions">
        <PlainButton isBusy={isRetrying} onClick={retry}>
          {sharedTexts.tryAgain}
        </PlainButton>
      </div>
    </Message>
  );

/** Shown whether or not a work item was left out, because that would give away a hidden one. */
export function CountedInConfluence(): ReactNode {
  const context = useModuleContext();
  return (
    context?.product === 'confluence' && <p className={`subtle ${styles.footnote}`}>{texts.countedInConfluence}</p>
  );
}

type NothingProps = { title: string; text: string; clear?: () => void; searchFurther?: () => void };

export function Nothing({ title, text, clear, searchFurther }: NothingProps): ReactElement {
  const actions = clear && (
    <div className="actions">
      <PlainButton onClick={clear}>{texts.clearFilters}</PlainButton>
      {searchFurther && <PlainButton onClick={searchFurther}>{listTexts.searchFurther}</PlainButton>}
    </div>
  );
  return (
    <Empty title={title} action={actions}>
      {text}
    </Empty>
  );
}
