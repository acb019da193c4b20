/**
 * What `assignmentView` keeps for a reader without access. `Undecided` explains the notation. List a new member here
 * only if it can't hold the work item's content or a person's words about it. Otherwise, remove it in the view.
 *
 * Briefs, priorities, skills, and the search's `reason` are content, but are withheld later: `visibleContent` and
 * `visibilityFor` keep them out of messages, and App Home and bundles check the view's `access`.
 */

export type KeptOfAssignment = {
  _: 'siteUrl asked counted wasRouted wasDeferred isRenamed isAccessUnknown targets withdrawn explainedAt mayNeedYes';
  urgent: 'state askedAt table';
  /** The view replaces the title. */
  item: {
    _: 'id key title space createdAt updatedAt progress assignee status isFlagged isArchived security';
    display: 'priority type at';
  };
  asks: {
    _: 'kind round to bundle isBackup isAnswered isAccepted declinedAt isShiftOver isTimedOut isPage isUrgent isRepeated pool';
    endedBy: 'what at priority';
  };
  holder: KeptOfHolder;
  search: KeptOfSearch;
  routing: KeptOfRouting;
  unstarted: 'status';
  shadowLoad: 'person replaces';
  escalation: 'round to because departure';
  attention: KeptOfBrief | 'reprioritizedAt resumedAt warned handled';
  write: 'status since replaces retryAt obstacle isFound correlation';
  released: KeptOfRelease;
  closed: 'at by isDeleted';
  unread: { _: 'by isFound transitionAt overwritten notBefore'; assigned: 'at to by' };
  matched: 'table rule checksums pool';
  unmatched: 'at what fields';
  postponed: 'since until isHidden isForShare';
};

type KeptOfHolder = {
  _: 'id since how by from why pool round isReopened isPassedOn lookAt absenceCheckAt isResumed';
  brief: KeptOfBrief;
  yes: 'at wasPresent leavesAt';
  startClock: { _: 'type dueAt isOverdue minutesLeft'; notYet: 'recheckAt' };
  belongsTo: { _: 'pool poolName round isOnCall isOwnPool dueAt'; change: 'what at priority' };
  heldUnder: { _: 'explainedAt'; routing: KeptOfRouting };
};

type KeptOfSearch = {
  _:
    | 'cause since isApprovalReported formerHolder unconfirmed missed newRounds isFallback hiddenFrom pool to'
    | 'reason writtenBy by leadDueAt isPoolChosen';
  phase: {
    _:
      | 'type at table rule ruleName facts recheckAt pool reportAt until round to why extendedFor checkAt isByRota'
      | 'isResting shiftEndsAt mayMove obstacle onCall retryAt escalateAt skills newRoundAt';
    approvals: 'state name';
  };
  demand: { _: 'urgency skills excluded parent topics alsoMatched'; formerSkills: 'now was'; brief: KeptOfBrief };
  waited: 'ruleName until approvals';
  paging: { _: 'since widenAt widensTo leadAt'; routing: KeptOfRouting; pages: 'to round why pool askedAt repeatAt' };
  askedIn: 'pool isOnCall';
  release: KeptOfRelease;
  interrupted: 'who minutesLeft';
  gone: 'who because';
  change: 'what at priority';
};

type KeptOfRelease = 'at by wasUnassigned isInJira isByHolder wasForOnCall hadNoRule isOnlyListed escalateAt';

type KeptOfRouting =
  | 'table rule ruleName pool poolName lead standIns standInsChangeAt isOnCall takesBack comments startMinutes'
  | 'acceptMinutes';

type KeptOfBrief = { _: 'priority type'; reporter: 'account displayName'; sla: 'name dueAt goalMs' };
