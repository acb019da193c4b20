import type { Phrase } from '../api/panel-contract';
import type { Assignment } from '../assignment-schema';
import { offerOf, subjectOf } from '../core/assignment';
import { ASK_LABEL, briefNeedText, ENDED_LABEL, wishText } from './asks';
import { type Bundle, currentMembers, isForLead, membersAt } from './bundles';
import type { Content, Statement } from './content';
import { phrase } from './phrase';
import { workItems } from './words';

/** What the message of a bundle says now. `listed`: the first of its current members that the reader may see. */
export function bundleContent(bundle: Bundle, listed: readonly Assignment[]): Content {
  const count = currentMembers(bundle).length;
  if (count === 0) {
    const headline = `${ENDED_LABEL[bundle.kind]}: ${workItems(membersAt(bundle, 'ended').length)}`;
    return { headline, body: [['None of these work items is waiting for you now.']] };
  }
  const isOpen = membersAt(bundle, 'open').length > 0;
  const { label, ...statement } = isOpen ? asking(bundle, listed) : holding(bundle);
  const headline = `${label}: ${workItems(count)}`;
  const [first] = listed;
  if (first === undefined) {
    const body = [['You can’t open these work items. Ask a Jira admin for access, then select Check again.']];
    return { headline, body, buttons: ['check-access'] };
  }
  const jql = `key in (${listed.map(({ item }) => item.key).join(',')})`;
  const notes = listed.map((each) => (isOpen ? noteOn(each, bundle) : []));
  const isSameNote = listed.length === count && new Set(notes.map((note) => JSON.stringify(note))).size === 1;
  return {
    ...statement,
    body: [...(isSameNote ? notes.slice(0, 1) : []), ...statement.body].filter((each) => each.length > 0),
    headline,
    list: listed.map((each, index) => ({ subject: subjectOf(each), note: isSameNote ? [] : (notes[index] ?? []) })),
    facts: factsOf(bundle, count - listed.length, isOpen),
    link: { url: new URL(`/issues/?jql=${encodeURIComponent(jql)}`, first.siteUrl).href, name: workItems(count) },
  };
}

function asking(bundle: Bundle, listed: readonly Assignment[]): Statement {
  const label = ASK_LABEL[bundle.kind];
  if (isForLead(bundle)) return { label, body: [['Please choose the assignees.']], buttons: ['assign'] };
  const deadlines = listed.flatMap((each) => offerOf(each)?.until ?? []);
  const due = deadlines.length === 0 ? '' : phrase` by ${{ at: Math.min(...deadlines) }}`;
  return { label, body: [phrase`Please accept or reassign${due}.`], buttons: ['accept-all', 'choose'] };
}

const holding = ({ kind }: Bundle): Statement => ({
  label: kind === 'offer' ? 'You accepted' : ASK_LABEL.assigned,
  body: [],
  buttons: ['reassign'],
});

/** The message changes only with the stages of its members, so a note must hold for a whole stage. */
const noteOn = (assignment: Assignment, bundle: Bundle): Phrase =>
  isForLead(bundle) ? briefNeedText(assignment) : wishText(assignment);

function factsOf(bundle: Bundle, more: number, isOpen: boolean): readonly string[] {
  const held = isOpen ? membersAt(bundle, 'held').length : 0;
  const ended = membersAt(bundle, 'ended').length;
  return [
    ...(more > 0 ? [`And ${more} more`] : []),
    ...(held > 0 ? [`You accepted ${held}`] : []),
    ...(ended > 0 ? [`${ended} no longer waiting for you`] : []),
  ];
}
