import { stepFact } from '../../../../src/base/shared/steps/step-names';
import { type ApprovalNames, theApproval } from './approval-names';
import { plural } from './plural';

export const dialogTexts = {
  cancel: 'Cancel',
  close: 'Close',
  history: (names: ApprovalNames) => `History of ${theApproval(names)}`,

  decide: {
    ends: (date: string, count: number) =>
      `A rejection also ends the approval from ${date}${count > 1 ? `, and ${count - 1} more` : ''}.`,
    titles: {
      vote: (name: string) => `Vote on “${name}”`,
      approve: (name: string) => `Approve “${name}”?`,
      reject: (name: string) => `Reject “${name}”?`,
      'request-changes': (name: string) => `Request changes to “${name}”?`,
      abstain: (name: string) => `Abstain from “${name}”?`,
    },
    changedTitles: { approve: 'Approve the changed version?', vote: 'Vote on the changed version?' },
    changedAfter: (isPage: boolean) => `This ${isPage ? 'page' : 'work item'} changed after you were asked.`,
    effects: {
      vote: 'Your vote is recorded at once.',
      approve: 'Your approval counts at once.',
      reject: 'One rejection can end the whole approval.',
      'request-changes': 'The requester makes the changes, then this step is asked again.',
      abstain: 'You neither approve nor reject. The others’ answers decide.',
    },
    step: stepFact,
    comment: 'Comment',
    optionalComment: 'Comment (optional)',
    charactersLeft: (left: number) => plural(left, '# character left.', '# characters left.'),
    howToSend: 'Ctrl+Enter sends.',
    isPublic: (name = 'The customer') => `${name} and everyone on this request can read your comment.`,
    backToRead: 'Go back and read',
    commentKept: 'Your comment is kept while this page stays open.',
    enterComment: 'Enter a comment.',
    choose: { single: 'Choose one', multiple: 'Choose one or more' },
    chooseOption: 'Choose an option.',
    rejecting: (option: string) => `${option} (rejects the approval if it wins)`,
  },

  ask: {
    label: 'Your question',
    effect: 'The approval goes on, and Baton sends you the answer.',
    readers: 'Everyone who can open this work item or page can read the question and its answer.',
    isPublic: 'The customer and everyone on this request can read your question.',
    send: 'Send question',
  },

  resubmit: {
    title: (subject?: string) => (subject ? `Submit “${subject}” again?` : 'Submit again?'),
    note: 'Note (optional)',
    noteHint:
      'Tell the approvers what you changed. An external approver reads the note only if they requested the changes. Channels don’t see it.',
  },

  closeVote: {
    title: (step?: string) => (step === undefined ? 'Close the vote?' : `Close the vote in “${step}”?`),
    effect: 'Voting ends, even for people who haven’t voted yet, and the result counts.',
    tie: 'It’s a tie. Which option wins?',
    wins: (option: string, rejects: boolean) => `“${option}” wins${rejects ? ', which rejects the approval' : ''}.`,
    changed: 'The votes have changed',
    decideAgain: 'Check them, and decide again.',
    cannotClose: 'You can’t close the vote as it stands.',
    notLoaded: 'The votes have changed, but Baton couldn’t load them',
  },

  confirm: {
    remind: {
      title: (names: ApprovalNames) => `Send a reminder of ${theApproval(names)}?`,
      effect: 'Reminds everyone who hasn’t decided, unless they’re waiting for your answer.',
    },
    restart: {
      title: (names: ApprovalNames) => `Restart ${theApproval(names)}?`,
      effect:
        'A new approval asks everyone about the content as it is now. If this one is still open, it’s cancelled. An admin’s removals and extensions don’t carry over.',
    },
    cancel: {
      title: (names: ApprovalNames) => `Cancel ${theApproval(names)}?`,
      effect: 'The approvers can no longer decide. You can request approval again later.',
    },
    delete: {
      title: (names: ApprovalNames) => `Delete ${theApproval(names)}?`,
      effect: 'This can’t be undone. Admins can still see its history.',
    },
  },
  requestAgain: {
    title: () => 'Request approval again?',
    effect: 'Baton asks the approvers about the content as it is now.',
  },
  endsEarlier: 'The earlier approval, which still counts, ends at once.',
  reasonReaders: 'The approvers and the requester read it. Channels, customers, and external approvers don’t.',
  keep: 'Keep approval',

  approver: {
    titles: {
      reassign: (names: ApprovalNames) => `Reassign ${theApproval(names)}`,
      'add-approver': (names: ApprovalNames) => `Add an approver to ${theApproval(names)}`,
    },
    seat: { reassign: 'Instead of', 'add-approver': 'Step' },
    inStep: (name: string, step: string) => `${name} in “${step}”`,
    chooseSeat: 'Choose one.',
    person: 'New approver',
    reasonHint: 'The history keeps the reason.',
  },
  secondStep: {
    title: (name: string) => `${name} also has a say in another step`,
    effect: 'One person could then decide both steps.',
    where: (approvals: string) => `One person could then decide two steps of ${approvals}.`,
    confirm: 'Reassign anyway',
  },
  removeApprover: {
    title: 'Remove an approver',
    confirm: 'Remove',
    person: 'Approver',
    effect: 'Baton tells them, if it can reach them. If everyone who remains has approved, the request is approved.',
    effectInStep:
      'Baton tells them, if it can reach them. The step goes on without them, and passes if it has enough approvals.',
    reasonHint: 'Everyone who can see the approval can read it.',
  },
  dueDate: { title: 'Change the due date', confirm: 'Save' },
  extendDueDate: {
    confirm: 'Extend',
    current: (step: string, due: string) => `“${step}” is due ${due}.`,
    date: 'New due date',
    hint: 'Each step that is due earlier moves to the end of this day, with its reminders and escalations.',
    chooseDate: 'Choose a date.',
  },
  choosePerson: 'Choose a person.',
  reason: 'Reason',
  optionalReason: 'Reason (optional)',
  enterReason: 'Enter a reason.',

  assignment: {
    titles: {
      reassign: (key = 'this work item') => `Reassign ${key}`,
      assign: (key = 'this work item') => `Assign ${key}`,
      'take-over': (key = 'this work item') => `Take over ${key}`,
    },
    person: 'Person',
    noMatch: 'Nobody who can be assigned in this space matches. Check the name, or ask an admin of the space.',
    notAvailable: (back: string | undefined) =>
      back === undefined ? 'Not available' : `Not available, back on ${back}`,
    target: 'Offer it to',
    holderStays: 'The assignee stays until someone accepts.',
    reasonReaders: 'The next person gets your reason, and it shows on the work item.',
    poolsFailed: 'Couldn’t load the other pools.',
    next: 'Next person in the pool',
    specific: 'A specific person',
    pool: (name: string) => `Pool: ${name}`,
  },

  bulk: {
    title: (count: number) => plural(count, 'Approve # request?', 'Approve # requests?'),
    effect: 'Each counts as your approval, without a comment. Some may be final at once.',
    confirm: (count: number) => `Approve ${count}`,
  },
};
