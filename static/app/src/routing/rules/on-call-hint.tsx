import type { ReactNode } from 'react';
import type { RuleInput } from '../../../../../src/assignments/settings/contract';
import { ruleFormTexts as texts } from '../../texts/rules';

/** Other rules leave an assignee alone, so an on-call rule says that it doesn't. */
export const OnCallHint = ({ rule }: { rule: Pick<RuleInput, 'strategy' | 'needsAcceptance'> }): ReactNode =>
  rule.strategy === 'on-call' && rule.needsAcceptance ? <p className="secondary">{texts.onCallHint}</p> : null;
