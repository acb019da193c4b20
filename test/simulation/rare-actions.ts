import type { Action } from './actions/action';
import {
  editInSharedDraft,
  rejectEdit,
  replaceEmbeddedFile,
  requestAgainInSlack,
  requestAgainOnPanel,
  restartAsAdmin,
} from './actions/edits';
import { approveAfterLeaving, closeOrReopen } from './actions/facts';
import { approveInARow, rejectWithoutVeto, undoOutcome } from './actions/outcomes';
import { readAfterEdits } from './actions/outsiders';
import { start } from './actions/panel';
import { attachOrDetach, remove } from './actions/products';
import { readAndDecide } from './actions/reading';
import { extendDueDate, removeApprover } from './actions/repairs';
import { changeDirectRequest } from './actions/requests';
import { callApi, runRule } from './actions/scripts';
import { answerConsent, beginConsent } from './actions/slack-app';

/** The actions behind lines of the tally that random days are slow to reach. */
const RARE_ACTIONS: Readonly<Record<string, readonly Action[]>> = {
  'start by the web API': [callApi],
  'repeated request of a script': [callApi],
  'start by an automation rule': [runRule],
  'refused automation rule': [runRule],
  'decision in the dialog': [start, readAndDecide],
  'new list of attachments': [start, attachOrDetach],
  'removed text that an external approver had read': [start, readAfterEdits],
  'change that an external approver may not read': [start, readAfterEdits],
  'undone outcome': [start, approveInARow, undoOutcome],
  'deleted subject': [start, remove],
  'workspace connected by consent': [beginConsent, answerConsent],
  'due date that the requester moved': [start, changeDirectRequest],
  'approver whom an admin removed': [start, removeApprover],
  'due date that an admin extended': [start, extendDueDate],
  'decision of a person who has left the group': [start, approveAfterLeaving],
  'work item that was closed': [closeOrReopen],
  'Request again by an editor': [requestAgainOnPanel, requestAgainInSlack],
  'request about a shared draft': [editInSharedDraft, requestAgainOnPanel],
  'request about a replaced file': [replaceEmbeddedFile, requestAgainOnPanel],
  'request about an edit that an admin restarted': [restartAsAdmin],
  'rejected edit': [requestAgainInSlack, rejectEdit],
  'notice of one rejection': [start, rejectWithoutVeto],
};

/** Returns the actions for the first of these lines that is missing. */
export const rareActionsFor = (missing: readonly string[]): readonly Action[] | undefined =>
  Object.entries(RARE_ACTIONS).find(([line]) => missing.some((each) => each.startsWith(`${line}:`)))?.[1];
