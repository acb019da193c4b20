import { isShutOut } from '../hidden';
import { type ApprovalMessage, type MessageSource, say, stepFacts } from './message';

/** These notices are kept up to date from the start. */
const EDIT_TOPICS = ['outdated', 'edit-waiting', 'content-changed'];

/** Replaces a Slack message of an archived or deleted approval. Replies in a thread have no buttons, and stay. */
export function replaceIfShelved(message: ApprovalMessage, source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const shelved = approval.status === 'pending' ? undefined : approval.shelved;
  if (shelved === undefined || row.kind === 'channel-outcome' || isShutOut(approval, row)) return message;
  // An archived approval still counts, so a later notice, such as that it has lapsed, keeps its text.
  if (row.kind === 'notice' && !row.isKept) return message;
  const isLaterEdit = shelved.as === 'archived' && !shelved.endsTurns && (row.createdAt ?? 0) >= shelved.at;
  if (isLaterEdit && EDIT_TOPICS.includes(row.topic ?? '')) return message;
  const names: readonly unknown[] = [approval.definition.name, stepFacts(source)[0]];
  return {
    ...say(source, shelved.as),
    about: message.about,
    facts: message.facts?.filter((fact) => names.includes(fact)),
    offers: { isLinkOnly: true },
  };
}
