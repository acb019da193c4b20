import { headingTexts as texts } from '../texts/heading';
import { formatInstant, formatTime, isToday } from '../ui/dates';

type Row = { state: string; finalAt?: number; isPassedByVote?: boolean; isByRule?: boolean };

const VOTE_LABELS = new Map([
  ['approved', texts.vote.approved()],
  ['replaced', texts.vote.approved()],
  ['provisional', texts.vote.notFinal],
  ['edited', texts.vote.edited],
]);

const RULE_LABELS = new Map([
  ['approved', texts.byRule],
  ['replaced', texts.byRule],
  ['edited', texts.byRuleEdited],
]);

/** Says when an outcome becomes final, or that a vote or a rule gave it. Undefined if the state's usual label will do. */
export function passedLabel({ state, finalAt = 0, isPassedByVote, isByRule }: Row): string | undefined {
  if (isByRule) return RULE_LABELS.get(state);
  if (state !== 'provisional' || finalAt <= Date.now()) return isPassedByVote ? VOTE_LABELS.get(state) : undefined;
  const when = isToday(finalAt) ? texts.at(formatTime(finalAt)) : texts.on(formatInstant(finalAt));
  return (isPassedByVote ? texts.vote : texts).provisional(when);
}
