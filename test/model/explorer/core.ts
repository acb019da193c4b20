/** The rules of the product that the explorer drives. A test plants a fault by wrapping one of them. */
import { may } from '../../../src/approvals/core/authority';
import { start } from '../../../src/approvals/core/commands/start';
import { changedSinceAsked } from '../../../src/approvals/core/content/edit-log';
import { triggerOf } from '../../../src/approvals/core/content/trigger';
import { extendDeadlines } from '../../../src/approvals/core/deadlines/extend';
import { noteOpenedLink } from '../../../src/approvals/core/deadlines/opened-links';
import { withEarlierRejecters } from '../../../src/approvals/core/deadlines/series-rejections';
import { noteRejectionsElsewhere } from '../../../src/approvals/core/deadlines/spread-rejections';
import { askedAgainBy, leavesNoApprover } from '../../../src/approvals/core/editors/asking-editors';
import { doHousekeeping, processApproval } from '../../../src/approvals/core/process';
import { carriedOver } from '../../../src/approvals/core/steps/chosen';
import { restartedBy, withInheritedEditors } from '../../../src/approvals/core/turns/next-request';
import { turnsOf } from '../../../src/approvals/core/turns/turns';
import { undoneAmong } from '../../../src/approvals/core/verdict/after-edit';
import { scriptVerdictOf } from '../../../src/approvals/core/verdict/for-scripts';
import { wantedState } from '../../../src/approvals/core/verdict/label-state';
import { overruledAmong, verdictOf } from '../../../src/approvals/core/verdict/verdict';
import {
  toByline,
  toLozenge,
  toSearchProperty,
  toStateProperty,
} from '../../../src/approvals/notify/subject/state-property';
import { arrivalsIn } from '../../../src/approvals/process/arrivals';

export const CORE = {
  start,
  processApproval,
  doHousekeeping,
  extendDeadlines,
  arrivalsIn,
  noteOpenedLink,
  may,
  triggerOf,
  carriedOver,
  restartedBy,
  askedAgainBy,
  leavesNoApprover,
  withInheritedEditors,
  withEarlierRejecters,
  noteRejectionsElsewhere,
  turnsOf,
  undoneAmong,
  changedSinceAsked,
  verdictOf,
  overruledAmong,
  scriptVerdictOf,
  wantedState,
  toStateProperty,
  toSearchProperty,
  toLozenge,
  toByline,
};

export type Core = typeof CORE;
