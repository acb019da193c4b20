/** The site around the core: its definition, its subject, and the facts that Baton reads there. */

import { JIRA_ADMIN } from '../../../src/approvals/core/authority';
import type { Staffing } from '../../../src/approvals/core/command';
import { withImpliedWatch } from '../../../src/approvals/core/content/watch-policy';
import type { Definition, DefinitionDraft } from '../../../src/approvals/core/definition';
import { askedEditorsOf } from '../../../src/approvals/core/editors/asked-editors';
import type { StaffCommand, SubjectReading } from '../../../src/approvals/core/fresh';
import type { AdminRole, Approval, Step, StepClock } from '../../../src/approvals/core/model';
import { chosenFor } from '../../../src/approvals/core/steps/chosen';
import { addressProblem, mayBecomeOutsider } from '../../../src/approvals/core/steps/outsiders';
import { staffingOf } from '../../../src/approvals/core/steps/staffing';
import { isReplacedIn } from '../../../src/approvals/core/steps/succession';
import { withInsteadFound } from '../../../src/approvals/core/whom-to-ask/instead';
import { newClockOf, runningClockOf } from '../../../src/approvals/process/deadline-times';
import { type PersonId, toAccountId, toExternalId } from '../../../src/base/shared/brand';
import { loadWorkingTime } from '../../../src/base/time/calendar';
import type { DelegationRule } from '../../../src/site/people/core/delegation';
import { fingerprintOf } from '../../../src/site/subjects/content/fingerprint';
import type { SubjectContent, SubjectState } from '../../../src/site/subjects/core/model';
import * as build from '../../support/builders';
import {
  amountOf,
  type Content,
  departmentsOf,
  EDITS,
  type EditKind,
  type Editor,
  INVOLVED,
  inField,
  PAGE_OWNER,
  type Person,
  ROLE,
  type Space,
  sizeOf,
} from '../company';
import { at, managerIn, reporterOf } from '../memory';
import type { Setup } from '../setups';
import type { Switch } from '../story';
import {
  AMOUNT_FIELD,
  CUSTOM_FIELD,
  DEPARTMENT_FIELD,
  DOMAIN,
  definitionOf,
  NUMBER_FIELD,
  SPACE_IDS,
  START_LABEL,
} from './definition';

const TIME = await loadWorkingTime();

const PAT = toExternalId(`pat@${DOMAIN}`);
const ADDRESSES: Partial<Record<Person, PersonId>> = { eve: build.EVE, pat: PAT };
export const idOf = (person: Person): PersonId => ADDRESSES[person] ?? toAccountId(person);
export const personOf = (id: PersonId): Person => {
  if (id === PAT) return 'pat';
  return id === build.EVE ? 'eve' : (id as Person);
};

/** What is true outside Baton. `rules` are Ben's absences. */
export type Facts = {
  readonly at: number;
  readonly content: Content;
  /** Whether the last edit was a minor one. */
  readonly isMinor: boolean;
  /** The author of each version of the page. Empty unless the search follows editors, because states multiply. */
  readonly authors: readonly Editor[];
  /** For each version, who else wrote in its shared draft. */
  readonly coWriters: readonly (Person | undefined)[];
  /** Set if the last edit replaced a file that the page embeds. */
  readonly uploader?: Editor;
  /** The edits of a work item, oldest first. Empty unless the search follows editors. */
  readonly changelog: readonly { readonly at: number; readonly by: Editor; readonly kind: EditKind }[];
  readonly space: Space;
  readonly rules: readonly DelegationRule[];
  readonly isBenGone: boolean;
  readonly on: readonly Switch[];
};

type SubjectFacts = Pick<Facts, 'space' | 'content' | 'isMinor' | 'authors' | 'on'>;

const FILE = { id: 1, name: 'offer.pdf' };

function contentOf({ isPage, edits }: Setup, content: Content, version?: number): SubjectContent {
  const has = (kind: EditKind) => (content & EDITS[kind]) !== 0;
  const text = `Pay${has('spaces') ? '  ' : ' '}${has('minor') ? 'twice' : 'once'}.`;
  if (isPage) return { version, parts: { title: sizeOf(content), body: has('file') ? `${text} [New file]` : text } };
  const { parts } = departmentFieldOf(content);
  if (edits === undefined) return { parts: { summary: sizeOf(content), ...parts } };
  const amount = amountOf(content);
  return {
    parts: {
      summary: sizeOf(content),
      ...parts,
      description: text,
      [CUSTOM_FIELD]: has('field') ? 'Sales' : 'Support',
      [NUMBER_FIELD]: has('number') ? '8' : '3',
      ...(amount && { [AMOUNT_FIELD]: `${amount}` }),
    },
    numberFields: [AMOUNT_FIELD, NUMBER_FIELD],
    attachments: has('file') ? [FILE, { ...FILE, id: 2 }] : [FILE],
  };
}

/** An empty field has neither a fact nor a part. */
function departmentFieldOf(content: Content) {
  const departments = departmentsOf(content);
  if (departments.length === 0) return {};
  return {
    facts: { [`field:${DEPARTMENT_FIELD}`]: departments },
    parts: { [DEPARTMENT_FIELD]: departments.join(', ') },
  };
}

