import { list } from '../../../base/shared/format';
import type { VoidReason } from '../../../base/shared/text/closed-states';
import { type AdfBlock, paragraph, text } from '../../../clients/atlassian/adf';
import type { Effect } from '../../../site/subjects/core/model';
import { closingVersionOf } from '../../core/content/page-versions';
import type { Approval } from '../../core/model';
import { voidReasonOf } from '../../core/verdict/verdict';
import { itemOf } from '../words/status';

/**
 * What Baton's comments say once an approval no longer counts: a note above the outcome, and a follow-up comment. They
 * aren't templates, because Baton recognizes them by their first words. So those must never change.
 */

export const NOTE_PREFIX = 'This approval no longer counts.';
export const FOLLOW_UP_PREFIX = 'The approval “';

/** An action that Baton doesn't take back. `fieldName` is set for one that sets a field. */
export type StayingAction = { readonly action: Exclude<Effect, { type: 'add-label' }>; readonly fieldName?: string };

/** Undefined unless the approval has stopped counting. */
export function voidNote(approval: Approval): AdfBlock | undefined {
  const reason = voidReasonOf(approval);
  return reason && paragraph(...text(NOTE_PREFIX, true), ...text(` ${causeText(approval, reason)}`));
}

export function voidFollowUp(approval: Approval, reason: VoidReason, staying: readonly StayingAction[]): AdfBlock {
  const names = [...new Set(staying.map(actionName))];
  const which = names.length === 1 ? 'this action' : 'these actions';
  const actions = names.length === 0 ? '' : ` Baton hasn’t undone ${which}: ${list(names)}.`;
  return followUp(approval, `no longer counts. ${causeText(approval, reason)}${actions}`);
}

/** For when the cause has gone. The approval doesn't count again if a newer request decides by then. */
export const restoredFollowUp = (approval: Approval, { counts }: { readonly counts: boolean }): AdfBlock =>
  followUp(approval, counts ? 'counts again.' : 'stopped counting, and a newer request followed it.');

const followUp = ({ definition }: Approval, rest: string): AdfBlock =>
  paragraph(...text(`${FOLLOW_UP_PREFIX}${definition.name}” ${rest}`));

function causeText(approval: Approval, reason: VoidReason): string {
  const version = approval.subject.kind === 'page' ? closingVersionOf(approval) : undefined;
  const aboutVersion = version === undefined ? '' : ` It was about version ${version}.`;
  switch (reason) {
    case 'outdated':
      return `The ${itemOf(approval.subject)} has changed since${version === undefined ? '' : ` version ${version}`}.`;
    case 'lapsed':
      return `Its validity has ended.${aboutVersion}`;
    case 'overruled':
      return `Another request was rejected.${aboutVersion}`;
  }
}

function actionName({ action, fieldName }: StayingAction): string {
  switch (action.type) {
    case 'transition':
      return `the move to ${action.to}`;
    case 'set-field':
      return `the value of ${fieldName ?? action.field}`;
    case 'comment':
      return action.public ? 'the comment to the customer' : 'the comment after the outcome';
  }
}
