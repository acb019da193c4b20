import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import type { ClosedState } from '../../base/shared/text/closed-states';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { DecisionKind } from '../core/model';
import type { Fix } from '../core/offers/fixes';
import type { TurnTask } from '../core/turns/turn';
import type { HoldUp } from '../core/turns/wait-state';
import type { AllowedActionsView, ApprovalView, StepView, TiedOption, WaitView } from './contract';

/** What the front end receives for the lists of My work. */

export type InboxEntry = {
  approvalId: string;
  definitionName: string;
  isDirect?: true;
  subject: { kind: 'work-item' | 'page'; key: string; title: string; url: string };
  /** Set in Confluence if Baton can't tell whether the viewer may open the work item. */
  isAccessUnknown?: boolean;
  /** Set unless the viewer is known to have access. */
  isHidden?: true;
  requester: string;
  /** Set if the viewer is the requester. */
  isOwnRequest?: true;
  step: number;
  stepName: string;
  /** Set if the row shouldn't name the step, usually because the approval has no other. */
  isOnlyStep?: true;
  since: number;
  dueAt?: number;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  dueOn?: string;
  fields?: ApprovalView['fields'];
  /** The requester's note. */
  note?: string;
  addresses?: ApprovalView['addresses'];
  noteLabel?: string;
  attachments?: ShownFiles;
  includedNote?: string;
  /** The version of the page. */
  version?: number;
  remarks?: ApprovalView['remarks'];
  /** The approver whose seat was reassigned to the viewer. */
  formerHolder?: string;
  /** Set if something holds up the approval, and the viewer can open the subject. */
  holdUp?: HoldUp;
  task: InboxTask;
};

export type InboxTask =
  | ({ type: 'decide'; vote?: StepView['vote'] } & Omit<NonNullable<AllowedActionsView['decide']>, 'step'>)
  /** All votes are in, and the viewer is the moderator. */
  | { type: 'close-vote'; tied: readonly TiedOption[]; vote?: StepView['vote']; content?: string }
  /** An approver asked for changes to the viewer's request. */
  | { type: 'resubmit'; by?: string; remark?: string }
  /** Anything else that the viewer has to do. `text` says what, and `cause` why, without a period. */
  | {
      type: 'follow-up';
      text: string;
      cause?: TextWithPeople;
      /** Omitted if it is about an approver whom Baton can't reach, or who has no access. */
      turn?: TurnTask;
      /** What the viewer can do from the list. To `vouch` is to restart after reading an approver's changes. */
      action?: 'answer' | 'restart' | 'vouch' | 'cancel';
      /** Set if an earlier approval still counts, which a restart would end. */
      keepsEarlier?: true;
      needsAdmin?: boolean;
      /** The control that gets the approval moving, if the viewer may use it. */
      fix?: Fix;
      /** The person whose turn it was, if the viewer may replace them everywhere. */
      toReplace?: string;
      /** A sentence on whom to ask, or where to go, if the row has no button that helps. */
      advice?: TextWithPeople;
    };

export type ListedApproval = Pick<
  InboxEntry,
  'approvalId' | 'definitionName' | 'subject' | 'requester' | 'note' | 'addresses'
> & {
  startedAt: number;
  /** The viewer's latest decision, which can be to close a vote as its moderator. */
  decision?: { kind: DecisionKind | 'close-vote' | 'break-tie'; at: number; inPlaceOf?: string };
  /** Omitted if the viewer can't open the subject. */
  progress?: Partial<WaitView> & {
    closed?: ClosedState;
    waitingFor: readonly string[];
    /** When the current step opened, or when the approval closed. */
    since: number;
    isStuck?: true;
  };
};