function stateOf(setup: Setup, { space, content, authors, on }: SubjectFacts): SubjectState {
  const { assignee } = INVOLVED;
  const editor = authors.at(-1) ?? INVOLVED['last-editor'];
  const reporter = reporterOf(setup, { on });
  const amount = amountOf(content);
  return build.subjectState({
    subject: (setup.isPage ? build.page : build.workItem)({ container: space, containerId: SPACE_IDS[space] }),
    facts: {
      ...(setup.isPage ? { space: [space] } : { project: [space], 'field:summary': [sizeOf(content)] }),
      ...(amount && { [`field:${AMOUNT_FIELD}`]: [`${amount}`] }),
      ...departmentFieldOf(content).facts,
      ...(on.includes('secure') && { 'field:security': ['Staff'] }),
      label: on.includes('label') ? [START_LABEL] : [],
    },
    isClosed: !setup.isPage && on.includes('close'),
    archive: setup.isPage && on.includes('close') ? 'page' : undefined,
    involved: { reporter: toAccountId(reporter), assignee: toAccountId(assignee), 'last-editor': toAccountId(editor) },
    creator: setup.creator && toAccountId(setup.creator),
    owner: authors.length > 0 ? toAccountId(PAGE_OWNER) : undefined,
    content: contentOf(setup, content, authors.length || undefined),
  });
}

/** An example brings its own definition. */
export type Played = Setup & { readonly draft?: DefinitionDraft };

export type Site = ReturnType<typeof createSite>;

export function createSite(played: Played, isBeside?: true) {
  const setup: Setup = (isBeside && played.beside) || played;
  const { draft } = played;
  const definition: Definition = draft ? build.definition(draft) : definitionOf(setup, isBeside ? 'second' : 'first');
  const [label] = definition.terms.onApproved.flatMap((each) => (each.type === 'add-label' ? each.label : []));

  const readings = new Map<string, SubjectReading>();

  function read(facts: SubjectFacts): SubjectReading {
    const { space, content, isMinor, authors, on } = facts;
    return remembered(readings, `${space}${content}${isMinor}${authors.length}${authors.at(-1)}${on}`, () => {
      const state = stateOf(played, facts);
      const { changes } = withImpliedWatch(definition, state).terms;
      return { state, content: fingerprintOf(state.content, changes), isMinor };
    });
  }

  /** Calendars are slow. */
  const clocks = new Map<string, StepClock | undefined>();

  function clockOf(approval: Approval, index: number, now: number): StepClock | undefined {
    const step = at(approval.steps, index);
    const compute = () => newClockOf(TIME, approval, step, now);
    const isCounted = step.deadline && step.status !== 'open';
    return runningClockOf(step) ?? (isCounted ? remembered(clocks, `${index} ${now}`, compute) : compute());
  }

  function roleOf(facts: Facts, by: Person): AdminRole | undefined {
    if (by !== 'sam' || facts.space !== 'OTHER') return by === 'ada' ? JIRA_ADMIN : undefined;
    const { subject } = read(facts).state;
    return { type: 'space-admin', subject, scope: definition.scope, allowsExternal: setup.belongsToSpace === true };
  }

  function namedIn(facts: Facts, approval: Approval, index: number): readonly PersonId[] {
    const defined = at(setup.steps, positionIn(definition, at(approval.steps, index)));
    const { asks } = defined;
    if (asks === 'field')
      return [idOf(inField(facts.content))].filter((id) => !addressProblem(approval, at(approval.steps, index), id));
    const manager = managerIn(setup, defined, reporterOf(played, facts));
    if (manager) return [idOf(manager)];
    const source = at(approval.steps, index).asks;
    if (source.type === 'chosen' || source.type === 'user')
      return source.type === 'user' ? source.people : chosenFor(approval, index);
    return (asks === 'role' ? ROLE[facts.space] : asks).map(idOf);
  }

  function staffingFor(facts: Facts, approval: Approval, step: Step, found: readonly PersonId[]): Staffing {
    return staffingOf(
      { people: found.map((id) => ({ id, active: id !== build.BEN || !facts.isBenGone })) },
      {
        exclude: step.exclude,
        requester: approval.requester,
        formerRequesters: approval.formerRequesters,
        editors: approval.editors,
        askedEditors: askedEditorsOf(approval, step),
        earlierEditors: approval.earlierEditors,
        involved: read(facts).state.involved,
        moderator: step.vote?.moderator,
        delegations: new Map([[build.BEN, facts.rules]]),
        definition: definition.id,
        at: facts.at,
        room: 100,
      },
    );
  }

  function lookUp(facts: Facts, approval: Approval, index: number): StaffCommand {
    const step = at(approval.steps, index);
    const added = step.approvers.filter((each) => each.added && !each.left).map(({ id }) => id);
    const named = namedIn(facts, approval, index).filter((id) => !isReplacedIn(step, id));
    const own = staffingFor(facts, approval, step, [...added, ...named]);
    const instead =
      step.instead?.type === 'user' ? step.instead.people.filter((id) => !isReplacedIn(step, id)) : undefined;
    const staffing = instead
      ? withInsteadFound(own, staffingFor(facts, approval, step, [...added, ...named, ...instead]))
      : own;
    const outside = step.outsiders && [idOf('oli'), PAT].filter((id) => mayBecomeOutsider(approval, step, id));
    const typed = idOf(inField(facts.content));
    return {
      type: 'staff',
      step: index,
      staffing: outside ? { ...staffing, outside, named: { id: typed, key: typed, at: 0 } } : staffing,
      clock: clockOf(approval, index, facts.at),
    };
  }

  return { setup, isBeside, definition, label, read, roleOf, lookUp };
}

/** The steps of a table are named after their step in the definition. */
export const positionIn = ({ steps }: Definition, { name }: Step): number =>
  steps.findIndex((each) => each.name === name);

function remembered<T>(known: Map<string, T>, key: string, compute: () => T): T {
  const value = known.get(key) ?? compute();
  known.set(key, value);
  return value;
}
