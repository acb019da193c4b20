import { joinPhrases, type Phrase } from '../../../messaging/templates/phrase';
import type { View } from '../../../site/subjects/core/view';
import { offerOf, subjectOf } from '../../core/assignment';
import { isPaged } from '../../core/urgent/state';
import { assignmentCardOf } from '../../notify/card';
import { workCatalog } from '../../notify/catalog';
import { changeClause } from '../../notify/change-words';
import { endedTemplateOf } from '../../notify/messages/asks';
import type { WorkContent } from '../../notify/messages/content';
import { howToGetAccess, URGENT } from '../../notify/messages/content';
import { briefEscalationText } from '../../notify/messages/lead-questions';
import type { BundleButtonId } from '../../notify/slack/actions';
import { workItems } from '../../notify/words';
import type { Assignment } from '../../schema/assignment-schema';
import { type Bundle, currentMembers, isForLead, membersAt } from './bundles';

/**
 * A bundle's message lists the work items that wait for an answer (`open`). Once there are none, it lists those that
 * the reader has (`held`), and finally it says that all have `ended`. Work items that the reader can't open are only
 * counted.
 */

type BundleContent = WorkContent<BundleButtonId>;

const { say } = workCatalog;

/** The current content of a bundle's message. `views` holds the first few of the bundle's current members. */
export function bundleContent(bundle: Bundle, views: readonly View<Assignment>[]): BundleContent {
  const listed = views.filter(({ access }) => access === 'yes');
  const count = currentMembers(bundle).length;
  if (count === 0) return endedListContent(bundle);
  const isOpen = membersAt(bundle, 'open').length > 0;
  const notes = listed.map((view) => (isOpen ? openNoteOn(view, bundle) : heldNoteOn(view, bundle)));
  const isSameNote = isOpen && listed.length === count && new Set(notes.map((note) => JSON.stringify(note))).size === 1;
  // A note that all work items share stands once above the list, instead of in every line.
  const sharedNote = isSameNote ? notes[0] : undefined;
  const lineNotes = isSameNote ? [] : notes;
  const statement = isOpen ? requestListContent(bundle, listed, sharedNote) : heldListContent(bundle);
  const about = workItems(count);
  const titlePrefix = isOpen && views.some(isPaged) ? URGENT : undefined;
  if (listed.length === 0)
    return { ...hiddenListContent(views, { title: statement.template.label, about, isOpen }), titlePrefix };

  const cards = listed.map((view) => assignmentCardOf(view, bundle.to));
  const noteAt = (index: number): Phrase => {
    const parts = [...(cards[index]?.brief ?? []), lineNotes[index] ?? []];
    return joinPhrases(
      parts.filter((part) => part.length > 0),
      ' · ',
    );
  };
  return {
    ...statement,
    titlePrefix,
    about,
    list: listed.map((view, index) => ({ subject: subjectOf(view), note: noteAt(index) })),
    named: cards.flatMap(({ named }) => named),
    facts: factsOf(bundle, count - listed.length, isOpen),
    link: searchLinkTo(listed, about),
  };
}

/** For a reader who is shown none of the work items. It links to those for which Jira didn't deny access. */
function hiddenListContent(
  views: readonly View<Assignment>[],
  { title, about, isOpen }: { title: string; about: string; isOpen: boolean },
): BundleContent {
  const unconfirmed = views.filter(({ access }) => access === 'unknown');
  const link = searchLinkTo(unconfirmed, about);
  const statement =
    link === undefined ? say('list-hidden', { title }) : say('unconfirmed', { title, canCheck: isOpen });
  const notes = link === undefined ? [[howToGetAccess({ canCheck: true })]] : [];
  return { ...statement, notes, about, link, buttons: ['check-access'] };
}

/** The last email about a bundle. `views` holds the first few of its ended members. */
export function bundleClosing(bundle: Bundle, views: readonly View<Assignment>[]): BundleContent {
  const listed = views.filter(({ access }) => access === 'yes');
  const count = membersAt(bundle, 'ended').length;
  const about = workItems(count);
  return {
    ...say('list-closing', { title: say(endedTemplateOf(bundle.kind)).template.label }),
    about,
    list: listed.map((view) => ({ subject: subjectOf(view), note: [] })),
    facts: listed.length > 0 && count > listed.length ? [`And ${count - listed.length} more`] : [],
    link: searchLinkTo(listed, about),
  };
}

function searchLinkTo(assignments: readonly Assignment[], name: string): BundleContent['link'] {
  const [first] = assignments;
  const jql = `key in (${assignments.map(({ item }) => item.key).join(',')})`;
  return first && { url: new URL(`/issues/?jql=${encodeURIComponent(jql)}`, first.siteUrl).href, name };
}

function requestListContent(bundle: Bundle, listed: readonly Assignment[], note: Phrase | undefined): BundleContent {
  const deadlines = listed.map(offerOf).flatMap((offer) => (offer?.to === bundle.to ? offer.until : []));
  const due = deadlines.length === 0 ? undefined : Math.min(...deadlines);
  return {
    ...say(`list-${bundle.kind}`, { note, due }),
    buttons: isForLead(bundle) ? ['assign'] : ['accept-all', 'choose'],
  };
}

function endedListContent(bundle: Bundle): BundleContent {
  const title = say(endedTemplateOf(bundle.isAccepted ? 'assigned' : bundle.kind)).template.label;
  return {
    ...(bundle.isRepeated ? say('asked-again') : say('list-ended', { title })),
    about: workItems(membersAt(bundle, 'ended').length),
    facts: changeFacts(bundle),
  };
}

function heldListContent({ kind }: Bundle): BundleContent {
  if (kind === 'relieved') return say('list-relieved');
  if (kind === 'misplaced') return { ...say('list-misplaced'), buttons: ['hand-over'] };
  return { ...say(kind === 'offer' ? 'list-accepted' : 'list-assigned'), buttons: ['reassign'] };
}

const changeFacts = ({ endedBy: what }: Bundle): readonly string[] =>
  what === undefined ? [] : [`Baton routed work again because ${changeClause({ what })}`];

/** The message is updated only when a member changes stage, so a note must stay true for a whole stage. */
const openNoteOn = (assignment: Assignment, bundle: Bundle): Phrase =>
  isForLead(bundle) ? briefEscalationText(assignment) : assignmentCardOf(assignment, bundle.to).handOver;

function heldNoteOn({ holder }: Assignment, { kind }: Bundle): Phrase {
  if (kind === 'assigned' && holder?.isReopened) return ['Reopened'];
  if (kind !== 'misplaced' || holder?.belongsTo === undefined) return [];
  return [holder.belongsTo.isOwnPool ? 'For the person on call' : `Belongs to ${holder.belongsTo.poolName}`];
}

function factsOf(bundle: Bundle, more: number, isOpen: boolean): readonly string[] {
  const held = isOpen ? membersAt(bundle, 'held').length : 0;
  const ended = membersAt(bundle, 'ended').length;
  const formerState = bundle.isRepeated ? 'in this list' : 'waiting for you';
  return [
    ...(more > 0 ? [`And ${more} more`] : []),
    ...(held > 0 ? [`You accepted ${held}`] : []),
    ...(ended > 0 ? [`${ended} no longer ${formerState}`] : []),
    ...changeFacts(bundle),
  ];
}
