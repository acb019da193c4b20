import type { KeptWhole } from '../../site/subjects/core/undecided';

/**
 * What the views of an approval keep for a reader without access. `Undecided` explains the notation. List a new member
 * here only if it can't hold the subject's content or a person's words about it. Otherwise, remove it in the view.
 */

export type KeptOfApproval = {
  _:
    | 'status id requester startedAt unchangedIn changedFrom lastDenial movedFrom onlySpace missingSteps outdatedAt'
    | 'subjectDeleted startedClosed subjectClosedAt undoEndedAt reopenedIn routineAfter quotesFrom reporter'
    | 'hasOtherReporter formerRequesters requesterSince firstRequester wasRequestedByHand afterEdit approvedBefore'
    | 'hasUnknownEditors authorsKnownTo isSuspended resumedAt startObstacle objectors ownerStandsIn automatic runBy'
    | 'follows line closedAt finalAt settled cancelled keepsStatus subjectRestored validUntil validity notRenewed isApprovedRenumbered'
    | 'subjectArchive authors archiveCheckAt reopenedBy byRule isScripted';
  steps: KeptOfStep;
  definition: { _: 'id version name owner'; space: 'product id key name' };
  terms: {
    _: 'undoMinutes details portal';
    changes: {
      _: 'onChange parts ignoreMinorEdits ignoreWhitespace files ignoreNumbers renew';
      implied: 'parts numbers salt';
    };
    onApproved: KeptOfEffect;
    onRejected: KeptOfEffect;
    calendar: { _: 'timeZone holidays'; hours: 'day from to' };
    validity: 'days renewDaysBefore';
    delivery: { _: 'mode workspace'; channel: 'id name' };
    tell: { _: 'people'; channel: 'id name' };
  };
  /** `hiddenSubject` replaces the key, the title, the space's name, and the title in the URL. */
  subject: 'kind id key title url container containerId containerName';
  basis: KeptOfBasis;
  askedAgain: 'at from fromVersion';
  replies: 'at sequence step by inPortal answers';
  sharing: { _: 'isStopped'; scope: 'type projects spaces projectIds spaceIds' };
  fields: { changed: 'sequence' };
  unchecked: 'step part name because';
  unreadable: 'since checkedAt';
  questions: { _: 'at sequence step by isPublic isInternal promptAt isPrompted endedAt'; answer: 'at sequence by' };
  openedLinks: 'step by round at';
  listing: {
    _:
      | 'replacedBy setAside isRenewed isRequestedAgain isRetired isFollowedUp turnChange hasOverrulingChanged'
      | 'voidBaselines movedTo movedToId comparedVersion sameTextIn renewal isBesideDefinition';
    renews: 'id validUntil state';
    ends: 'count id startedAt';
    earlier: 'id validUntil hasEnded version';
    failed: 'id closedAt digest requester';
    rejected: { _: 'id others'; decisions: 'by kind at sequence version'; before: 'by kind at version' };
    askedFromOutside: 'id people';
  };
  lastReadVersion: 'number digest isUnchanged';
  checkedVersion: 'number at';
  /** These names come from the content. They are only for erasure, and no text shows them. */
  mentions: 'account displayName';
  pageOwner: 'id since';
  edited: { _: 'since after isIncomplete renewAt'; notRenewed: 'because at' };
  editNews: 'at sequence from';
  addressOwners: 'id key';
  requesterCheck: { _: 'at goneSince standIns'; people: 'id obstacle backAt' };
  away: 'id since until toldAt timeZone';
  due: 'at timeZone';
  restart: 'by';
  chosen: 'step people';
  changed: 'at digest version';
  successors: 'from to';
  shelved: 'as at endsTurns';
};

type KeptOfStep = {
  _:
    | 'status name together comment exclude aheadOf places reminders autoRemindedAt extendedTo reachedAt openedAt'
    | 'staffedAt delegatingFrom withoutAccess remindedAt returnedAt prompted promptAt closedAt basis winner because noConsent'
    | 'unreached isConditionUnknown rejectedBy';
  row: 'table fact version isRetired';
  rejectedElsewhere: 'by at sequence endedAt';
  approvers: KeptOfApprover;
  excluded: 'id because isCustomer isVoter';
  asks: { _: 'type people permission emails'; groups: 'id name'; field: 'id name'; role: 'id name' };
  instead: { _: 'type people'; groups: 'id name' };
  quorum: { _: 'type fail pass percent people'; rules: 'type pass percent people' };
  allow: 'requestChanges abstain';
  named: 'id key at requester';
  ineligible: 'id because isCustomer isVoter';
  outsiders: 'domains';
  vote: { _: 'choice tie moderator'; options: 'name rejects' };
  when: { _: 'op fact values ids spaceIds unconfirmed value'; of: KeptWhole; valueIds: 'name id' };
  deadline: { _: 'dueInMinutes remindBeforeMinutes onExpiry inWorkingDays timeZone'; escalate: 'afterMinutes to' };
  delivery: { _: 'mode workspace'; channel: 'id name' };
  clock: {
    _: 'dueAt onExpiry remindAt reminded escalated extendedFor resumedAt owesTime ranLateAt extensions';
    lastCall: 'at madeAt number';
    escalations: 'at to';
    gaps: 'from until isStop';
    overdue: 'reminded nextAt restartReminded';
  };
  nextRequest: 'since at only';
  deadlock: 'reason since';
  remindedBy: 'id number';
};

