import { silenceClockOf } from '../../core/deadlines/overdue';
import type { Approval } from '../../core/model';
import { passableTurnsOf } from '../../core/turns/turns';
import { indexedStageOf, stageOf } from '../../core/verdict/listing';
import { isCancelledAfterObjection } from '../../core/verdict/verdict';
import type { PageProperties } from '../../notify/subject/page-properties';
import type { Marks } from '../../store/marks';
import type { Pass } from './backfill';
import { mayHaveGivenState } from './repair-verdicts';
import { lacksSpaceIds } from './space-ids';
import { lacksValueIds } from './value-ids';

type Deps = {
  /** Rewrites the notes and index attributes by which a subject's approvals are listed. */
  marks: Pick<Marks, 'update'>;
  pageProperties: Pick<PageProperties, 'addSearchProperty'>;
  repairVerdicts: Pass['visit'];
  repairShownState: Pass['visit'];
  /** Returns whether any IDs were added. */
  addSpaceIds: (approval: Approval) => Promise<boolean>;
  addValueIds: (approval: Approval) => Promise<boolean>;
  /** Writes the approval again, so that the sweep finds it when it is due by today's rules. */
  reindex: Pass['visit'];
  listNotices: Pass['visit'];
  addLastCalls: Pass['visit'];
};

/** The pass that makes older approvals appear in lists, under the ID of their space. */
export const LISTS_PASS = 'lists-by-space-id';
const VERDICT_PASS = 'verdicts';
const OBJECTION_PASS = 'cancelled-objections';
const SHOWN_STATE_PASS = 'shown-states';
/** The passes that can change which state a subject shows. */
export const VERDICT_PASSES = [VERDICT_PASS, OBJECTION_PASS, SHOWN_STATE_PASS];
const OVERDUE_PASS = 'overdue-stages';
/** At most about 400 REST points an hour, because all sites upgrade at once and share one quota. */
const WITH_REST_POINTS = { isBulk: true, pace: { visits: 25, pauseSeconds: 450 } } as const;

/**
 * The passes of the backfill, in the order in which they run. A pass with a new name runs once on every site.
 * Only in format 3 and earlier, approvals lack what these passes add.
 */
export const passesOf = ({
  marks,
  pageProperties,
  repairVerdicts,
  repairShownState,
  addSpaceIds,
  addValueIds,
  reindex,
  listNotices,
  addLastCalls,
}: Deps): readonly Pass[] => [
  {
    name: LISTS_PASS,
    covers: OVERDUE_PASS,
    // About a quarter of the reads that the store allows in a minute.
    pace: { visits: 100, pauseSeconds: 20 },
    // `replacedBy` is written together with the attributes that the lists query, so it shows that they are there.
    concerns: (approval) => approval.listing?.replacedBy === undefined || lacksSpaceIds(approval),
    async visit(approval) {
      const isChanged = lacksSpaceIds(approval) && (await addSpaceIds(approval));
      await marks.update(approval.subject, { including: approval.id });
      return isChanged ? 'changed' : undefined;
    },
  },
  {
    // Gives pages the property by which CQL finds their state.
    name: 'page-state',
    ...WITH_REST_POINTS,
    concerns: ({ subject, subjectDeleted }) => subject.kind === 'page' && !subjectDeleted,
    visit: async (approval) => void (await pageProperties.addSearchProperty(approval)),
  },
  {
    // Indexes overdue approvals as such. A stage is the state under which the lists file an approval.
    name: OVERDUE_PASS,
    pace: { visits: 100, pauseSeconds: 20 },
    concerns: (approval) => indexedStageOf(approval) !== stageOf(approval),
    visit: async ({ subject, id }) => void (await marks.update(subject, { including: id })),
  },
  {
    // Makes the properties and labels of each subject match its verdicts.
    name: VERDICT_PASS,
    covers: OBJECTION_PASS,
    ...WITH_REST_POINTS,
    concerns: ({ subjectDeleted }) => !subjectDeleted,
    visit: repairVerdicts,
  },
  {
    // The same repair, only for approvals that were canceled after someone had objected.
    name: OBJECTION_PASS,
    ...WITH_REST_POINTS,
    concerns: (approval) => !approval.subjectDeleted && isCancelledAfterObjection(approval),
    visit: repairVerdicts,
  },
  {
    // Recomputes the due time of approvals that renew some days before they lapse.
    name: 'renewal-days',
    pace: { visits: 100, pauseSeconds: 20 },
    concerns: awaitsEarlyRenewal,
    visit: reindex,
  },
  {
    // Makes the first check of older turns due. It is quick, so that those that pass on form one list.
    name: 'turn-checks',
    pace: { visits: 100, pauseSeconds: 20 },
    concerns: (approval) => approval.requesterCheck?.people === undefined && passableTurnsOf(approval).length > 0,
    visit: reindex,
  },
  {
    // Puts older notices of what holds up an approval on their readers' lists.
    name: 'listed-notices',
    pace: { visits: 50, pauseSeconds: 20 },
    concerns: (approval) => approval.status === 'pending' && passableTurnsOf(approval).length > 0,
    visit: listNotices,
  },
  {
    // Gives open steps that approve at their deadline a last call. Their next lookup could be too late for that.
    name: 'last-calls',
    pace: { visits: 100, pauseSeconds: 20 },
    concerns: ({ steps }) => steps.map(silenceClockOf).some((clock) => clock && clock.lastCall === undefined),
    visit: addLastCalls,
  },
  {
    // Shows an approval through its renewal, and keeps a direct request from passing for a definition's approval.
    name: SHOWN_STATE_PASS,
    ...WITH_REST_POINTS,
    concerns: (approval) => !approval.subjectDeleted && mayHaveGivenState(approval),
    visit: repairShownState,
  },
  {
    // Lets the conditions and actions of running approvals survive the rename of an option or a component.
    name: 'value-ids',
    ...WITH_REST_POINTS,
    concerns: lacksValueIds,
    visit: async (approval) => ((await addValueIds(approval)) ? 'changed' : undefined),
  },
  {
    // Ranks open renewals so that a space's page also finds them under Open.
    name: 'renewal-ranks',
    pace: { visits: 100, pauseSeconds: 20 },
    concerns: ({ status, listing }) => status === 'pending' && listing?.renews !== undefined,
    visit: async ({ subject, id }) => void (await marks.update(subject, { including: id })),
  },
];

const awaitsEarlyRenewal = (approval: Approval): boolean =>
  approval.status === 'approved' && approval.validity === 'valid' && Boolean(approval.terms.validity?.renewDaysBefore);