/** A hidden message quotes no one's `reason`. A reader from outside gets only the one for which they were `called`. */
type KeptOfApprover = {
  _:
    | 'id round addressIgnored ineligible outside isUnnamed byAdmin objectedIn hasObjected askedAbout space'
    | 'formerReporter isForFormerRow inPlaceOf added onTop isEditor isInstead backFrom';
  delegates: 'id until enteredBy timeZone';
  called: 'by reason';
  successor: 'to by reason at';
  decision: {
    _: 'kind at via sequence commented basis isPublic by options version lastFile asEditor isLocked holdsSilence';
    undo: 'until extendedFor';
  };
  earlier: 'at sequence by kind basis';
  attempt: 'at by';
  left: 'reason at to withSeat';
  removal: 'by reason';
  leftBefore: 'reason at to withSeat';
};

/** Only hashes and versions. The names in `files` are hashed too. */
type KeptOfBasis = {
  _: 'digest version renumbered files bodyHash excusedFiles numbers scheme formerDigest formatted';
  laterFiles: 'mark suffix';
};

type KeptOfEffect = { _: 'type to via ids field value label text public'; valueIds: 'name id' };

/** What `redactIfOutside` puts back. `nameAtClose` becomes part of the subject, and `hash` and `excerpt` are empty. */
export type KeptForOutside = {
  subject: 'kind id key title url container containerId containerName';
  nameAtClose: 'key title';
  basis: KeptOfBasis & { parts: { _: 'hash excerpt'; included: 'count' } };
  attachments: 'mark count';
};

/** What Slack still gets with "Titles only". Unlike a reader without access, it may have what people wrote. */
export type KeptWithTitlesOnly = Omit<KeptOfApproval, ReworkedForTitlesOnly> & {
  _: KeptOfApproval['_'] | 'requestedTitle';
  basis: KeptOfContent;
  changed: { _: 'at digest version'; changes: KeptOfChange; content: KeptOfContent };
  askedAgain: { _: 'at from fromVersion'; changes: KeptOfChange };
  edits: { _: 'from fromVersion by'; changes: KeptOfChange };
  baselines: {
    _: 'to read isVerified count';
    content: KeptOfContent;
    changes: KeptOfChange;
    approved: KeptOfEarlierRequest & { _: 'id at by others isVote readers'; lateFiles: 'after id' };
    rejected: KeptOfEarlierRequest & { _: 'id at' };
  };
  fields: {
    _: 'shownFrom revisionAtClose';
    atStart: KeptOfField;
    changed: { _: 'sequence'; values: KeptOfField };
    round: { values: KeptOfField; changes: KeptOfChange };
    atClose: KeptOfField;
    leftOut: 'step emptyParts';
  };
  attachments: KeptOfFiles;
  addedFiles: KeptOfFiles;
  nameAtClose: 'key title';
  note: KeptWhole;
  restart: 'by reason';
  cancellation: 'by reason';
  editors: KeptWhole;
  earlierEditors: KeptWhole;
  passiveEditors: KeptWhole;
  formerEditors: KeptWhole;
  editNews: 'at sequence from approvers';
  edited: KeptWhole;
};

type ReworkedForTitlesOnly = '_' | 'basis' | 'changed' | 'askedAgain' | 'fields' | 'restart' | 'editNews' | 'edited';
type KeptOfContent = KeptOfBasis & { parts: { _: 'hash name'; included: 'count' } };
type KeptOfChange = 'part name extent';
type KeptOfField = 'part name';
type KeptOfFiles = { _: 'mark count'; named: 'id' };
type KeptOfEarlierRequest = { policy: KeptOfApproval['terms']['changes']; fields: KeptOfField };

/** A task's `step` and `approver` don't pass through `approvalView`. The `click` is the reader's own. */
export type KeptOfWaiting = {
  _: 'type index token isHidden since text textForFixer turn needsAdmin';
  approval: KeptWhole;
  step: KeptOfStep;
  approver: KeptOfApprover;
  click: KeptWhole;
};
